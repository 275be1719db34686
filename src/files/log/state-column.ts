/** Binary sensors, such as door contacts and presence detectors. */
import { isGap } from "../table/number.ts";
import type { Column } from "../table/table.ts";

/** Words for 0 and 1. */
const STATE_WORDS = [
  ["false", "true"],
  ["off", "on"],
  ["closed", "open"],
  ["no", "yes"],
  ["clear", "detected"],
  ["dry", "wet"],
  ["aus", "an"],
  ["aus", "ein"],
  ["zu", "auf"],
  ["geschlossen", "offen"],
  ["nein", "ja"],
] as const;

/** Includes the names used by Zigbee2MQTT and Home Assistant. */
const BINARY_SENSOR_NAMES =
  /^(?:contact|occupancy|occupied|presence|motion|moving|door|window|opening|water_?leak|leak|smoke|gas|carbon_monoxide|vibration|tür|fenster|kontakt|bewegung|anwesenheit|rauch)$/i;

/** Returns a binary column's words for 0 and 1, as written there. */
export function findBinaryStates({ kind, cells }: Column): readonly string[] | undefined {
  if (kind !== "text") return undefined;
  const distinct = [...new Set(cells)].filter((cell) => !isGap(cell));
  if (distinct.length > 2) return undefined;
  const pair = STATE_WORDS.find((words) => distinct.every((cell) => words.some((word) => word === cell.toLowerCase())));
  return pair?.map((word) => distinct.find((cell) => cell.toLowerCase() === word) ?? word);
}

/**
 * Finds a binary sensor's column.
 * @param isAlone no column is numeric, so any binary column that changes is accepted
 */
export function findStateColumn(columns: readonly Column[], isAlone: boolean): Column | undefined {
  const found = columns.filter((column) => findBinaryStates(column) !== undefined);
  return (
    found.find(({ name }) => BINARY_SENSOR_NAMES.test(name)) ??
    (isAlone ? found.find(({ cells }) => cells.some((cell) => !isGap(cell) && cell !== cells[0])) : undefined)
  );
}
