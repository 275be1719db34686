/** Notes on a recommendation's certainty and what would change it, one sentence each. */

import { count } from "../../../../models/base/number-format.ts";
import { joinList } from "../../../../models/base/text-format.ts";
import { commonFaults } from "../../../features/variations/index.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { attributeSavings, EQUIVALENCE_MARGIN, isSettled } from "../../../study/conclusion/index.ts";
import { describeSavings } from "../../../views/conclusion/result-text.ts";
import { faultSentences } from "../../../views/faults/fault-text.ts";
import { formatSeeds } from "../../../views/protocols/metric-text.ts";
import { describeSilentNodes } from "../../importers/api.ts";
import { boardCaveats } from "./assumptions.ts";
import type { AdviceResult } from "./index.ts";
import { findLossyThreshold, lossyThresholdText } from "./lossy-threshold.ts";
import { type AdviceQuestion, namesNoAlarm } from "./question.ts";
import { armLifetime } from "./radios/lifetime.ts";
import { thresholdParameter } from "./search-space.ts";
import { selfDischargeNotes } from "./self-discharge.ts";
import { crossValidatedMisses, MIN_ALARMS } from "./thresholds.ts";

const NO_EVENTS_NOTE =
  "The log marks no events, so the cost of suppression is not known and every message should be sent. Name the event column with --event.";

/** Lists the notes, most important first: a terminal shows only those that fit one screen. */
export function adviceHints(advice: AdviceResult): readonly string[] {
  const { question, selected, broken } = advice;
  const { readings, world, mayMiss } = question;
  const namedSeries = readings.series.flatMap(({ name, timesUs }) => (name === undefined ? [] : [{ name, timesUs }]));
  const lossy = findLossyThreshold(advice);
  return [
    ...(question.isWithoutEvents ? [NO_EVENTS_NOTE] : []),
    ...coarseEncoderNotes(question),
    ...(namesNoAlarm(question)
      ? [`No alarm is named, so ${onlyNoise(question)}. To try coarser ones, give a limit with --alarm.`]
      : []),
    ...(question.traffic ?? []),
    ...describeSilentNodes(namedSeries).map((note) => `${note}.`),
    ...validationNotes(advice),
    ...sensitivityNotes(advice, false),
    ...boardCaveats([world]).slice(0, 1),
    ...(selected ? selfDischargeNotes(world.battery as FreeSettings, [armLifetime(selected.arm, mayMiss)]) : []),
    ...(broken ? faultSentences(broken) : []),
    ...(lossy ? [lossyThresholdText(lossy, question.sensorUnit)] : []),
    ...seedNotes(advice),
    ...relayNotes(question),
    ...reachNotes(advice),
    ...filteringNotes(advice),
    ...sensitivityNotes(advice, true),
  ];
}

/** Says so if the log's range, and not its noise or its alarms, sets Resonance's threshold. */
function coarseEncoderNotes(question: AdviceQuestion): readonly string[] {
  const finest = thresholdParameter(question, "resonance")?.trials?.[0]?.delta;
  const others = thresholdParameter(question, "mqtt-sn")?.deltas?.[0];
  if (question.isTextLog || finest === undefined || others === undefined || finest <= others) return [];
  const { sensorUnit } = question;
  const amount = (delta: number): string => (sensorUnit === undefined ? `${delta}` : `${delta} ${sensorUnit}`);
  return [
    `Resonance's encoder must cover the log's whole range, so its filter starts at ${amount(finest)}, and the others at ${amount(others)}.`,
  ];
}

const onlyNoise = (question: AdviceQuestion): string =>
  `the ${coarseEncoderNotes(question).length > 0 ? "other " : ""}filters suppress only noise`;

/** What report by exception gains with one and the same protocol, where that is certain. */
function filteringNotes({ conclusion }: AdviceResult): readonly string[] {
  const gains = attributeSavings(conclusion).filter(
    ({ part, comparison, missedMore }) =>
      part === "silence" && comparison.outcome === "first" && missedMore <= EQUIVALENCE_MARGIN,
  );
  return describeSavings(conclusion, gains).map(({ sentence }) => sentence);
}

