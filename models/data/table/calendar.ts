/** Parses dates, times of day and elapsed times in the formats of people, programs and spreadsheets. */
import { US_PER_DAY } from "../../base/units.ts";

/** Field order of an all-numeric date. */
export type DateOrder = "year-month-day" | "day-month-year" | "month-day-year";

/** The parts of a date, before the day/month order is resolved. */
export interface DateParts {
  /** The three fields, in written order. */
  readonly numbers: readonly [string, string, string];
  /** Set if a month name or a leading four-digit year fixes the order. */
  readonly order: DateOrder | undefined;
  /** Whether the separator is a dot. */
  readonly isDotted: boolean;
  /** The text after the date, or a time of day before it. */
  readonly clock: string;
}

const NUMBERS = /^(\d{1,4})([-/.])\s?(\d{1,2})\2\s?(\d{1,4})\.?(?:[T\s,;_-]+(.*))?$/is;
const WEEKDAY = /^\(?(\p{L}{2,10})(?:-feira)?[.)]?,?\s+(?=.*\d)/u;
const DAY_MONTH_YEAR =
  /^(\d{1,2})(?:\.|st|nd|rd|th|er|º)?[-/\s](?:de\s)?(\p{L}{3,10})\.?[-/\s,]+(?:de\s)?(\d{4}|\d{2})(?:[\s,:T-]+(?:(?:at|um|om|às?|a las|alle)\s)?(.*))?$/su;
const MONTH_DAY_YEAR = /^(\p{L}{3,10})\.?[-\s]+(\d{1,2})(?:st|nd|rd|th)?[-,\s]+(\d{4})(?:[\s,:T-]+(?:at\s)?(.*))?$/su;
const YEAR_MONTH_DAY = /^(\d{4})[-/\s](\p{L}{3,10})\.?[-/\s](\d{1,2})(?:[\s,:T-]+(.*))?$/su;
/** The format of C's `ctime` and of `date`. */
const MONTH_DAY_CLOCK_YEAR = /^(\p{L}{3,10})\.?\s+(\d{1,2})\s+(\d{1,2}:.*)\s(\d{4})$/u;

/** A time of day, and then what may be its date: 04:06:03 10/6/2021. */
const CLOCK_FIRST = /^(\d\d?:\d\d?(?::\d\d?(?:\.\d+)?)?(?: ?[AP]M)?(?: (?:UTC|GMT))?)(?:,? +| - |[,_])(.{6,})$/i;

/** Month name prefixes in English, German, French, Spanish, Italian, Portuguese and Dutch. */
export const MONTHS = [
  ["jan", "ene", "gen", "jän"],
  ["feb", "fév", "fev"],
  ["mar", "mär", "mrz", "maa", "mrt"],
  ["apr", "avr", "abr"],
  ["may", "mai", "mei", "mag"],
  ["jun", "juin", "giu"],
  ["jul", "juil", "lug"],
  ["aug", "aoû", "aou", "ago"],
  ["sep", "set"],
  ["oct", "okt", "ott", "out"],
  ["nov"],
  ["dec", "dez", "déc", "dic"],
];

/** Weekdays in the same languages, each after a space. */
const WEEKDAYS =
  " monday tuesday wednesday thursday friday saturday sunday montag dienstag mittwoch donnerstag freitag samstag sonnabend sonntag" +
  " lundi mardi mercredi jeudi vendredi samedi dimanche lunes martes miércoles jueves viernes sábado domingo" +
  " lunedì martedì mercoledì giovedì venerdì sabato domenica segunda terça quarta quinta sexta" +
  " maandag dinsdag woensdag donderdag vrijdag zaterdag zondag";

/** Removes a leading weekday, whole or abbreviated. */
function dropWeekday(text: string): string {
  const match = WEEKDAY.exec(text);
  return match !== null && WEEKDAYS.includes(` ${match[1].toLowerCase()}`) ? text.slice(match[0].length) : text;
}

/** Splits a date into its parts; `undefined` if the text is not a date. */
export function splitDate(text: string): DateParts | undefined {
  const [, clock, rest] = CLOCK_FIRST.exec(text) ?? [];
  if (clock === undefined) return splitDateFirst(text);
  const date = splitDateFirst(rest);
  return date?.clock === "" ? { ...date, clock } : undefined;
}

function splitDateFirst(text: string): DateParts | undefined {
  const numbers = NUMBERS.exec(text) ?? NUMBERS.exec(dropWeekday(text));
  if (numbers !== null) {
    const [, first, separator, second, third, clock = ""] = numbers;
    const isDate = first.length === 4 ? third.length < 3 : first.length < 3 && third.length % 2 === 0;
    if (!isDate) return undefined;
    const order = first.length === 4 ? "year-month-day" : undefined;
    // File names cannot have colons, so programs write 17-33-08. Only the date before it tells that from another date.
    const time = dropWeekday(clock).replace(/^(\d\d)-(\d\d)-(?=\d\d)/, "$1:$2:");
    return { numbers: [first, second, third], order, isDotted: separator === ".", clock: time };
  }
  return /^\p{L}|^\d{1,4}.{0,2}[\s/-]\p{L}/u.test(text) ? splitNamedMonth(text) : undefined;
}

