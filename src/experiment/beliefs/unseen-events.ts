/** Labelled events that no protocol can report, because the readings in them do not count as alarms. */
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { EstimateAlarms } from "./belief-alarms.ts";
import type { EvaluationRules } from "./case.ts";
import { detectEvents } from "./detection.ts";
import { hasLimit, rulesFor } from "./limits.ts";
import { GroundTruth } from "./truth.ts";

/** Sample budget that keeps large networks fast to build; the first nodes represent the rest. Our choice. */
const SAMPLES_MAX = 200_000;
/** Our choice: comparisons exclude a protocol that misses 2 % more than others. */
const UNDETECTABLE_SHARE_LIMIT = 0.02;

interface EventfulWorld {
  readonly nodes: readonly NodeSpec[];
  readonly durationUs: number;
  readonly samplePeriodUs: number;
}

/** Warns if even an ideal subscriber would miss over 2 % of the labelled events, because their readings never reach the alarm. */
export function undetectableEventWarnings(rules: EvaluationRules, world: EventfulWorld, most = SAMPLES_MAX): string[] {
  if (!hasLimit(rules, "alarm")) return [];
  const { events, seen } = countDetectableEvents(rules, world, most);
  const unseen = events === 0 ? 0 : 1 - seen / events;
  if (unseen <= UNDETECTABLE_SHARE_LIMIT) return [];
  return [
    `About ${Math.round(unseen * 100)} % of the sensor's labelled events never reach audience.alarm, so every protocol misses them: give limits that they pass, such as outside: [low, high].`,
  ];
}

function countDetectableEvents(rules: EvaluationRules, { nodes, durationUs, samplePeriodUs }: EventfulWorld, most: number) {
  let events = 0;
  let seen = 0;
  let left = most;
  for (const [index, node] of nodes.entries()) {
    const { alarm, grace } = rulesFor(rules, index);
    if (node.sensor?.windows === undefined || alarm === undefined) continue;
    const truth = new GroundTruth(node, durationUs, samplePeriodUs);
    left -= truth.samples;
    if (left < 0) break;
    const alarms = new EstimateAlarms(alarm);
    // The ideal subscriber holds the last reading through a data gap.
    truth.eachStep((atUs, value) => Number.isNaN(value) || alarms.step(atUs, value));
    const windows = truth.windows()!;
    events += windows.startUs.length;
    detectEvents(windows, alarms.news, { grace }, () => seen++);
  }
  return { events, seen };
}
