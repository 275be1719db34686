/** Adds to the summary of a changed scenario what each figure was before the change. */

import { joinList } from "../../../models/base/text-format.ts";
import type { Cell, Measured, Row, Table } from "../../../reports/answer/answer.ts";
import { cellText } from "../../../reports/answer/cell-text.ts";
import { ALARM_DELAY, MISSED_ALARMS } from "../../run/metrics/registry.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { estimateMetric, type IntervalMethod, isMeasuredIn, valuesBySeed } from "../../study/estimate.ts";
import type { Arm, Study } from "../../study/study.ts";
import { findGain } from "../../study/versus/objection.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { estimateCell } from "../protocols/metric-column.ts";
import { objectionClause } from "../versus/objection-text.ts";
import type { SummaryColumn } from "./columns.ts";
import type { SummaryGroup } from "./rows.ts";
import { pairedRatio } from "./table.ts";

/** The rows and columns from which a summary is filled. */
export interface SummaryLayout {
  readonly groups: readonly SummaryGroup[];
  readonly columns: readonly SummaryColumn[];
}

/**
 * Returns a summary in which each figure that differs from the baseline's has that figure, and their ratio. Shares get no ratio.
 * The columns and their units stay those that `sweep` prints for the changed scenario.
 * @param baseline the unchanged scenario on the same seeds, with one setting for each protocol
 */
export function withChanges(
  table: Table,
  { groups, columns }: SummaryLayout,
  decision: Decision,
  baseline: Study,
): Table {
  const { study, rule } = decision;
  const names = new ArmNames(study);
  const unchanged: string[] = [];
  const objections: { readonly name: string; readonly clause: string }[] = [];

  const compareRow = (row: Row, arm: Arm | undefined): Row => {
    const before = baseline.arms.find(({ protocol }) => protocol === arm?.protocol);
    if (arm === undefined || before === undefined) return row;
    const name = names.protocol(arm.protocol);
    const differs = columns.map((column) => !column.isDetail && !hasSameValues(arm, before, column));
    // The rule exempts two settings of one protocol, so the baseline stands as a rival.
    const { objection } = findGain(study, [{ arm }, { arm: { ...before, protocol: `${before.protocol} before` } }]);
    if (!differs.includes(true)) unchanged.push(name);
    else if (objection) objections.push({ name, clause: objectionClause(objection, SIDES) });
    const cells = row.cells.map((cell, i) =>
      differs[i] ? withChange(cell, columns[i], [arm, before], rule.method, objection === undefined) : cell,
    );
    return { ...row, cells };
  };
  const compared = table.groups.map((group, at) => ({
    ...group,
    rows: group.rows.map((row, i) => compareRow(row, groups[at].rows.at(i)?.arm)),
  }));

  const notes = [
    ...(unchanged.length > 0 ? [`No change: ${unchanged.join(", ")}.`] : []),
    ...Array.from(
      Map.groupBy(objections, ({ clause }) => clause),
      ([clause, some]) => `No ratios are given for ${joinList(some.map(({ name }) => name))}, since ${clause}.`,
    ),
  ];
  return {
    ...table,
    groups: compared,
    notes: [...notes, ...table.notes],
    briefNotes: [...notes, ...(table.briefNotes ?? [])],
  };
}

/** Shows the missed alarms if a change alters them. The summary of a scenario that names an alarm may have a latency in their place. */
export function showingChangedAlarms(study: Study, baseline: Study): Study {
  const isChanged = (arm: Arm): boolean =>
    baseline.arms.some(
      (before) =>
        before.protocol === arm.protocol && !hasSameValues(arm, before, { quantity: { metric: MISSED_ALARMS } }),
    );
  return isMeasuredIn(study.arms, ALARM_DELAY) && study.arms.some(isChanged)
    ? { ...study, show: [...new Set([...(study.show ?? []), MISSED_ALARMS])] }
    : study;
}

const SIDES = ["the changed network", "the baseline"];

/** Digests cannot decide this, since another battery changes the lifetime of the same run. */
function hasSameValues(arm: Arm, before: Arm, { quantity }: Pick<SummaryColumn, "quantity">): boolean {
  const former = valuesBySeed(before, quantity);
  return valuesBySeed(arm, quantity).every((value, seed) => Object.is(value, former[seed]));
}

function withChange(
  cell: Cell,
  { quantity, perBase, unit }: SummaryColumn,
  [arm, before]: readonly [Arm, Arm],
  method: IntervalMethod,
  mayStateRatio: boolean,
): Cell {
  if (typeof cell === "string") return cell;
  const former = estimateCell(estimateMetric(before, quantity, method), perBase) as Measured | null;
  if (cell === null) return former && `${cellText(former, "none")} → ${cellText(cell, "none")}`;
  const ratio = mayStateRatio && unit !== "%" ? pairedRatio(arm, before, quantity, method) : undefined;
  return {
    ...cell,
    before: former,
    ...(ratio && { ratio }),
  };
}
