/** Says where a log gives an alarm rule nothing to test. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { type EventIntervals, firstAfterWarmup } from "../truth/detection.ts";
import { rulesFor, type TruthInput } from "../truth/evaluation-rules.ts";
import { EventFinder, GroundTruth } from "../truth/ground-truth.ts";

/** Warns if nodes replay a log with an alarm rule, but no alarm begins in the measured time. */
export function untestedAlarmWarnings(input: TruthInput): Diagnostic[] {
  const { nodes, rules, warmupUs } = input;
  const watching = [...nodes.keys()].filter((node) => nodes[node].sensor && rulesFor(rules, node).alarm);
  if (watching.length === 0 || watching.some((node) => nodes[node].sensor!.log === undefined)) return [];
  let reason: keyof typeof REASONS = "never";
  for (const node of watching) {
    const events = findEvents(input, node);
    if (firstAfterWarmup(events, warmupUs) < events.startUs.length) return [];
    if (events.startUs.length > 0) reason = "warm-up";
    else if (events.underWay !== undefined && reason === "never") reason = "under-way";
  }
  const { quantity } = rules;
  const path = quantity ? `otherSensors.${quantity.index - 1}.alarm` : "audience.alarm";
  const text = `No alarm${quantity ? ` of ${quantity.name}` : ""} was tested: ${REASONS[reason]}.`;
  return [diagnose("no-alarm-tested", text, { path, values: { reason } })];
}

const REASONS = {
  never: "the replayed readings never reach its limit",
  "under-way": "the readings are beyond its limit when the replay starts, and no further alarm begins",
  "warm-up": "the log's alarms begin in the warm-up",
} as const;

function findEvents({ nodes, durationUs, samplePeriodUs, rules }: TruthInput, node: number): EventIntervals {
  const truth = new GroundTruth(nodes[node], durationUs, samplePeriodUs);
  const finder = new EventFinder(truth, rulesFor(rules, node).alarm);
  truth.eachStep((atUs, value) => finder.step(atUs, value));
  return finder.events()!;
}
