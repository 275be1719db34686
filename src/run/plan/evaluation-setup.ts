/** Sets up the evaluation of subscribers' estimates: its rules, the subscribers evaluated, and its assumptions and warnings. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatCountOf, formatShare } from "../../../models/base/number-format.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { hasWindows } from "../../../models/sensor/alarm-windows.ts";
import type { NodeSpec, WorldSpec } from "../../../sim/world-spec.ts";
import { SetupError } from "../base/setup-error.ts";
import { type AlarmRule, EstimateAlarms } from "../truth/alarm-intervals.ts";
import { detectEvents } from "../truth/detection.ts";
import { type EvaluatedSubscribers, selectSubscribers } from "../truth/evaluated-subscribers.ts";
import { describePerNodeLimits, type EvaluationRules, hasLimit, rulesFor } from "../truth/evaluation-rules.ts";
import { EventFinder, GroundTruth } from "../truth/ground-truth.ts";
import { quantityViews, withEvents } from "../truth/quantity-views.ts";

/** Shared by all protocols of a scenario. */
export interface EvaluationSetup {
  readonly rules: EvaluationRules;
  readonly evaluated: EvaluatedSubscribers;
  /** The nominal sampling period. */
  readonly samplePeriodUs: number;
}

type SampledWorld = Pick<WorldSpec, "nodes" | "durationUs"> & { readonly samplePeriodUs: number };

/**
 * Selects the subscribers to evaluate.
 * @param members each node's subscriber index, or −1
 */
export function buildEvaluationSetup(
  rules: EvaluationRules,
  { nodes, durationUs, samplePeriodUs }: SampledWorld,
  members: Int32Array,
  seed: string,
): EvaluationSetup {
  const sampled = nodes.map((node) => ({
    name: node.name,
    samples: new GroundTruth(node, durationUs, samplePeriodUs).samples,
  }));
  return { rules, evaluated: selectSubscribers(members, sampled, seed, undefined, rules.nearby), samplePeriodUs };
}

/**
 * Describes how events, alarms and ages are defined.
 * @param unit of the sensor values
 */
export function evaluationAssumptions(
  { rules, evaluated }: EvaluationSetup,
  nodes: readonly NodeSpec[],
  unit?: string,
): string[] {
  const sensing = nodes.filter(({ sensor, destinations }) => sensor !== undefined && destinations === undefined);
  return [
    ...new Set(
      sensing.length === 0
        ? []
        : withEvents(quantityViews({ rules, nodes: sensing })).flatMap((view) =>
            eventSentences(view.rules, view.nodes),
          ),
    ),
    ...describePerNodeLimits(rules, nodes, unit),
    ...describeNearby(rules, nodes),
    ...(evaluated.slots < evaluated.members
      ? [`Estimates are evaluated for ${evaluated.slots} of the ${evaluated.members} subscribers, chosen at random.`]
      : []),
  ];
}

function describeNearby({ nearby }: EvaluationRules, nodes: readonly NodeSpec[]): string[] {
  if (nearby === undefined) return [];
  const counts = nearby.subscribersOf.flatMap(({ length }, node) => (nodes[node].sensor === undefined ? [] : [length]));
  const pairs = sumOf(counts);
  const unwanted = counts.filter((count) => count === 0).length;
  return [
    `Subscribers want the nodes within ${formatCountOf(nearby.hops, "hop")} of the fault-free network, which makes ${pairs} pairs of a sensing node and a subscriber. Other deliveries are not counted.`,
    ...(unwanted > 0
      ? [`No subscriber is within audience.hops of ${unwanted} of the ${counts.length} sensing nodes.`]
      : []),
  ];
}

const NO_ALARM_NOTE =
  "No alarm is defined: set audience.alarm, or list the times of failures in sensor.windows, to measure missed alarms.";

function eventSentences(rules: EvaluationRules, sensing: readonly NodeSpec[]): string[] {
  if (sensing.some(({ sensor }) => sensor?.traffic !== undefined)) return [];
  if (rules.bySubject) return describeSubjectEvents(rules, sensing);
  const isLabelled = sensing.some(({ sensor }) => hasWindows(sensor));
  if (!hasLimit(rules, "alarm")) return isLabelled ? [] : [NO_ALARM_NOTE];
  const event = isLabelled ? "a labelled window that contains a sample" : "a run of ground-truth samples in alarm";
  const exception = sensing.some(({ destroyedUs }) => destroyedUs !== undefined) ? ", unless a fault destroyed it" : "";
  const isShared = sensing.some(({ sensor }) => sensor?.sharedEpisodes !== undefined);
  return [
    ...(isShared
      ? ["An episode that several nodes see is one event, detected by the first report from any of them."]
      : []),
    `An event is ${event}; a subscriber detects it when its estimate enters alarm between the event's start and ${rules.grace / US_PER_S} s after its end (of several such events, the one that began last). Events continue when the node that should report them is dead${exception}.`,
  ];
}

function describeSubjectEvents({ grace }: EvaluationRules, sensing: readonly NodeSpec[]): string[] {
  if (isWithoutSubjects(sensing)) return [];
  const isOfTexts = isTexts(sensing);
  const until = `up to ${grace / US_PER_S} s after its end`;
  if (sensing.some(({ sensor }) => sensor?.signal !== undefined))
    return [
      `An event (or alarm) is a change of the true state; a subscriber detects it if it holds the new state at any time ${until}. Unlabelled time is not scored.`,
    ];
  if (sensing.some(({ sensor }) => sensor?.texts?.lessons !== undefined))
    return [
      `Each question is an event until its node asks the next one. It is answered correctly if a correct answer reaches the gateway ${until}.`,
    ];
  return [
    isOfTexts
      ? `An event is a run of a node's texts on the same topic; a subscriber detects it if any of them arrives ${until}, and is read as a text on that topic. Where events have only a severity, other words begin another event, and a text must be read as the same words, apart from numbers.`
      : `An event is a run of a node's samples with the same label; a subscriber detects it if any of them arrives ${until}, and is assumed to recognise it from the readings.`,
  ];
}

