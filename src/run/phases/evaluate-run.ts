/** Scores a run's estimates and alarms. Test alarms get a run of their own, since they would count as messages, losses and costs of the site. */

import { US_PER_S } from "../../../models/base/units.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { evaluateQuantities } from "../evaluation/evaluate-quantities.ts";
import type { Evaluation } from "../evaluation/evaluation-result.ts";
import { type SlowestAlarm, slowerAlarm } from "../evaluation/slowest-alarm.ts";
import { settlingTimeUs } from "../metrics/settling.ts";
import { CLEARING_US, testsOf } from "../plan/test-alarms.ts";
import { type ProtocolRun, recordFurtherRun } from "./record.ts";

/** The run's own alarms and the test alarms share one delay. Yields during the run of the latter. */
export function* evaluateRun(run: ProtocolRun): Generator<number, Evaluation> {
  const evaluation = scoreEstimates(run);
  const { totals } = evaluation;
  for (const nodes of run.builtWorld.testedNodes ?? []) {
    const tested = yield* testAlarms(run, nodes);
    if (tested !== undefined) totals.slowestAlarm = slowerAlarm(totals.slowestAlarm, tested);
  }
  return { ...evaluation, slowestAlarm: totals.slowestAlarm };
}

/** Compares the subscribers' estimates with the ground truth. */
function scoreEstimates({
  builtWorld,
  builtProtocol,
  world,
  recorders: { record, estimates },
}: ProtocolRun): Evaluation {
  const { nodes, durationUs, warmupUs } = builtWorld.world;
  const input = {
    ...builtWorld.audience,
    nodes,
    durationUs,
    warmupUs,
    heartbeats: builtProtocol.heartbeats,
    diedUs: world.diedUs,
    outages: (node: number) => world.power.outagesOf(node),
    settlingUs: settlingTimeUs(record, world, "sample"),
    encoderOfNode: builtProtocol.encoderOfNode,
    encoder: builtProtocol.encoder?.encoder,
    // A reading that a full queue dropped was not published either.
    filtersCrossings: (node: number) => builtProtocol.filtersCrossings && record.droppedAtSource[node] === 0,
  };
  return evaluateQuantities(estimates, input, builtWorld.context.trafficBytes === undefined ? undefined : record);
}

/** The slowest alarm of a run with these nodes' test alarms. It ends early if they have all arrived. */
function* testAlarms(run: ProtocolRun, nodes: readonly NodeSpec[]): Generator<number, SlowestAlarm | undefined> {
  const { world: spec } = run.builtWorld;
  function* runUntil(durationUs: number): Generator<number, SlowestAlarm | undefined> {
    return scoreEstimates(yield* recordFurtherRun(run, { ...spec, nodes, durationUs })).slowestAlarm;
  }
  const lastUs = nodes.flatMap(testsOf).reduce((us, { untilUs }) => Math.max(us, untilUs), spec.warmupUs ?? 0);
  if (lastUs + CLEARING_US < spec.durationUs) {
    const slowest = yield* runUntil(lastUs + CLEARING_US);
    if ((slowest?.delayS ?? Infinity) * US_PER_S < CLEARING_US) return slowest;
  }
  return yield* runUntil(spec.durationUs);
}
