/** The conclusion of a comparison in at most three sentences: Resonance against MQTT, its causes or the references, and the best of all. */
import { significant } from "../../../reports/answer/cell-text.ts";
import { count, wholePercent } from "../../../reports/number-format.ts";
import { describeMetric, LIFETIME, MISSED_ALARMS } from "../../run/metrics/registry.ts";
import { meanOf, sumOf } from "../../run/statistics/averages.ts";
import type { Cause, ComparedArm, ComparedGroup, ComparedPair } from "../../study/comparison.ts";
import { eventNoun } from "../../study/conclusion/candidates.ts";
import { EQUIVALENCE_MARGIN } from "../../study/conclusion/cost-metric.ts";
import { completedRuns } from "../../study/conclusion/quartiles.ts";
import { isEqualError, toError } from "../../study/error-metric.ts";
import { type Estimate, estimateMetric } from "../../study/estimate.ts";
import {
  errorText,
  QUANTITIES,
  type QuantityTerms,
  rangeText,
  ratioSentence,
  ratioWithInterval,
} from "../../views/conclusion/ratio-text.ts";
import { endsAtShelfLife } from "../../views/protocols/arm-summary.ts";
import { capital, formatSeeds, joinList } from "../../views/protocols/metric-text.ts";
import { columnFor, targetLabel } from "./metric-column.ts";
import { type ComparisonContext, findArm, simulatedReferences } from "./tables.ts";

/** By primary metric. */
const TERMS: { readonly [metric: string]: QuantityTerms } = {
  [LIFETIME]: QUANTITIES.firstBattery,
  energyJ: QUANTITIES.energy,
  bytesOnAir: QUANTITIES.bytes,
  tokensPerS: QUANTITIES.tokenTime,
  throughputBps: { verb: "has", noun: "throughput", best: "highest throughput", isMoreBetter: true },
};

/**
 * Returns the sentences, or a notice if there are no results yet.
 * @param simulated the comparison of the runs themselves, if `context` is interpolated from them
 */
export function writeConclusion(context: ComparisonContext, simulated = context): readonly string[] {
  const { matched, comparison } = context;
  const { groups } = comparison;
  if (groups.length === 0) return ["No simulation results yet."];
  if (matched?.metric === comparison.primary) return [];
  const paired = groups.filter(({ pairs }) => pairs.length > 0);
  const pair =
    groups.length === 1
      ? pairSentence(context, groups[0])
      : matched !== undefined && paired.length === 1
        ? `with ${context.names.settings(paired[0].factors)}, ${pairSentence(context, paired[0])}`
        : rangeSentence(context);
  const best = (simulated !== context && dominatingSentence(context, simulated)) || bestSentence(context);
  const [first, ...others] = [pair, referenceSentence(simulated) ?? causesSentence(context), best].filter(
    (one) => one !== undefined,
  );
  if (first === undefined) return [];
  if (matched === undefined) return [first, ...others];
  const target = targetLabel(matched);
  const at =
    matched.metric === comparison.error
      ? `${equalQuality(matched.metric)} (${target.replace(/^accuracy /, "")})`
      : target;
  return [`At ${at}, ${first.replace(/^(Among|No|The) /, (word) => word.toLowerCase())}`, ...others];
}

const equalQuality = (metric: string): string => (metric === "accuracy" ? "equal accuracy" : "equal error");

/** Names a protocol without a curve that beats all curves, in error as well. */
function dominatingSentence(context: ComparisonContext, simulated: ComparisonContext): string | undefined {
  const { groups, primary, isMoreBetter } = context.comparison;
  const { metric, value, unreached } = context.matched!;
  const cost = ({ estimates }: ComparedArm) => (isMoreBetter ? -1 : 1) * (estimates[primary]?.mean ?? Number.NaN);
  const winners = simulated.comparison.groups.flatMap((group) => {
    const same = groups.find(({ factors }) => JSON.stringify(factors) === JSON.stringify(group.factors));
    const isBetter = (arm: ComparedArm) =>
      unreached.some(({ protocol }) => protocol === arm.protocol) &&
      arm.failing === undefined &&
      toError(metric, arm.estimates[metric]?.mean ?? Number.NaN) <= toError(metric, value) &&
      same !== undefined &&
      cost(arm) < cost(findArm(same, same.ranking[0]));
    return group.ranking.map((id) => findArm(group, id)).find(isBetter) ?? [];
  });
  if (winners.length === 0) return undefined;
  const where = groups.length === 1 ? "" : ` in ${count(winners.length)} of ${count(groups.length)} combinations`;
  const names = joinList([...new Set(winners.map((arm) => simulated.names.name(arm)))]);
  return `The ${TERMS[primary].best}${where} is that of ${names}, at a still ${metric === "accuracy" ? "higher accuracy" : "lower error"}.`;
}

