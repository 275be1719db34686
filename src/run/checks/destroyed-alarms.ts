/** Counts the alarms that the ground truth leaves out, because a fault destroyed the nodes that would report them. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { episodesOf, sharesEvents } from "../evaluation/sampled-episodes.ts";
import { firstAfterWarmup } from "../truth/detection.ts";
import { rulesFor, type TruthInput } from "../truth/evaluation-rules.ts";
import { EventFinder, GroundTruth } from "../truth/ground-truth.ts";

/** Warns if alarms would have begun after the warm-up, had their nodes not been destroyed. */
export function destroyedAlarmWarnings(input: TruthInput): Diagnostic[] {
  const { nodes, durationUs } = input;
  const destroyed = [...nodes.keys()].filter((node) => (nodes[node].destroyedUs ?? Infinity) < durationUs);
  if (destroyed.length === 0) return [];
  const intact = { ...input, nodes: nodes.map(({ destroyedUs: _, ...node }) => node) };
  const count = destroyed
    .filter((node) => !sharesEvents(nodes[node]))
    .reduce(
      (sum, node) => sum + countOwnAlarms(intact, node) - countOwnAlarms(input, node),
      countSharedAlarms(intact) - countSharedAlarms(input),
    );
  if (count <= 0) return [];
  const text = `The missed alarms leave out ${count} ${count === 1 ? "alarm that begins" : "alarms that begin"} after a fault has destroyed the reporting nodes. To count such alarms as missed, give the fault a \`for\` that outlasts the run. Lifetimes then assume that the nodes return after it.`;
  return [diagnose("alarms-left-out", text, { path: "faults", values: { count } })];
}

function countOwnAlarms({ nodes, durationUs, samplePeriodUs, rules, warmupUs }: TruthInput, node: number): number {
  const { alarm } = rulesFor(rules, node);
  const truth = new GroundTruth(nodes[node], durationUs, samplePeriodUs);
  const finder = new EventFinder(truth, alarm);
  if (alarm !== undefined) truth.eachStep((atUs, value) => finder.step(atUs, value));
  const events = finder.events();
  return events === undefined ? 0 : events.startUs.length - firstAfterWarmup(events, warmupUs);
}

/** An incident or episode counts once, if any node samples it. */
function countSharedAlarms(input: TruthInput): number {
  const startsUs = new Map<string, number>();
  for (const node of input.nodes.keys())
    for (const { id, startUs } of episodesOf(input, node))
      startsUs.set(id, Math.min(startUs, startsUs.get(id) ?? Infinity));
  return [...startsUs.values()].filter((startUs) => startUs >= (input.warmupUs ?? 0)).length;
}
