/** Formats of time columns, and their parsers. All cells of a column share one format. */
import { US_PER_DAY } from "../../base/units.ts";
import {
  type DateOrder,
  daysFromCivil,
  elapsedClockUs,
  epochDays,
  minutesSecondsUs,
  parseClockCellUs,
  parseTimeOfDay,
  splitDate,
} from "./calendar.ts";
import { cellLogTime, yearCounter } from "./log-time.ts";
import { parseDecimal } from "./number.ts";

/** Unit and epoch of a numeric time. */
interface TimeScale {
  readonly unitUs: number;
  readonly originUs: number;
}

/** Spreadsheet epoch, chosen so that dates from 1 March 1900 on are correct (ECMA-376, 18.17.4.1). */
const SPREADSHEET_US = daysFromCivil(1899, 12, 30) * US_PER_DAY;

/** Numeric time formats. Elapsed time is counted from 1970. */
export const TIME_SCALES = {
  "unix-s": { unitUs: 1e6, originUs: 0 },
  "unix-ms": { unitUs: 1e3, originUs: 0 },
  "unix-us": { unitUs: 1, originUs: 0 },
  "unix-ns": { unitUs: 1e-3, originUs: 0 },
  "spreadsheet-days": { unitUs: US_PER_DAY, originUs: SPREADSHEET_US },
  "spreadsheet-microdays": { unitUs: US_PER_DAY / 1e6, originUs: SPREADSHEET_US },
  "elapsed-us": { unitUs: 1, originUs: 0 },
  "elapsed-ms": { unitUs: 1e3, originUs: 0 },
  "elapsed-s": { unitUs: 1e6, originUs: 0 },
  "elapsed-min": { unitUs: 60e6, originUs: 0 },
  "elapsed-h": { unitUs: 3600e6, originUs: 0 },
  "elapsed-d": { unitUs: US_PER_DAY, originUs: 0 },
  "elapsed-ns": { unitUs: 1e-3, originUs: 0 },
} as const satisfies { readonly [form: string]: TimeScale };

export type NumericTimeForm = keyof typeof TIME_SCALES;

/**
 * All time formats. `any` parses each cell separately: see {@link anyTimeReader}. `clock` is a time of
 * day without a date. `elapsed-clock` is 74:00:05 or 74:00 (hours and minutes), `elapsed-min-s` is 74:05. `compact` is digits from the year
 * on: 20260314, 2026031413, 202603141300, 20260314130000. `log` is a date and time as in log lines: Mar 14 13:00:00, 260314 130000.
 */
export const TIME_FORMS = [
  "any",
  "year-month-day",
  "day-month-year",
  "month-day-year",
  "compact",
  "clock",
  "elapsed-clock",
  "elapsed-min-s",
  ...(Object.keys(TIME_SCALES) as NumericTimeForm[]),
  "log",
] as const;

export type TimeForm = (typeof TIME_FORMS)[number];

/** Returns µs since 1970-01-01T00:00 in the file's zone, or in UTC if the cell names a zone; NaN if invalid. */
export type ReadTime = (cell: string) => number;

/** Units of a separate sub-second column. */
const FRACTIONS_US = { ms: 1e3, us: 1, ns: 1e-3 } as const;
export type Fraction = keyof typeof FRACTIONS_US;
export const FRACTIONS = Object.keys(FRACTIONS_US) as Fraction[];

/** The time format of a table. */
export interface TimeFormat {
  readonly time: TimeForm;
  readonly decimal: "point" | "comma";
  readonly order: "oldest-first" | "newest-first";
  /** Unit of the last time column, if it holds fractions of a second. */
  readonly fraction?: Fraction | undefined;
}

/** A time column, and the format in which it is read. */
export interface TimeReading {
  readonly column: string;
  readonly format: TimeForm;
}

/** Creates a parser for a time column. */
export function timeReader({ time: form, decimal, order }: TimeFormat): ReadTime {
  if (form === "any") return anyTimeReader(decimal === "comma");
  if (form === "compact") return compactUs;
  if (form === "log") return logTimeReader(order === "newest-first");
  if (form === "clock") return clockReader(order === "newest-first" ? -1 : 1);
  if (form === "elapsed-clock") return elapsedClockUs;
  if (form === "elapsed-min-s") return minutesSecondsUs;
  if (form === "year-month-day" || form === "day-month-year" || form === "month-day-year") return calendarReader(form);
  return (cell) => numericTimeUs(cell, TIME_SCALES[form]);
}

