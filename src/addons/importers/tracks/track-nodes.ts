/** Tests the guess of the column that names a table's tracks. */

import { diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { cellsUnder, type NamedTable, spareHeadings, withColumn } from "../../../../models/data/site/named-columns.ts";
import { quoted } from "../../../../models/data/table/name-text.ts";
import { countsRows } from "../../../../models/data/table/node-column.ts";
import { PLACE_HEADINGS } from "../../../../models/data/table/node-names.ts";
import { isMonotonic } from "../../../../models/data/table/repeated-rows.ts";
import type { TrackFile } from "../../../../models/mobility/track-file.ts";
import { distanceM } from "../../../../models/placement/placement.ts";
import { toColumn } from "../../../input/log/column.ts";
import { findNodeColumn } from "../../../input/log/find-node-column.ts";

/** Has at least the columns `node`, `time` and `date` among its cells. */
type Table = NamedTable<string>;

/** Our choice: a node has two fixes for one instant in at most this share of the rows. */
const SIMULTANEOUS_SHARE = 0.1;

const countDistinct = (values: readonly unknown[]): number => new Set(values).size;

/** Whether the names may be those of waypoints: none repeats, although times differ, and the heading or the values suggest it. */
function namesRows({ columns, rows }: Table): boolean {
  const names = rows.map(({ cells }) => cells.node);
  return (
    (/^\W*(?:id|name)\W*$/iu.test(columns.get("node")!) || countsRows(names)) &&
    countDistinct(names) === countDistinct(rows.map(({ record }) => record.join("\n"))) &&
    countDistinct(rows.map(({ cells }) => cells.date + cells.time)) > 1
  );
}

/** Whether the names number the rows anew for each of the other names, as after joining several tables. */
function numbersRowsWithin({ rows }: Table, others: readonly string[]): boolean {
  const numbers = rows.map(({ cells }) => Number(cells.node));
  return (
    countDistinct(others) > 1 &&
    countDistinct(numbers) > countDistinct(others) &&
    numbers.every((number, at) => at === 0 || (number === numbers[at - 1] + 1) === (others[at] === others[at - 1]))
  );
}

const isExplicit = ({ columns }: Table): boolean => /^\s*node\s*$/iu.test(columns.get("node") ?? "");

/** Takes the nodes from the next likely heading if the likeliest only names the rows. The heading `node` is never a guess. */
export function chooseNodeHeading<Column extends string>(
  table: NamedTable<Column | "node">,
  aliases: readonly (string | RegExp)[],
): NamedTable<Column | "node"> {
  if (!table.columns.has("node") || isExplicit(table)) return table;
  const spare = spareHeadings(
    table,
    aliases.filter((alias) => !PLACE_HEADINGS.includes(alias as string)),
  );
  if (spare.length === 0) return table;
  const isRowName = namesRows(table);
  const rowCount = isRowName ? countDistinct(table.rows.map(({ cells }) => cells.node)) : table.rows.length;
  const better = spare.find((heading) => {
    const names = cellsUnder(table, heading);
    if (!isRowName && !numbersRowsWithin(table, names)) return false;
    const fixes = (table as Table).rows.map(({ cells }, at) => `${names[at]}\n${cells.date}${cells.time}`);
    // In a list of positions, a column such as the owner repeats too, but at one time.
    return (
      names.some(Boolean) &&
      countDistinct(names) < rowCount &&
      countDistinct(fixes) >= (1 - SIMULTANEOUS_SHARE) * rowCount
    );
  });
  return better === undefined ? table : withColumn(table, "node", better);
}

/**
 * If no heading names the nodes, renames the file's waypoints by the column that a log's reader would take, provided that they cannot be
 * one track. Warns of any doubt.
 * @param table has a row for each waypoint
 * @returns the heading of the nodes
 */
export function checkNodes(table: Table, file: TrackFile): string | undefined {
  const named = table.columns.get("node");
  if (named !== undefined && (file.format !== "table" || !namesRows(table))) return named;
  const warn = (column: string, text: string) => file.warn(diagnose("doubtful-column", text, { values: { column } }));
  const spare = spareHeadings(table, [/./u]).map((heading, at) => toColumn(heading, cellsUnder(table, heading), at));
  const timesUs = file.rows.map(({ atUs }) => atUs);
  const filled = spare.filter(({ cells }) => cells.every((cell) => cell !== "" && !/^-?\d*[.,]\d+$/u.test(cell)));
  const likely = findNodeColumn(filled, timesUs);
  const isSimultaneous = countDistinct(timesUs) < (1 - SIMULTANEOUS_SHARE) * timesUs.length;
  // One device may log several fixes for an instant, such as by satellite and by network, but does so in the order of time.
  const areSeveral =
    isSimultaneous && (named !== undefined || !isMonotonic({ timesUs: Float64Array.from(timesUs), nodes: undefined }));
  const found =
    likely !== undefined && (areSeveral || explainsZigzag(likely.cells, file))
      ? likely
      : filled.find(({ cells }) => named !== undefined && explainsZigzag(cells, file));
  if (found !== undefined && !isExplicit(table)) {
    file.rows = file.rows.map((row, at) => ({ ...row, node: found.cells[at] }));
    warn(
      found.name,
      `the column ${quoted(found.name)} seems to identify nodes, and is read so. If it does, rename it to node; if not, remove it.`,
    );
    return found.name;
  }
  if (named !== undefined) {
    warn(
      named,
      `each row is read as a node, since no value of ${quoted(named)} repeats. If it only numbers the rows, remove it, and name the column of the nodes node.`,
    );
    return named;
  }
  const column = (spare.find(({ cells }) => explainsZigzag(cells, file)) ?? (isSimultaneous ? likely : undefined))
    ?.name;
  if (column === undefined) return undefined;
  const text = `all rows are read as one track, but the column ${quoted(column)} seems to identify nodes. If so, rename it to node.`;
  file.warn(diagnose("track-reading", text, { level: "warning", values: { column } }));
  return undefined;
}

/** Several nodes that are read as one make a zigzag, which splitting by their names more than halves. Our choice. */
function explainsZigzag(names: readonly string[], { rows }: TrackFile): boolean {
  if (2 * countDistinct(names) > rows.length) return false;
  const points = rows.map((row, at) => ({ ...row, node: names[at] })).sort((a, b) => a.atUs - b.atUs);
  const lengthOf = (path: typeof points) => path.slice(1).reduce((sum, to, at) => sum + distanceM(path[at], to), 0);
  const paths = [...Map.groupBy(points, ({ node }) => node).values()];
  return 2 * sumBy(paths, lengthOf) < lengthOf(points);
}
