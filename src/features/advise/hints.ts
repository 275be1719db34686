/** Notes on a recommendation's certainty and what would change it, one sentence each. */

import { count, duration, formatRoundedDuration } from "../../../reports/number-format.ts";
import { commonFaults } from "../../run/common-faults/common-faults.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { attributeSavings } from "../../study/conclusion/attribution.ts";
import { EQUIVALENCE_MARGIN } from "../../study/conclusion/cost-metric.ts";
import { describeSavings } from "../../views/conclusion/result-text.ts";
import { faultSentences } from "../../views/faults/fault-text.ts";
import { formatSeeds, joinList } from "../../views/protocols/metric-text.ts";
import { describeSilentNodes } from "../draft/log-summary.ts";
import { boardCaveats } from "./board-text.ts";
import { crossValidatedMisses, MIN_ALARMS, thresholdChoice } from "./choice.ts";
import { isWithin, partsLengthUs, relativeActivity } from "./log-parts.ts";
import { findLossyThreshold, lossyThresholdText } from "./lossy-threshold.ts";
import type { AdviceResult } from "./pipeline.ts";
import type { Question } from "./question.ts";
import { armLifetime } from "./radios/lifetime.ts";
import type { Readings } from "./readings.ts";
import { selfDischargeNotes } from "./self-discharge.ts";

export function adviceHints(advice: AdviceResult): readonly string[] {
  return [
    ...aboutEvents(advice),
    ...(advice.question.traffic ?? []),
    ...aboutGaps(advice),
    ...aboutExamples(advice),
    ...aboutAlarms(advice),
    // The terminal shows only the first hints, so possible reversals come early.
    ...aboutVariations(advice, false),
    ...boardCaveats([advice.question.world]).slice(0, 1),
    ...aboutSelfDischarge(advice),
    ...(advice.broken === undefined ? [] : faultSentences(advice.broken)),
    ...aboutSuppression(advice),
    ...aboutSeeds(advice),
    ...aboutRelays(advice.question),
    ...aboutDelays(advice.question.readings),
    ...aboutFiltering(advice),
    ...aboutParts(advice),
    ...aboutVariations(advice, true),
  ];
}

function aboutEvents({ question: { isWithoutEvents } }: AdviceResult): readonly string[] {
  if (isWithoutEvents === undefined) return [];
  return [
    "The log marks no events, so the cost of suppression is not known and every message should be sent. Name the event column with --event.",
  ];
}

function aboutGaps({ question: { readings } }: AdviceResult): readonly string[] {
  const named = readings.series.flatMap(({ name, timesUs }) => (name === undefined ? [] : [{ name, timesUs }]));
  return describeSilentNodes(named).map((words) => `${words}.`);
}

/** What report by exception gains with one and the same protocol, where that is certain. */
function aboutFiltering({ study }: AdviceResult): readonly string[] {
  const gains = attributeSavings(study).filter(
    ({ part, comparison, missedMore }) =>
      part === "silence" && comparison.outcome === "first" && missedMore <= EQUIVALENCE_MARGIN,
  );
  return describeSavings(study, gains).map(({ sentence }) => sentence);
}

function aboutExamples({ study }: AdviceResult): readonly string[] {
  return study.hasExampleAlarms !== true
    ? []
    : ["The alarm limits are examples derived from the log; missed alarms are meaningful only with your own limits."];
}

/** How well the log's alarms generalise. */
function aboutAlarms({ question, best, adviceFor, isUnconfirmed }: AdviceResult): readonly string[] {
  const { holdoutFromUs, readings, measure, mayMiss, isWithoutEvents } = question;
  if (isWithoutEvents) return [];
  if (holdoutFromUs !== undefined)
    return [
      isUnconfirmed
        ? "Settings were tuned on the first half of the log and are not yet validated on the second."
        : "Settings were tuned on the first half of the log and validated on the second.",
    ];
  const alarms = readings.alarms.length;
  if (alarms === 0) return ["The log has no alarm, so the miss rate is not known."];
  if (alarms === 1) return ["The log has a single alarm, so the miss rate may not generalise."];
  const [first] = best;
  const change = first && adviceFor(first).change;
  const choice = thresholdChoice(question, first?.arm.protocol);
  const caveat =
    alarms < 2 * MIN_ALARMS
      ? `The log has only ${count(alarms)} alarms`
      : "The log has few alarms in one of its halves";
  if (change === undefined || choice === undefined) return [`${caveat}, so the miss rate may not generalise.`];
  const misses = crossValidatedMisses(choice, measure, mayMiss, change);
  return [
    `${caveat}, so the miss rate may not generalise. In two-fold cross-validation the threshold misses ${misses === 0 ? "none" : count(misses)} of them.`,
  ];
}

