/** Assembles the summary of a run or sweep: its tables, limits and footnote. */

import { formatShare } from "../../../models/base/number-format.ts";
import { capital, joinList } from "../../../models/base/text-format.ts";
import type { Answer, Table } from "../../../reports/answer/answer.ts";
import { ALARM_DELAY, isAbsoluteError, LIFETIME, MEAN_CURRENT } from "../../run/metrics/registry.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { StudyComparison } from "../../study/comparison.ts";
import { type Decision, findWorstMiss, hasChoice, hasRivals, STUDY_ALPHA } from "../../study/conclusion/index.ts";
import { type IntervalMethod, statisticOf } from "../../study/estimate.ts";
import { type Arm, hasFind, parametersOf, type Study } from "../../study/study.ts";
import { filterPathOf } from "../../study/threshold.ts";
import { compareSides } from "../../study/versus/versus.ts";
import { limitNotes, surveyNotes } from "../../views/conclusion/condition-text.ts";
import { freeRouteNotes } from "../../views/conclusion/explanation.ts";
import { lifeNotes } from "../../views/conclusion/life-notes.ts";
import { choiceText } from "../../views/conclusion/result-text.ts";
import { writeLimits } from "../../views/conclusion/target-text.ts";
import { variedDerivedNotes } from "../../views/derived-text.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { inSummary, limitColumn, limitLabel } from "../../views/protocols/metric-column.ts";
import { searchNotes } from "../../views/study/search-text.ts";
import { basisText } from "../../views/summary/basis-text.ts";
import type { SummaryLayout } from "../../views/summary/changes.ts";
import { chooseColumns, leadingMetrics, type SummaryColumn, workloadMetrics } from "../../views/summary/columns.ts";
import { crossTables } from "../../views/summary/cross-tables.ts";
import { effectLines, findEffects } from "../../views/summary/effect-text.ts";
import { rotationNotes, trainingNotes } from "../../views/summary/encoder-notes.ts";
import { equalRowNotes, findIdleAxes, idleAxisNotes } from "../../views/summary/equal-rows.ts";
import { partsTables } from "../../views/summary/parts-table.ts";
import { listEntries, listGrid, orderedAxes, type SummaryRow } from "../../views/summary/rows.ts";
import { siteTables } from "../../views/summary/site-table.ts";
import { fillTable } from "../../views/summary/table.ts";
import { networkServerNotes } from "../../views/versus/footing-text.ts";
import { objectionNotes } from "../../views/versus/ratio-cells.ts";
import { alarmRowsText } from "../../views/versus/saving-text.ts";
import { scanningLines } from "../../views/versus/scanning-text.ts";
import { writeVersus } from "../../views/versus/versus-text.ts";
import { rangeNotes } from "./chosen-settings.ts";
import { baselineNotes, stateNotes } from "./state-tables.ts";

/** Chooses the summary's rows and columns. */
export function layOutSummary(decision: Decision, comparison: StudyComparison): SummaryLayout {
  const groups = decision.isAsked ? listEntries(decision) : listGrid(decision, comparison);
  const arms = groups.flatMap(({ rows }) => rows.map(({ arm }) => arm));
  return { groups, columns: chooseColumns(decision, comparison.columns, arms) };
}

/**
 * Adds the summary to a comparison's tables, which become details unless they hold reference values. It goes last, so that they keep their
 * places in JSON.
 * @param example a run of the protocols
 */