/** ", at NRMSE 0.057 against 0.021" if the errors of any pair differ; over several pairs, their ranges. */
function errorClause({ comparison, matched }: ComparisonContext, pairs: readonly (readonly ComparedArm[])[]): string {
  const { error } = comparison;
  if (error === undefined || error === matched?.metric) return "";
  const errors = pairs.map((arms) => arms.map(({ estimates }) => estimates[error]));
  if (errors.every(([a, b]) => isEqualError(error, a, b))) return "";
  const side = (at: number) =>
    errorText(
      error,
      errors.flatMap((pair) => pair[at]?.mean ?? []),
    );
  return `, at ${describeMetric(error).label} ${side(0)} against ${side(1)}`;
}

const armsOf = (group: ComparedGroup, { arm, baseline }: ComparedPair) => [
  findArm(group, arm),
  findArm(group, baseline),
];

/** The ratio of Resonance's best arm to the strongest MQTT variant, where that is not the baseline. */
function strongestClause(context: ComparisonContext, groups: readonly ComparedGroup[]): string {
  const { names, comparison } = context;
  const pairs = groups.flatMap((group) => {
    const [first] = group.pairs;
    const pair = group.pairs.find(({ arm, role }) => role === "strongest" && arm === first.arm) ?? first;
    const ratio = pair.ratios[comparison.primary];
    return ratio === undefined ? [] : { role: pair.role, ratio, arms: armsOf(group, pair) };
  });
  if (pairs.every(({ role }) => role === undefined)) return "";
  const errors = errorClause(
    context,
    pairs.map(({ arms }) => arms),
  );
  if (groups.length > 1)
    return `; against the strongest MQTT variant, the ratio is ${rangeText(pairs.map(({ ratio }) => ratio.mean))}${errors}`;
  const [{ ratio, arms }] = pairs;
  const amount = ratioWithInterval({ value: ratio.mean, ...ratio.interval });
  return `; against the strongest MQTT variant, ${names.name(arms[1])}, the ratio is ${amount}${errors}`;
}

/** Where the best arm's error differs from the strongest MQTT variant's, the ratio of an arm whose error does not. */
function equalErrorLead({ names, comparison }: ComparisonContext, group: ComparedGroup): string {
  const { error, primary } = comparison;
  if (error === undefined) return "";
  const [first] = group.pairs;
  const { baseline } = group.pairs.find(({ arm, role }) => role === "strongest" && arm === first.arm) ?? first;
  const pair = group.pairs.find((one) => {
    const [a, b] = armsOf(group, one).map(({ estimates }) => estimates[error]);
    return one.baseline === baseline && a && b && isEqualError(error, a, b);
  });
  const ratio = pair?.ratios[primary];
  if (pair === undefined || pair.arm === first.arm || ratio === undefined) return "";
  const [subject, rival] = armsOf(group, pair).map((arm) => names.name(arm));
  return `At ${equalQuality(error)}, ${ratioSentence(subject, rival, { value: ratio.mean, ...ratio.interval }, TERMS[primary])}. `;
}

/** A ratio of two lifetimes that both end at the battery's shelf life says nothing about the protocols. */
function cappedClause({ study, comparison }: ComparisonContext, arms: readonly ComparedArm[]): string {
  const isCapped = ({ arm }: ComparedArm) =>
    completedRuns(study.arms.find(({ id }) => id === arm)!).every(endsAtShelfLife);
  return comparison.primary === LIFETIME && arms.every(isCapped)
    ? ", since both reach the battery's shelf life; compare their energy"
    : "";
}

function primaryRatio({ pairs: [pair] }: ComparedGroup, { comparison }: ComparisonContext): Estimate | undefined {
  return pair?.ratios[comparison.primary];
}

