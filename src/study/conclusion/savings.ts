/**
 * Attributes savings to single design differences, such as suppression, payload format or transport. Each compares two entries of the
 * conclusion that, judging by kind and traffic, differ in that respect. It lists any further difference between their settings.
 */

import { UNBOUNDED } from "../../run/statistics/confidence-sequence.ts";
import { type Comparison, isClearlyWorse } from "../../run/statistics/paired-comparison.ts";
import { sendsBy } from "../../scenario/protocol-profile.ts";
import { isInference } from "../candidates.ts";
import { type Arm, completedRuns } from "../study.ts";
import type { Decision, GroupDecision } from "./conclusion.ts";
import { quotedSetting } from "./conclusion-data.ts";
import { type DecisionEntry, testPair } from "./decision.ts";
import { findDifferences, type SavingCause } from "./differences.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  MIN_RELATIVE_PDR,
  pooledMissRate,
  pooledPdr,
  sumReliability,
} from "./reliability-target.ts";
import { factorBetween, type TrafficProfile, trafficProfile } from "./traffic.ts";
import { isRunning } from "./tuning.ts";

/** Message counts within this fraction imply the same suppression. */
const COUNT_TOLERANCE = 0.05;
/** Message sizes beyond this factor imply another format. */
const FORMAT_SIZE_FACTOR = 1.2;

export type SavingSource = "silence" | "form" | "transport" | "vectors" | "route";

const CAUSES: { readonly [source in SavingSource]: SavingCause } = {
  silence: "filtering",
  form: "payload",
  transport: "transport",
  vectors: "payload",
  route: "routing",
};

/** The effect of one design difference. */
export interface AttributedSaving {
  readonly part: SavingSource;
  /** Unless this is empty, the effect is not that of `part` alone. */
  readonly alsoDiffersIn: readonly SavingCause[];
  /** The settings without and with it, on the seeds that the conclusion quotes. */
  readonly from: Arm;
  readonly to: Arm;
  /** On ln(with / without) of the objective as a cost. */
  readonly comparison: Comparison;
  /** Extra miss rate of `to`; 0 if both miss about equally, so that the comparison is fair. */
  readonly missedMore: number;
}

/** An entry with the traffic of its quoted runs. */
type ArmTraffic = TrafficProfile & DecisionEntry;

/** Returns the effects on the objective, suppression first; none with several factor combinations, one protocol, or language models. */
export function attributeSavings({ study, rule, groups }: Decision): readonly AttributedSaving[] {
  const [group] = groups;
  if (groups.length !== 1 || rule.comparesSettings || group.arms.some(isInference)) return [];
  const realisable = group.entries.filter(({ arm }) => !arm.readsTruth);
  const totals = realisable.map(({ quoted }) => sumReliability(quoted));
  const best = bestReliability(totals);
  const place = ({ arm }: DecisionEntry) => group.arms.findIndex(({ protocol }) => protocol === arm.protocol);
  const profiles = realisable
    // Exclude arms that save by failing to deliver.
    .filter((_, i) => pooledPdr(totals[i]) >= MIN_RELATIVE_PDR * best.pdr)
    // Among equally close pairs, the scenario's order decides, and not the result.
    .sort((a, b) => place(a) - place(b))
    .map((entry) => ({ ...entry, ...trafficProfile(completedRuns(entry.quoted)) }))
    .filter(({ bytes }) => bytes > 0);
  return findAblationPairs(profiles).flatMap(([part, without, withIt]) => {
    const comparison = compareCosts(withIt, without, group);
    const [from, to] = [without, withIt].map(quotedSetting);
    const differences = new Set(findDifferences(study, from, to));
    if (part === "vectors" && !hasSameCount(without, withIt)) differences.add("filtering");
    const alsoDiffersIn = [...differences].filter((cause) => cause !== CAUSES[part]);
    return comparison === undefined
      ? []
      : { part, alsoDiffersIn, from, to, comparison, missedMore: extraMissRate(from, to) };
  });
}

