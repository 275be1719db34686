/** Words where the limits hold: in how many seeds of the written site, and under which conditions. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { count, formatCountOf } from "../../../models/base/number-format.ts";
import { meanOf } from "../../../models/base/sums.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Section, section, type Table, textColumn } from "../../../reports/answer/answer.ts";
import { ALARM_DELAY, describeMetric, LIFETIME } from "../../run/metrics/registry.ts";
import {
  countSeedsMissing,
  type Decision,
  type DecisionEntry,
  findFailedConditions,
  findRejectedEntries,
  type GroupDecision,
  hasStatedLimits,
  isEligible,
  poseQuestion,
  TARGET_TEXT,
  toCost,
  writtenLimits,
} from "../../study/conclusion/index.ts";
import { diagnosticsOfArms } from "../../study/diagnostics.ts";
import { estimateMetric } from "../../study/estimate.ts";
import {
  type Arm,
  type ConditionOutcome,
  completedRuns,
  hasFind,
  ownSettings,
  parametersKey,
  type Study,
  type TestedCondition,
} from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { NEVER, valueText } from "../protocols/metric-column.ts";
import { MAX_ANSWER_LINES } from "./answer-forms.ts";
import { metricNoun, objectiveTexts } from "./entry-text.ts";
import { targetLabels } from "./target-text.ts";

/** A note has at most this many lines on single protocols. Our choice. */
const MAX_LINES = 4;
const MAX_RELAYS = 8;
const SEEDS_NOTE = "Brackets count the single seeds with that outcome.";

function conditionsOf({ conditions = [] }: Study, { factors }: GroupDecision): readonly TestedCondition[] {
  return conditions.filter((condition) => parametersKey(condition.factors) === parametersKey(factors));
}

function outcomeOf({ outcomes }: TestedCondition, { simulated }: DecisionEntry): ConditionOutcome | undefined {
  return outcomes.find(({ id }) => id === simulated.id);
}

/** Counts an entry's seeds, and those that miss a stated limit. */
function countSeeds(entry: DecisionEntry) {
  const { quoted } = entry;
  const stated = writtenLimits(entry).flatMap(({ limit }) => (limit.isMatched ? [] : limit));
  const missed = stated.filter((limit) => countSeedsMissing(quoted, [limit]) > 0);
  const labels = [...new Set(missed.map(({ metric }) => metricNoun(metric)))];
  return { seeds: completedRuns(quoted).length, seedsMissing: countSeedsMissing(quoted, missed), labels };
}

function nameOf({ arm }: DecisionEntry, { rule }: Decision, names: ArmNames): string {
  return names.label({ protocol: arm.protocol, settings: rule.comparesSettings ? arm.choices : {} });
}

/** The details on where the limits hold, which a page shows below the conclusion. It covers the eligible protocols, the leaders first. */
export function limitSections(decision: Decision): readonly Section[] {
  const { study, groups } = decision;
  const names = new ArmNames(study);
  const eligible = groups
    .flatMap((group) => group.entries.filter(isEligible).map((entry, rank) => ({ group, entry, rank })))
    .sort((a, b) => a.rank - b.rank);
  const lines = eligible.flatMap(({ group, entry }) => {
    const where = groups.length === 1 ? "" : `, with ${names.factors(group.factors)}`;
    const text = describeEntry(entry, conditionsOf(study, group), decision);
    return text === undefined
      ? []
      : `${nameOf(entry, decision, names)}${where}: ${text}${passedOverSentence(entry, study, names)}`;
  });
  const remedy = `Add ${hasStatedLimits(study) ? "" : "limits and "}\`also: usual\` to verdict to choose settings that survive these.`;
  return section(
    "limits",
    "",
    [
      ...lines.slice(0, MAX_LINES),
      ...(lines.length > MAX_LINES ? [`The table of conditions has ${count(lines.length - MAX_LINES)} more.`] : []),
      ...(mayRequireUsual(decision) ? [remedy] : []),
      // Without lines, the table has these notes, if there is one.
      ...(lines.length > 0 || conditionTables(decision).length === 0 ? scopeNotes(decision) : []),
    ],
    true,
  );
}

/** The outcome of each eligible entry under each tested condition. */
function listOutcomes({ study, groups }: Decision): (ConditionOutcome & Pick<TestedCondition, "name">)[] {
  return groups.flatMap((group) =>
    conditionsOf(study, group).flatMap((condition) =>
      group.entries.filter(isEligible).flatMap((entry) => {
        const outcome = outcomeOf(condition, entry);
        return outcome ? { ...outcome, name: condition.name } : [];
      }),
    ),
  );
}

