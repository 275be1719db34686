/**
 * Attributes savings to single design differences, such as suppression, payload format or transport. Each compares two protocols on the
 * same seeds that, judging by kind and traffic, differ only in that respect.
 */

import { type Comparison, comparePaired, isClearlyWorse } from "../../run/statistics/paired-comparison.ts";
import type { Arm, Study } from "../study.ts";
import { isInference } from "./candidates.ts";
import { STUDY_ALPHA } from "./conclusion.ts";
import { chooseCostMetric, EQUIVALENCE_MARGIN, logCostRatios } from "./cost-metric.ts";
import { groupByFactors } from "./factor-groups.ts";
import { poseQuestion } from "./question.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  MIN_RELATIVE_PDR,
  pooledMissRate,
  pooledPdr,
  sumReliability,
} from "./reliability-target.ts";
import { factorBetween, type Traffic, trafficProfile } from "./traffic.ts";
import { alphaShare, isRunning, tuneCandidates } from "./tuning.ts";

/** Message counts within this fraction imply the same suppression. */
const COUNT_TOLERANCE = 0.05;
/** Message sizes beyond this factor imply another format. */
const FORMAT_SIZE_FACTOR = 1.2;

export type SavingSource = "silence" | "form" | "transport" | "vectors" | "route";

/** The effect of one design difference. */
export interface AttributedSaving {
  readonly part: SavingSource;
  /** The arms without and with it. */
  readonly from: Arm;
  readonly to: Arm;
  /** On ln(with / without). */
  readonly comparison: Comparison;
  /** Extra miss rate of `to`; 0 if both miss about equally, so that the comparison is fair. */
  readonly missedMore: number;
}

/** Traffic figures of a protocol's chosen arm. */
type ArmTraffic = Traffic & { readonly arm: Arm };

/** Returns the effects, suppression first; none with several factor combinations or language models. */
export function attributeSavings(study: Study, question = poseQuestion(study)): readonly AttributedSaving[] {
  const realisable = study.arms.filter(({ readsTruth }) => !readsTruth);
  if (groupByFactors(realisable).length !== 1 || realisable.some(isInference)) return [];
  const kind = chooseCostMetric(study);
  const tuning = tuneCandidates(realisable, { question, isSequential: true });
  const testSeeds = tuning.judging;
  const finalArms = realisable.filter((arm) => tuning.choices.at(-1)?.chosen.get(arm.protocol)?.arm === arm);
  const reliability = new Map(finalArms.map((arm) => [arm, sumReliability(arm, testSeeds)]));
  const best = bestReliability([...reliability.values()]);
  // Exclude arms that save by failing to deliver.
  const delivering = finalArms.filter((arm) => pooledPdr(reliability.get(arm)!) >= MIN_RELATIVE_PDR * best.pdr);
  const profiles = delivering
    .map((arm) => ({ arm, ...trafficProfile(testSeeds.flatMap((seedIndex) => arm.worlds[seedIndex] ?? [])) }))
    .filter(({ bytes }) => bytes > 0);
  const shareOf = ({ protocol }: Arm) => alphaShare(tuning, ({ chosen }) => [chosen.get(protocol)?.arm]);
  const pairs = findAblationPairs(profiles);
  const savings = pairs.map(([part, from, to]): AttributedSaving => {
    const share = shareOf(from.arm) * shareOf(to.arm);
    const ratios = logCostRatios(to.arm, from.arm, testSeeds, kind);
    const paired = comparePaired(ratios, { alpha: (STUDY_ALPHA / pairs.length) * share, margin: EQUIVALENCE_MARGIN });
    // An eliminated arm has few seeds, but they were enough to show which is cheaper.
    const isDropped = !(isRunning(from.arm) && isRunning(to.arm));
    const isClearlyCheaper = isDropped && isClearlyWorse(ratios.map((ratio) => -ratio));
    const comparison: Comparison = isClearlyCheaper ? { ...paired, outcome: "first" } : paired;
    return { part, from: from.arm, to: to.arm, comparison, missedMore: extraMissRate(from.arm, to.arm, testSeeds) };
  });
  // An open comparison with an eliminated arm can never be settled.
  const isReportable = ({ from, to, comparison: { mean, outcome } }: AttributedSaving) =>
    Number.isFinite(mean) && (outcome !== "open" || (isRunning(from) && isRunning(to)));
  return savings.filter(isReportable);
}