function pairSentence(context: ComparisonContext, group: ComparedGroup): string {
  const { names, comparison } = context;
  const [pair] = group.pairs;
  const ratio = primaryRatio(group, context);
  const arms = pair === undefined ? group.arms : [findArm(group, pair.arm), findArm(group, pair.baseline)];
  const failures = arms.filter(({ failing }) => failing).map((arm) => `${names.name(arm)} ${failureClause([arm])}`);
  if (arms.some(({ hasFailed }) => hasFailed)) failures.push("some runs failed and are left out");
  const caveat = failures.length === 0 ? "" : `, but ${joinList(failures)}`;
  if (ratio === undefined) return `${joinList(arms.map((arm) => valueClause(context, arm)))}${caveat}.`;
  const [subject, baseline] = arms.map((arm) => names.name(arm));
  const lacksInterval = ratio.interval === undefined && comparison.method !== "none";
  const others = cappedClause(context, arms) + strongestClause(context, [group]);
  const seedsNote = lacksInterval ? ` (${formatSeeds(ratio.n)}, too few for an interval)` : "";
  const sentence = ratioSentence(
    subject,
    baseline,
    { value: ratio.mean, ...ratio.interval },
    TERMS[comparison.primary],
  );
  return `${equalErrorLead(context, group)}${sentence}${seedsNote}${errorClause(context, [arms])}${caveat}${others}.`;
}

/** "MQTT has a network lifetime of 1.2 years". */
function valueClause({ names, comparison: { primary } }: ComparisonContext, arm: ComparedArm): string {
  const mean = arm.estimates[primary]?.mean;
  if (mean === undefined) return `${names.name(arm)} has no ${TERMS[primary].noun}`;
  const { unit, perBase } = columnFor(primary, [mean]);
  const amount = `${significant(mean * perBase)} ${unit === "" ? "per second" : unit}`;
  const { verb, noun } = TERMS[primary];
  return `${names.name(arm)} ${verb} ${verb === "has" ? `a ${noun} of ${amount}` : amount}`;
}

/** The one figure by which arms miss the reliability target, all for the same reason. */
function failureClause(arms: readonly ComparedArm[]): string {
  const [{ failing, kind }] = arms;
  const percent = (metric: string) => {
    return `${rangeText(arms.map(({ estimates }) => 100 * (estimates[metric]?.mean ?? 0)))} %`;
  };
  if (failing === "oracle") return "reads the ground truth";
  if (failing === "silent" && kind === "inference") return "generates no tokens in the simulated time";
  if (failing === "silent") return arms[0].estimates.bytesOnAir?.mean ? "reports no messages" : "sends nothing";
  if (failing === "undelivered") return `has a PDR of ${percent("deliveryRatio")}`;
  return `misses ${percent(MISSED_ALARMS)} of the ${eventNoun(kind)}`;
}

/** Over several combinations of factors: the lowest and the highest ratio of the same two protocols. */
function rangeSentence(context: ComparisonContext): string | undefined {
  const { names, comparison } = context;
  const ends = comparison.groups.flatMap((group) => {
    const ratio = primaryRatio(group, context);
    if (ratio === undefined) return [];
    return [{ group, ratio, arms: [group.pairs[0].arm, group.pairs[0].baseline].map((id) => findArm(group, id)) }];
  });
  const named = (at: number) => [...new Set(ends.map(({ arms }) => names.name({ ...arms[at], settings: {} })))];
  const isVersus = ends.every(({ group }) => group.steps.length > 0);
  if (ends.length < 2 || named(1).length > 1 || (named(0).length > 1 && !isVersus)) return undefined;
  const hasChoice = ends.some(({ arms }) => Object.keys(arms[0].settings).length > 0) || named(0).length > 1;
  const subject = `${named(0).length > 1 ? "Resonance" : named(0)[0]}${hasChoice ? ", at its best setting," : ""}`;
  const sorted = ends.toSorted((a, b) => a.ratio.mean - b.ratio.mean);
  const [lowest, highest] = [sorted[0], sorted.at(-1)!];
  const at = ({ group, ratio }: typeof lowest) => `${significant(ratio.mean)} (${names.settings(group.factors)})`;
  const where = (subset: readonly { readonly group: ComparedGroup }[]) =>
    subset.length === 1
      ? `with ${names.settings(subset[0].group.factors)}`
      : `in ${subset.length === ends.length ? "all" : `${count(subset.length)} of`} ${count(ends.length)} combinations`;
  const { verb, noun } = TERMS[comparison.primary];
  const times = `times the ${noun} of ${named(1)[0]}`;
  const range =
    lowest.ratio.mean.toPrecision(3) === highest.ratio.mean.toPrecision(3)
      ? `${significant(highest.ratio.mean)} ${times} ${where(ends)}`
      : `from ${at(lowest)} to ${at(highest)} ${times}`;
  const failed = ends.flatMap(({ group, arms }) =>
    arms.filter(({ failing }) => failing).map((arm) => ({ group, arm })),
  );
  const failures = [...Map.groupBy(failed, ({ arm }) => `${arm.failing} ${arm.protocol}`).values()].map(
    (subset) =>
      `${names.name({ ...subset[0].arm, settings: {} })} ${failureClause(subset.map(({ arm }) => arm))} ${where(subset)}`,
  );
  const some = (what: string, subset: typeof ends) => (subset.length === 0 ? "" : `; ${what} ${where(subset)}`);
  const withoutInterval = ends.filter(({ ratio }) => ratio.interval === undefined && comparison.method !== "none");
  const withOne = ends.filter(({ ratio: { interval } }) => interval && interval.low <= 1 && interval.high >= 1);
  const but = failures.length === 0 ? "" : `, but ${joinList(failures)}`;
  const doubts =
    some("the interval includes 1", withOne) + some("there are too few seeds for an interval", withoutInterval);
  const errors = errorClause(
    context,
    ends.map(({ arms }) => arms),
  );
  const strongest = strongestClause(
    context,
    ends.map(({ group }) => group),
  );
  return `${subject} ${verb} ${range}${errors}${but}${doubts}${strongest}.`;
}