function mayRequireUsual(decision: Decision): boolean {
  return decision.study.verdict?.also === undefined && listOutcomes(decision).some(({ status }) => status === "missed");
}

/** The short form of {@link limitSections}: a sentence on the leader that misses a limit in most seeds, and one on the conditions. */
export function limitNotes(decision: Decision): readonly string[] {
  const { study, groups } = decision;
  const names = new ArmNames(study);
  const rejected = findRejectedEntries(decision);
  const [worst] = groups
    .flatMap(({ leaders, entries, factors }) =>
      (leaders.length > 0 ? leaders : entries.slice(0, 1)).map((entry) => ({ entry, factors, ...countSeeds(entry) })),
    )
    .filter(({ entry, seedsMissing }) => seedsMissing > 0 && isEligible(entry) && !rejected.includes(entry))
    .sort((a, b) => b.seedsMissing - a.seedsMissing);
  // The table of `find` counts the seeds itself.
  if (worst === undefined || hasFind(study)) return conditionNotes(decision, names);
  const { entry, factors, labels, seeds, seedsMissing } = worst;
  const name = names.protocol(entry.arm.protocol);
  const where = groups.length === 1 ? "" : ` with ${names.values(factors)}`;
  return [
    `${name} misses the limit on ${joinList(labels, "or")} in ${count(seedsMissing)} of ${count(seeds)} seeds${where}.`,
    ...conditionNotes(decision, names),
  ];
}

function conditionNotes(decision: Decision, names: ArmNames): readonly string[] {
  const { study, groups } = decision;
  const outcomes = listOutcomes(decision);
  const failed = outcomes.filter(({ status }) => status !== "met");
  if (failed.length === 0) {
    const held = [...new Set(outcomes.map(({ name }) => name))];
    // A row that fails a required condition is marked in the table.
    const holdsInAll = groups.every(({ entries }) => entries.every((entry) => findFailedConditions(entry).size === 0));
    return held.length > 0 && holdsInAll && hasStatedLimits(study)
      ? [`On average, the limits also hold with ${joinList(held)}.`]
      : [];
  }
  const eligible = groups.flatMap(({ entries }) => entries.filter(isEligible));
  const clauses = Array.from(
    Map.groupBy(failed, ({ name }) => name),
    ([name, own]) => {
      const protocols = new Set(own.map(({ protocol }) => names.protocol(protocol)));
      const which = groups.length === 1 ? joinList([...protocols]) : formatCountOf(own.length, "row");
      return `with ${name}${own.length === eligible.length ? "" : ` (${which})`}`;
    },
  );
  const claim = failed.every(missesOnlyTarget) ? "The reliability target fails" : "The limits fail";
  const remedy = mayRequireUsual(decision) ? "; see verdict.also" : "";
  return [`${claim} ${joinList(clauses)}${remedy}.`];
}

/** Returns one or two sentences; `undefined` if every seed meets the limits and no condition was tested. */
function describeEntry(
  entry: DecisionEntry,
  conditions: readonly TestedCondition[],
  decision: Decision,
): string | undefined {
  const { study } = decision;
  const hasLimits = hasStatedLimits(study);
  const tested = conditions.flatMap((condition) => {
    const outcome = outcomeOf(condition, entry);
    return outcome === undefined ? [] : { name: condition.name, ...outcome };
  });
  const failed = tested.filter(({ status }) => status !== "met");
  const list = (some: typeof failed) => joinList(some.map((condition) => conditionClause(condition, study)));
  if (!hasLimits) return failed.length === 0 ? undefined : `the reliability target fails ${list(failed)}.`;
  const { seeds, seedsMissing, labels } = countSeeds(entry);
  if (seedsMissing === 0 && tested.length === 0) return undefined;
  const others =
    seedsMissing === 0 ? "" : ` (${joinList(labels)} ${labels.length === 1 ? "fails" : "fail"} in the rest)`;
  const noun = targetLabels(decision).length > 0 ? "written limits" : "limits";
  const written = `the ${noun} hold in ${count(seeds - seedsMissing)} of ${formatCountOf(seeds, "seed")}${others}.`;
  if (tested.length === 0) return written;
  const { limits, target } = Object.groupBy(failed, (outcome) => (missesOnlyTarget(outcome) ? "target" : "limits"));
  const ofTarget = target && `reliability target, which applies beside them, fails ${list(target)}`;
  if (limits) return `${written} They fail ${list(limits)}${ofTarget ? `; the ${ofTarget}` : ""}.`;
  if (ofTarget) return `${written} The ${ofTarget}.`;
  const held = tested.map((outcome) => `${outcome.name}${isBorderline(outcome) ? " (borderline)" : ""}`);
  return `${written} On average, they also hold with ${joinList(held)}.`;
}

