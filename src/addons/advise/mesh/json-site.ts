/** Tells a JSON list of nodes from a log whose readings have positions. */
import { SettingError } from "../../../../models/base/setting-error.ts";
import { findJsonNodes } from "../../../../models/data/site/json-nodes.ts";
import { withDistinctNames } from "../../../../models/data/site/name-column.ts";
import { spareHeadings } from "../../../../models/data/site/named-columns.ts";
import { coordinateColumns, LIKE_TIME } from "../../../../models/data/site/position-headings.ts";
import { recordTable } from "../../../../models/data/site/position-records.ts";

/** A longer text is taken for a log without parsing it, unless it has a list named nodes. Our choice. */
const MAX_LIST_LENGTH = 1_000_000;

/** Whether JSON lists each node once, at more than one position. */
export function isJsonSite(text: string): boolean {
  const isNodeList = text.slice(0, MAX_LIST_LENGTH).includes('"nodes"');
  if (text.length > MAX_LIST_LENGTH && !isNodeList) return false;
  try {
    const table = withDistinctNames(recordTable(findJsonNodes(text, "")));
    const { columns, rows, width } = table;
    const axes = coordinateColumns(columns) ?? [];
    const places = new Set(
      rows
        .map(({ cells }) =>
          axes
            .map((axis) => cells[axis])
            .join(" ")
            .trim(),
        )
        .filter(Boolean),
    );
    if (places.size < 2) return false;
    if (!columns.has("name")) return isNodeList || width === columns.size;
    // Beside times, `id` numbers the rows of a log.
    const isDated = spareHeadings(table, [LIKE_TIME]).length > 0;
    if (isDated && !isNodeList && /^_?id$/iu.test(columns.get("name")!)) return false;
    return new Set(rows.map(({ cells }) => cells.name)).size === rows.length;
  } catch (error) {
    // A log may end in the middle of a reading.
    if (error instanceof SettingError) return false;
    throw error;
  }
}
