/** The notes that a sweep's values made no difference, without which equal rows look like a mistake. */

import { formatShare } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import type { Cell, Table } from "../../../reports/answer/answer.ts";
import { type Arm, omitPaths, parametersKey, parametersOf, type Study, type SweptAxis } from "../../study/study.ts";
import { SettingNames } from "../study/setting-names.ts";
import { orderedAxes } from "./rows.ts";

/** About the last of three printed digits. Our choice. */
const EQUAL_SHARE = 0.01;

function areEqual(cells: readonly Cell[]): boolean {
  const values = cells.map((cell) => (typeof cell === "object" ? cell?.value : cell));
  if (new Set(values).size === 1) return true;
  if (!values.every((value) => typeof value === "number")) return false;
  values.sort((a, b) => a - b);
  return values.at(-1)! - values[0] <= EQUAL_SHARE * Math.abs(values[0]);
}

/** Whether no value of an axis changes any stored figure. Values that share their runs are not even among an arm's parameters. */
function hasEqualRuns({ arms }: Study, { paths }: SweptAxis): boolean {
  const series = Map.groupBy(arms, (arm) => `${arm.protocol} ${parametersKey(omitPaths(parametersOf(arm), paths))}`);
  const figuresOf = ({ worlds }: Arm): string => JSON.stringify(worlds);
  return series.values().every(([first, ...others]) => others.every((arm) => figuresOf(arm) === figuresOf(first)));
}

/** The axes of which all values give the same runs. Where results are missing, that is not known. */
export function findIdleAxes(study: Study): readonly SweptAxis[] {
  const isComplete = study.missing === undefined && study.arms.every(({ hasFailed }) => !hasFailed);
  return isComplete ? orderedAxes(study).filter((axis) => hasEqualRuns(study, axis)) : [];
}

/** One note on such axes, if there are any. */
export function idleAxisNotes(study: Study, axes: readonly SweptAxis[]): readonly string[] {
  const settings = new SettingNames(study);
  const titles = axes.map((axis) => settings.axis(axis).title);
  return titles.length === 0 ? [] : [`All values of ${joinList(titles)} give the same runs.`];
}

/** One note if every table has all of several rows, and they agree in each column that is no detail. */
export function equalRowNotes(tables: readonly Pick<Table, "columns" | "groups">[]): readonly string[] {
  const rows = tables.map(({ groups }) => groups.flatMap((group) => group.rows).filter(({ isRatio }) => !isRatio));
  const isFlat = tables.every(
    ({ columns }, at) =>
      rows[at].length === rows[0].length &&
      columns.every(({ isDetail }, i) => isDetail || areEqual(rows[at].map(({ cells }) => cells[i]))),
  );
  return isFlat && rows[0].length > 1
    ? [`The swept values change none of these figures by more than ${formatShare(EQUAL_SHARE)}.`]
    : [];
}
