/** The reason for an answer: the condition or limit that decides or, where energy does, what drains the battery. */

import { formatShare } from "../../../models/base/number-format.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { joinList } from "../../../models/base/text-format.ts";
import type { BatteryDrain, FirstBattery } from "../../run/energy/first-depleted-node.ts";
import { DOWNTIME, HIGHEST_CURRENT, MEAN_CURRENT } from "../../run/metrics/registry.ts";
import type { ProtocolResult, RunResult } from "../../run/result/result.ts";
import {
  type CheckedLimit,
  checkLimit,
  type Decision,
  type DecisionEntry,
  type FactorPoint,
  findAnswerPoints,
  findNearestMisses,
  findSizingSeries,
  findWorstMiss,
  type GroupDecision,
  hasRivals,
  isEligible,
  isEnergy,
  type Limit,
  listMisses,
  toCost,
  writtenLimits,
} from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { atPlace, FORMS } from "./answer-forms.ts";
import { figureText, metricNoun } from "./entry-text.ts";
import { factorHeadline } from "./factor-headline.ts";
import { entryName } from "./headline.ts";
import { hasFollowedLife } from "./life-notes.ts";

/** One run of the chosen settings at one combination of factors. */
export interface GroupRun {
  readonly group: GroupDecision;
  readonly result: RunResult;
}

/** The largest load of a protocol's first node to die or, without `node`, of all its nodes together. */
export interface Drain extends Partial<FirstBattery> {
  readonly load: keyof BatteryDrain;
  readonly share: number;
}

/** At most one field is present. */
export interface Reason {
  /** The quoted value's figure under the required condition that decides. */
  readonly underCondition?: CheckedLimit;
  readonly limits?: readonly Limit[];
  readonly drain?: Drain | undefined;
}

/** Finds the reason for a decision. Without a run of the quoted value, that for a lifetime is not known. */
export function findReason(decision: Decision, run: GroupRun | undefined): Reason {
  const { study, rule, groups, isAsked } = decision;
  const { hasObjective, objective } = rule.question;
  // Without a question, only a single row has a reason; a break-even has no run of its own.
  if (
    !hasObjective ||
    (!isAsked && study.arms.length > 1) ||
    (hasRivals(decision) && factorHeadline(decision).length > 0)
  )
    return {};
  const stated = rule.question.limits.filter(({ isMatched }) => !isMatched);
  const { point, misses, isSiteBound } = findBoundary(decision);
  const binding = point ? misses.map(({ limit }) => limit.text) : groups.flatMap(findBarringLimits);
  const limits = stated.filter(({ text }) => binding.includes(text));

  const [worst] = misses;
  if (worst?.condition !== undefined && !isSiteBound && limits.length < 2) {
    const own = point!.entry.limits.find(
      ({ limit, condition }) => condition === worst.condition && limit.text === worst.limit.text,
    );
    // The nearest miss is quoted with that figure already.
    return own === undefined || own === worst ? {} : { underCondition: own };
  }
  // A single protocol with only limits is being sized, whatever the default objective is.
  const isSized = rule.asksOnlyLimits || (!hasRivals(decision) && study.verdict?.isByDefault && stated.length > 0);
  const isRanked = !point && !isSized && (!isAsked || groups.some(({ entries }) => entries.some(isEligible)));
  const deciding = isRanked ? [objective] : limits.length > 0 ? limits : stated;
  if (deciding.length === 0 || !deciding.every(isEnergy))
    return limits.length > 0 && stated.length > 1 ? { limits } : {};

  if (run === undefined || (point !== undefined && point.group !== run.group)) return {};
  const [first] = run.group.entries;
  // The run is of the written site, and its first node to die need not be in the group that the question is about.
  if (findWorstMiss(first)?.condition || deciding.some(({ metric }) => metric.startsWith("groups."))) return {};
  // With unequal batteries, another node may draw most.
  if (
    first.limits.some(
      ({ decidedBy, limit }) => decidedBy === HIGHEST_CURRENT && deciding.some((criterion) => criterion === limit),
    )
  )
    return {};
  // One node explains neither a total nor a later death.
  const isOfFirst = deciding.every(
    ({ metric }) => [MEAN_CURRENT, DOWNTIME].includes(metric) || metric.endsWith(".firstDead"),
  );
  return { drain: readDrain(run.result.protocols[first.arm.protocol], isOfFirst) };
}

interface Boundary {
  /** The first value that the answer names along a number. */
  readonly point?: FactorPoint;
  /** The limits that the nearest rejected values miss on the written site, or else the worst under a condition. */
  readonly misses: readonly CheckedLimit[];
  /** Whether the written site alone leaves the values beside it unproven, so that no condition moves the answer. */
  readonly isSiteBound?: boolean;
}

function findBoundary(decision: Decision): Boundary {
  const series = findSizingSeries(decision).find((series) => findAnswerPoints(series).length > 0);
  if (series === undefined) return { misses: [] };
  const misses = findNearestMisses(series).flatMap(({ entry }) => {
    // The larger miss need not be the limit that binds first.
    const written = listMisses({ limits: writtenLimits(entry) });
    return written.length > 0 ? written : (findWorstMiss(entry) ?? []);
  });
  const [point] = findAnswerPoints(series);
  const at = series.points.indexOf(point);
  const beyond = series.points.filter(({ status }, i) => Math.abs(i - at) <= 1 && status !== "met");
  const isSiteBound = beyond.every(({ entry }) => writtenLimits(entry).some(({ status }) => status !== "met"));
  return { point, misses, isSiteBound };
}

