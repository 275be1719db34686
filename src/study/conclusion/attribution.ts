/**
 * Attributes savings to single design differences, such as suppression, payload format or transport. Each compares two protocols on the
 * same seeds that, judging by kind and traffic, differ only in that respect.
 */
import { meanOf } from "../../run/statistics/averages.ts";
import { type Comparison, comparePaired, isClearlyWorse } from "../../run/statistics/paired-comparison.ts";
import type { Arm, Measures, Study } from "../study.ts";
import { STUDY_ALPHA } from "./conclusion.ts";
import { isInference } from "./contestants.ts";
import { chooseCostMetric, EQUIVALENCE_MARGIN, runCost } from "./cost-metric.ts";
import { groupByFactors } from "./factor-groups.ts";
import { logCostRatios } from "./finding.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  MIN_RELATIVE_PDR,
  pooledMissRate,
  pooledPdr,
  ReliabilityTotals,
  sumReliability,
} from "./reliability-target.ts";
import { alphaShareOfLastChoice, isRunning, isTuningSeed, type TuningRule } from "./tuning.ts";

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
interface TrafficProfile {
  readonly arm: Arm;
  readonly messages: number;
  /** Application bytes per transmission. */
  readonly bytes: number;
  /** Transmissions per message, including forwards. */
  readonly txPerMessage: number;
  readonly usesTcp: boolean;
}

/** Returns the effects, suppression first; none with several factor combinations or language models. */
export function attributeSavings(study: Study): readonly AttributedSaving[] {
  const realisable = study.arms.filter(({ readsTruth }) => !readsTruth);
  if (groupByFactors(realisable).length !== 1 || realisable.some(isInference)) return [];
  const kind = chooseCostMetric(study);
  const positions = [...study.seeds.keys()];
  const byProtocol = [...Map.groupBy(realisable, ({ protocol }) => protocol).values()];
  const hasSettings = byProtocol.some(({ length }) => length > 1);
  const testSeeds = hasSettings ? positions.filter((seedIndex) => !isTuningSeed(seedIndex)) : positions;
  const tuningSeeds = hasSettings ? positions.filter(isTuningSeed) : [];
  const chosen = byProtocol.map((arms) =>
    arms.length === 1
      ? arms
      : choicesAfterEachSeed(arms, realisable, tuningSeeds, { kind, mayMiss: study.verdict?.mayMiss }),
  );
  const finalArms = chosen.flatMap((choices) => choices.at(-1) ?? []);
  const reliability = new Map(finalArms.map((arm) => [arm, sumReliability(arm, testSeeds)]));
  const best = bestReliability([...reliability.values()]);
  // Exclude arms that save by failing to deliver.
  const delivering = finalArms.filter((arm) => pooledPdr(reliability.get(arm)!) >= MIN_RELATIVE_PDR * best.pdr);
  const profiles = delivering.flatMap((arm) => trafficProfile(arm, testSeeds) ?? []);
  const alphaShare = ({ protocol }: Arm) =>
    alphaShareOfLastChoice(chosen.find(([arm]) => arm?.protocol === protocol)!.map(({ id }) => id));
  const pairs = findAblationPairs(profiles);
  const savings = pairs.map(([part, from, to]): AttributedSaving => {
    const share = hasSettings ? alphaShare(from.arm) * alphaShare(to.arm) : 1;
    const rule = { alpha: (STUDY_ALPHA / pairs.length) * share, margin: EQUIVALENCE_MARGIN };
    const ratios = logCostRatios(to.arm, from.arm, testSeeds, kind);
    const comparison = comparePaired(ratios, rule);
    // An eliminated arm has few seeds, but they were enough to show which is cheaper.
    const isDropped = !(isRunning(from.arm) && isRunning(to.arm));
    const isClearlyCheaper = isDropped && isClearlyWorse(ratios.map((ratio) => -ratio));
    return {
      part,
      from: from.arm,
      to: to.arm,
      comparison: isClearlyCheaper ? { ...comparison, outcome: "first" } : comparison,
      missedMore: extraMissRate(from.arm, to.arm, testSeeds),
    };
  });
  // An open comparison with an eliminated arm can never be settled.
  const isReportable = ({ from, to, comparison: { mean, outcome } }: AttributedSaving) =>
    Number.isFinite(mean) && (outcome !== "open" || (isRunning(from) && isRunning(to)));
  return savings.filter(isReportable);
}

/** A protocol's best setting after each tuning seed: the cheapest that meets the target. */
function choicesAfterEachSeed(
  arms: readonly Arm[],
  all: readonly Arm[],
  tuningSeeds: readonly number[],
  { kind, mayMiss }: TuningRule,
): readonly Arm[] {
  const tallies = new Map(all.map((arm) => [arm, { needs: [] as number[], service: new ReliabilityTotals(arm) }]));
  return tuningSeeds.flatMap((seedIndex) => {
    if (all.some((arm) => isRunning(arm) && arm.worlds[seedIndex] === undefined)) return [];
    for (const [arm, tally] of tallies) {
      const world = arm.worlds[seedIndex];
      if (world === undefined) continue;
      tally.needs.push(runCost(world, kind));
      tally.service.add(world);
    }
    const best = bestReliability([...tallies.values()].map(({ service: reliability }) => reliability));
    const eligible = arms.filter(
      (arm) => checkReliabilityTarget(tallies.get(arm)!.service, best, mayMiss) === undefined,
    );
    const order = (a: Arm, b: Arm) =>
      eligible.length > 0
        ? meanOf(tallies.get(a)!.needs) - meanOf(tallies.get(b)!.needs)
        : pooledMissRate(tallies.get(a)!.service) - pooledMissRate(tallies.get(b)!.service);
    return (eligible.length > 0 ? eligible : arms).toSorted(order).slice(0, 1);
  });
}

