/** The table of a decision, best against best, and the caveats on its choice of settings. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Measured, Row, Table } from "../../../reports/answer/answer.ts";
import { significant } from "../../../reports/answer/cell-text.ts";
import { wholePercent } from "../../../reports/number-format.ts";
import { cellOverrides } from "../../scenario/sweep/cells.ts";
import { type Decision, type GroupDecision, hasChoice } from "../../study/conclusion/conclusion.ts";
import { chosenSettings, findRangeEnds, ratioToFirst } from "../../study/conclusion/conclusion-data.ts";
import { type Entry, isEligible } from "../../study/conclusion/decision.ts";
import { estimateQuantity, hasStatedLimits, type LimitStatus } from "../../study/conclusion/question.ts";
import { chooseErrorMetric } from "../../study/error-metric.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { type Arm, type Parameters, parametersOf } from "../../study/study.ts";
import { choiceText } from "../../views/conclusion/result-text.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { joinList } from "../../views/protocols/metric-text.ts";
import { whereClause } from "./headline.ts";
import { columnFor, estimateCell, FAILED_MARK, FAILED_NOTE, limitColumn, valueText } from "./metric-column.ts";

const MARKS: { readonly [status in LimitStatus]: string } = { met: "", borderline: "~", missed: "†" };

/** Completes a comparison's tables by that of the decision, and notes below the first which ranges to extend. */
export function withBestTable(decision: Decision, tables: readonly Table[]): readonly Table[] {
  const [first, ...others] = arrangeTables(decision, tables);
  return [{ ...first, notes: [...first.notes, ...rangeNotes(decision)] }, ...others];
}

/** Puts the decision's table first, unless the first of the other tables shows the same rows and all that matters about them. */
function arrangeTables(decision: Decision, tables: readonly Table[]): readonly Table[] {
  const { study, rule, matching, groups } = decision;
  if (!rule.question.hasObjective || matching?.target.metric === rule.question.objective.metric) return tables;
  const entries = groups.flatMap((group) => group.entries);
  const idOf = (arm: Arm) => (arm.match?.between ? arm : (arm.match?.simulated ?? arm)).id;
  const shown = new Set((matching?.curves.flatMap(({ arm }) => arm ?? []) ?? study.arms).map(idOf));
  const isShown = ({ arm, quoted }: Entry) => shown.has(idOf(arm)) && quoted === arm;
  if (!hasStatedLimits(study) && shown.size === entries.length && entries.every(isShown))
    return groups.length > 1 ? [...tables, { ...bestTable(decision), isDetail: true }] : tables;
  // Figures of the choosing seeds are not quoted, but the settings of a single protocol are its result.
  const isDetail = study.added !== undefined && groups.some((group) => group.entries.length > 1);
  const caption = study.added
    ? "All settings of the grid; one qualifies if its intervals lie within the limits"
    : hasChoice(decision)
      ? "All simulated settings"
      : "Other metrics";
  return [
    bestTable(decision),
    ...tables.map((table) => ({ ...table, caption: table.caption || caption, ...(isDetail && { isDetail }) })),
  ];
}

/** Each protocol at its chosen setting, the best first, with the objective and the limited metrics. */
function bestTable(decision: Decision): Table {
  const { study, rule, groups } = decision;
  const { objective, limits } = rule.question;
  const names = new ArmNames(study);
  const entries = groups.flatMap((group) => group.entries);
  const main = columnFor(
    objective.metric,
    entries.flatMap(({ value }) => value?.mean ?? []),
  );
  const hasRivals = entries.length > groups.length;
  const limited = limits.map((limit) => (limit.metric === main.metric ? main : limitColumn(limit)));
  const others = [chooseErrorMetric(study) ?? [], "deliveryRatio"]
    .flat()
    .filter((metric) => [main, ...limited].every((column) => column.metric !== metric))
    .filter((metric) => entries.some(({ quoted }) => estimateMetric(quoted, metric, "none")))
    .map((metric) => columnFor(metric, []));
  const rowOf = (entry: Entry, group: GroupDecision): Row => {
    const { arm, quoted, value, target } = entry;
    const marks = [
      !isEligible(entry) ? MARKS.missed : target.failure && MARKS.borderline,
      arm.hasFailed && FAILED_MARK,
    ];
    return {
      id: arm.protocol,
      label: [names.label({ protocol: arm.protocol, settings: shownSettings(entry) }), ...marks]
        .filter(Boolean)
        .join(" "),
      cells: [
        estimateCell(value, main.perBase),
        ...(hasRivals ? [entry === group.entries[0] ? "" : estimateCell(ratioToFirst(entry, group))] : []),
        ...entry.limits.map(({ estimate, status }, i) => {
          const cell = estimateCell(estimate, limited[i].perBase) as Measured | null;
          return cell && { ...cell, ...(status !== "met" && { mark: MARKS[status] }) };
        }),
        ...others.map(({ metric, perBase }) => estimateCell(estimateMetric(quoted, metric, rule.method), perBase)),
      ],
    };
  };
  const outcomeOf = ({ outcome }: GroupDecision) =>
    outcome === "winner" ? "" : ` (${outcome === "none" ? "none eligible" : outcome})`;
  return {
    id: "best",
    caption: hasChoice(decision) ? "Each protocol at its best setting" : "Ranking",
    columns: [
      { title: main.title, unit: main.unit, showsIntervals: true },
      ...(hasRivals ? [{ title: "÷ first", unit: "", showsIntervals: true as const }] : []),
      ...[...limited, ...others].map(({ title, unit }) => ({ title, unit })),
    ],
    groups: groups.map((group) => ({
      heading: groups.length === 1 ? "" : names.settings(group.factors) + outcomeOf(group),
      rows: group.entries.map((entry) => rowOf(entry, group)),
    })),
    notes: tableNotes(decision, entries, names),
  };
}