function splitNamedMonth(text: string): DateParts | undefined {
  for (const date of [text, text.replace(WEEKDAY, "")]) {
    const day = DAY_MONTH_YEAR.exec(date);
    if (day !== null) return toDateParts(day[3], day[2], day[1], day[4]);
    const month = MONTH_DAY_YEAR.exec(date);
    if (month !== null) return toDateParts(month[3], month[1], month[2], month[4]);
    const year = YEAR_MONTH_DAY.exec(date);
    if (year !== null) return toDateParts(year[1], year[2], year[3], year[4]);
    const last = MONTH_DAY_CLOCK_YEAR.exec(date);
    if (last !== null) return toDateParts(last[4], last[1], last[2], last[3]);
  }
  return undefined;
}

/** The month (1 … 12) of a name; 0 if it is none. */
export function monthOf(name: string): number {
  const lowerCase = name.toLowerCase();
  return MONTHS.findIndex((names) => names.some((name) => lowerCase.startsWith(name))) + 1;
}

function toDateParts(year: string, name: string, day: string, clock = ""): DateParts | undefined {
  const month = monthOf(name);
  if (month === 0) return undefined;
  return { numbers: [day, String(month), year], order: "day-month-year", isDotted: false, clock };
}

/** Returns days since 1970-01-01, or NaN for an invalid date. Two-digit years start at 1970 (POSIX). */
export function epochDays(
  { numbers: [a, b, c], order }: Pick<DateParts, "numbers" | "order">,
  defaultOrder: DateOrder,
): number {
  const kind = order ?? defaultOrder;
  const [year, month, day] = kind === "year-month-day" ? [a, b, c] : kind === "day-month-year" ? [c, b, a] : [c, a, b];
  const m = Number(month);
  const d = Number(day);
  const y = year.length > 2 ? Number(year) : Number(year) + (Number(year) < 70 ? 2000 : 1900);
  return m >= 1 && m <= 12 && d >= 1 && d <= daysInMonth(y, m) ? daysFromCivil(y, m, d) : Number.NaN;
}

/** Leading zeros are optional after a colon (13:5:7), but not after a dot, where that would be a decimal number. */
const CLOCK =
  /^(\d{1,2})(?:(?::|[.h](?=\d\d))(\d{1,2})(?:(?::|[.m](?=\d\d))(\d{1,2})(?:[.,:](\d+))?s?)?)?(?:\s?([ap])\.?\s?m\.?|\s?uhr)?(?:\s?(z(?:[+-]00:?00)?|[a-z]{2,4}|(?:utc|gmt)?\s?[+\u2212-]\d{1,2}(?::?\d{2})?)(?:\s?(?:\([^)]*\)|\[[^\]]*\]))?)?$/i;

/** µs since midnight, and the UTC offset if a zone is given. */
export interface TimeOfDay {
  readonly us: number;
  readonly offsetUs: number | undefined;
}

/**
 * Parses a time of day with an optional zone: 13:00, 1:00:05.25 PM, 13.10, 13:00:00 +01:00. 24:00 is the end of the day. Returns
 * `undefined` if invalid.
 */
export function parseTimeOfDay(text: string): TimeOfDay | undefined {
  if (text === "") return { us: 0, offsetUs: undefined };
  const match = CLOCK.exec(text);
  if (match === null) return undefined;
  const [, hourText, minuteText = "0", secondText = "0", fraction = "", meridiem, zone] = match;
  const minute = Number(minuteText);
  const second = Number(secondText);
  let hour = Number(hourText);
  if (meridiem !== undefined) {
    if (hour < 1 || hour > 12) return undefined;
    hour = (hour % 12) + (meridiem.toLowerCase() === "p" ? 12 : 0);
  }
  const offsetS = zone === undefined ? undefined : zoneOffsetS(zone);
  const us = (hour * 3600 + minute * 60 + second) * 1e6 + Number(fraction.slice(0, 6).padEnd(6, "0"));
  if (minute > 59 || second > 59 || us > US_PER_DAY || Number.isNaN(offsetS)) return undefined;
  return { us, offsetUs: offsetS === undefined ? undefined : offsetS * 1e6 };
}

const COMPACT_CLOCK = /^(\d{1,2}?)(\d{2})(\d{2})?$/;

