/** Detects the order of day, month and year in a date column. */
import { type DateOrder, epochDays, splitDate } from "./calendar.ts";

const ORDERS: readonly DateOrder[] = ["day-month-year", "month-day-year", "year-month-day"];
/** A larger step between rows counts as a jump. */
const JUMP_DAYS = 20;

/**
 * Returns the orders that parse the most cells, most likely first. With `isOneDay`, all rows are from one day, so the order does not affect
 * the steps between them. With `mayBeYearFirst`, a leading year fits as well, and is omitted only because it is rare.
 */
export function detectDateOrders(
  cells: readonly string[],
  name: string,
): { orders: DateOrder[]; isOneDay: boolean; mayBeYearFirst?: boolean } {
  const dates = cells.flatMap((cell) => splitDate(cell) ?? []);
  const [first] = dates;
  if (first?.order !== undefined && dates.every(({ order }) => order === first.order)) {
    return { orders: [first.order], isOneDay: false };
  }
  const candidates = ORDERS.map((order) => {
    const days = dates.map((date) => epochDays(date, order)).filter((day) => !Number.isNaN(day));
    const jumps = days.filter((day, at) => at > 0 && Math.abs(day - days[at - 1]) > JUMP_DAYS).length;
    const steps = days.filter((day, at) => at > 0 && day !== days[at - 1]).length;
    return { order, fits: days.length, jumps, steps };
  });
  const best = Math.max(...candidates.map(({ fits }) => fits));
  const fitting = candidates.filter(({ fits }) => fits === best);
  // With dots, the day comes first, as in much of Europe (DIN 5008).
  if (dates.every(({ isDotted }) => isDotted) && fitting.some(({ order }) => order === "day-month-year")) {
    return { orders: ["day-month-year"], isOneDay: false };
  }
  // A leading two-digit year is rare; accept it only if nothing else fits, or all else makes every midnight a jump.
  const yearLast = fitting.filter(({ order }) => order !== "year-month-day");
  const isYearFirst = fitting.every(({ order, steps, jumps }) =>
    order === "year-month-day" ? jumps === 0 && hasSeveralRowsPerDay(steps, dates.length) : jumps > 0,
  );
  const plausible =
    !isYearFirst && yearLast.length > 0 && dates.some(({ order }) => order === undefined) ? yearLast : fitting;
  const namedOrder = orderInName(name);
  const possible = plausible.some(({ order }) => order === namedOrder)
    ? plausible.filter(({ order }) => order === namedOrder)
    : plausible;
  // In the wrong order, each midnight looks like a jump by a month.
  const isSteady = (candidate: (typeof candidates)[number]) =>
    candidate.steps > 0 && candidate.jumps === 0 && hasSeveralRowsPerDay(candidate.steps, dates.length);
  const steady = possible.filter(isSteady);
  const resolved =
    steady.length === 1 && possible.every((candidate) => candidate === steady[0] || candidate.jumps > 0)
      ? steady
      : possible;
  const mayBeYearFirst =
    best > 0 &&
    namedOrder === undefined &&
    fitting.some((candidate) => !plausible.includes(candidate) && candidate.jumps <= resolved[0].jumps);
  return {
    mayBeYearFirst,
    orders: resolved.map(({ order }) => order),
    isOneDay: resolved.every(({ steps }) => steps === 0),
  };
}

/** One reading a day cannot be distinguished from one a month. */
function hasSeveralRowsPerDay(steps: number, rows: number): boolean {
  return rows >= 2 * steps;
}

/** The order given in a column name: "Time(dd/mm/yyyy)". */
function orderInName(name: string): DateOrder | undefined {
  const letters = /(?:[dtj]{1,2}|m{1,3}|[yaj]{2,4})[-/. ](?:[dtj]{1,2}|m{1,3})[-/. ](?:[dtj]{1,2}|[yaj]{2,4})/i.exec(
    name,
  )?.[0];
  if (letters === undefined) return undefined;
  if (/^m/i.test(letters)) return "month-day-year";
  return /^(?:[yaj]{3,4}|yy)/i.test(letters) ? "year-month-day" : "day-month-year";
}
