/** A decision in words: its outcome, the protocols that miss a limit, and what explains the result. */

import { count, formatCountWithNoun, wholePercent } from "../../../reports/number-format.ts";
import { describeMetric, LIFETIME } from "../../run/metrics/registry.ts";
import { eventNoun } from "../../study/candidates.ts";
import {
  concludeWithoutUnmet,
  type Decision,
  type DecisionEntry,
  findUnsettled,
  type GroupDecision,
  hasRivals,
  isByLosses,
  isEligible,
  isNeverProjected,
  LIFE_HORIZON_YEARS,
  MIN_RELATIVE_PDR,
  mayLeadByMargin,
  type StudyObjective,
  sumReliability,
  tieMargin,
  toCost,
  writtenLimits,
} from "../../study/conclusion/index.ts";
import { isErrorMetric } from "../../study/error-metric.ts";
import { metricValue } from "../../study/estimate.ts";
import { lengthText } from "../../study/settling.ts";
import { completedRuns, hasFind } from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { limitLabel } from "../protocols/metric-column.ts";
import { capital, joinList } from "../protocols/metric-text.ts";
import { SettingNames } from "../study/setting-names.ts";
import { lowPdrText, objectiveText, reasonClause, shelfLifeClause, valueClause } from "./entry-text.ts";
import { contrastSentence, referenceSentence } from "./explanation.ts";
import { factorHeadline, settingHeadline } from "./factor-headline.ts";
import { objectiveTerms, percentOf, rangeText, ratioSentence, unequalErrorClause } from "./ratio-text.ts";

/** Most protocols that a sentence names. */
const MAX_LISTED = 4;

/** "Longest lifetime with NRMSE ≤ 0.06 and PDR ≥ 95 %"; `undefined` without an objective. */
export function writeQuestion(decision: Decision): string | undefined {
  const {
    study,
    rule: { question },
    groups,
  } = decision;
  const { hasObjective, objective, limits } = question;
  if (!hasObjective) return undefined;
  // The default target is named only where it bars a protocol.
  const barred = groups.flatMap(({ entries }) => entries.filter((entry) => !isEligible(entry)));
  const target = [...new Set(barred.flatMap(failedTargetLabel))];
  // Beside stated limits, it would read as one of them.
  const isMixed = target.length > 0 && limits.some(({ isMatched }) => !isMatched);
  const conditions = [
    ...limits.map(limitLabel),
    ...(isMixed ? [`the reliability target (${target.join(", ")})`] : target),
  ];
  const [sought] = study.axes.find(({ isBisected }) => isBisected)?.paths ?? [];
  const goal = sought && !hasRivals(decision) ? new SettingNames(study).name(sought) : goalText(objective);
  return capital(goal) + (conditions.length === 0 ? "" : ` with ${joinList(conditions)}`);
}

function failedTargetLabel(entry: DecisionEntry): readonly string[] {
  const { arm } = entry;
  const { failure } = entry.target;
  if (
    failure === undefined ||
    failure.failing === "silent" ||
    writtenLimits(entry).some(({ isMetByMean }) => !isMetByMean)
  )
    return [];
  if (failure.failing === "undelivered") return [`PDR ≥ ${wholePercent(MIN_RELATIVE_PDR)} of the best`];
  const missed = `missed ${sumReliability(arm).holdsStates ? "changes" : eventNoun(arm.kind)}`;
  return [
    failure.allowed === undefined
      ? `${missed} near the best`
      : `${missed} ≤ ${Number((100 * failure.allowed).toPrecision(3))} %`,
  ];
}

const SUPERLATIVES: { readonly [unit: string]: readonly [less: string, more: string] | undefined } = {
  s: ["shortest", "longest"],
  d: ["shortest", "longest"],
  B: ["fewest", "most"],
};

function goalText(objective: StudyObjective): string {
  const [less, more] = SUPERLATIVES[describeMetric(objective.metric).unit] ?? ["lowest", "highest"];
  return `${objective.isMoreBetter ? more : less} ${objectiveTerms(objective).noun}`;
}

