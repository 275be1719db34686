/** Finds the time in a line of a log, where dates may lack their year or their separators. */
import { MONTHS, monthOf } from "./calendar.ts";
import { LEVELS } from "./log-levels.ts";

/** RFC 3164 has no year. Our choice: a leap year, so every date is valid. */
export const ASSUMED_YEAR = 2024;

/** Supplies the year of a month (1 … 12) in a date without one. */
export type YearOf = (month: number) => number;

/** A step across New Year spans at most this many months; any other step back is disorder. Our choice. */
const MAX_TURN_MONTHS = 3;

/**
 * Counts the years of consecutive dates. A turn that skips months may be a clock's reset to January, so a direct return to the month before
 * the gap undoes it.
 */
export function yearCounter(isNewestFirst = false): YearOf {
  const step = isNewestFirst ? -1 : 1;
  let year = ASSUMED_YEAR;
  let lastMonth = Number.NaN;
  let monthBeforeGap = Number.NaN;
  const isTurn = (from: number, to: number) => (from - to) * step >= 12 - MAX_TURN_MONTHS;
  return (month) => {
    if (isTurn(lastMonth, month)) {
      year += step;
      monthBeforeGap = Math.abs(lastMonth - month) === 11 ? Number.NaN : lastMonth;
    } else if (month === monthBeforeGap && isTurn(month, lastMonth)) year -= step;
    lastMonth = month;
    return year;
  };
}

const MONTH = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]{0,6}";
/** A journal abbreviates the month in its user's language. Since "set" and "out" are also words, only its exact layout counts. */
export const JOURNAL_MONTH = `^(?:${MONTHS.flat().join("|")})[a-z]{0,2}\\.?(?= \\d\\d \\d\\d:\\d\\d:\\d\\d)`;
const MM = "(?:0[1-9]|1[0-2])";
const DD = "(?:0[1-9]|[12]\\d|3[01])";
const ZONE = "(?: ?[AP]M\\b)?(?: ?(?:Z|UTC|GMT|[CEW]ES?T|[ECMP][SD]T|[+-]\\d\\d:?\\d\\d)\\b)?";
/** Zephyr sets microseconds off by a comma, and its hours have no limit. Only the closing bracket tells them from a table's next cell. */
const ZEPHYR_CLOCK = "\\d{1,6}:\\d\\d:\\d\\d\\.\\d{3},\\d{3}(?=\\])";
const SECONDS = `(?:${ZEPHYR_CLOCK}|\\d\\d?:\\d\\d?:\\d\\d?(?:[.,:]\\d{1,9})?)`;
const CLOCK = `(?<clock>(?:${SECONDS}|\\d\\d?:\\d\\d|\\d\\d\\.\\d\\d\\.\\d\\d(?:\\.\\d{1,9})?)${ZONE})`;
const THEN = "(?:[T:_\\t-]|,? {1,3}| [-_] |\\] ?\\[| time=)";
const NO_TIME_NEXT = "(?!\\W*\\d+[-/.:]\\d+[-/.:]\\d)";
/** In "22 Jul 14:15:21", 14 is the hour, and neither a year nor a day. */
const NO_CLOCK_NEXT = "(?!(?<= )\\d\\d?:\\d\\d:\\d\\d(?!:\\d))";
const LAST_YEAR = "(?: (?<year>(?:19|20)\\d\\d))?";

