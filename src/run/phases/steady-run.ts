/**
 * A fault at a fixed time happens once in a life, but a projection would repeat it every few hours. Currents therefore come from a steady
 * run, which lacks the temporary faults and has the permanent ones in its warm-up. The ordinary run is charged once. A fault that outlasts
 * the ordinary run gets such a run too, whose currents hold until that fault ends.
 */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { mapYields } from "../base/slices.ts";
import { extendPast } from "../energy/battery-lifetime.ts";
import { describeEarlierLives, lifetimeInput } from "../energy/node-energy.ts";
import type { ProtocolRunOptions } from "./protocol-run-options.ts";
import { type ProtocolRun, recordFurtherRun } from "./record.ts";

/** A current is raised at this many times its steady value, for all batteries together and for the busiest. Our choice: above noise. */
const RAISED_FACTORS = { totalA: 2, busiestA: 10 } as const;

export interface SteadyRun {
  /** The run from which currents and lifetimes are projected. Without single faults, it is the ordinary one. */
  readonly run: ProtocolRun;
  readonly diagnostics: readonly Diagnostic[];
}

/** Yields the fraction done of the further runs. */
export function* findSteadyRun(
  ordinary: ProtocolRun,
  { onSearchFigures }: ProtocolRunOptions,
): Generator<number, SteadyRun> {
  const { steady: stages, world: spec } = ordinary.builtWorld;
  if (stages === undefined) return { run: ordinary, diagnostics: [] };
  const { longestWaitUs = 0 } = ordinary.builtProtocol.protocol;
  let run = ordinary;
  let earlier = describeEarlierLives(ordinary.world, ordinary.recorders.record);
  let fromUs = spec.durationUs;
  const diagnostics: Diagnostic[] = [];
  for (const [index, { untilUs, world }] of stages.entries()) {
    run = yield* mapYields(
      recordFurtherRun(ordinary, world(longestWaitUs), { onSearchFigures }),
      (done) => (index + done) / stages.length,
    );
    const { record } = run.recorders;
    record.earlier = earlier;
    if (index === 0) diagnostics.push(...unsettledWarnings(ordinary, run));
    if (untilUs === Infinity) break;
    earlier = earlier.map((life, node) => ({
      ...life,
      past: extendPast(life.past, lifetimeInput(run.world, node, true, record), untilUs - fromUs),
    }));
    fromUs = untilUs;
  }
  return { run, diagnostics };
}

/** Warns if a temporary fault is over, but the ordinary run ends at a raised current. The damage may last. */
function unsettledWarnings({ builtWorld, recorders, lifePlan }: ProtocolRun, steady: ProtocolRun): Diagnostic[] {
  const { faults = [], durationUs } = builtWorld.world;
  const hasEnded = faults.some(
    (fault) => "untilUs" in fault && fault.untilUs! > fault.atUs && fault.untilUs! <= durationUs,
  );
  const last = recorders.record.energyTimeline.lastTenth;
  const { lastTenth, halves } = steady.recorders.record.energyTimeline;
  const isRaised = (["totalA", "busiestA"] as const).some((figure) =>
    [lastTenth, ...halves].every((usual) => last[figure] > RAISED_FACTORS[figure] * usual[figure]),
  );
  if (!hasEnded || !isRaised || lifePlan !== undefined) return [];
  const text =
    "the currents are still raised when the run ends, although a fault is over. Lifetimes assume that they fall back at once. To test that, lengthen duration or set lifetime: followed.";
  return [diagnose("fault-unsettled", text, { path: "duration" })];
}