function isTexts(sensing: readonly NodeSpec[]): boolean {
  return sensing.some(({ sensor }) => sensor?.texts !== undefined);
}

function isWithoutSubjects(sensing: readonly NodeSpec[]): boolean {
  return sensing.every(({ sensor }) => sensor?.subjects === undefined);
}

/**
 * Warns about settings without effect, and about missing ones needed to measure what suppression misses.
 * @param hasOwnGrace whether the user wrote `audience.grace`
 */
export function evaluationWarnings(
  rules: EvaluationRules,
  nodes: readonly NodeSpec[],
  hasOwnGrace: boolean,
): Diagnostic[] {
  const sensing = nodes.filter(({ sensor }) => sensor !== undefined);
  if (rules.bySubject && sensing.length > 0 && isWithoutSubjects(sensing))
    return [
      diagnose(
        "events-undefined",
        `The scenario does not define which ${isTexts(sensing) ? "texts" : "readings"} are events, so missed events are not known. Set sensor.event to a column that marks the events; if the log has none, ${isTexts(sensing) ? "set it to the column of the texts, and list those of the alarms in sensor.eventValues" : "add one"}.`,
        { path: "sensor.event" },
      ),
    ];
  const isLabelled = sensing.some(({ sensor }) => hasWindows(sensor));
  return hasOwnGrace && rules.grace > 0 && !rules.bySubject && !hasLimit(rules, "alarm") && !isLabelled
    ? [diagnose("ignored-setting", "audience.grace has no effect without audience.alarm.", { path: "audience.grace" })]
    : [];
}

/** Sample budget that keeps large networks fast to build; the first nodes represent the rest. Our choice. */
const SAMPLES_MAX = 200_000;
/** Our choice: comparisons exclude a protocol that misses 2 % more than others. */
const UNDETECTABLE_SHARE_LIMIT = 0.02;

/** A hysteresis is refused if it alone hides this share of the events, since few alarms then end. Our choice. */
const HIDDEN_SHARE_MAX = 0.5;
/** A few events can follow each other too closely by chance. */
const HIDDEN_EVENTS_MIN = 3;

/** The events, and those of them that an ideal subscriber detects. It holds the last reading through a data gap. */
function countDetectable(truth: GroundTruth, alarm: AlarmRule, grace: number): readonly [number, number] {
  const alarms = new EstimateAlarms(alarm);
  const finder = new EventFinder(truth, alarm);
  truth.eachStep((atUs, value) => {
    finder.step(atUs, value);
    if (!Number.isNaN(value)) alarms.step(atUs, value);
  });
  const events = finder.events()!;
  let detectable = 0;
  detectEvents(events, alarms.updates, { grace }, () => detectable++);
  return [events.startUs.length, detectable];
}

/**
 * Warns if even an ideal subscriber would miss over 2 % of the labelled events, because their readings never reach the alarm.
 * @throws SetupError if it would miss most because of the hysteresis
 */
export function undetectableEventWarnings(
  rules: EvaluationRules,
  { nodes, durationUs, samplePeriodUs }: SampledWorld,
): Diagnostic[] {
  if (!hasLimit(rules, "alarm")) return [];
  let events = 0;
  let undetectable = 0;
  let isGenerated = false;
  let hidden = 0;
  let budget = SAMPLES_MAX;
  for (const [index, node] of nodes.entries()) {
    const { alarm, grace } = rulesFor(rules, index);
    if (!hasWindows(node.sensor) || alarm === undefined) continue;
    const truth = new GroundTruth(node, durationUs, samplePeriodUs);
    budget -= truth.samples;
    if (budget < 0) break;
    const [ownEvents, own] = countDetectable(truth, alarm, grace);
    events += ownEvents;
    undetectable += ownEvents - own;
    isGenerated ||= truth.isGenerated;
    if (alarm.hysteresis && own < ownEvents)
      hidden += countDetectable(truth, { ...alarm, hysteresis: 0 }, grace)[1] - own;
  }
  const { quantity } = rules;
  const path = quantity ? ["otherSensors", quantity.index - 1, "alarm"] : ["audience", "alarm"];
  if (hidden > Math.max(HIDDEN_EVENTS_MIN, HIDDEN_SHARE_MAX * events))
    throw new SetupError(
      [...path, "hysteresis"],
      `a hysteresis that hides ${formatShare(hidden / events)} of the events, because the alarm before them does not end`,
      "one that normal readings clear",
      "keep it below the distance from the normal readings to the limit",
    );
  const undetectableShare = events === 0 ? 0 : undetectable / events;
  if (undetectableShare <= UNDETECTABLE_SHARE_LIMIT) return [];
  // All of a generator's events reach the alarm.
  const cause = isGenerated ? "begin while the readings are already beyond" : "never reach";
  const remedy = isGenerated
    ? "set limits beyond the normal readings"
    : "set limits that they cross, such as outside: [low, high]";
  const text = `About ${formatShare(undetectableShare)} of ${quantity?.name ?? "the sensor"}'s labelled events ${cause} ${path.join(".")}, so every protocol misses them: ${remedy}.`;
  return [diagnose("events-below-alarm", text, { path: path.join("."), values: { share: undetectableShare } })];
}
