/** Detects the columns that identify a row's measured quantity. */

import { shortList } from "../../../../models/data/table/name-text.ts";
import type { Column } from "../../../input/log/column.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { NONE } from "../../../input/log/log-hints.ts";

/** Names of quantity columns. */
const QUANTITY =
  /^_?(?:metric|quantity|parameter|param|variable|field|characteristic|measurand|property|observed_?property|sensor_?type|measurement|list|messgr(?:ö|oe)(?:ß|ss)e|units?|einheit|unit_of_measurement)$/i;
const MAX_QUANTITIES = 200;

/** A quantity column and its distinct values. */
export interface QuantityColumn {
  readonly column: Column;
  readonly names: readonly string[];
}

/** Finds quantity columns, including single-valued ones. Ignores rows without a time. */
export function findQuantityColumns(columns: readonly Column[], time: Column): readonly QuantityColumn[] {
  return columns
    .filter(({ name, kind }) => kind === "text" && QUANTITY.test(name))
    .map((column) => ({
      column,
      names: [...new Set(column.cells.filter((cell, row) => cell !== "" && time.cells[row] !== ""))],
    }))
    .filter(({ names }) => names.length > 0 && names.length <= MAX_QUANTITIES);
}

/**
 * Finds a column of process-historian tags for different quantities (TT101 is a temperature, PT205 a pressure): different letters with
 * disjoint value ranges.
 */
export function findTagColumn(columns: readonly Column[], readings: Column): QuantityColumn | undefined {
  for (const column of columns) {
    const named = namedQuantities(column, readings);
    if (named !== undefined) return named;
    const tags = column.cells.map((cell) => TAG.exec(cell)?.[1]);
    if (column.kind !== "text" || tags.some((letters, row) => letters === undefined && column.cells[row] !== ""))
      continue;
    const ranges = new Map<string, readonly [least: number, most: number]>();
    for (const [row, letters] of tags.entries()) {
      const value = Number(readings.cells[row].replace(",", "."));
      if (letters === undefined || readings.cells[row] === "" || Number.isNaN(value)) continue;
      const [min, max] = ranges.get(letters) ?? [value, value];
      ranges.set(letters, [Math.min(min, value), Math.max(max, value)]);
    }
    const sorted = [...ranges.values()].sort((a, b) => a[0] - b[0]);
    const areDisjoint = sorted.every(([least], i) => i === 0 || least > sorted[i - 1][1]);
    if (sorted.length < 2 || !areDisjoint) continue;
    const names = [...new Set(column.cells)].filter((cell) => cell !== "");
    if (names.length <= MAX_QUANTITIES) return { column, names };
  }
  return undefined;
}

/** Names that end in their quantity, such as sensor.loft_humidity or home/loft/temperature. */
function namedQuantities(column: Column, readings: Column): QuantityColumn | undefined {
  if (column.kind !== "text") return undefined;
  const names = [
    ...new Set(column.cells.filter((cell, row) => cell !== "" && /^[-+]?[\d.,]+/.test(readings.cells[row]))),
  ];
  if (names.length < 2 || names.length > MAX_QUANTITIES) return undefined;
  const words = names.map((name) => QUANTITY_AT_END.exec(name)?.[1]?.toLowerCase());
  return words.includes(undefined) || new Set(words).size < 2 ? undefined : { column, names };
}

const QUANTITY_AT_END =
  /[^a-z](temp|hum|moist|press|power|energy|co2|illum|lux|volt|current|batt|rssi|link.?quality|feucht|druck|leistung)[a-zäöü]*$/i;

/** ISA-5.1 tags: "TT101", "PT-205", "FIC_301.PV". */
const TAG = /^([A-Z]{1,4})[-_ ]?\d+(?:[._-]\w+)*$/;

/**
 * Returns the column that the user named.
 * @throws LogError if there is none
 */
export function requireColumn(columns: readonly Column[], setting: string, name: string, fileName: string): Column {
  const column = columns.find((column) => column.name === name);
  if (column !== undefined) return column;
  const orNone = setting === "node" ? `; --node ${NONE} reads all rows as one node` : "";
  const cure = `Choose one of its columns with --${setting}: ${shortList(columns.map((column) => column.name))}${orNone}`;
  throw new LogError({ path: setting, cause: `${fileName} has no column ${quotedCells([name])}`, cure });
}