/** The commonest formats that {@link anyTimeReader} accepts, for error messages. */
export const TIMESTAMP_FORMS =
  "ISO 8601 (2024-05-01T12:00:00Z, 2024-05-01 12:00:00.250; UTC by default), day.month.year (31.12.2024 23:59) or Unix epoch in seconds or milliseconds";

/**
 * Creates a parser for cells of no known format: a date, or Unix time in s or ms. It gives NaN outside the years 1685 to 2254, the range of
 * whole µs in a double.
 * @param decimalComma whether a number may have a decimal comma
 * @param order for dates that may begin with the day or the month, which otherwise give NaN
 */
export function anyTimeReader(decimalComma: boolean, order?: DateOrder): ReadTime {
  const readDate = calendarReader(order);
  return (cell) => {
    const epoch = parseDecimal(cell, decimalComma);
    if (!Number.isNaN(epoch)) return epochUs(epoch);
    const us = readDate(cell);
    return Number.isSafeInteger(us) ? us : Number.NaN;
  };
}

/** Smaller numbers are seconds (up to the year 5138), larger ones milliseconds (from 1973). */
const FIRST_MILLISECONDS = 1e11;
/** From here (the year 2286 in ms), a number must be another notation, such as 20240501120000. */
const FIRST_UNREADABLE = 1e13;

/** Converts Unix seconds or milliseconds, distinguished by magnitude, to µs; NaN if out of range. */
export function epochUs(epoch: number): number {
  const size = Math.abs(epoch);
  if (!(size < FIRST_UNREADABLE)) return Number.NaN;
  return Math.round(size < FIRST_MILLISECONDS ? epoch * 1e6 : epoch * 1e3);
}

/** Creates a parser for a time split over columns: date and time of day, or year, month, day etc., then an optional fraction. */
export function joinedTimeReader(format: TimeFormat, columns: number): (parts: readonly string[]) => number {
  const { fraction } = format;
  if (fraction !== undefined) {
    const read = joinedTimeReader({ ...format, fraction: undefined }, columns - 1);
    return (parts) => read(parts.slice(0, -1)) + fractionUs(parts.at(-1)!, FRACTIONS_US[fraction]);
  }
  const read = timeReader({ ...format, decimal: "point" });
  if (columns === 1) return ([cell]) => read(cell);
  if (format.time === "log") return (parts) => read(`${parts.slice(0, -1).join("-")} ${parts.at(-1)}`);
  return ([first, second, ...more]) => {
    if (more.length === 0) return Math.floor(read(first) / US_PER_DAY) * US_PER_DAY + parseClockCellUs(second);
    const [day, hour = "0", minute = "0", second_ = "0"] = more.map((part) => part.padStart(2, "0"));
    return read(`${first}-${second}-${day} ${hour}:${minute.padStart(2, "0")}:${second_.padStart(2, "0")}`);
  };
}

function fractionUs(cell: string, unitUs: number): number {
  const us = /^\d+$/.test(cell) ? Math.floor(Number(cell) * unitUs) : Number.NaN;
  return us < 1e6 ? us : Number.NaN;
}

function logTimeReader(isNewestFirst: boolean): ReadTime {
  const read = calendarReader(undefined);
  const yearOf = yearCounter(isNewestFirst);
  return (cell) => read(cellLogTime(cell)?.cell(yearOf) ?? "");
}

function calendarReader(order: DateOrder | undefined): ReadTime {
  // Consecutive rows mostly share a date, so the last one is cached.
  let lastDate = "\0";
  let lastDateUs = 0;
  return (cell) => {
    if (cell.startsWith(lastDate)) {
      const us = plainClockUs(cell, lastDate.length);
      if (us >= 0) return lastDateUs + us;
    }
    const date = splitDate(cell);
    // With dots, the day comes first (DIN 5008, much of Europe).
    if (date === undefined || !(order || date.order || date.isDotted)) return Number.NaN;
    const clock = parseTimeOfDay(date.clock);
    if (clock === undefined) return Number.NaN;
    const dayUs = epochDays(date, order ?? "day-month-year") * US_PER_DAY;
    if (date.clock !== "" && cell.endsWith(date.clock) && !Number.isNaN(dayUs)) {
      lastDate = cell.slice(0, -date.clock.length);
      lastDateUs = dayUs;
    }
    return dayUs + clock.us - (clock.offsetUs ?? 0);
  };
}

