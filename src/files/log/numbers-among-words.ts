/** Mixed columns, as in Home Assistant histories: numeric sensor values among textual switch states. */
import { isGap } from "../table/number.ts";
import { type Column, columnKind } from "../table/table.ts";
import { LogError, quotedCells } from "./log-error.ts";
import { isNamedReading } from "./reading-column.ts";

const MIXED_COLUMN_NAME = /^_?(?:state|value|val|payload|wert|data)$/i;

interface ResolvedColumns {
  readonly columns: readonly Column[];
  readonly notes: readonly string[];
}

/**
 * Treats a mixed column as numeric if another column separates its numeric from its textual entities.
 * @param value the requested column
 * @throws LogError if most rows are text, which the simulation's reader would reject
 */
export function resolveMixedColumn(columns: readonly Column[], value: string | undefined, fileName: string): ResolvedColumns {
  const readings = columns.find(({ name, kind }) => kind === "text" && MIXED_COLUMN_NAME.test(name));
  const isOther = value === undefined ? columns.some(isNumericReading) : value !== readings?.name;
  if (readings === undefined || isOther) return { columns, notes: [] };
  for (const names of columns) {
    if (names.kind !== "text" || names === readings) continue;
    const wordy = findNonNumericEntities(names.cells, readings.cells);
    if (wordy === undefined) continue;
    const who = `${quotedCells(wordy.slice(0, 3))}${wordy.length > 3 ? ` and ${wordy.length - 3} more` : ""} of ${quotedCells([names.name])}`;
    const isWordy = (row: number) => wordy.includes(names.cells[row]!);
    if (names.cells.filter((_, row) => isWordy(row)).length * 2 > names.cells.length) {
      throw new LogError({
        path: "value",
        cause: `Most rows of ${fileName} say words, not numbers: those of ${who}`,
        cure: "Save the sensors with numbers alone",
      });
    }
    const note = `${who} ${wordy.length === 1 ? "says" : "say"} words, not numbers, and ${wordy.length === 1 ? "is" : "are"} left out`;
    return { columns: columns.map((one) => (one === readings ? { ...one, kind: "number" } : one)), notes: [note] };
  }
  return { columns, notes: [] };
}

const isNumericReading = (column: Column) => column.kind === "number" && isNamedReading(column);

/** Returns the entities without numbers, provided that all others have only numbers. */
function findNonNumericEntities(names: readonly string[], readings: readonly string[]): readonly string[] | undefined {
  const filled = [...names.keys()].filter((row) => !isGap(readings[row]!));
  const kinds = [...Map.groupBy(filled, (row) => names[row]!)].map(([name, rows]) => {
    return { name, kind: columnKind(rows.map((row) => readings[row]!)), rows: rows.length };
  });
  const numbers = kinds.filter(({ kind }) => kind === "number");
  const isSorted = numbers.length > 0 && numbers.some(({ rows }) => rows > 1) && kinds.length * 2 <= names.length;
  return isSorted ? kinds.filter(({ kind }) => kind !== "number").map(({ name }) => name) : undefined;
}