export function withSummary(
  decision: Decision,
  comparison: StudyComparison,
  tables: readonly Table[],
  example?: RunResult,
): Pick<Answer, "tables" | "limits" | "footer" | "basis" | "versus" | "effects"> {
  const { study, rule, matching, isAsked } = decision;
  if (matching?.target.metric === rule.question.objective.metric) return { tables: withLifeNotes(study, tables) };
  const atEqualError = isAsked ? [] : equalErrorTables(decision, comparison);
  const { groups, columns } = layOutSummary(decision, comparison);
  const compared = compareSides(decision, comparison);
  const versus = compared?.pairs.length ? compared : undefined;
  const arms = groups.flatMap(({ rows }) => rows.map(({ arm }) => arm));
  const filled = fillTable(decision, groups, columns, versus);
  const parts = partsTables(decision, groups, columns, versus !== undefined);
  const idleAxes = findIdleAxes(study);
  // Beside a comparison of lifetimes, the short form's one sentence on the models is that on real nodes.
  const [briefRotation, fullRotation] =
    versus && !study.hasTexts ? [[], rotationNotes(study)] : [rotationNotes(study), []];
  const briefNotes = [
    ...idleAxisNotes(study, idleAxes),
    ...(isAsked || hasRivals(decision) || idleAxes.length === orderedAxes(study).length
      ? []
      : equalRowNotes([filled, ...parts])),
    ...filled.notes,
    ...freeRouteNotes(study, example),
    ...networkServerNotes(study),
    ...baselineNotes(arms),
    ...briefRotation,
    ...trainingNotes(study),
    ...lifeNotes(study, [...new Set(arms)]),
    ...searchNotes(study).slice(0, 1),
    ...editedRowNotes(study),
    ...(study.search ? [] : variedDerivedNotes(study.derived)),
    ...(hasFind(study) ? [] : freshSeedNotes(decision, arms)),
  ];
  const ranges = isAsked ? rangeNotes(decision) : [];
  const summary: Table = {
    ...{ id: "best", isSummary: true, caption: "", ...filled },
    notes: [
      ...briefNotes,
      ...fullRotation,
      // Without pairs, no comparison follows the table.
      ...(versus ? [] : scanningLines(compared?.scanning, new ArmNames(study))),
      ...ranges,
      ...methodNotes(decision, filled),
      ...objectionNotes(filled.groups),
    ],
    briefNotes: [...briefNotes, ...ranges.slice(0, RANGE_NOTES_MAX), ...limitNotes(decision)],
  };
  const workload = workloadMetrics(study, comparison.columns);
  const crossed = isAsked
    ? []
    : crossTables(summary, arms, study.show?.length ? leadingMetrics(study, workload) : workload.main);
  const hasEnergy = columns.some(({ metric, isDetail }) => !isDetail && [LIFETIME, MEAN_CURRENT].includes(metric));
  const versusText =
    versus &&
    writeVersus(
      study,
      rule.asksOnlyLimits ? { ...versus, leads: false } : versus,
      columns,
      versus.extremes !== undefined && crossed.length === 0,
    );
  const effects = isAsked
    ? []
    : effectLines(
        study,
        findEffects(study, comparison.columns).filter(({ axis }) => !idleAxes.includes(axis)),
        columns,
      );
  const alarmRows = alarmRowsText(study);
  const noted = alarmRows === undefined ? summary : withNote(summary, alarmRows);
  return {
    tables: [
      ...tables.map((table) => asDetail(table, decision)),
      crossed.length > 0 ? { ...noted, isDetail: true } : noted,
      ...crossed,
      ...atEqualError.map(
        (table): Table => ({
          ...table,
          ...(versus ? { isDetail: true } : { briefNotes: table.notes }),
        }),
      ),
      ...siteTables(study).map(
        (table): Table => (isAsked && !table.isDetail ? { ...table, followsSummary: "if-room" } : table),
      ),
      ...parts,
    ],
    ...(effects.length > 0 && { effects }),
    ...(versusText && { versus: versusText }),
    limits: isAsked ? writeLimits(decision, columns) : undefined,
    footer: statisticNote(rule.method, crossed.length === 0 ? columns : [], crossed.length === 0),
    basis: basisText(study, hasEnergy),
  };
}

/** Says which of the summary's rows are from other seeds than those that chose their settings. */
function freshSeedNotes(decision: Decision, arms: readonly Arm[]): readonly string[] {
  const fresh = arms.filter(({ seedSet }) => seedSet === "fresh");
  if (fresh.length === 0) return [];
  return [fresh.length < arms.length ? "The chosen row is from fresh seeds." : choiceText(decision)];
}

/** Names the rows of a search's scenario that no longer count as tuned. */
function editedRowNotes(study: Study): readonly string[] {
  const names = new ArmNames(study);
  const edited = (study.tuned ?? [])
    .filter(({ protocol, isEdited }) => isEdited && study.arms.some((arm) => arm.protocol === protocol))
    .map(({ protocol }) => names.protocol(protocol));
  return edited.length === 0
    ? []
    : [`The settings of ${joinList(edited)} lack the hash that the search wrote, so they do not count as tuned.`];
}

function withNote(table: Table, note: string): Table {
  return { ...table, notes: [...table.notes, note], briefNotes: [...(table.briefNotes ?? []), note] };
}

/** The footnote advises on this many ranges, the leaders' first. Our choice. */
const RANGE_NOTES_MAX = 2;

/** Names the statistic of some columns, and their intervals. */
function statisticNote(method: IntervalMethod, columns: readonly SummaryColumn[], hasIntervals: boolean): string {
  if (method === "none") return hasIntervals ? "One seed has no intervals." : "";
  const hasDelay = columns.some(({ metric, isDetail }) => metric === ALARM_DELAY && !isDetail);
  const intervals = method === "student" ? ", with 95 % CIs" : ", with anytime-valid 95 % intervals";
  return `${capital(statisticOf(method))}s over seeds${hasDelay ? " (alarm delay: the worst)" : ""}${hasIntervals ? intervals : ""}.`;
}

