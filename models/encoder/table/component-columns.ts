/** Decides which columns of a table of vectors are components, and reports the decision. */
import { type Diagnostic, diagnose } from "../../base/diagnostics/diagnostic.ts";
import { quotedList, shortList } from "../../data/table/name-text.ts";

/** How a table's columns after the key were read, by their headings. */
export interface ComponentColumns {
  readonly dimensions: number;
  readonly used: readonly string[];
  readonly unused: readonly string[];
  /** Those of either kind that may have been read wrongly. */
  readonly doubtful: readonly string[];
}

/**
 * Finds the columns that are no components. Only a numbered series of headings is a better reading than all columns, and a column
 * beside it is left out only if its values differ in kind too, so that `rms` stays beside `mfcc1` … `mfcc13`. The rules are our own.
 * @param rows the values under the headings, in the file's order; NaN for text
 * @returns indices of headings
 */
export function findForeignColumns(headings: readonly string[], rows: readonly Float32Array[]) {
  const all = [...headings.keys()];
  const families = [...Map.groupBy(all, (at) => headings[at].replace(/\d+/g, "0")).values()];
  // Counting passes 1, unlike the percentiles p25 and p75.
  const series = new Set(
    families.filter((family) => family.length > 1 && family.some((at) => /(?<!\d)0*1\D*$/.test(headings[at]))).flat(),
  );
  const isText = (at: number) => rows.every((row) => Number.isNaN(row[at]));
  const whole = all.filter((at) => rows.every((row) => !(row[at] % 1)));
  const countsRows = (at: number) => {
    const values = new Set<number>();
    if (rows.length < 3 || !whole.includes(at) || !rows.every((row) => values.size < values.add(row[at]).size))
      return false;
    const sorted = [...values].sort((a, b) => a - b);
    // Sorting a table shuffles its row numbers, and filtering leaves gaps.
    return whole.length === 1 || sorted.at(-1)! - sorted[0] < rows.length || `${sorted}` === `${[...values]}`;
  };
  const others = all.filter((at) => !series.has(at));
  const numeric = others.filter((at) => !isText(at));
  if (series.size <= numeric.length) return { foreign: [], doubtful: numeric.filter(countsRows) };
  const hasFractions = whole.filter((at) => series.has(at)).length < series.size;
  const doubtful = numeric.filter((at) => !countsRows(at));
  return {
    foreign: others.filter((at) => !doubtful.includes(at) || (hasFractions && whole.includes(at))),
    // Row numbers may continue the series, as after pandas' concat.
    doubtful: [...doubtful, ...whole.filter((at) => series.has(at) && countsRows(at) && isOutlier(at, rows))],
  };
}

/** Whether a column has the table's largest value; among many quantised components, some count a few rows by chance. */
function isOutlier(column: number, rows: readonly Float32Array[]): boolean {
  const largest = rows.reduce((most, row) => Math.max(most, row[column]), 0);
  return rows.every((row) => row.every((value, at) => at === column || !(value >= largest) || value % 1));
}

/** A note on a table's dimension and columns, and a warning of those in doubt. */
export function columnDiagnostics(file: string, { dimensions, used, unused, doubtful }: ComponentColumns) {
  const path = "encoder.file";
  const rest = unused.length > 0 ? ` Not used: ${quotedList(unused)}.` : "";
  const text = `${file}: vectors of ${dimensions} components, from ${shortList(used, 4)}.${rest}`;
  const diagnostics: Diagnostic[] = [diagnose("vector-columns", text, { path, values: { file, dimensions, unused } })];
  for (const [isUsed, columns] of Map.groupBy(doubtful, (name) => used.includes(name))) {
    const doubt = isUsed ? "read as components, but unlike the others" : "left out, as whole numbers beside a series";
    const text = `${file}: ${doubt}: ${quotedList(columns)}. List the columns to leave out in encoder.ignore, or write [] for none.`;
    diagnostics.push(diagnose("vector-columns", text, { level: "warning", path, values: { file, columns, isUsed } }));
  }
  return diagnostics;
}