/** A simulated value within this fraction of a reference value reproduces it. Our choice. */
const REPRODUCED_WITHIN = 0.1;

/** Whether any combination of factors reproduces the scenario's reference values. */
function referenceSentence({ study, comparison, names }: ComparisonContext): string | undefined {
  const references = simulatedReferences(study);
  const total = references.flatMap(({ values }) => Object.keys(values)).length;
  if (total === 0) return undefined;
  const byId = new Map(study.arms.map((arm) => [arm.id, arm]));
  const countMatches = ({ arm }: ComparedArm, values: (typeof references)[number]["values"]) =>
    Object.entries(values).filter(([metric, value]) => {
      const simulated = estimateMetric(byId.get(arm)!, metric, comparison.method)?.mean;
      return simulated !== undefined && Math.abs(simulated - value) <= REPRODUCED_WITHIN * value;
    }).length;
  const matchesIn = ({ arms }: ComparedGroup, { protocol, values }: (typeof references)[number]) =>
    Math.max(0, ...arms.filter((arm) => arm.protocol === protocol).map((arm) => countMatches(arm, values)));
  const matches = comparison.groups.map((group) => sumOf(references.map((one) => matchesIn(group, one))));
  const highest = Math.max(...matches);
  const within = `within ${wholePercent(REPRODUCED_WITHIN)}`;
  if (highest < total) {
    const bound = matches.length > 1 && highest > 0 ? "at most " : "";
    return `The reference values are not reproduced: the simulation matches ${bound}${highest} of ${total} ${within}.`;
  }
  const where = names.settings(comparison.groups[matches.indexOf(highest)].factors);
  return `The reference values are reproduced ${within}${where === "" ? "" : ` with ${where}`}.`;
}

/** The log ratio that each cause, or inseparable set of causes, accounts for. A step that would name a cause again is left out. */
function logRatioByCause({ steps }: ComparedGroup): ReadonlyMap<string, number> {
  const labels = new Map<Cause, string>();
  for (const { causes } of steps.toSorted((a, b) => a.causes.length - b.causes.length))
    if (!causes.some((cause) => labels.has(cause))) for (const cause of causes) labels.set(cause, joinList(causes));
  const logs = new Map<string, number>();
  for (const { causes, ratio } of steps) {
    const label = joinList(causes);
    if (labels.get(causes[0]) === label) logs.set(label, (logs.get(label) ?? 0) + Math.log(ratio.mean));
  }
  return logs;
}

/** A remainder below this log ratio would print as 1.00. */
const REMAINDER_MIN = 0.005;