function readDrain(result: ProtocolResult | undefined, isOfFirst: boolean): Drain | undefined {
  // No load drains a cell that fails when fresh.
  if (isOfFirst && result?.metrics.lifeDays?.firstDead === 0) return undefined;
  const first = isOfFirst ? result?.firstBattery : undefined;
  const byLoadJ = isOfFirst ? first?.drainJ : result?.metrics.energyByStateJ;
  const sorted = (Object.entries(byLoadJ ?? {}) as [keyof BatteryDrain, number][]).sort((a, b) => b[1] - a[1]);
  const totalJ = sumOf(sorted.map(([, energyJ]) => energyJ));
  return totalJ > 0 ? { ...first, load: sorted[0][0], share: sorted[0][1] / totalJ } : undefined;
}

function missedLimits({ limits }: Pick<DecisionEntry, "limits">): string[] {
  return limits.flatMap(({ limit, isMetByMean }) => (isMetByMean ? [] : limit.text));
}

/** Of the candidates that would beat the leader, the one that misses the fewest limits shows which of them bind. */
function findBarringLimits({ entries, arms, rule }: GroupDecision): string[] {
  if (rule.asksOnlyLimits) return entries.flatMap(missedLimits);
  const { objective, limits } = rule.question;
  const leaderCost = toCost(entries.find(isEligible)?.value, objective);
  const unchosen = arms
    .filter((arm) => entries.every(({ simulated }) => simulated.id !== arm.id))
    .map((arm) => ({
      value: estimateMetric(arm, objective, "none"),
      limits: limits.map((limit) => checkLimit(arm, limit, "none")),
    }));
  const [fewest = []] = [...entries, ...unchosen]
    .filter(({ value }) => toCost(value, objective) < leaderCost)
    .map(missedLimits)
    .filter(({ length }) => length > 0)
    .sort((a, b) => a.length - b.length);
  return fewest;
}

/** The loads as subjects of a sentence. */
const LOAD_NAMES: { readonly [load in keyof BatteryDrain]-?: string } = {
  sleep: "Sleep",
  cpu: "Computing",
  transmit: "Transmitting",
  receive: "Receiving",
  idleListening: "Idle listening",
  parts: "Powering sensors and other parts",
  selfDischarge: "Self-discharge",
};

/** Names a protocol's load. Wi-Fi's light sleep is booked as idle listening, although most of its current flows between the beacons. */
export function loadName(load: keyof BatteryDrain, { footing }: Pick<ProtocolResult, "footing">): string {
  return load === "idleListening" && footing?.listening === "light-sleep"
    ? "Light sleep, with its beacons,"
    : LOAD_NAMES[load];
}

/** Words what {@link findReason} finds, in at most one line. */
export function writeReason(decision: Decision, run: GroupRun | undefined): readonly string[] {
  const { underCondition, limits, drain } = findReason(decision, run);
  const { study, groups } = decision;
  const names = new ArmNames(study);
  if (underCondition !== undefined) {
    const { condition = "", decidedBy, estimate, limit } = underCondition;
    const value = names.values(findBoundary(decision).point!.group.factors);
    return [FORMS.conditionDecides({ condition, figure: figureText(decidedBy, estimate?.mean, limit), value })];
  }
  if (limits !== undefined) {
    const noun = joinList(limits.map(({ metric }) => metricNoun(metric)));
    return [limits.length === 1 ? FORMS.limitDecides({ noun }) : FORMS.limitsDecide({ noun })];
  }
  // A solar node's lifetime depends on later sunlight, which the run's ledger does not show.
  if (drain === undefined || drain.solarShare !== undefined) return [];
  const { group, result } = run!;
  const places = [
    groups.length > 1 ? names.values(group.factors) : "",
    group.arms.length > 1 ? entryName(group.entries[0], decision, names) : "",
    study.seeds.length > 1 ? (study.arms.length > 1 ? "example run" : "Example run") : "",
  ];
  // The ledger is that of the ordinary run, and a node's load may change later in its life.
  if (hasFollowedLife(study)) places.push(places.some(Boolean) ? "early in its life" : "Early in its life");
  const hasOutages = result.faults?.some(({ kind }) => kind === "down") ?? false;
  const noun = loadName(drain.load, result.protocols[group.entries[0].arm.protocol]);
  return [atPlace(places, drainLine(drain, noun, hasOutages))];
}

function drainLine({ node, isRelay, isAtShelfLife, share }: Drain, noun: string, hasOutages: boolean): string {
  const slots = { noun, ratio: formatShare(share) };
  if (node === undefined) return FORMS.networkLoad(slots);
  if (isAtShelfLife) return FORMS.shelfLife(slots);
  // An outage may end another node earlier.
  return (hasOutages ? FORMS.emptiesFirst : FORMS.diesFirst)({ ...slots, name: isRelay ? `The relay ${node}` : node });
}