/** Names the best setting of a grid that a condition kept from being chosen, if there is one. */
function passedOverSentence({ simulated }: DecisionEntry, study: Study, names: ArmNames): string {
  const own = [...study.arms, ...(study.added?.refined ?? [])].filter(
    (arm) =>
      arm.protocol === simulated.protocol &&
      arm.id !== simulated.id &&
      parametersKey(arm.circumstances) === parametersKey(simulated.circumstances),
  );
  const { objective } = poseQuestion(study);
  const costOf = (arm: Arm) => toCost(estimateMetric(arm, objective, "none"), objective);
  const [best] = (study.gridConditions ?? [])
    .flatMap(({ name, outcomes }) =>
      outcomes.flatMap((outcome) => {
        const arm = own.find(({ id }) => id === outcome.id);
        return arm === undefined || outcome.status === "met" ? [] : { name, ...outcome, arm };
      }),
    )
    .sort((a, b) => costOf(a.arm) - costOf(b.arm));
  if (best === undefined || costOf(best.arm) >= costOf(simulated)) return "";
  return ` It would do better at ${names.factors(ownSettings(best.arm))}, but then fails ${conditionClause(best, study)}.`;
}

const isBorderline = ({ limits = [] }: ConditionOutcome): boolean =>
  limits.some(({ status }) => status === "borderline") && limits.every(({ status }) => status !== "missed");

/** Says which conditions were left out, and whether the others ran on a part of the site. */
function scopeNotes({ study: { conditions = [] }, groups }: Decision): readonly string[] {
  const leftOut = Map.groupBy(
    conditions.filter((condition) => condition.leftOut !== undefined && !isWarnedOf(condition)),
    ({ name, leftOut }) => `${name}, since ${leftOut}`,
  );
  const clauses = Array.from(leftOut, ([text, { length }]) =>
    length === groups.length ? text : `${text} (${count(length)} of ${count(groups.length)} combinations)`,
  );
  const cutOuts = [...new Set(conditions.flatMap(({ cutOutNodes }) => cutOutNodes ?? []))];
  return [
    ...(clauses.length > 0 ? [`Not tested: ${clauses.join("; ")}.`] : []),
    ...(cutOuts.length > 0
      ? [`The usual conditions ran on a cut-out of ${joinList(cutOuts.map(count))} nodes in place of a larger site.`]
      : []),
  ];
}