/** The ratio as a product of one factor per cause; over several combinations, their geometric means. */
function causesSentence(context: ComparisonContext): string | undefined {
  const { groups } = context.comparison;
  if (groups.some((group) => group.steps.length === 0 || primaryRatio(group, context) === undefined)) return undefined;
  const logsByCause = groups.map(logRatioByCause);
  if (logsByCause.every(({ size }) => size < 2)) {
    const kinds = new Set(context.study.arms.map(({ kind }) => kind));
    const missing = joinList(["mqtt", "mqtt-deadband", "deadband"].filter((kind) => !kinds.has(kind)));
    if (missing === "" || context.matched !== undefined) return undefined;
    return `To split this into filtering, transport and payload, add ${missing} to the protocols.`;
  }
  const causes = [...logsByCause[0].keys()];
  if (logsByCause.some((logs) => logs.size !== causes.length || causes.some((cause) => !logs.has(cause))))
    return undefined;
  const total = meanOf(groups.map((group) => Math.log(primaryRatio(group, context)!.mean)));
  const logs = causes.map((cause) => meanOf(logsByCause.map((subset) => subset.get(cause)!)));
  const remainder = total - sumOf(logs);
  const factor = (log: number) => significant(Math.exp(log));
  const factors = [
    ...causes.map((cause, i) => `${factor(logs[i])} (${cause})`),
    ...(Math.abs(remainder) < REMAINDER_MIN ? [] : [`${factor(remainder)} (other)`]),
  ];
  const hasOthers =
    groups.some(({ pairs }) => pairs.some(({ role }) => role !== undefined)) ||
    equalErrorLead(context, groups[0]) !== "";
  const single = hasOthers ? `The ratio ${factor(total)}` : "This ratio";
  return `${groups.length === 1 ? single : `The geometric mean, ${factor(total)},`} is ${factors.join(" × ")}.`;
}

/** Most tied protocols listed by name. */
const MAX_LISTED = 4;

/** The best arm by mean among those that meet the target; omitted if the first sentence covers it. */
function bestSentence(context: ComparisonContext): string | undefined {
  const { names, comparison } = context;
  const { primary } = comparison;
  // An arm whose rivals do not reach the matched value has beaten none.
  const groups = comparison.groups.filter(({ arms }) => context.matched === undefined || arms.length > 1);
  if (groups.length < comparison.groups.length && groups.length < 2) return undefined;
  const eligible = groups.map((group) =>
    group.ranking.map((id) => findArm(group, id)).filter(({ failing }) => failing === undefined),
  );
  const arms = groups.flatMap((group) => group.arms);
  if (arms.length === 1) return undefined;
  if (eligible.every(({ length }) => length === 0)) {
    const closest = findArm(groups[0], groups[0].ranking[0]);
    const isClose = groups.length === 1 && (closest.failing === "undelivered" || closest.failing === "missed");
    return `No protocol meets the reliability target${isClose ? `; ${names.name(closest)} comes closest` : ""}.`;
  }
  const qualifier = arms.some(({ failing }) => failing) ? "among those that meet the reliability target, " : "";
  const { best } = TERMS[primary];
  const value = ({ estimates }: ComparedArm) => estimates[primary]?.mean ?? Number.NaN;
  const isTied = (a: number, b: number) => a === b || Math.abs(a - b) <= EQUIVALENCE_MARGIN * Math.max(a, b);
  const margin = wholePercent(EQUIVALENCE_MARGIN);
  if (groups.length > 1) {
    if (groups.every((group) => group.arms.length <= 2) && rangeSentence(context) !== undefined) return undefined;
    const byWinner = Map.groupBy(
      eligible.filter(({ length }) => length > 0),
      ([winner]) => names.name(winner),
    );
    const [[name, won]] = [...byWinner].toSorted((a, b) => b[1].length - a[1].length);
    const share = `${count(won.length)} of ${count(groups.length)}`;
    const narrow = won.filter(([first, second]) => second !== undefined && isTied(value(first), value(second))).length;
    const where = narrow === won.length ? "" : ` in ${count(narrow)} of them`;
    const close = narrow === 0 ? "" : `, but the next is within ${margin}${where}`;
    return capital(`${qualifier}${name} has the ${best} in ${share} combinations${close}.`);
  }
  if (arms.length === 2) return undefined;
  const [[first, ...others]] = eligible;
  const tied = others.filter((arm) => isTied(value(arm), value(first)));
  const named = tied.slice(0, tied.length > MAX_LISTED ? MAX_LISTED - 1 : MAX_LISTED).map((arm) => names.name(arm));
  const rest = tied.length > named.length ? [`${count(tied.length - named.length)} more`] : [];
  const within = `${tied.length === 1 ? "is" : "are"} within ${margin}`;
  const close = tied.length === 0 ? "" : `; ${joinList([...named, ...rest])} ${within}`;
  const { error } = comparison;
  const errorOf = ({ estimates }: ComparedArm) => estimates[error ?? ""];
  const isUnequal =
    context.matched === undefined && others.some((arm) => !isEqualError(error, errorOf(arm), errorOf(first)));
  const at = isUnequal ? `, at ${describeMetric(error!).label} ${errorText(error!, [errorOf(first)!.mean])}` : "";
  const sentence = `${names.name(first)} has the ${best}${at}${close}.`;
  return qualifier === "" ? sentence : capital(qualifier + sentence);
}
