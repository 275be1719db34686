/** What the charts of lifetimes share: the order in which nodes die, and one unit. */

import { medianOf } from "../../../models/base/median.ts";
import { groupRowIndices } from "../../../reports/charts/chart-values.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";
import { DAYS_PER_YEAR } from "../../study/conclusion/index.ts";

/**
 * For each protocol, the rows of the nodes with a finite lifetime, the shortest first.
 * @param results the node that a result names as the first to die leads, since lifetimes tie at the shelf life
 */
export function rowsByLifetime(
  { protocol, node, lifeDays }: RunTables["nodes"],
  results: RunResult["protocols"] = {},
): ReadonlyMap<string, readonly number[]> {
  const rank = (row: number): number => (node[row] === results[protocol[row]]?.firstBattery?.node ? 0 : 1);
  const sort = (rows: readonly number[]) =>
    rows.filter((row) => Number.isFinite(lifeDays[row])).sort((a, b) => rank(a) - rank(b) || lifeDays[a] - lifeDays[b]);
  return new Map(Array.from(groupRowIndices(protocol), ([name, rows]) => [name, sort(rows)]));
}

/** The unit that suits the protocols' median network lifetime, as in the summary table. */
export function chooseLifetimeUnit(nodes: RunTables["nodes"]): { readonly unit: string; readonly days: number } {
  const rows = [...rowsByLifetime(nodes).values()].flatMap((own) => own.slice(0, 1));
  const isLong = rows.length > 0 && medianOf(rows.map((row) => nodes.lifeDays[row])) >= DAYS_PER_YEAR;
  return isLong ? { unit: "years", days: DAYS_PER_YEAR } : { unit: "days", days: 1 };
}