function shownSettings(entry: Entry): Parameters {
  const { between, setting } = entry.arm.match ?? {};
  const near = between && setting && { [setting.path]: `≈ ${significant(setting.value)} ${setting.unit}`.trimEnd() };
  return { ...chosenSettings(entry), ...near };
}

function tableNotes(decision: Decision, entries: readonly Entry[], names: ArmNames): readonly string[] {
  const isBorderline = (entry: Entry) =>
    entry.limits.some(({ status }) => status === "borderline") ||
    (isEligible(entry) && entry.target.failure !== undefined);
  const byMeans = new Set(
    entries.flatMap(({ isChosenByMeans, arm: { protocol } }) =>
      isChosenByMeans ? names.name({ protocol, settings: {} }) : [],
    ),
  );
  return [
    entries.some(isBorderline) && `${MARKS.borderline} Borderline: too near a limit to tell on which side it lies.`,
    !entries.every(isEligible) &&
      `${MARKS.missed} Not eligible: it misses a limit or the reliability target, or reads the ground truth.`,
    entries.some(({ arm }) => arm.hasFailed) && FAILED_NOTE,
    entries.some(({ arm }) => arm.match?.between) && "≈ Interpolated between two simulated settings.",
    byMeans.size > 0 &&
      `No setting of ${joinList([...byMeans])} had all intervals within the limits, so it was chosen by its means.`,
    hasChoice(decision) && choiceText(decision),
  ].filter((note) => note !== false);
}

/** The chosen settings as overrides, for each combination of factors; none if there was no choice. */
export function bestSettingLines(decision: Decision): readonly string[] {
  const names = new ArmNames(decision.study);
  const lines = decision.groups.flatMap(({ factors, entries }) =>
    (decision.rule.comparesSettings ? entries.slice(0, 1) : entries).flatMap((entry) => {
      const settings = cellOverrides(chosenSettings(entry)).join(", ");
      return settings === ""
        ? []
        : `${[names.settings(factors), entry.arm.protocol].filter(Boolean).join(", ")}: ${settings}`;
    }),
  );
  return lines.length === 0 ? [] : [...lines, choiceText(decision)];
}

/** The swept ranges at whose end a protocol's best setting lies. */
function rangeNotes({ study, rule, groups }: Decision): readonly string[] {
  if (!rule.question.hasObjective) return [];
  const names = new ArmNames(study);
  const ends = groups.flatMap((group) =>
    (rule.comparesSettings ? group.entries.slice(0, 1) : group.entries).flatMap((entry) =>
      findRangeEnds(entry, group, study).map(({ path, direction }) => ({
        group,
        range: `${path} ${direction} ${entry.simulated.choices[path]}`,
        name: names.name({ protocol: entry.arm.protocol, settings: {} }),
      })),
    ),
  );
  return Array.from(
    Map.groupBy(ends, ({ range }) => range),
    ([range, some]) => {
      const where = whereClause([...new Set(some.map(({ group }) => group))], groups, names);
      return `Extend ${range}: that end of the range is best for ${joinList([...new Set(some.map(({ name }) => name))])}${where}.`;
    },
  );
}

/** Warns of interpolation that may move a figure by more than this factor. */
const INTERPOLATION_FACTOR = 1.1;

/** Warns if the neighbours of an interpolated setting, between which its true objective lies, are far apart. */
export function interpolationWarnings({ study, rule, groups }: Decision): Diagnostic[] {
  const {
    objective,
    limits: [limit],
  } = rule.question;
  if (!limit?.isMatched || limit.comparison === "=" || limit.metric === objective.metric) return [];
  const meanOfArm = (arm: Arm) => Math.abs(estimateQuantity(arm, objective, "none")?.mean ?? Number.NaN);
  const slackOf = ({ arm }: Entry) => {
    const ends = (arm.match?.between ?? []).map((one) => meanOfArm(one) / meanOfArm(arm) || 1);
    return { arm, up: Math.max(1, ...ends), down: 1 / Math.min(1, ...ends) };
  };
  const risks = groups.flatMap(({ entries }) => {
    const slacks = entries.filter(isEligible).map(slackOf);
    const [first] = slacks;
    return slacks.map((one) => ({
      arm: (one.up * one.down > first.up * first.down ? one : first).arm,
      factor: one === first ? Math.max(one.up, one.down) : Math.max(one.up * first.down, one.down * first.up),
    }));
  });
  const [worst] = risks.filter(({ factor }) => factor > INTERPOLATION_FACTOR).sort((a, b) => b.factor - a.factor);
  if (worst === undefined) return [];
  const { between, setting } = worst.arm.match!;
  const ends = between!.map(
    (arm) => `${valueText(objective.metric, meanOfArm(arm))} at ${parametersOf(arm)[setting!.path]}`,
  );
  const name = new ArmNames(study).name({ protocol: worst.arm.protocol, settings: {} });
  return [
    diagnose(
      "coarse-interpolation",
      `Interpolation could move the result by over ${wholePercent(INTERPOLATION_FACTOR - 1)}: ${name} lies between ${joinList(ends)}. To simulate it, add to the scenario: verdict: { require: [${limit.text}] }`,
      { path: "verdict.require", values: { factor: worst.factor, limit: limit.text } },
    ),
  ];
}