/** Answers the question. If no protocol meets a required condition, the outcome without it follows. */
export function writeHeadline(decision: Decision): readonly string[] {
  const without = concludeWithoutUnmet(decision);
  if (without === undefined) return writeOutcome(decision);
  const [ranking] = writeOutcome(without.decision);
  const label = `Without the condition${without.unmet.length === 1 ? "" : "s"} ${joinList(without.unmet.map((name) => `"${name}"`))}`;
  return [
    ...writeOutcome(decision),
    `${label}, ${ranking.replace(/^(The|No|Only|At) /u, (word) => word.toLowerCase())}`,
  ];
}

/** Returns the values that answer the question, or else the outcome, a further comparison, and who cannot win. */
function writeOutcome(decision: Decision): readonly string[] {
  const { study, rule, matching, isUnconfirmed } = decision;
  const { hasObjective, objective } = rule.question;
  const groups = decision.groups.filter(({ entries }) => entries.length > 0);
  if (groups.length === 0) return ["No simulation results yet."];
  if (!hasObjective)
    return [
      "Without a workload there is no default objective. To rank the protocols, name one, as in verdict: { by: min recorded.NAME.mean }.",
    ];
  if (groups.every(({ entries }) => entries.every(({ value }) => value === undefined)))
    return [
      isNeverProjected(objective.metric)
        ? `Not every run lasted until its ${objectiveTerms(objective).noun} was observed, so nothing is ranked.`
        : `No protocol has a value for ${objectiveTerms(objective).noun}; choose another metric in verdict.by.`,
    ];
  if (matching?.target.metric === objective.metric) return [];
  const names = new ArmNames(study);
  const alongSetting = settingHeadline(decision);
  const namesSettings = rule.comparesSettings || alongSetting.length > 0;
  const nameOf: EntryNamer = (entry) =>
    names.name({ protocol: entry.arm.protocol, settings: namesSettings ? entry.arm.choices : {} });
  const alongFactor = factorHeadline(decision);
  if (alongFactor.length > 0) {
    // Beside a boundary, `find` is bound to meet values that no number of seeds would decide.
    const open = groups.filter(
      ({ contender }) => contender && hasRivals(decision) && (!hasFind(study) || findUnsettled(contender, rule)),
    );
    const remedy = open.length === 0 ? [] : `Where the result is undecided, ${remedyClause(open, nameOf)}.`;
    return [...alongFactor, remedy, referenceSentence(study) ?? []].flat();
  }
  if (hasFind(study) && !study.isFindFinished)
    return ["The sweep has not finished the values of find; the same command resumes it in this folder."];
  const outcome = groups.length === 1 ? outcomeClause(groups[0], nameOf) : overviewClause(groups, nameOf, names);
  const end = isUnconfirmed
    ? "; the chosen settings have yet to run on fresh seeds, which the same sweep adds to this folder"
    : "";
  // A protocol's name keeps its case.
  const first = outcome.replace(/^(the|no|only) /u, capital);
  return [
    ...alongSetting,
    `${first}${end}.`,
    referenceSentence(study) ?? contrastSentence(groups, nameOf),
    missedSentence(groups, nameOf, names, study),
  ].filter((one) => one !== undefined);
}

type EntryNamer = (entry: DecisionEntry) => string;

function listSome(items: readonly string[]): string {
  if (items.length <= MAX_LISTED) return joinList(items);
  return joinList([...items.slice(0, MAX_LISTED - 1), `${count(items.length - MAX_LISTED + 1)} more`]);
}