/** `undefined` if it sent nothing, or the results are too old. */
function trafficProfile(arm: Arm, testSeeds: readonly number[]): TrafficProfile | undefined {
  const runs = testSeeds.flatMap((seedIndex) => arm.worlds[seedIndex] ?? []);
  const sum = (getValue: (world: Measures) => number | undefined) =>
    runs.reduce((all, one) => all + (getValue(one) ?? 0), 0);
  const messages = sum(({ transmissions }) => transmissions);
  const bytes = sum(({ bytesByLayer }) => bytesByLayer?.application);
  if (messages === 0 || bytes === 0) return undefined;
  const txPerMessage = 1 + sum(({ forwards }) => forwards) / messages;
  const usesTcp = sum(({ bytesByLayer }) => bytesByLayer?.transport) > 0;
  return { arm, messages: messages / runs.length, bytes: bytes / messages / txPerMessage, txPerMessage, usesTcp };
}

/** MQTT over LoRa does not use TCP. */
const isStream = ({ usesTcp }: TrafficProfile): boolean => usesTcp;

type Pair = readonly [part: SavingSource, from: TrafficProfile, to: TrafficProfile];

function findAblationPairs(profiles: readonly TrafficProfile[]): readonly Pair[] {
  const ofKind = (kind: string) => profiles.filter(({ arm }) => arm.kind === kind);
  const [mqtt, mqttDeadband, sendAll, deadband, resonance] = [
    ofKind("mqtt"),
    ofKind("mqtt-deadband"),
    ofKind("send-all"),
    ofKind("deadband"),
    ofKind("resonance"),
  ];
  const pair = (part: SavingSource, found: readonly [TrafficProfile, TrafficProfile] | undefined): readonly Pair[] =>
    found === undefined ? [] : [[part, ...found]];
  return [
    ...pair("silence", closestPair(mqtt, mqttDeadband, sizeRatio) ?? closestPair(sendAll, deadband, sizeRatio)),
    ...pair("form", formatPair(mqtt) ?? formatPair(mqttDeadband)),
    ...pair(
      "transport",
      sameCountPair(mqttDeadband.filter(isStream), deadband) ??
        sameCountPair(mqtt.filter(isStream), sendAll) ??
        sameCountPair([...mqttDeadband, ...mqtt].filter(isStream), [...ofKind("mqtt-sn"), ...ofKind("coap")]),
    ),
    ...pair(
      "vectors",
      closestPair(deadband, resonance, (a, b) => ratio(a.txPerMessage, b.txPerMessage)),
    ),
    ...pair("route", routingPair(resonance)),
  ];
}

type Distance = (a: TrafficProfile, b: TrafficProfile) => number;

function closestPair(
  some: readonly TrafficProfile[],
  others: readonly TrafficProfile[],
  distance: Distance,
): readonly [TrafficProfile, TrafficProfile] | undefined {
  const pairs = some.flatMap((a) => others.filter((b) => b !== a).map((b) => [a, b] as const));
  return pairs.toSorted((x, y) => distance(...x) - distance(...y))[0];
}

function sameCountPair(
  some: readonly TrafficProfile[],
  others: readonly TrafficProfile[],
): readonly [TrafficProfile, TrafficProfile] | undefined {
  const found = closestPair(some, others, (a, b) => (hasSameCount(a, b) ? sizeRatio(a, b) : Number.POSITIVE_INFINITY));
  return found !== undefined && hasSameCount(...found) ? found : undefined;
}

/** The longest and shortest payload format of a protocol, at equal message counts. */
function formatPair(profiles: readonly TrafficProfile[]): readonly [TrafficProfile, TrafficProfile] | undefined {
  const [first, ...others] = profiles.toSorted((a, b) => b.bytes - a.bytes);
  const last = others.findLast((one) => hasSameCount(first!, one) && first!.bytes > FORMAT_SIZE_FACTOR * one.bytes);
  return last && [first!, last];
}

/** The arms of a protocol with the most and fewest forwards, at equal message counts. */
function routingPair(profiles: readonly TrafficProfile[]): readonly [TrafficProfile, TrafficProfile] | undefined {
  const [first, ...others] = profiles.toSorted((a, b) => b.txPerMessage - a.txPerMessage);
  const last = others.findLast((one) => hasSameCount(first!, one) && first!.txPerMessage > 2 * one.txPerMessage);
  return last && [first!, last];
}

function hasSameCount(a: TrafficProfile, b: TrafficProfile): boolean {
  return Math.abs(a.messages - b.messages) <= COUNT_TOLERANCE * Math.max(a.messages, b.messages);
}

function sizeRatio(a: TrafficProfile, b: TrafficProfile): number {
  return ratio(a.bytes, b.bytes);
}

function ratio(x: number, y: number): number {
  return Math.max(x, y) / Math.min(x, y);
}

/** Uses the reliability target's tolerance to decide what counts as equal. */
function extraMissRate(from: Arm, to: Arm, testSeeds: readonly number[]): number {
  const [before, after] = [from, to].map((arm) => sumReliability(arm, testSeeds)) as [
    ReliabilityTotals,
    ReliabilityTotals,
  ];
  const isEquivalent = [before, after].every(
    (one) => checkReliabilityTarget(one, bestReliability([before, after]), undefined) !== "missed",
  );
  return isEquivalent ? 0 : pooledMissRate(after) - pooledMissRate(before);
}