/** The table of protocols by conditions; none if it would only show that every seed meets the limits. It is a detail unless they bar a row. */
export function conditionTables(decision: Decision): readonly Table[] {
  const { study, groups, rule } = decision;
  const { objective } = rule.question;
  const tested = [
    ...Map.groupBy(study.conditions?.filter(({ leftOut }) => leftOut === undefined) ?? [], ({ name }) => name),
  ];
  const hasMisses = () =>
    groups.some(({ entries }) => entries.some((entry) => isEligible(entry) && countSeeds(entry).seedsMissing > 0));
  if (tested.length === 0 && !hasMisses()) return [];
  const names = new ArmNames(study);
  const statusText = (isMet: boolean, { seeds = 0, seedsMissing = 0 }): string => {
    const agreeing = isMet ? seeds - seedsMissing : seedsMissing;
    const share = hasStatedLimits(study) && agreeing > 0 ? ` (${count(agreeing)} of ${count(seeds)})` : "";
    return (isMet ? "met" : "missed") + share;
  };
  const cellOf = (condition: TestedCondition | undefined, entry: DecisionEntry): string => {
    const outcome = condition && outcomeOf(condition, entry);
    if (outcome === undefined) return "–";
    if (outcome.status === "failed") return missedText(outcome, study);
    if (missesOnlyTarget(outcome)) return `reliability target missed: ${missedText(outcome, study)}`;
    const narrowly = isBorderline(outcome) ? "narrowly " : "";
    if (outcome.status === "missed") return `${narrowly}${statusText(false, outcome)}: ${missedText(outcome, study)}`;
    if (entry.isLaterQualityUnknown) return "undecided";
    // Only a required condition has runs as long and as large as those of the written site.
    return `${narrowly}${statusText(true, outcome)}${condition!.isRequired && typeof outcome.objective === "number" ? `, ${valueText(objective.metric, outcome.objective, study)}` : ""}`;
  };
  const rowsOf = (group: GroupDecision) =>
    group.entries.map((entry) => {
      const isMet = writtenLimits(entry).every(({ isMetByMean }) => isMetByMean) && entry.target.failure === undefined;
      const own = tested.map(([name]) => conditionsOf(study, group).find((condition) => condition.name === name));
      const status = entry.isLaterQualityUnknown ? "undecided" : statusText(isMet, countSeeds(entry));
      const written = `${status}, ${objectiveTexts([entry], decision)[0]}`;
      return {
        id: entry.arm.protocol,
        label: nameOf(entry, decision, names),
        cells: [written, ...own.map((condition) => cellOf(condition, entry))],
      };
    });
  const rows = groups.map((group) => ({
    heading: groups.length === 1 ? "" : names.factors(group.factors),
    rows: rowsOf(group),
  }));
  const notes = [
    hasStatedLimits(study)
      ? `The limits are met if the means over the seeds are within them, and narrowly if an interval contains a limit. ${SEEDS_NOTE}`
      : "The scenario states no limits, so the default reliability target applies.",
    rows.some((row) => row.rows.some(({ cells }) => cells.includes("–"))) &&
      "– marks a condition that does not apply, as where no node relays.",
    ...scopeNotes(decision),
  ].filter((note) => note !== false);
  const columns = [
    "as written",
    ...tested.map(([name, [{ isRequired }]]) => (isRequired ? `${name} (required)` : name)),
  ];
  const decides = groups.some(({ entries }) => entries.some((entry) => findFailedConditions(entry).size > 0));
  const isShown = decides && groups.length <= MAX_ANSWER_LINES;
  return [
    {
      id: "conditions",
      caption: "Where the limits hold",
      columns: columns.map((title) => textColumn(title)),
      groups: rows,
      notes,
      ...(isShown
        ? { followsSummary: "always", briefNotes: hasStatedLimits(study) ? [SEEDS_NOTE] : [] }
        : { isDetail: true }),
    },
  ];
}

const isWarnedOf = ({ isRequired, remedy }: TestedCondition): boolean => isRequired && remedy !== undefined;

/** Warns of required conditions that were not tested, and passes on the warnings of the others' runs. */
export function conditionWarnings(decision: Decision): readonly Diagnostic[] {
  const { study, groups } = decision;
  const warn = (text: string, values: Diagnostic["values"] = {}) =>
    diagnose("condition-not-applied", text, { path: "verdict.also", values });
  // A single run has no `code`, and says itself what it ignores.
  if (study.verdict?.also === undefined || study.code === "") return [];
  if (study.conditions === undefined)
    return [
      warn(
        "The conditions of verdict.also have not run yet, so this result ignores them. Repeat the sweep without --shard, with this folder as --out; its runs are reused.",
      ),
    ];
  const names = new ArmNames(study);
  const rejected = new Set(findRejectedEntries(decision));
  const quoted = groups.flatMap((group) =>
    group.entries.every((entry) => rejected.has(entry)) ? [] : conditionsOf(study, group),
  );
  return [...Map.groupBy(study.conditions, ({ name }) => name)].flatMap(([condition, all]) => {
    const untested = Array.from(Map.groupBy(all.filter(isWarnedOf), ({ leftOut }) => leftOut).values(), (same) => {
      const [{ leftOut, remedy }] = same;
      const where =
        same.length === all.length ? "" : ` with ${same.map(({ factors }) => names.factors(factors)).join("; ")}`;
      return warn(`The condition "${condition}" was not tested${where}, since ${leftOut}. ${remedy}`, { condition });
    });
    const ofRuns = Map.groupBy(
      all.flatMap((condition) => (quoted.includes(condition) && condition.diagnostics) || []),
      ({ code, protocol }) => `${code} ${protocol}`,
    );
    return [
      ...untested,
      ...Array.from(ofRuns.values(), ([diagnostic]) => ({
        ...diagnostic,
        text: `${diagnostic.text} This occurs with ${condition}.`,
        values: { ...diagnostic.values, condition },
      })),
    ];
  });
}

