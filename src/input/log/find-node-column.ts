/** Finds the column that names the nodes of a track or a log of frames. */

import { NodeColumnSearch } from "../../../models/data/table/node-column.ts";
import { hashCells, markRepeatedRows } from "../../../models/data/table/repeated-rows.ts";
import type { Column } from "./column.ts";

/** Names of sensor-id columns, accepted even with a single value. */
const SENSOR = /^(?:sensor|node|device|mote|tag|var_?name)(?:[ _-]?(?:name|id))?$|^dev(?:ice)?[ _-]?eui$/i;

/**
 * Finds the node column: one whose values alternate or explain repeated times, or a constant one named as a sensor id.
 * @param timesUs row times; NaN if missing
 */
export function findNodeColumn(columns: readonly Column[], timesUs: readonly number[]): Column | undefined {
  const candidates = columns.filter(({ isReceiverField }) => !isReceiverField);
  const search = new NodeColumnSearch(candidates.map(({ name }, index) => ({ name, index })));
  const rows = timesUs.flatMap((us, row) =>
    Number.isNaN(us) ? [] : { us, cells: candidates.map(({ cells }) => cells[row]) },
  );
  // No column explains why the rows of an overlap are late.
  const hashes = Uint32Array.from(rows, ({ cells }) => hashCells(cells, []));
  const isCopy = markRepeatedRows(
    { timesUs: Float64Array.from(rows, ({ us }) => us), nodes: undefined, hashes },
    false,
  );
  const merged = isCopy && rows.filter((_, row) => isCopy[row] === 0).sort((a, b) => a.us - b.us);
  for (const { cells, us } of merged ?? rows) search.addRow(cells, us);
  const found = search.bestColumn();
  if (found !== undefined) return candidates.find(({ name }) => name === found.name);
  const isConstant = ({ cells }: Column) => cells.every((cell) => cell === cells[0] && cell !== "");
  return candidates.find((candidate) => isConstant(candidate) && SENSOR.test(candidate.name));
}
