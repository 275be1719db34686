/**
 * Parses syslog and other timestamped log lines into rows of four cells.
 * Sources: RFC 3164, 4.1 (`<13>Mar 2 00:00:09 mill-12 plcd[412]: text`), RFC 5424, 6 (`<13>1 2026-03-02T00:00:09Z mill-12 plcd 412 - -
 * text`).
 */
import { twoDigits } from "./timestamp.ts";

/** `text` is the RFCs' MSG; in RFC 3164 it starts with the program name. */
export const LOG_COLUMNS = ["time", "host", "severity", "text"] as const;

/** RFC 3164 has no year. Our choice: a leap year, so every date is valid. It advances when January follows December. */
export const ASSUMED_YEAR = 2024;

/** Indexed by the low three bits of the priority (RFC 5424, 6.2.1). */
const SEVERITIES = ["emergency", "alert", "critical", "error", "warning", "notice", "info", "debug"];
const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

const PRIORITY = /^<(\d{1,3})>/;
const RFC_5424 =
  /^1 (\d{4}-\d\d-\d\dT\S+) (\S+) \S+ \S+ \S+ (?:-|(?:\[(?:[^"\]]|"(?:[^"\\]|\\.)*")*\])+)(?: \ufeff?(.*))?$/;
const RFC_3164 = /^([A-Z][a-z]{2}) ([ \d]\d) (\d\d:\d\d:\d\d(?:\.\d+)?) (\S+) (.+)$/;
/** `logcat -v threadtime` of Android: date and time, process, thread, the first letter of the severity. */
const LOGCAT = /^(\d\d)-(\d\d) (\d\d:\d\d:\d\d\.\d{3})\s+\d+\s+\d+ ([VDIWEF]) (.+)$/;
const LETTERS: { readonly [letter: string]: string } = { W: "warning", E: "error", F: "fatal" };
const CLOCK = "\\d{1,2}:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?(?: ?(?:Z|UTC|[+-]\\d\\d:?\\d\\d))?";
/** A time in brackets or without, then words: "2026-03-02 00:00:09,123 INFO text", "[Mon Mar 02 00:00:09 2026] [error] text". */
const TIMED = new RegExp(
  `^\\[?(\\d{4}[-/.]\\d\\d[-/.]\\d\\d[T ]${CLOCK}|\\d{1,2}[-/.]\\d{1,2}[-/.]\\d{4},? ${CLOCK}|[A-Z][a-z]{2} [A-Z][a-z]{2} [ \\d]\\d ${CLOCK} \\d{4})\\]?(?: - |: |[ \\t]+)(?![,;|])(\\S.*)$`,
);
/** Host, then program, as in `journalctl -o short-iso` and rsyslog. */
const HOST_PROGRAM = /^([\w.-]+) ((?:[\w./@-]+)(?:\[\d+\])?: .*)$/;
const LEVEL =
  /^(?:\S+ (?:- )?)?[[(]?(?:\w+:)?(trace|debug|info|notice|warn|warning|error|err|severe|critical|crit|alert|fatal|emerg|emergency)[\])]?(?: ?[:|-])?\s+(?=\S)/i;

interface LogLine {
  readonly time: string;
  readonly host: string;
  readonly severity: string;
  readonly text: string;
  /** Kind of prefix, from strongest to weakest evidence of a log. */
  readonly head: "syslog" | "level" | "time";
}

/**
 * Parses a line; `undefined` if it has no leading time.
 * @param yearOf supplies the year for a 0-based month if the line has none
 */
function parseLogLine(rawLine: string, yearOf: (month: number) => number): LogLine | undefined {
  const priority = PRIORITY.exec(rawLine);
  const line = priority === null ? rawLine : rawLine.slice(priority[0].length);
  const severity = priority === null ? "" : SEVERITIES[Number(priority[1]) & 7]!;
  const rfc5424 = RFC_5424.exec(line);
  if (rfc5424 !== null) {
    const [, time, host, text = ""] = rfc5424 as unknown as readonly [string, string, string, string?];
    return { time, host: host === "-" ? "" : host, severity, text, head: "syslog" };
  }
  const rfc3164 = RFC_3164.exec(line);
  const month = rfc3164 === null ? -1 : MONTHS.indexOf(rfc3164[1]!);
  if (rfc3164 !== null && month >= 0) {
    const date = `${yearOf(month)}-${twoDigits(month + 1)}-${twoDigits(Number(rfc3164[2]))}`;
    return { time: `${date}T${rfc3164[3]}`, host: rfc3164[4]!, severity, text: rfc3164[5]!, head: "syslog" };
  }
  const logcat = LOGCAT.exec(line);
  if (logcat !== null) {
    const [, month, day, clock, letter, text] = logcat as unknown as readonly [string, ...string[]];
    const time = `${yearOf(Number(month) - 1)}-${month}-${day}T${clock}`;
    return { time, host: "", severity: LETTERS[letter!] ?? "info", text: text!, head: "syslog" };
  }
  const timed = TIMED.exec(line);
  if (timed === null) return undefined;
  const [, time, rest] = timed as unknown as readonly [string, string, string];
  const program = time.includes("T") ? HOST_PROGRAM.exec(rest) : null;
  if (program !== null) return { time, host: program[1]!, severity, text: program[2]!, head: "syslog" };
  const level = LEVEL.exec(rest);
  if (level === null) return { time, host: "", severity, text: rest, head: "time" };
  return { time, host: "", severity: level[1]!.toLowerCase(), text: rest.slice(level[0].length), head: "level" };
}

/** Creates a parser for consecutive lines. Lines without a time, such as continuations, get an empty time cell. */
export function logLineReader(): (line: string) => string[] {
  let year = ASSUMED_YEAR;
  let lastMonth = 0;
  const yearOf = (month: number) => {
    if (month === 0 && lastMonth === MONTHS.length - 1) year++;
    lastMonth = month;
    return year;
  };
  return (line) => {
    const parsed = parseLogLine(line, yearOf);
    return parsed === undefined ? ["", "", "", line] : [parsed.time, parsed.host, parsed.severity, parsed.text];
  };
}

/** Share of sampled lines that must parse as log lines. Our choice: allows for multi-line messages. */
const MIN_LOG_SHARE = 0.6;
const SAMPLE_LINES = 200;

/** Detects a log from the start of a text; `undefined` for a table or anything else. */
export function detectLog(beginning: string): { readonly isWithoutYear: boolean } | undefined {
  const lines = beginning.split(/\r\n?|\n/, SAMPLE_LINES + 1).filter((line) => line.trim() !== "");
  let isWithoutYear = false;
  const yearOf = () => {
    isWithoutYear = true;
    return ASSUMED_YEAR;
  };
  const parsed = lines.flatMap((line) => parseLogLine(line, yearOf) ?? []);
  if (parsed.length < 2 || parsed.length < MIN_LOG_SHARE * lines.length) return undefined;
  // Lines with JSON payloads are read as a JSON table instead.
  if (parsed.filter(({ text }) => /\{\s*"/.test(text)).length * 2 > parsed.length) return undefined;
  const prefixedCount = parsed.filter(({ head }) => head !== "time").length;
  if (prefixedCount * 2 < parsed.length && !isProse(parsed.map(({ text }) => text))) return undefined;
  return { isWithoutYear };
}

/** Unlike space-separated tables, prose varies in word count and has few numbers. */
function isProse(texts: readonly string[]): boolean {
  const words = texts.map((text) => text.trim().split(/\s+/));
  const firstLength = words[0]!.length;
  const others = words.filter(({ length }) => length !== firstLength).length;
  const numbers = words.filter((row) => row.some((word) => /^[-+]?\d+(?:[.,]\d+)?$/.test(word))).length;
  return others * 10 >= texts.length && numbers * 2 < texts.length;
}