/** Says that sleeping leaves assume a site survey, for the first protocol that has them. */
export function surveyNotes({ study, groups }: Decision): readonly string[] {
  if (!study.diagnostics?.some(({ code }) => code === "relays-surveyed")) return [];
  const entries = groups.flatMap((group) => group.entries);
  const surveyed = entries.flatMap(({ arm }) =>
    diagnosticsOfArms(study, [arm]).flatMap(({ code, values }) =>
      code === "relays-surveyed" ? { protocol: arm.protocol, values } : [],
    ),
  );
  if (surveyed.length === 0) return [];
  const names = new ArmNames(study);
  const owners = [...new Set(surveyed.map(({ protocol }) => names.protocol(protocol)))];
  const { seed, relays, total } = surveyed[0].values as { seed: string; relays: readonly string[]; total: number };
  const shown = relays.slice(0, MAX_RELAYS);
  const list = joinList([...shown, ...(total > shown.length ? [`${count(total - shown.length)} more`] : [])]);
  return [
    `The sleeping leaves of ${joinList(owners)} assume a site survey: each seed's relays are picked from its true links. In seed ${seed}, ${owners[0]} relays through ${list}.`,
  ];
}

/** Warns where only some seeds need a battery relay, since the mean lifetime then describes neither kind of site. */
export function relayWarnings({ study, groups, rule }: Decision): readonly Diagnostic[] {
  const { objective, limits } = rule.question;
  if (![objective, ...limits].some(({ metric }) => /^(life|service)\w*Days\./.test(metric))) return [];
  const names = new ArmNames(study);
  const mixed = groups.flatMap(({ entries, factors }) =>
    entries.flatMap(({ arm, quoted }) => {
      if (!diagnosticsOfArms(study, [arm]).some(({ code }) => code === "relays-surveyed")) return [];
      const runs = completedRuns(quoted).filter(({ routeHops, lifeDays }) => routeHops && lifeDays);
      const { relayed, direct } = Object.groupBy(runs, ({ routeHops }) => (routeHops!.max > 1 ? "relayed" : "direct"));
      if (relayed === undefined || direct === undefined) return [];
      const [withDays, withoutDays] = [relayed, direct].map((some) =>
        meanOf(some.map(({ lifeDays }) => lifeDays!.firstDead)),
      );
      // A relay that failed leaves only direct routes at the end of its run.
      if (withDays >= withoutDays) return [];
      const { protocol } = arm;
      return { protocol, factors, relayed: relayed.length, seeds: runs.length, withDays, withoutDays };
    }),
  );
  if (mixed.length === 0) return [];
  const clauses = mixed.slice(0, MAX_LINES).map(({ protocol, factors, relayed, seeds, withDays, withoutDays }) => {
    const where = groups.length === 1 ? "" : `, with ${names.factors(factors)},`;
    return `${names.protocol(protocol)}${where} lasts ${valueText(LIFETIME, withDays)} with one (${count(relayed)} of ${count(seeds)} seeds) and ${valueText(LIFETIME, withoutDays)} without`;
  });
  const more = mixed.length > MAX_LINES ? `; ${count(mixed.length - MAX_LINES)} more are alike` : "";
  const text = `Only some seeds need a battery relay, so a mean lifetime describes neither kind of site: ${clauses.join("; ")}${more}.`;
  const { protocol: _, factors: __, ...first } = mixed[0];
  const values = { protocols: [...new Set(mixed.map(({ protocol }) => protocol))], ...first };
  return [diagnose("relays-in-some-seeds", text, { path: "nodes.placement", values })];
}

/** Whether the stated limits hold under a condition, and only the reliability target fails. */
export function missesOnlyTarget({ missed }: Misses): boolean {
  return missed.length > 0 && missed.every(({ text }) => text === TARGET_TEXT);
}

type Misses = Pick<ConditionOutcome, "missed">;

/** "with a failed relay (PDR 70 %)". */
function conditionClause(failed: Misses & { readonly name: string }, study: Study): string {
  return `with ${failed.name} (${missedText(failed, study)})`;
}

/** Why a protocol fails a condition: "PDR 70 %, p90 latency 4.1 s". */
function missedText({ missed }: Misses, study: Study): string {
  if (missed.length === 0) return "its runs failed";
  const figures = Map.groupBy(missed, ({ metric, value }) => {
    const absent = metric === ALARM_DELAY ? NEVER : "not known";
    return `${describeMetric(metric).label} ${value === null ? absent : valueText(metric, value, study)}`;
  });
  return Array.from(figures, ([figure, own]) =>
    figures.size > 1 && missesOnlyTarget({ missed: own }) ? `${figure} against the reliability target` : figure,
  ).join(", ");
}