/** Parses a time-of-day cell to µs since midnight. Also accepts 1310, 131005 and a spreadsheet's 0.541667. */
export function parseClockCellUs(text: string): number {
  const digits = text.length > 2 ? COMPACT_CLOCK.exec(text) : null;
  if (digits !== null) return parseTimeOfDay(digits.slice(1).filter(Boolean).join(":"))?.us ?? Number.NaN;
  if (/^0?[.,]\d{3,}$/.test(text)) return Math.round(Number(text.replace(",", ".")) * 86_400) * 1e6;
  // Databases attach a dummy date in 1899 or 1970.
  return (parseTimeOfDay(text) ?? parseTimeOfDay(splitDate(text)?.clock ?? text))?.us ?? Number.NaN;
}

// Elapsed time as written by loggers: hours beyond 24, or a leading day count.

/** 74:00:05, 74:00, 1.02:00:05 (.NET), "1 day, 2:00:05" (Python), "1 days 02:00:05" (pandas), 1d 02:00:05, 74:0:5 (Arduino) */
const ELAPSED =
  /^(?:(\d+|-\d+(?= days \+))(?:\.|\s?(?:d|days?|tage?)[\s,]+\+?))?(\d{1,6}):([0-5]\d|\d(?=:))(?::([0-5]?\d)(?:[.,](\d+))?)?$/i;
const MINUTES_SECONDS = /^\d{1,6}:[0-5]\d(?:[.,]\d+)?$/;

/** Parses an elapsed time to µs; NaN if invalid. pandas writes −10 min as "-1 days +23:50:00". */
export function elapsedClockUs(text: string): number {
  const match = ELAPSED.exec(text);
  if (match === null) return Number.NaN;
  const [, days = "0", hours, minutes, seconds = "0", fraction = ""] = match;
  const wholeS = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
  return Number(days) * US_PER_DAY + wholeS * 1e6 + Number(fraction.slice(0, 6).padEnd(6, "0"));
}

/** Like {@link elapsedClockUs}, but reads two fields as minutes and seconds: 74:05.5. */
export function minutesSecondsUs(text: string): number {
  return elapsedClockUs(
    MINUTES_SECONDS.test(text) ? `0:${text}`.replace(/^0:(\d+)/, (_, minutes) => hours(minutes)) : text,
  );
}

/** Whether a text is minutes, seconds and milliseconds, as Cooja writes them: 01:14.262. No time of day has this form. */
export function isMinutesToMilliseconds(text: string): boolean {
  return /^\d{1,6}:[0-5]\d\.\d{3}$/.test(text);
}

function hours(minutes: string): string {
  return `${Math.floor(Number(minutes) / 60)}:${String(Number(minutes) % 60).padStart(2, "0")}`;
}

/** Whether a text has a day count or exceeds 24 hours, and so is not a time of day. */
export function isBeyondDay(text: string): boolean {
  const us = elapsedClockUs(text);
  return us > US_PER_DAY || (!Number.isNaN(us) && !/^\d+:/.test(text));
}

/**
 * Days from 1970-01-01 to a date of the proleptic Gregorian calendar.
 * Source: H. Hinnant, "chrono-Compatible Low-Level Date Algorithms", 2021, `days_from_civil`.
 * @param month 1 … 12
 */
export function daysFromCivil(year: number, month: number, day: number): number {
  const marchYear = month <= 2 ? year - 1 : year;
  const era = Math.floor(marchYear / 400);
  const yearOfEra = marchYear - era * 400;
  const dayOfYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1;
  const dayOfEra = yearOfEra * 365 + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100) + dayOfYear;
  return era * 146097 + dayOfEra - 719468;
}

/** The number of days in a month (1 … 12). */
function daysInMonth(year: number, month: number): number {
  if (month === 2) return (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0 ? 29 : 28;
  return month === 4 || month === 6 || month === 9 || month === 11 ? 30 : 31;
}

/** Hours east of Greenwich. Sources: RFC 5322, 4.3 (North America); Directive 2000/84/EC (European Union). */
const ZONE_HOURS: { readonly [name: string]: number } = {
  ...{ z: 0, utc: 0, gmt: 0, ut: 0 },
  ...{ est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6, pst: -8, pdt: -7 },
  ...{ wet: 0, west: 1, cet: 1, cest: 2, mez: 1, mesz: 2, eet: 2, eest: 3 },
};

/** UTC offset in seconds of "Z", "CET", "+01:00", "-0530" or "GMT-07:00"; NaN if unknown. */
export function zoneOffsetS(zone: string): number {
  const hours = ZONE_HOURS[zone.toLowerCase()];
  if (hours !== undefined) return hours * 3600;
  const match = /([+\u2212-])(\d{1,2}):?(\d{2})?$/.exec(zone);
  if (match === null || Number(match[2]) > 23 || Number(match[3] ?? 0) > 59) return Number.NaN;
  return (match[1] === "+" ? 1 : -1) * (Number(match[2]) * 3600 + Number(match[3] ?? 0) * 60);
}
