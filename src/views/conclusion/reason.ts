/** The reason for an answer: what drains the first node to die, or else the limit that binds. */

import { wholePercent } from "../../../reports/number-format.ts";
import type { BatteryDrain, FirstBattery } from "../../run/metrics/first-depleted-node.ts";
import { describeMetric, MEAN_CURRENT } from "../../run/metrics/registry.ts";
import type { RunResult } from "../../run/result.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import {
  checkLimit,
  type Decision,
  type DecisionEntry,
  estimateQuantity,
  findFactorSeries,
  type GroupDecision,
  hasRivals,
  isEligible,
  type Limit,
  POWER,
  type RunQuantity,
  toCost,
} from "../../study/conclusion/index.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { limitLabel } from "../protocols/metric-column.ts";
import { capital, joinList } from "../protocols/metric-text.ts";
import { nearestMisses } from "./factor-headline.ts";
import { isFollowed } from "./life-notes.ts";

/** One run of the chosen settings at one combination of factors. */
export interface GroupRun {
  readonly group: GroupDecision;
  readonly result: RunResult;
}

/** What drains a protocol's first node to die, or without `node`, all its nodes together. */
export interface Drain extends Partial<FirstBattery> {
  readonly protocol: string;
  /** The largest loads that together take most of its energy. */
  readonly loads: readonly { readonly load: keyof BatteryDrain; readonly share: number }[];
}

/** At most one of the two has entries. */
export interface Reason {
  /** That of the leader, and then that of a clear loser. */
  readonly drains: readonly Drain[];
  readonly limits: readonly Limit[];
}

/** The last protocol is explained too from this factor behind the leader. Our choice. */
const CLEAR_FACTOR = 1.5;
/** Loads are named until they reach this share. Our choice. */
const EXPLAINED_SHARE = 2 / 3;

function isEnergy({ metric }: RunQuantity): boolean {
  return metric === POWER || ["d", "J", "A"].includes(describeMetric(metric).unit);
}

/** Whether the objective or a limit is a lifetime, an energy or a current. */
export function isAboutEnergy({ rule: { question } }: Decision): boolean {
  return question.hasObjective && [question.objective, ...question.limits].some(isEnergy);
}

/** Finds the reason for a decision. Without a run that has the ledger, that for a lifetime is not known. */
export function findReason(decision: Decision, run: GroupRun | undefined): Reason {
  const { study, rule, groups } = decision;
  const limits = findBindingLimits(decision);
  // A single protocol with only limits is being sized, whatever the default objective is.
  const isRanked =
    groups.some(({ entries }) => entries.some(isEligible)) && (hasRivals(decision) || !study.verdict?.isByDefault);
  const deciding = isRanked || limits.length === 0 ? [rule.question.objective] : limits;
  if (!rule.question.hasObjective || !deciding.every(isEnergy)) return { drains: [], limits };
  // The first node to die need not be in the group that the question is about.
  if (run === undefined || deciding.some(({ metric }) => metric.startsWith("groups.")))
    return { drains: [], limits: [] };
  const { entries, ratios } = run.group;
  const [first] = entries;
  if (!isEligible(first) && (isRanked || limits.length === 0)) return { drains: [], limits };
  const last = entries.findLast((one) => isEligible(one) && one.arm.protocol !== first.arm.protocol);
  const ratio = (last && ratios.get(last)?.mean) ?? 1;
  const explained = Math.max(ratio, 1 / ratio) >= CLEAR_FACTOR ? [first, last!] : [first];
  // One node explains neither a total nor a later death.
  const isOfFirst = deciding.every(({ metric }) => metric === MEAN_CURRENT || metric.endsWith(".firstDead"));
  return { drains: explained.flatMap((entry) => readDrain(entry, run.result, isOfFirst) ?? []), limits: [] };
}