/** The ratio that a headline would quote for two entries, as the logarithm of a ratio of costs; `undefined` if there is none to report. */
function compareCosts(a: DecisionEntry, b: DecisionEntry, group: GroupDecision): Comparison | undefined {
  const { outcome, gaps, ratio, worlds } = testPair(a, b, group);
  // An eliminated arm has few seeds, which may show which is cheaper. Otherwise an open comparison can never be settled.
  const isDropped = !(isRunning(a.arm) && isRunning(b.arm));
  const isClearlyCheaper = isDropped && isClearlyWorse(gaps.map((gap) => -gap));
  if (ratio === undefined || worlds === 0 || (isDropped && outcome === "open" && !isClearlyCheaper)) return undefined;
  const toLog = (value: number) => (group.rule.question.objective.isMoreBetter ? -1 : 1) * Math.log(value);
  const ends = ratio.interval && [ratio.interval.low, ratio.interval.high].map(toLog);
  const interval = ends ? { low: Math.min(...ends), high: Math.max(...ends) } : UNBOUNDED;
  return { outcome: isClearlyCheaper ? "first" : outcome, interval, mean: toLog(ratio.mean), worlds };
}

/** The arms without and with a difference. */
type AblationPair = readonly [from: ArmTraffic, to: ArmTraffic];
type Profiles = readonly ArmTraffic[];

function findAblationPairs(profiles: Profiles): readonly (readonly [SavingSource, ...AblationPair])[] {
  const sending = (transport: "tcp" | "udp" | "relayed", rule: "none" | "deadband" | "semantic") =>
    profiles.filter(({ arm }) => sendsBy(arm.kind, transport, rule));
  const overTcp = (some: Profiles) => some.filter(({ usesTcp }) => usesTcp);
  const mqtt = sending("tcp", "none");
  const mqttDeadband = sending("tcp", "deadband");
  const sendAll = sending("relayed", "none");
  const deadband = sending("relayed", "deadband");
  const resonance = sending("relayed", "semantic");
  const formatPair = (some: Profiles) => extremePair(some, "bytes", FORMAT_SIZE_FACTOR);
  const pairs: { readonly [source in SavingSource]: AblationPair | undefined } = {
    silence: closestPair(mqtt, mqttDeadband, sizeRatio) ?? closestPair(sendAll, deadband, sizeRatio),
    form: formatPair(mqtt) ?? formatPair(mqttDeadband),
    transport:
      sameCountPair(overTcp(mqttDeadband), deadband) ??
      sameCountPair(overTcp(mqtt), sendAll) ??
      sameCountPair(overTcp([...mqttDeadband, ...mqtt]), sending("udp", "deadband")),
    vectors: closestPair(deadband, resonance, (a, b) => factorBetween(a.txPerMessage, b.txPerMessage)),
    route: extremePair(resonance, "txPerMessage", 2),
  };
  return Object.entries(pairs).flatMap(([source, pair]) => (pair ? [[source as SavingSource, ...pair] as const] : []));
}

function closestPair(
  some: Profiles,
  others: Profiles,
  distance: (...pair: AblationPair) => number,
): AblationPair | undefined {
  const pairs = some.flatMap((a) => others.filter((b) => b !== a).map((b) => [a, b] as const));
  return pairs.toSorted((x, y) => distance(...x) - distance(...y))[0];
}

function sameCountPair(some: Profiles, others: Profiles): AblationPair | undefined {
  const found = closestPair(some, others, (a, b) => (hasSameCount(a, b) ? sizeRatio(a, b) : Number.POSITIVE_INFINITY));
  return found !== undefined && hasSameCount(...found) ? found : undefined;
}

/** The arms with the largest and the smallest figure at equal message counts, if they differ by more than a factor. */
function extremePair(profiles: Profiles, figure: "bytes" | "txPerMessage", factor: number): AblationPair | undefined {
  const [largest, ...others] = profiles.toSorted((a, b) => b[figure] - a[figure]);
  const smallest = others.findLast(
    (traffic) => hasSameCount(largest, traffic) && largest[figure] > factor * traffic[figure],
  );
  return smallest && [largest, smallest];
}

function hasSameCount(a: TrafficProfile, b: TrafficProfile): boolean {
  return Math.abs(a.messages - b.messages) <= COUNT_TOLERANCE * Math.max(a.messages, b.messages);
}

const sizeRatio = (a: TrafficProfile, b: TrafficProfile): number => factorBetween(a.bytes, b.bytes);

/** Uses the reliability target's tolerance to decide what counts as equal. */
function extraMissRate(from: Arm, to: Arm): number {
  const [before, after] = [from, to].map((arm) => sumReliability(arm));
  const isEquivalent = [before, after].every(
    (totals) => checkReliabilityTarget(totals, bestReliability([before, after]), undefined) !== "missed",
  );
  return isEquivalent ? 0 : pooledMissRate(after) - pooledMissRate(before);
}
