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
  readonly passes: number;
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
  const judging = hasSettings ? positions.filter((seedIndex) => !isTuningSeed(seedIndex)) : positions;
  const choosing = hasSettings ? positions.filter(isTuningSeed) : [];
  const chosen = byProtocol.map((arms) =>
    arms.length === 1
      ? arms
      : choicesAfterEachSeed(arms, realisable, choosing, { kind, mayMiss: study.verdict?.mayMiss }),
  );
  const run = chosen.flatMap((choices) => choices.at(-1) ?? []);
  const services = new Map(run.map((arm) => [arm, sumReliability(arm, judging)]));
  const best = bestReliability([...services.values()]);
  // Exclude arms that save by failing to deliver.
  const delivering = run.filter((arm) => pooledPdr(services.get(arm)!) >= MIN_RELATIVE_PDR * best.delivered);
  const profiles = delivering.flatMap((arm) => trafficProfile(arm, judging) ?? []);
  const alphaShare = ({ protocol }: Arm) =>
    alphaShareOfLastChoice(chosen.find(([arm]) => arm?.protocol === protocol)!.map(({ id }) => id));
  const pairs = findAblationPairs(profiles);
  const found = pairs.map(([part, from, to]): AttributedSaving => {
    const share = hasSettings ? alphaShare(from.arm) * alphaShare(to.arm) : 1;
    const rule = { alpha: (STUDY_ALPHA / pairs.length) * share, margin: EQUIVALENCE_MARGIN };
    const ratios = logCostRatios(to.arm, from.arm, judging, kind);
    const comparison = comparePaired(ratios, rule);
    // An eliminated arm has few seeds, but they were enough to show which is cheaper.
    const isDropped = !(isRunning(from.arm) && isRunning(to.arm));
    const isFarLess = isDropped && isClearlyWorse(ratios.map((ratio) => -ratio));
    return {
      part,
      from: from.arm,
      to: to.arm,
      comparison: isFarLess ? { ...comparison, outcome: "first" } : comparison,
      missedMore: missedMore(from.arm, to.arm, judging),
    };
  });
  // An open comparison with an eliminated arm can never be settled.
  const isReportable = ({ from, to, comparison: { mean, outcome } }: AttributedSaving) =>
    Number.isFinite(mean) && (outcome !== "open" || (isRunning(from) && isRunning(to)));
  return found.filter(isReportable);
}

/** A protocol's best setting after each tuning seed: the cheapest that meets the target. */
function choicesAfterEachSeed(
  arms: readonly Arm[],
  all: readonly Arm[],
  choosing: readonly number[],
  { kind, mayMiss }: TuningRule,
): readonly Arm[] {
  const tallies = new Map(all.map((arm) => [arm, { needs: [] as number[], service: new ReliabilityTotals(arm) }]));
  return choosing.flatMap((seedIndex) => {
    if (all.some((arm) => isRunning(arm) && arm.worlds[seedIndex] === undefined)) return [];
    for (const [arm, tally] of tallies) {
      const world = arm.worlds[seedIndex];
      if (world === undefined) continue;
      tally.needs.push(runCost(world, kind));
      tally.service.add(world);
    }
    const best = bestReliability([...tallies.values()].map(({ service }) => service));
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
function trafficProfile(arm: Arm, judging: readonly number[]): TrafficProfile | undefined {
  const worlds = judging.flatMap((seedIndex) => arm.worlds[seedIndex] ?? []);
  const sum = (of: (world: Measures) => number | undefined) => worlds.reduce((all, one) => all + (of(one) ?? 0), 0);
  const messages = sum(({ transmissions }) => transmissions);
  const bytes = sum(({ bytesByLayer }) => bytesByLayer?.application);
  if (messages === 0 || bytes === 0) return undefined;
  const passes = 1 + sum(({ forwards }) => forwards) / messages;
  const usesTcp = sum(({ bytesByLayer }) => bytesByLayer?.transport) > 0;
  return { arm, messages: messages / worlds.length, bytes: bytes / messages / passes, passes, usesTcp };
}

/** MQTT over LoRa does not use TCP. */
const isStream = ({ usesTcp }: TrafficProfile): boolean => usesTcp;

type Pair = readonly [part: SavingSource, from: TrafficProfile, to: TrafficProfile];

function findAblationPairs(profiles: readonly TrafficProfile[]): readonly Pair[] {
  const of = (kind: string) => profiles.filter(({ arm }) => arm.kind === kind);
  const [mqtt, quietMqtt, sendAll, deadband, resonance] = [
    of("mqtt"),
    of("mqtt-deadband"),
    of("send-all"),
    of("deadband"),
    of("resonance"),
  ];
  const pair = (part: SavingSource, found: readonly [TrafficProfile, TrafficProfile] | undefined): readonly Pair[] =>
    found === undefined ? [] : [[part, ...found]];
  return [
    ...pair("silence", closestPair(mqtt, quietMqtt, formDistance) ?? closestPair(sendAll, deadband, formDistance)),
    ...pair("form", formatPair(mqtt) ?? formatPair(quietMqtt)),
    ...pair(
      "transport",
      sameCountPair(quietMqtt.filter(isStream), deadband) ??
        sameCountPair(mqtt.filter(isStream), sendAll) ??
        sameCountPair([...quietMqtt, ...mqtt].filter(isStream), [...of("mqtt-sn"), ...of("coap")]),
    ),
    ...pair(
      "vectors",
      closestPair(deadband, resonance, (a, b) => ratio(a.passes, b.passes)),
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
  const found = closestPair(some, others, (a, b) =>
    hasSameCount(a, b) ? formDistance(a, b) : Number.POSITIVE_INFINITY,
  );
  return found !== undefined && hasSameCount(...found) ? found : undefined;
}

/** The longest and shortest payload format of a protocol, at equal message counts. */
function formatPair(same: readonly TrafficProfile[]): readonly [TrafficProfile, TrafficProfile] | undefined {
  const [first, ...others] = same.toSorted((a, b) => b.bytes - a.bytes);
  const last = others.findLast((one) => hasSameCount(first!, one) && first!.bytes > FORMAT_SIZE_FACTOR * one.bytes);
  return last && [first!, last];
}

/** The arms of a protocol with the most and fewest forwards, at equal message counts. */
function routingPair(same: readonly TrafficProfile[]): readonly [TrafficProfile, TrafficProfile] | undefined {
  const [first, ...others] = same.toSorted((a, b) => b.passes - a.passes);
  const last = others.findLast((one) => hasSameCount(first!, one) && first!.passes > 2 * one.passes);
  return last && [first!, last];
}

function hasSameCount(a: TrafficProfile, b: TrafficProfile): boolean {
  return Math.abs(a.messages - b.messages) <= COUNT_TOLERANCE * Math.max(a.messages, b.messages);
}

function formDistance(a: TrafficProfile, b: TrafficProfile): number {
  return ratio(a.bytes, b.bytes);
}

function ratio(x: number, y: number): number {
  return Math.max(x, y) / Math.min(x, y);
}

/** Uses the reliability target's tolerance to decide what counts as equal. */
function missedMore(from: Arm, to: Arm, judging: readonly number[]): number {
  const [before, after] = [from, to].map((arm) => sumReliability(arm, judging)) as [
    ReliabilityTotals,
    ReliabilityTotals,
  ];
  const isAlike = [before, after].every(
    (one) => checkReliabilityTarget(one, bestReliability([before, after]), undefined) !== "missed",
  );
  return isAlike ? 0 : pooledMissRate(after) - pooledMissRate(before);
}