function readDrain(
  { arm: { protocol } }: DecisionEntry,
  { protocols }: RunResult,
  isOfFirst: boolean,
): Drain | undefined {
  const first = isOfFirst ? protocols[protocol]?.firstBattery : undefined;
  const byLoadJ = isOfFirst ? first?.drainJ : protocols[protocol]?.metrics.energyByStateJ;
  const sorted = (Object.entries(byLoadJ ?? {}) as [keyof BatteryDrain, number][]).sort((a, b) => b[1] - a[1]);
  const totalJ = sumOf(sorted.map(([, energyJ]) => energyJ));
  if (!(totalJ > 0)) return undefined;
  const loads = sorted
    .map(([load, energyJ]) => ({ load, share: energyJ / totalJ }))
    .filter((_, i, all) => sumOf(all.slice(0, i).map(({ share }) => share)) < EXPLAINED_SHARE);
  return { ...first, protocol, loads };
}

/** The stated limits that bar the next value of a series, or else a better protocol or setting. */
function findBindingLimits(decision: Decision): readonly Limit[] {
  const series = hasRivals(decision) ? [] : findFactorSeries(decision);
  const missed =
    series.length > 0
      ? series.flatMap(nearestMisses).flatMap(({ entry }) => missedLimits(entry))
      : decision.groups.flatMap(findBarringLimits);
  return decision.rule.question.limits.filter(({ text, isMatched }) => !isMatched && missed.includes(text));
}

function missedLimits({ limits }: Pick<DecisionEntry, "limits">): string[] {
  return limits.flatMap(({ limit, isMetByMean }) => (isMetByMean ? [] : limit.text));
}

/** Of the candidates that would beat the leader, the one that misses the fewest limits shows which of them bind. */
function findBarringLimits({ entries, arms, rule }: GroupDecision): string[] {
  const { objective, limits } = rule.question;
  const leaderCost = toCost(entries.find(isEligible)?.value, objective);
  const unchosen = arms
    .filter((arm) => entries.every(({ simulated }) => simulated.id !== arm.id))
    .map((arm) => ({
      value: estimateQuantity(arm, objective, "none"),
      limits: limits.map((limit) => checkLimit(arm, limit, "none")),
    }));
  const [fewest = []] = [...entries, ...unchosen]
    .filter(({ value }) => toCost(value, objective) < leaderCost)
    .map(missedLimits)
    .filter(({ length }) => length > 0)
    .sort((a, b) => a.length - b.length);
  return fewest;
}

const LOAD_TEXTS: { readonly [load in keyof BatteryDrain]-?: string } = {
  sleep: "asleep",
  cpu: "computing",
  transmit: "transmitting",
  receive: "receiving",
  idleListening: "on idle listening",
  parts: "on sensors and other parts",
  selfDischarge: "on self-discharge",
};

/** Words what {@link findReason} finds; there is no sentence if it finds nothing. */
export function writeReason(decision: Decision, run: GroupRun | undefined): readonly string[] {
  const { drains, limits } = findReason(decision, run);
  if (limits.length > 0)
    return [
      `The ${limits.length === 1 ? "limit that binds is" : "limits that bind are"} ${joinList(limits.map(limitLabel))}.`,
    ];
  const { study, groups } = decision;
  const names = new ArmNames(study);
  return drains.map(({ protocol, node, isRelay, isAtShelfLife, loads }, i) => {
    const { group, result } = run!;
    const scope = [
      ...(hasRivals(decision) ? [names.name({ protocol, settings: {} })] : []),
      ...(groups.length > 1 && i === 0 ? [names.factors(group.factors)] : []),
    ];
    const opening = [
      study.seeds.length > 1 && i === 0 && "in the example run",
      scope.length > 0 && `with ${joinList(scope)}`,
    ];
    // The ledger is that of the ordinary run, and a node's load may change later in its life.
    const verb = isFollowed(result.protocols[protocol].metrics) ? "at first spends" : "spends";
    const shares = loads.map(
      ({ load, share }, at) => `${wholePercent(share)}${at + i === 0 ? " of its energy" : ""} ${LOAD_TEXTS[load]}`,
    );
    const name = isRelay ? "a relay" : node;
    const claim = isAtShelfLife ? "the shelf life sets the lifetime; the busiest node" : "the first node to die";
    const subject = i > 0 && !isAtShelfLife && !drains[0].isAtShelfLife ? "it" : claim;
    const spender = node === undefined ? "the network" : `${subject} is ${name}, which`;
    const clauses = [opening.filter(Boolean).join(" "), `${spender} ${verb} ${joinList(shares)}.`];
    return capital(clauses.filter(Boolean).join(", "));
  });
}