function asDetail(table: Table, decision: Decision): Table {
  if (table.id === "references") return { ...table, followsSummary: "always" };
  const caption = decision.study.added
    ? "All settings of the grid; one qualifies if its intervals lie within the limits"
    : hasChoice(decision)
      ? "All simulated settings"
      : table.groups.some(({ rows }) => rows.some(({ isRatio }) => isRatio))
        ? "Pairwise ratios"
        : "Main metrics";
  return { ...table, caption: table.caption || caption, isDetail: true };
}

/** Adds the notes on lifetimes and deaths to the first table, for a comparison without a summary. */
export function withLifeNotes(study: Study, tables: readonly Table[]): readonly Table[] {
  return tables.map((table, i) =>
    i === 0 ? { ...table, notes: [...table.notes, ...lifeNotes(study, study.arms)] } : table,
  );
}

/** Whether a study without stated limits sweeps a filter, and so compares its protocols at one error. */
export function comparesFilters({ study, matching }: Decision): boolean {
  return matching !== undefined && study.arms.some((arm) => filterPathOf(arm) in arm.choices);
}

/** Where a filter is swept, a ratio is fair only at equal error. This table has the protocols that reach one, in the scenario's order. */
function equalErrorTables(decision: Decision, comparison: StudyComparison): readonly Table[] {
  const { study, rule } = decision;
  if (!comparesFilters(decision)) return [];
  const protocols = [...new Set(study.arms.map(({ protocol }) => protocol))];
  const reaches = ({ entry }: SummaryRow): boolean => findWorstMiss(entry!) === undefined;
  const groups = listEntries(decision).map((group) => ({
    ...group,
    rows: protocols.flatMap((name) => group.rows.filter((row) => row.arm.protocol === name && reaches(row))),
    pairs: group.pairs.filter((pair) => pair.every(reaches)),
  }));
  const arms = groups.flatMap(({ rows }) => rows.map(({ arm }) => arm));
  if (groups.every(({ rows }) => rows.length < 2)) return [];
  const columns = chooseColumns(decision, comparison.columns, arms);
  const [limit] = rule.question.limits;
  const table = fillTable(decision, groups, columns);
  const caption = `Each protocol at its best with ${limitLabel(limit, inSummary(limitColumn(limit)))}`;
  const names = new ArmNames(study);
  const absent = protocols.flatMap((name) =>
    arms.some(({ protocol }) => protocol === name) ? [] : names.protocol(name),
  );
  const notes = [
    ...table.notes,
    ...(absent.length > 0 ? [`No setting of ${joinList(absent, "or")} reaches that quality.`] : []),
  ];
  return [{ id: "equal-error", caption, ...table, notes, followsSummary: "always" }];
}

/** The notes on how the figures were obtained, which the short form leaves out. */
function methodNotes(decision: Decision, { columns }: Pick<Table, "columns">): readonly string[] {
  const { study, rule, groups } = decision;
  const names = new ArmNames(study);
  const entries = groups.flatMap((group) => group.entries);
  const byMeans = new Set(
    entries.flatMap(({ isChosenByMeans, arm }) => (isChosenByMeans ? names.protocol(arm.protocol) : [])),
  );
  const runs = study.seeds.length + (study.added?.seeds.length ?? 0);
  return [
    columns.some(({ id }) => id === "nrmse" || id === "overallNrmse") && "The error is the NRMSE.",
    columns.some(({ id = "" }) => isAbsoluteError(id)) && "The error is the RMSE.",
    rule.method !== "none" &&
      hasRivals(decision) &&
      "Ratios are taken on each seed, so they can differ from those of the rows.",
    byMeans.size > 0 &&
      hasChoice(decision) &&
      `No setting of ${joinList([...byMeans])} had all intervals within the limits, so it was chosen by its means.`,
    hasFind(study) &&
      "A value is judged on all its runs but those that chose its settings, and must hold in nine seeds of ten.",
    ...entries.flatMap(({ doubtful }) =>
      doubtful
        ? `${names.name({ protocol: doubtful.protocol, settings: parametersOf(doubtful) })} does better, but the seeds neither prove it within the limits nor rule it out.`
        : [],
    ),
    // Runs that all give zero have an interval without width, so the exact binomial bound takes its place.
    hasFind(study) &&
      rule.question.limits.some(({ value, comparison }) => value === 0 && !comparison.startsWith(">")) &&
      `A limit of zero that held in ${runs} runs may still fail in up to ${formatShare(1 - STUDY_ALPHA ** (1 / runs))} of others.`,
    ...searchNotes(study).slice(1),
    ...surveyNotes(decision),
    ...stateNotes(decision, names),
  ].filter((note) => note !== false);
}