function outcomeClause(group: GroupDecision, nameOf: EntryNamer): string {
  const { outcome, leaders, entries, contender, rule } = group;
  const [first] = entries;
  const rival = rivalOf(group);
  const { objective } = rule.question;
  if (objective.metric === "recoveryS" && entries.every(({ value }) => !Number.isFinite(value?.mean)))
    return "no protocol lets all nodes recover";
  if (outcome === "none") return "no protocol is eligible";
  const lowPdr = entries.length === 1 && lowPdrText(first, objective);
  const value = valueClause(nameOf(first), first, objective) + (lowPdr ? `, at ${lowPdr}` : "");
  const figures = rival === undefined ? value : pairClause(first, rival, group, nameOf);
  if (outcome === "tie") {
    const { losses } = group.leads.get(rival!)!;
    const within = ` within ${wholePercent(tieMargin(group))}${losses ? " in their losses" : ""}`;
    const least = shelfLifeClause(leaders, objective) && `; none draws less than ${nameOf(first)}`;
    return `${listSome(leaders.map(nameOf))} tie${losses === "small" ? ", with losses too small to measure" : within}${caveatClause(first, rival!, group)}${least}`;
  }
  if (outcome === "winner") {
    if (rival !== undefined)
      return `${nameOf(first)} wins: ${pairClause(first, rival, group, (one) => (one === first ? "it" : nameOf(one)))}`;
    const alone =
      entries.length === 1 ? value : `only ${nameOf(first)} is eligible; ${valueClause("it", first, objective)}`;
    return alone + borderlineClause(first);
  }
  if (!isEligible(first) && contender !== undefined && findUnsettled(contender, rule) === undefined)
    return `the result is undecided: no protocol is eligible, but ${nameOf(contender)} may yet meet the limits; ${remedyClause([group], nameOf)}`;
  if (rule.method === "none" && !group.isPending) return `${figures}; naming a winner takes a sweep over several seeds`;
  return `the result is undecided: ${figures}${contender === undefined ? "" : `; ${remedyClause([group], nameOf)}`}`;
}

/** The entry against which the first is quoted. */
function rivalOf({ entries, contender }: GroupDecision): DecisionEntry | undefined {
  return contender !== undefined && contender !== entries[0] ? contender : entries.slice(1).find(isEligible);
}

function pairClause(first: DecisionEntry, rival: DecisionEntry, group: GroupDecision, nameOf: EntryNamer): string {
  const { objective } = group.rule.question;
  const terms = objectiveTerms(objective);
  const { ratio, losses } = group.leads.get(rival)!;
  if (losses !== undefined && first.value && rival.value) {
    const lost = ({ value }: DecisionEntry) => percentOf(1 - value!.mean);
    const others = Array.from(
      new Set([rival, ...group.entries.slice(1).filter(isEligible)]),
      (one) => `${lost(one)} for ${nameOf(one)}`,
    );
    return `${nameOf(first)} loses ${lost(first)} of the messages, against ${listSome(others)}${caveatClause(first, rival, group)}`;
  }
  const figures =
    ratio === undefined
      ? `${valueClause(nameOf(first), first, objective)}, against ${objectiveText(rival, objective)} for ${nameOf(rival)}`
      : ratioSentence(nameOf(first), nameOf(rival), { value: ratio.mean, ...ratio.interval }, terms);
  return figures + caveatClause(first, rival, group);
}

/** What qualifies the comparison of two entries. */
function caveatClause(first: DecisionEntry, rival: DecisionEntry, { rule }: GroupDecision): string {
  const { objective, limits } = rule.question;
  const isErrorLimited = limits.some(({ metric, isMatched }) => isErrorMetric(metric) && !isMatched);
  const errors = isErrorLimited ? "" : unequalErrorClause(first.quoted, rival.quoted);
  const failed = first.arm.hasFailed || rival.arm.hasFailed ? ", but some runs failed and are left out" : "";
  return borderlineClause(first) + errors + cappedClause([first, rival], objective) + failed;
}

function borderlineClause({ limits }: DecisionEntry): string {
  const near = Map.groupBy(
    limits.filter(({ status }) => status === "borderline"),
    ({ condition }) => condition,
  );
  const parts = Array.from(near, ([condition, own]) => {
    const labels = joinList(own.map(({ decidedBy }) => describeMetric(decidedBy).label));
    return `borderline ${labels}${condition === undefined ? "" : ` under ${condition}`}`;
  });
  return parts.length === 0 ? "" : `, with ${joinList(parts)}`;
}

/** A ratio of two lifetimes that both end at a cap says nothing about the protocols. */
function cappedClause(pair: readonly DecisionEntry[], objective: StudyObjective): string {
  const { metric, read } = objective;
  if (metric !== LIFETIME && !isNeverProjected(metric)) return "";
  const runs = pair.flatMap(({ quoted }) => completedRuns(quoted));
  const isCapped = read !== undefined && runs.some((run) => read(run) !== metricValue(run, metric));
  return shelfLifeClause(pair, objective) || (isCapped ? `, counting up to ${LIFE_HORIZON_YEARS} years` : "");
}