/** Notations of a time; of those that start at the same place, the first counts. */
const NOTATIONS = [
  `(?<date>\\d{4}[-/.](?:\\d\\d?|${MONTH})[-/.]\\d\\d?|\\d\\d?[-/.]\\d\\d?[-/.](?:\\d\\d){1,2}|\\d\\d?[-/ ]${MONTH}[-/ ]${NO_CLOCK_NEXT}(?:\\d\\d){1,2}|${MONTH} {1,2}\\d\\d?,? \\d{4})${THEN}(?:${CLOCK}|(?<digits>[0-2]\\d-[0-5]\\d-[0-5]\\d(?:\\.\\d{1,9})?))`,
  // After a clock, 1.2.10 is more likely a version or an address, so a dotted date needs its whole year.
  `(?<clock>(?:${SECONDS}|\\d\\d?:\\d\\d)${ZONE})(?:,? {1,3}| - )(?<date>\\d{4}[-/.]\\d\\d?[-/.]\\d\\d?|\\d\\d?[-/.]\\d\\d?[-/.]\\d{4}|\\d\\d?[-/]\\d\\d?[-/]\\d\\d|\\d\\d?[-/ ]${MONTH}[-/ ]\\d{4})(?![-/.:]\\d|[ T_]\\d\\d?:\\d)`,
  `(?<month>${MONTH}|${JOURNAL_MONTH})[-/ ] ?${NO_CLOCK_NEXT}(?<day>\\d\\d?)${THEN}${CLOCK}${LAST_YEAR}`,
  `(?<day>\\d\\d?)\\.?[-/ ](?<month>${MONTH})${THEN}${CLOCK}${LAST_YEAR}`,
  `(?<year>(?:19|20)?\\d\\d)(?<month>${MM})(?<day>${DD})${THEN}(?:${CLOCK}|(?<digits>[0-2]\\d[0-5]\\d[0-5]\\d(?:\\.\\d{1,9})?))`,
  `(?<month>${MM}|[1-9](?=\\D))[-/.]?(?<day>${DD}|(?<=\\D)[1-9])${THEN}${CLOCK}`,
  "(?<![\\w-])(?<unix>1\\d{9})(?! ?ms\\])\\.?(?<fraction>(?<=\\.)\\d{1,9}|\\d{3})?",
  "(?<=^\\[ {0,9})(?<uptime>\\d{1,9})\\.(?<fraction>\\d{3,9})(?=\\])",
  `(?<=^\\D*)(?<clock>(?<zephyr>${ZEPHYR_CLOCK})|${SECONDS}${ZONE})`,
  // A bare number may be anything, so an uptime needs a unit or a level. Before a date or a clock, it may be a duration.
  `(?<=^\\[ {0,9})(?:(?<uptimeMs>\\d{1,10}) ?ms|(?<uptime>\\d{1,9})(?:\\.(?<fraction>\\d{1,9}))? ?s)(?=\\]${NO_TIME_NEXT})`,
  `(?<=^ {0,9})(?<uptime>\\d{1,9})\\.(?<fraction>\\d{3,9})(?= +\\[?(?:${LEVELS})\\b${NO_TIME_NEXT})`,
].map((form) => new RegExp(`(?<!\\d[-/.:]?|[a-z][._])(?:\\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?${form}(?!\\d)`, "i"));

/** A time ends within this many characters of its line's start. Our choice: allows for an address or a file's name before it. */
const HEAD_LENGTH = 120;

export interface LogTime {
  readonly from: number;
  readonly to: number;
  /** Equal for times in the same notation. */
  readonly notation: number;
  readonly isSinceBoot: boolean;
  /** The time as a table would hold it. */
  cell(yearOf: YearOf): string;
}

/** Finds the first time near the start of a text. */
export function findLogTime(text: string): LogTime | undefined {
  const head = text.slice(0, HEAD_LENGTH);
  let first: LogTime | undefined;
  for (const [notation, pattern] of NOTATIONS.entries()) {
    const match = pattern.exec(head);
    if (match === null || (first !== undefined && match.index >= first.from)) continue;
    const from = match.index;
    const parts = match.groups!;
    const isSinceBoot = (parts.uptime ?? parts.uptimeMs ?? parts.zephyr) !== undefined;
    first = { from, to: from + match[0].length, notation, isSinceBoot, cell: (yearOf) => toCell(parts, yearOf) };
    if (from === 0) break;
  }
  return first;
}

/** The time that fills a table's cell, with or without brackets. */
export function cellLogTime(cell: string): LogTime | undefined {
  const bare = cell.replace(/^\[(.*)\]$/, "$1");
  const time = findLogTime(bare);
  return time?.from === 0 && time.to === bare.length ? time : undefined;
}

const padded = (value: number | string) => String(value).padStart(2, "0");

/** A time since boot as a table would hold it. */
function uptimeCell(wholeS: number, fraction: string): string {
  const minutes = Math.floor(wholeS / 60);
  return `0d ${Math.floor(minutes / 60)}:${padded(minutes % 60)}:${padded(wholeS % 60)}.${fraction}`;
}

/** Milliseconds since boot as a table would hold them. */
export function millisecondsCell(digits: string): string {
  return uptimeCell(Math.floor(Number(digits) / 1000), digits.padStart(3, "0").slice(-3));
}

function toCell(parts: { readonly [part: string]: string | undefined }, yearOf: YearOf): string {
  const { date, year, month, day, digits, unix, uptime, uptimeMs, fraction = "0" } = parts;
  if (unix !== undefined) return `${unix}.${fraction}`;
  if (uptime !== undefined) return uptimeCell(Number(uptime), fraction);
  if (uptimeMs !== undefined) return millisecondsCell(uptimeMs);
  // A number after a third colon counts milliseconds, with or without leading zeros.
  const clock =
    digits?.replace(/^(..)-?(..)-?/, "$1:$2:") ??
    parts
      .clock!.replace(/(?<=\.\d{3}),/, "")
      .replace(/(?<=:\d+:\d+):(\d+)/, (_, ms: string) => `.${ms.padStart(3, "0")}`);
  if (month === undefined) return date === undefined ? clock : `${date} ${clock}`;
  const number = monthOf(month) || Number(month);
  const century = year?.length !== 2 ? "" : Number(year) < 70 ? "20" : "19";
  return `${century}${year ?? yearOf(number)}-${padded(number)}-${padded(day!)}T${clock}`;
}
