/** Runs the test alarms apart from the recorded run, in which they would count as messages, losses and costs of the site. */

import { US_PER_S } from "../../../models/base/units.ts";
import type { SlowestAlarm } from "../evaluation/slowest-alarm.ts";
import { CLEARING_US } from "../plan/test-alarms.ts";
import { evaluateRun } from "./evaluate-run.ts";
import { type ProtocolRun, recordRun, startRun } from "./record.ts";

/** The slowest alarm of a run with the test alarms; `undefined` without such a run. It ends early if they have all arrived. */
export function* testAlarms({ builtWorld, builtProtocol }: ProtocolRun): Generator<number, SlowestAlarm | undefined> {
  const { testedNodes: nodes, world: spec } = builtWorld;
  if (nodes === undefined) return undefined;
  function* runUntil(durationUs: number): Generator<number, SlowestAlarm | undefined> {
    const tested = { ...builtWorld, world: { ...spec, nodes: nodes!, durationUs }, recovery: undefined };
    const run = startRun(tested, builtProtocol, { omitsFollowedLife: true });
    yield* recordRun(run, {});
    return evaluateRun(run).slowestAlarm;
  }
  const lastUs = nodes.reduce(
    (us, { sensor }) => Math.max(us, sensor?.tests?.at(-1)?.untilUs ?? 0),
    spec.warmupUs ?? 0,
  );
  if (lastUs + CLEARING_US < spec.durationUs) {
    const slowest = yield* runUntil(lastUs + CLEARING_US);
    if ((slowest?.delayS ?? Infinity) * US_PER_S < CLEARING_US) return slowest;
  }
  return yield* runUntil(spec.durationUs);
}