/** What would settle undecided groups that have a contender. */
function remedyClause(groups: readonly GroupDecision[], nameOf: EntryNamer): string {
  const late = groups.flatMap(({ entries, rule }) =>
    entries.flatMap((entry) => {
      const values = findUnsettled(entry, rule)?.values;
      return values ? { name: nameOf(entry), values } : [];
    }),
  );
  if (late.length > 0) {
    const [warmupS, durationS] = ["suggestedWarmupS", "suggestedDurationS"].map((key) =>
      Math.max(...late.map(({ values }) => Number(values[key] ?? 0))),
    );
    const duration = durationS > 0 ? `duration: ${lengthText(durationS)}` : "a longer duration";
    const names = [...new Set(late.map(({ name }) => name))];
    return `${listSome(names)} ${names.length === 1 ? "has" : "have"} not settled within the written warm-up, so write warmup: ${lengthText(warmupS)} and ${duration}, and move the timed events with the warm-up`;
  }
  const lapsed = groups.find(({ contender }) => contender!.hasLapsed)?.contender;
  if (lapsed !== undefined)
    return `${nameOf(lapsed)} missed a limit on the fresh seeds, and more seeds would choose its setting more safely`;
  const uneven = groups.find(({ entries, contender }) => mayLeadByMargin(entries[0], contender!));
  if (uneven !== undefined)
    return `${nameOf(uneven.entries[0])} has no setting safely within the limits, unlike its rival, so add safer values or more seeds`;
  if (groups.every(({ leads, contender }) => leads.get(contender!)!.losses === "unknown"))
    return "too few messages were sent to compare losses, so write a longer duration";
  const isNarrow = groups.every((group) => {
    const { outcome, interval } = group.leads.get(group.contender!)!;
    return outcome === "open" && interval.high < 0;
  });
  const { margin } = groups[0].leads.get(groups[0].contender!)!;
  const cause = isNarrow ? `the lead is close to the margin of ${wholePercent(margin)}, and ` : "";
  const needed = Math.max(
    ...groups.map(({ leads, contender }) => leads.get(contender!)!.forecastSeeds() ?? Number.NaN),
  );
  return `${cause}${Number.isNaN(needed) ? "more seeds" : `about ${formatCountWithNoun(needed, "more seed")}`} may settle it`;
}

/** " with topology line", or " in 3 of 4 combinations"; "" without factors. */
export function whereClause(some: readonly GroupDecision[], all: readonly GroupDecision[], names: ArmNames): string {
  if (all.length === 1) return "";
  if (some.length === 1) return ` with ${names.factors(some[0].factors)}`;
  if (all.length === 2) return " in both combinations";
  return ` in ${some.length === all.length ? "all" : `${count(some.length)} of`} ${count(all.length)} combinations`;
}

