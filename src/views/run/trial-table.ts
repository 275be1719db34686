/** The tables of `run --try`: a row for each change, with the workload's cost and quality. */

import { type Answer, type Cell, createAnswer, type Row, type Table } from "../../../reports/answer/answer.ts";
import { cellText } from "../../../reports/answer/cell-text.ts";
import { DENOMINATOR_HEADINGS } from "../../run/metrics/headings.ts";
import { MISSED_ALARMS } from "../../run/metrics/registry.ts";
import type { ProtocolTrials, RunResult } from "../../run/result/result.ts";
import { compareStudy } from "../../study/comparison.ts";
import { checkLimit, concludeStudy, type Decision, type Limit } from "../../study/conclusion/index.ts";
import { estimateMetric, type RunQuantity } from "../../study/estimate.ts";
import { EVENT_FACTOR } from "../../study/event-limit.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import type { Arm } from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { estimateCell } from "../protocols/metric-column.ts";
import { chooseColumns, type SummaryColumn, summaryColumn, toHead, workloadMetrics } from "../summary/columns.ts";

type TrialRow = ProtocolTrials["rows"][number];

/** The denominators of the PDR and of the missed alarms, which a change may alter. */
const MISSED_MARK = "†";
const OBJECTION_MARK = "!";
const LIFETIME_MARK = "↓";
const NOTHING_TO_TRY =
  "Nothing was tried: no protocol misses a limit, loses over 10 % of its deliveries or alarms, or spends nearly all its energy on listening.";

/** The limits that the scenario writes as values, which a single run can miss. */
export function statedLimits({ isAsked, rule }: Decision): readonly Limit[] {
  return isAsked ? rule.question.limits.filter(({ isMatched, relation }) => !isMatched && !relation) : [];
}

/** An answer for each protocol that was tried; none if the run was made without trials. */
export function trialAnswers(result: RunResult): readonly Answer[] {
  if (result.trials === undefined) return [];
  if (result.trials.length === 0) return [createAnswer({ title: "Trials", headline: [NOTHING_TO_TRY] })];
  const decision = concludeStudy(runAsStudy(result));
  const names = new ArmNames(decision.study);
  return result.trials.map((trials) =>
    createAnswer({
      title: `${names.protocol(trials.protocol)}: one change at a time, seed ${result.seed}`,
      tables: [trialTable(decision, trials)],
    }),
  );
}

function trialTable(decision: Decision, { protocol, goals, rows, otherSeed }: ProtocolTrials): Table {
  const written = decision.study.arms.find((arm) => arm.protocol === protocol)!;
  const finished = rows.flatMap((row) => (row.metrics ? [{ row, arm: { ...written, worlds: [row.metrics] } }] : []));
  const columns = trialColumns(decision, goals, [written, ...finished.map(({ arm }) => arm)]);
  const cellsOf = (arm: Arm): Cell[] => columns.map((column) => cellOf(arm, column, statedLimits(decision)));
  // A denominator alone is no change, since it varies with the messages that are in flight at the end.
  const printed = (arm: Arm): string =>
    cellsOf(arm)
      .map((cell, i) => cellText(cell, "full", columns[i].isCount))
      .filter((_, i) => !(columns[i].metric in DENOMINATOR_HEADINGS))
      .join("\n");
  const { same = [], moved = [] } = Object.groupBy(finished, ({ arm }) =>
    printed(arm) === printed(written) ? "same" : "moved",
  );
  const rowsOf = (isLighter: boolean): Row[] =>
    moved
      .filter(({ row }) => row.isLighter === isLighter)
      .map(({ row, arm }) => ({
        label: row.label,
        cells: [...cellsOf(arm), (row.objection ? OBJECTION_MARK : "") + (row.halvesLifetime ? LIFETIME_MARK : "")],
      }));
  const unchanged = [
    { label: "as written", arm: written },
    ...(otherSeed ? [{ label: "as written, on another seed", arm: { ...written, worlds: [otherSeed.metrics] } }] : []),
  ].map(({ label, arm }) => ({ label, cells: [...cellsOf(arm), ""] }));
  const groups = [
    { heading: "", rows: [...unchanged, ...rowsOf(false)] },
    { heading: "With a lighter task", rows: rowsOf(true) },
  ].filter((group) => group.rows.length > 0);
  const cells = groups.flatMap((group) => group.rows).flatMap((row) => row.cells);
  const list = (some: readonly TrialRow[]): string => some.map(({ label }) => label).join(", ");
  const stopped = rows.filter(({ status }) => status === "stopped");
  const notes = [
    cells.some((cell) => typeof cell === "object" && cell?.mark) && `${MISSED_MARK} misses its limit.`,
    moved.some(({ row }) => row.objection) &&
      `${OBJECTION_MARK} loses too much or congests the channel, so its costs show no gain.`,
    moved.some(({ row }) => row.halvesLifetime) && `${LIFETIME_MARK} more than halves the lifetime.`,
    otherSeed !== undefined && `The other seed is ${otherSeed.seed}.`,
    same.length > 0 && `No change: ${list(same.map(({ row }) => row))}.`,
    stopped.length > 0 && `Stopped after ${EVENT_FACTOR} times the run's events: ${list(stopped)}.`,
    ...rows.map((row) => row.status === "failed" && `Failed: ${row.label} (${row.failure})`),
    rows.length === 0 ? "No listed change applies to this protocol." : "One seed has no intervals.",
  ].filter((note) => note !== false);
  return {
    id: `trials-${protocol}`,
    caption: "",
    labelTitle: "--set",
    isSummary: true,
    columns: [...columns.map(toHead), { title: "", unit: "", isText: true, staysWithPrevious: true }],
    groups,
    notes,
  };
}

/** The goals come first. The limited metrics, the workload's cost and quality, and the size of the task follow. */
function trialColumns(decision: Decision, goals: readonly string[], arms: readonly Arm[]): SummaryColumn[] {
  const { study } = decision;
  const limits = statedLimits(decision);
  const compared = compareStudy(study).columns;
  const { main } = workloadMetrics(study, compared);
  const summary = chooseColumns(decision, compared, study.arms);
  const isMeasured = (quantity: RunQuantity): boolean => arms.some((arm) => estimateMetric(arm, quantity, "none"));
  const denominators = ["settledDeliveries", ...(isMeasured({ metric: MISSED_ALARMS }) ? ["events"] : [])];
  const usual = ["deliveryRatio", ...main, MISSED_ALARMS, "latencyS.p90", ...denominators];
  return [...new Set([...goals, ...limits.map(({ metric }) => metric), ...usual])]
    .map((metric) => limits.find((limit) => limit.metric === metric) ?? { metric })
    .filter(isMeasured)
    .map((quantity) => {
      const column = summaryColumn(study, arms, quantity);
      // A figure keeps the unit that it has in the run's summary.
      const { unit, perBase } = summary.find(({ metric }) => metric === quantity.metric) ?? column;
      return { ...column, unit, perBase, title: DENOMINATOR_HEADINGS[quantity.metric] ?? column.title };
    });
}

function cellOf(arm: Arm, { metric, quantity, perBase }: SummaryColumn, limits: readonly Limit[]): Cell {
  const cell = estimateCell(estimateMetric(arm, quantity, "none"), perBase);
  const misses = limits.some((limit) => limit.metric === metric && checkLimit(arm, limit, "none").status === "missed");
  return misses && cell !== null && typeof cell === "object" ? { ...cell, mark: MISSED_MARK } : cell;
}