/** The arms without and with a difference. */
type Pair = readonly [from: ArmTraffic, to: ArmTraffic];
type Profiles = readonly ArmTraffic[];

function findAblationPairs(profiles: Profiles): readonly (readonly [SavingSource, ...Pair])[] {
  const ofKind = (kind: string) => profiles.filter(({ arm }) => arm.kind === kind);
  const overTcp = (some: Profiles) => some.filter(({ usesTcp }) => usesTcp);
  const kinds = ["mqtt", "mqtt-deadband", "send-all", "deadband", "resonance"];
  const [mqtt, mqttDeadband, sendAll, deadband, resonance] = kinds.map(ofKind);
  const formatPair = (some: Profiles) => extremePair(some, "bytes", FORMAT_SIZE_FACTOR);
  const pairs: { readonly [source in SavingSource]: Pair | undefined } = {
    silence: closestPair(mqtt, mqttDeadband, sizeRatio) ?? closestPair(sendAll, deadband, sizeRatio),
    form: formatPair(mqtt) ?? formatPair(mqttDeadband),
    transport:
      sameCountPair(overTcp(mqttDeadband), deadband) ??
      sameCountPair(overTcp(mqtt), sendAll) ??
      sameCountPair(overTcp([...mqttDeadband, ...mqtt]), ["mqtt-sn", "coap"].flatMap(ofKind)),
    vectors: closestPair(deadband, resonance, (a, b) => factorBetween(a.txPerMessage, b.txPerMessage)),
    route: extremePair(resonance, "txPerMessage", 2),
  };
  return Object.entries(pairs).flatMap(([source, pair]) => (pair ? [[source as SavingSource, ...pair] as const] : []));
}

function closestPair(some: Profiles, others: Profiles, distance: (...pair: Pair) => number): Pair | undefined {
  const pairs = some.flatMap((a) => others.filter((b) => b !== a).map((b) => [a, b] as const));
  return pairs.toSorted((x, y) => distance(...x) - distance(...y))[0];
}

function sameCountPair(some: Profiles, others: Profiles): Pair | undefined {
  const found = closestPair(some, others, (a, b) => (hasSameCount(a, b) ? sizeRatio(a, b) : Number.POSITIVE_INFINITY));
  return found !== undefined && hasSameCount(...found) ? found : undefined;
}

/** The arms with the largest and the smallest figure at equal message counts, if they differ by more than a factor. */
function extremePair(profiles: Profiles, figure: "bytes" | "txPerMessage", factor: number): Pair | undefined {
  const [largest, ...others] = profiles.toSorted((a, b) => b[figure] - a[figure]);
  const smallest = others.findLast((one) => hasSameCount(largest, one) && largest[figure] > factor * one[figure]);
  return smallest && [largest, smallest];
}

function hasSameCount(a: Traffic, b: Traffic): boolean {
  return Math.abs(a.messages - b.messages) <= COUNT_TOLERANCE * Math.max(a.messages, b.messages);
}

const sizeRatio = (a: Traffic, b: Traffic): number => factorBetween(a.bytes, b.bytes);

/** Uses the reliability target's tolerance to decide what counts as equal. */
function extraMissRate(from: Arm, to: Arm, testSeeds: readonly number[]): number {
  const [before, after] = [from, to].map((arm) => sumReliability(arm, testSeeds));
  const isEquivalent = [before, after].every(
    (one) => checkReliabilityTarget(one, bestReliability([before, after]), undefined) !== "missed",
  );
  return isEquivalent ? 0 : pooledMissRate(after) - pooledMissRate(before);
}