/** Explains why there are no fault results. Interim answers already state what is missing. */
export function noFaultsNote({
  broken,
  missing,
  isInterim,
  study: { durationS, warmupS },
}: AdviceResult): readonly string[] {
  if (missing !== undefined || isInterim || (broken !== undefined && faultSentences(broken).length > 0)) return [];
  const isLong = commonFaults(durationS, { gateways: 1, hasRelays: false }, warmupS).length > 0;
  return [
    isLong
      ? `Faults: ${broken === undefined ? "no time was left to simulate any" : "none was simulated"}. \`resonance sweep scenario.yaml --faults\` simulates them.`
      : "Faults: none was simulated; that needs a log of more than two hours.",
  ];
}

function aboutSelfDischarge({ taken, question: { world, mayMiss } }: AdviceResult): readonly string[] {
  return taken === undefined
    ? []
    : selfDischargeNotes(world.battery as FreeSettings, [armLifetime(taken.arm, mayMiss)]);
}

function aboutSuppression(advice: AdviceResult): readonly string[] {
  const lossy = findLossyThreshold(advice);
  return lossy === undefined ? [] : [lossyThresholdText(lossy, advice.question.sensorUnit)];
}

/** Above this sampling period, the period dominates the detection delay. Our choice. */
const LONG_PERIOD_S = 60;

/** Notes that delays count from an alarm's first reading, not from its true onset. */
export function aboutDelays({ alarms, periodUs = 0 }: Pick<Readings, "alarms" | "periodUs">): readonly string[] {
  if (alarms.length === 0 || periodUs < LONG_PERIOD_S * 1e6) return [];
  const period = duration(Math.round(periodUs / 1e6));
  return [
    `Detection delay counts from an alarm’s first reading; with one every ${period}, the true onset may be that much earlier.`,
  ];
}

/** Activity ratio beyond which projected lifetimes are biased. Our choice. */
const MAX_ACTIVITY_RATIO = 1.1;

function aboutParts({ parts, question }: AdviceResult): readonly string[] {
  const { readings, holdoutFromUs, measure } = question;
  const { durationUs, series, alarms } = readings;
  if (
    parts === undefined ||
    (holdoutFromUs !== undefined && parts.length === 1 && parts[0]![0] === holdoutFromUs && parts[0]![1] >= durationUs)
  )
    return [];
  const alarmsIncluded = alarms.filter(({ startUs }) => isWithin(parts, startUs)).length;
  const alarmsText =
    alarms.length === 0
      ? ""
      : alarmsIncluded === alarms.length
        ? ", with all of its alarms"
        : `, with ${count(alarmsIncluded)} of its ${count(alarms.length)} alarms`;
  const factor = series.length === 0 ? 1 : relativeActivity(parts, readings, measure.noise);
  const biasText =
    factor > MAX_ACTIVITY_RATIO
      ? " These parts are busier than the rest, so lifetimes are underestimated."
      : factor < 1 / MAX_ACTIVITY_RATIO
        ? " These parts are quieter than the rest, so lifetimes are overestimated."
        : "";
  return [
    `Simulated ${formatRoundedDuration(partsLengthUs(parts) / 1e6)} of the log’s ${formatRoundedDuration(durationUs / 1e6)}${alarmsText}.${biasText}`,
  ];
}

/** How many nodes need mains power. */
function aboutRelays({ power, relays, nodes }: Question): readonly string[] {
  if (power.kind === "batteries" || relays === undefined) return [];
  if (relays === 0) return ["Every node reaches the gateway directly, so none needs mains power."];
  return [`Up to ${count(relays)} of ${count(nodes)} nodes are relays and need mains power.`];
}

/** @param holds list the variations under which the advice holds, or those under which it fails */
function aboutVariations({ variations }: AdviceResult, holds: boolean): readonly string[] {
  const words = variations.filter((one) => one.holds === holds).map((one) => one.words);
  if (words.length === 0) return [];
  return [`${holds ? "The advice also holds" : "Another protocol may be better"} ${joinList(words, "or")}.`];
}

function aboutSeeds({ finding, missing, armCount: tried, answer: { isSettled } }: AdviceResult): readonly string[] {
  const settings = `${count(tried)} combinations of protocol and settings were tried`;
  if (missing !== undefined) return [`${settings}.`];
  const seeds = formatSeeds(finding.judging.length);
  return [
    isSettled
      ? `${settings}, and the best compared over ${seeds}, at 95 % confidence.`
      : `${settings}. After ${seeds}, the best do not differ significantly.`,
  ];
}