/** Over several combinations of factors: each outcome, where it holds, and one range of ratios. */
function overviewClause(groups: readonly GroupDecision[], nameOf: EntryNamer, names: ArmNames): string {
  const hasNoLeader = ({ entries, isPending }: GroupDecision) => !isEligible(entries[0]) && !isPending;
  const undecided = groups.filter((group) => group.outcome === "undecided" && !hasNoLeader(group));
  const hasOneOpenLeader = new Set(undecided.map(({ entries }) => nameOf(entries[0]))).size === 1;
  const claimOf = (group: GroupDecision): string => {
    const { outcome, leaders, entries } = group;
    const [first] = entries;
    if (outcome === "none") return "no protocol is eligible";
    if (hasNoLeader(group)) return "no protocol is eligible so far";
    if (outcome === "tie") return `${listSome(leaders.map(nameOf).sort())} tie`;
    if (outcome === "winner") return `${nameOf(first)} ${entries.length === 1 ? "is eligible" : "wins"}`;
    return hasOneOpenLeader ? `the result is undecided, with ${nameOf(first)} first,` : "the result is undecided";
  };
  const { objective } = groups[0].rule.question;
  const { noun } = objectiveTerms(objective);
  const alone = groups.filter(({ entries }) => entries.length === 1 && isEligible(entries[0]));
  if (alone.length === groups.length) {
    const costOf = ({ entries }: GroupDecision) => toCost(entries[0].value, objective);
    const best = groups.reduce((a, b) => (costOf(b) < costOf(a) ? b : a));
    const [entry] = best.entries;
    return `${nameOf(entry)} has its ${goalText(objective)}, ${objectiveText(entry, objective)}, with ${names.factors(best.factors)}`;
  }
  if (
    alone.length > 0 &&
    groups.every(({ entries }) => entries.length === 1 && nameOf(entries[0]) === nameOf(alone[0].entries[0]))
  )
    return `${nameOf(alone[0].entries[0])} is eligible${whereClause(alone, groups, names)}`;
  const byClaim = [...Map.groupBy(groups, claimOf)].sort(
    ([a, some], [b, others]) => others.length - some.length || (a < b ? -1 : 1),
  );
  // One claim gets its ratios, so that the sentence stays short.
  const quoted =
    byClaim.find(([, some]) => some.some((one) => one.outcome === "winner" && rivalOf(one))) ??
    (byClaim.length === 1 && hasOneOpenLeader ? byClaim[0] : []);
  const parts = byClaim.slice(0, MAX_LISTED).map(([claim, some]) => {
    const pairs = some.flatMap((group) => {
      const rival = group.outcome === "tie" ? undefined : rivalOf(group);
      const ratio = rival && group.leads.get(rival)!.ratio;
      return ratio === undefined ? [] : { name: nameOf(rival!), ratio: ratio.mean };
    });
    const [name, ...others] = new Set(pairs.map((pair) => pair.name));
    const rival = others.length === 0 ? name : "its strongest rival";
    const ratios =
      pairs.length === 0 || isByLosses(objective) || claim !== quoted[0]
        ? ""
        : ` (${rangeText(pairs.map(({ ratio }) => ratio))} times the ${noun} of ${rival})`;
    const capped =
      some[0].outcome === "tie"
        ? cappedClause(
            some.flatMap(({ leaders }) => leaders),
            objective,
          )
        : "";
    return claim + whereClause(some, groups, names) + ratios + capped;
  });
  if (byClaim.length > MAX_LISTED) parts.push("--full lists the other outcomes");
  const open = groups.filter(({ contender }) => contender !== undefined);
  return [...parts, ...(open.length === 0 ? [] : [remedyClause(open, nameOf)])].join("; ");
}

/** Names the entries that cannot win, each with the figure that bars it. */
function missedSentence(
  groups: readonly GroupDecision[],
  nameOf: EntryNamer,
  names: ArmNames,
  study: Decision["study"],
): string | undefined {
  const missed = groups.flatMap((group) =>
    group.entries.flatMap((entry) => (isEligible(entry) ? [] : { group, entry })),
  );
  const parts = Array.from(
    Map.groupBy(missed, ({ entry }) => nameOf(entry)),
    ([name, own]) => {
      const where = whereClause(
        own.map(({ group }) => group),
        groups,
        names,
      );
      return `${name}${where}, which ${reasonClause(own[0].entry)}${filterClause(own[0].entry, study)}${own.length > 1 ? ` with ${names.factors(own[0].group.factors)}` : ""}`;
    },
  );
  const more = parts.length > MAX_LISTED ? `; and ${count(parts.length - MAX_LISTED)} more` : "";
  return parts.length === 0 ? undefined : `Not eligible: ${parts.slice(0, MAX_LISTED).join("; ")}${more}.`;
}

/** Names the filter of an entry that misses every alarm, unless its messages are lost anyway. */
function filterClause({ simulated, target, limits }: DecisionEntry, { ladders }: Decision["study"]): string {
  const filter = ladders?.[simulated.protocol]?.filter;
  const losesMessages =
    target.failure?.failing === "undelivered" ||
    limits.some(({ limit, isMetByMean }) => !isMetByMean && limit.metric === "deliveryRatio");
  if (filter === undefined || target.missedShare !== 1 || losesMessages) return "";
  const value = simulated.choices[`protocols.${simulated.protocol}.${filter.path}`];
  // Where a whole mapping is swept, only the first cell's value is known.
  const isInside = Object.keys(simulated.choices).some((path) =>
    `protocols.${simulated.protocol}.${filter.path}`.startsWith(`${path}.`),
  );
  return isInside ? "" : ` at ${filter.path} ${value ?? filter.value}`;
}
