/** Detects times whose date lacks its year or its separators, or lies in columns beside the time of day. */

import { US_PER_DAY } from "../../../models/base/units.ts";
import { monthOf, splitDate } from "../../../models/data/table/calendar.ts";
import { ASSUMED_YEAR } from "../../../models/data/table/log-time.ts";
import { joinedTimeReader } from "../../../models/data/table/time-format.ts";
import { timestampText } from "../../../models/data/table/timestamp.ts";
import type { Column } from "./column.ts";
import { quotedCells } from "./log-error.ts";

/** Headings of date components, in parsing order. */
export const PARTS = [
  /^(?:year|yyyy|yr|jahr|ann[ée]e|a[ñn]o|anno|yy)$/i,
  /^(?:month|mm|mon|mo|monat|mois|mes|mese)$/i,
  /^(?:day|dd|dy|tag|jour|d[ií]a|giorno|dom)$/i,
  /^(?:hour|hh|hr|stunde|std|heure|hora|ora)$/i,
  /^(?:min|minute|mi|mn|minuto)$/i,
  /^(?:sec|second|ss|sekunde|seconde|segundo)$/i,
] as const;

/** Whether a heading names a day or a date. */
export const isDayName = (name: string): boolean => PARTS[2].test(name) || /^(?:date|datum|fecha)$/i.test(name);

/** Whether a column holds dates that need no completion. */
export const hasWholeDates = ({ kind, cells }: Column): boolean =>
  kind === "date" && cells.some((cell) => splitDate(cell) !== undefined);

/** Finds the columns of such a time. */
export function findPartialDate(columns: readonly Column[]) {
  const clock = columns.find(({ kind }) => kind === "clock") ?? columns.find(({ name }) => /^time$/i.test(name));
  const year = columns.find(({ name }) => PARTS[0].test(name));
  const month = columns.find(
    ({ name, cells }) => PARTS[1].test(name) || (isDayName(name) && monthOf(cells[0] ?? "") > 0),
  );
  const days = columns.filter(({ name }) => isDayName(name));
  const choices = [
    ...days.flatMap((day) => [
      [year, month, day, clock],
      [month, day, clock],
      [day, clock],
    ]),
    ...columns.filter((column) => column.kind === "date" && !hasWholeDates(column)).map((column) => [column]),
  ];
  for (const choice of choices) {
    const time = choice.every((column) => column !== undefined) ? fromPartialDate(choice) : undefined;
    if (time !== undefined) return time;
  }
  return undefined;
}

/** Share of the rows that must be readable. Our choice. */
const MIN_SHARE = 0.95;

/** Reads columns in the time format `log`; `undefined` if they are not in it. */
export function fromPartialDate(columns: readonly Column[]) {
  const read = joinedTimeReader({ time: "log", decimal: "point", order: "oldest-first" }, columns.length);
  const rowAt = (row: number) => columns.map(({ cells }) => cells[row] ?? "");
  if (Number.isNaN(read(rowAt(0)))) return undefined;
  const { cells } = columns[0];
  const timesUs = cells.map((_, row) => read(rowAt(row))).filter((us) => !Number.isNaN(us));
  const days = [...new Set(timesUs.map((us) => Math.floor(us / US_PER_DAY)))];
  // If digits are read in the wrong order, each midnight is a jump by a month or a year.
  const isJumpy = days.length > 1 && days.every((day, at) => at === 0 || Math.abs(day - days[at - 1]) >= 28);
  if (timesUs.length < MIN_SHARE * cells.length || (isJumpy && columns.length < 3 && /^\d/.test(cells[0])))
    return undefined;
  const written = rowAt(0).join(" ");
  const first = timestampText(timesUs[0]);
  const assumed = first.startsWith(String(ASSUMED_YEAR)) ? `; a date without a year is put in ${ASSUMED_YEAR}` : "";
  const notes = [`${quotedCells([written])} is read as ${first}${assumed}`];
  return { name: columns.map(({ name }) => name).join(" + "), columns, form: "log", isZoned: false, notes } as const;
}