/** Fast path: µs since midnight for a suffix like 13:00, 13:00:05 or 13:00:05.250Z; otherwise -1. */
function plainClockUs(cell: string, from: number): number {
  const length = cell.length - from - (cell.endsWith("Z") ? 1 : 0);
  const isFractional = length > 9 && length < 16 && cell[from + 8] === ".";
  if (length !== 5 && length !== 8 && !isFractional) return -1;
  let fractionUs = 0;
  for (let at = 9, unitUs = 1e5; at < length; at++, unitUs /= 10) {
    const digit = cell.charCodeAt(from + at) - 48;
    if (digit < 0 || digit > 9) return -1;
    fractionUs += digit * unitUs;
  }
  const hour = twoDigits(cell, from);
  const minute = cell.charCodeAt(from + 2) === COLON ? twoDigits(cell, from + 3) : -1;
  const second = length === 5 ? 0 : cell.charCodeAt(from + 5) === COLON ? twoDigits(cell, from + 6) : -1;
  if (hour < 0 || hour > 23 || minute < 0 || minute > 59 || second < 0 || second > 59) return -1;
  return (hour * 3600 + minute * 60 + second) * 1e6 + fractionUs;
}

const COLON = 58;

function twoDigits(text: string, at: number): number {
  const tens = text.charCodeAt(at) - 48;
  const ones = text.charCodeAt(at + 1) - 48;
  return tens >= 0 && tens <= 9 && ones >= 0 && ones <= 9 ? tens * 10 + ones : -1;
}

/**
 * Parses times of day. A jump of over 12 h against the row order crosses midnight.
 * @param direction 1 if time ascends
 */
function clockReader(direction: 1 | -1): ReadTime {
  let dayUs = 0;
  let lastUs: number | undefined;
  return (cell) => {
    const us = parseTimeOfDay(cell)?.us ?? Number.NaN;
    if (Number.isNaN(us)) return us;
    if (lastUs !== undefined && direction * (us - lastUs) < -US_PER_DAY / 2) dayUs += direction * US_PER_DAY;
    lastUs = us;
    return dayUs + us;
  };
}

const COMPACT = /^(\d{4})(\d{2})(\d{2})[T_ -]?(\d{2})?:?(\d{2})?:?(\d{2})?(?:[.,](\d+))?Z?$/;

function compactUs(cell: string): number {
  const match = COMPACT.exec(cell);
  if (match === null) return Number.NaN;
  const [, year, month, day, hour = "0", minute = "0", second = "0", fraction = ""] = match;
  const days = epochDays({ numbers: [year, month, day], order: undefined }, "year-month-day");
  if (Number(hour) > 24 || Number(minute) > 59 || Number(second) > 59) return Number.NaN;
  const seconds = Number(hour) * 3600 + Number(minute) * 60 + Number(second);
  return days * US_PER_DAY + seconds * 1e6 + Number(fraction.slice(0, 6).padEnd(6, "0"));
}

const NUMBER = /^[+-]?\d+(?:[.,]\d*)?(?:[eE][+-]?\d+)?$/;
/** Days with six decimals are accurate to 0.05 s, so snap to whole seconds. */
const SNAP_US = 50_000;

function numericTimeUs(cell: string, { unitUs, originUs }: TimeScale): number {
  // A scenario may state the unit of a Parquet file's durations, which arrive as "0 days 00:20:00".
  if (!NUMBER.test(cell)) return cell.includes(" days ") ? elapsedClockUs(cell) : Number.NaN;
  // A double cannot hold ns since 1970: truncate to µs.
  if (unitUs < 1 && /^\d{13,19}$/.test(cell)) return Number(cell.slice(0, -3));
  const us = originUs + Number(cell.replace(",", ".")) * unitUs;
  const second = Math.round(us / 1e6) * 1e6;
  const isDays = originUs !== 0;
  const timeUs = isDays && Math.abs(us - second) < SNAP_US ? second : Math.round(us);
  return Number.isSafeInteger(timeUs) ? timeUs : Number.NaN;
}