/** How well the log's alarms generalise. */
function validationNotes({ question, best, adviceFor, isUnconfirmed }: AdviceResult): readonly string[] {
  const { holdoutFromUs, readings, signal, mayMiss, isWithoutEvents } = question;
  if (isWithoutEvents || namesNoAlarm(question)) return [];
  if (holdoutFromUs !== undefined) {
    const validated = isUnconfirmed ? "are not yet validated" : "validated";
    return [`Settings were tuned on the first half of the log and ${validated} on the second.`];
  }
  const alarms = readings.alarms.length;
  if (alarms === 0) return [`No alarm begins in the log, so the miss rate is not known, and ${onlyNoise(question)}.`];
  if (alarms === 1) return ["The log has a single alarm, so the miss rate may not generalise."];
  const [first] = best;
  const delta = first && adviceFor(first).delta;
  const choice = thresholdParameter(question, first?.arm.protocol);
  const caveat =
    alarms < 2 * MIN_ALARMS
      ? `The log has only ${count(alarms)} alarms`
      : "The log has few alarms in one of its halves";
  if (delta === undefined || choice === undefined) return [`${caveat}, so the miss rate may not generalise.`];
  const misses = crossValidatedMisses(choice.trials ?? [], signal, mayMiss, delta);
  return [
    `${caveat}, so the miss rate may not generalise. In two-fold cross-validation the threshold misses ${misses === 0 ? "none" : count(misses)} of them.`,
  ];
}

/** Explains why there are no fault results. Interim answers already state what is missing. */
export function noFaultsNote({ broken, missing, isInterim, study }: AdviceResult): readonly string[] {
  if (missing !== undefined || isInterim || (broken !== undefined && faultSentences(broken).length > 0)) return [];
  const isLong = commonFaults(study.durationS, { gateways: 1, hasRelays: false }, study.warmupS).length > 0;
  if (!isLong) return ["Faults: none was simulated; that needs a log of more than two hours."];
  const why = broken === undefined ? "no time was left to simulate any" : "none was simulated";
  return [`Faults: ${why}. \`resonance sweep scenario.yaml --faults\` simulates them.`];
}

/** How many nodes need mains power. */
function relayNotes({ power, relays, nodes }: AdviceQuestion): readonly string[] {
  if (power.kind === "batteries" || relays === undefined) return [];
  if (relays === 0) return ["Every node reaches the gateway directly, so none needs mains power."];
  return [`Up to ${count(relays)} of ${count(nodes)} nodes are relays and need mains power.`];
}

/** @param holds list the variations under which the advice holds, or those under which it fails */
function sensitivityNotes({ variations }: AdviceResult, holds: boolean): readonly string[] {
  const words = variations
    .filter((variation) => variation.holds === holds && !variation.isOutOfReach)
    .map((variation) => variation.words);
  if (words.length === 0) return [];
  return [`${holds ? "The advice also holds" : "Another protocol may be better"} ${joinList(words, "or")}.`];
}

function reachNotes({ variations }: AdviceResult): readonly string[] {
  const words = variations.filter((variation) => variation.isOutOfReach).map((variation) => variation.words);
  return words.length === 0 ? [] : [`Most nodes would be out of reach ${joinList(words, "or")}.`];
}

function seedNotes({ decision, missing, armCount }: AdviceResult): readonly string[] {
  const settings = `${count(armCount)} combinations of protocol and settings were tried`;
  if (missing !== undefined) return [`${settings}.`];
  const seeds = formatSeeds(decision.tuning.judging.length);
  if (isSettled(decision)) return [`${settings}, and the best compared over ${seeds}, at 95 % confidence.`];
  return [`${settings}. After ${seeds}, the best do not differ significantly.`];
}
