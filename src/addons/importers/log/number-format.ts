/** Detects a column's decimal separator, digit grouping and unit from all its cells. */
import {
  isGap,
  isUnit,
  type NumberForm,
  numberReader,
  splitUnit,
  unitScale,
} from "../../../../models/data/table/number.ts";
import type { Column } from "../../../input/log/column.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";

/** Context from the rest of the file and the options. */
export interface NumberHints {
  /** Whether commas separate columns. */
  readonly hasCommas: boolean;
  /** Whether another column of the file has decimal commas. */
  readonly hasDecimalCommas: boolean;
  readonly decimal: "point" | "comma" | undefined;
  readonly fileName: string;
}

export interface DetectedNumberFormat extends NumberForm {
  readonly notes: readonly string[];
}

export function detectNumberFormat(column: Column, hints: NumberHints): DetectedNumberFormat {
  const { numbers, unit } = stripUnits(column.cells);
  const comma = collectEvidence(numbers, ",", ".");
  const point = collectEvidence(numbers, ".", ",");
  const isSpaced = numbers.some((number) => /\d[\s'’\u202F]\d{3}/.test(number));
  const form = (decimal: "point" | "comma", isGrouped: boolean, notes: string[] = []): DetectedNumberFormat => {
    return { decimal, unit, notes, isGrouped: isGrouped || isSpaced };
  };
  if (hints.decimal !== undefined) {
    const requested = form(hints.decimal, (hints.decimal === "comma" ? point : comma).count > 0);
    checkDecimalOption(column, requested, hints.fileName);
    return requested;
  }
  if (comma.isDecimal || point.isGrouping) return form("comma", point.count > 0);
  if (point.isDecimal || comma.isGrouping) return form("point", comma.count > 0);
  if (comma.count === 0 && point.count === 0) return form("point", false);
  // Ambiguous: every separator is followed by three digits, so 1.004 may mean 1004.
  const separator = comma.count > 0 ? comma : point;
  const small = numbers.filter((number) => /^[+-]?\d{1,3}$/.test(number)).length;
  const isGrouped = small > 0 && separator.count > 0;
  const [asGroup, asDecimal] = separator === comma ? (["point", "comma"] as const) : (["comma", "point"] as const);
  if (separator === point && hints.hasCommas && !hints.hasDecimalCommas) return form("point", false);
  if (isGrouped || (separator === point && hints.hasDecimalCommas)) return form(asGroup, true);
  const example = numbers.find((number) => /[.,]/.test(number))!;
  const note = `${quotedCells([example])} is read as a number with three decimals; use --decimal ${asGroup} if the separator groups thousands`;
  return form(asDecimal, false, [note]);
}

/** @throws LogError if most numbers are invalid with the requested decimal separator */
function checkDecimalOption({ cells }: Column, form: NumberForm, fileName: string): void {
  const read = numberReader(form);
  const numbers = cells.filter((cell) => !isGap(cell));
  const invalid = numbers.filter((cell) => /\d[.,]\d/.test(cell) && Number.isNaN(read(cell)));
  if (invalid.length * 2 <= numbers.length) return;
  throw new LogError({
    path: "format.decimal",
    cause: `${fileName} has numbers such as ${quotedCells(invalid.slice(0, 1))}, which are invalid with a decimal ${form.decimal}`,
    cure: "Omit --decimal: the separator is clear from the numbers",
  });
}

/** An unknown suffix is a unit only if this share of the numbers has it. */
const MIN_UNIT_SHARE = 0.8;

/** Returns the bare numbers and the most common unit; of W and kW, the one without a prefix. */
function stripUnits(cells: readonly string[]): { numbers: string[]; unit: string | undefined } {
  const units = new Map<string, number>();
  const numbers: string[] = [];
  for (const cell of cells) {
    if (isGap(cell)) continue;
    const parts = /^[+-]?[\d.,]+$/.test(cell) ? undefined : splitUnit(cell);
    if (parts !== undefined) units.set(parts.unit, (units.get(parts.unit) ?? 0) + 1);
    numbers.push((parts?.number ?? cell).replace(/^[+\u2212-]/, ""));
  }
  // "doors" in "3 doors" is no unit, unless nearly all cells have it.
  const candidates = [...units].filter(([unit, count]) => isUnit(unit) || count >= MIN_UNIT_SHARE * numbers.length);
  const [commonest] = candidates.sort((a, b) => b[1] - a[1]);
  const base = [...units.keys()].find(
    (suffix) => commonest !== undefined && suffix.length < commonest[0].length && unitScale(commonest[0], suffix),
  );
  return { numbers, unit: base ?? commonest?.[0] };
}

/** Counts the numbers that contain a separator, and finds whether it occurs where it can only be decimal, or only group thousands. */
function collectEvidence(numbers: readonly string[], separator: string, other: string) {
  const evidence = { count: 0, isDecimal: false, isGrouping: false };
  for (const number of numbers) {
    const first = number.indexOf(separator);
    if (first < 0) continue;
    evidence.count++;
    const last = number.lastIndexOf(separator);
    const isLast = last > number.lastIndexOf(other);
    const hasBoth = number.includes(other);
    const digitsAfter = number.slice(last + 1).replace(/[eE].*$/, "").length;
    if (first !== last || (hasBoth && !isLast)) evidence.isGrouping = true;
    else if (hasBoth || digitsAfter !== 3 || first > 3 || first === 0 || number.startsWith("0"))
      evidence.isDecimal = true;
  }
  return evidence;
}

/** Whether a column has a comma that cannot group thousands. */
export function hasDecimalComma({ cells, kind }: Column): boolean {
  return kind === "number" && collectEvidence(stripUnits(cells).numbers, ",", ".").isDecimal;
}
