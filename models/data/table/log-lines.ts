/**
 * Parses syslog, and any lines with a time near their start, into rows of four cells. Whatever is not a time, the host or the level stays
 * in the text.
 * Sources: RFC 3164, 4.1 (`<13>Mar 2 00:00:09 mill-12 plcd[412]: text`), RFC 5424, 6 (`<13>1 2026-03-02T00:00:09Z mill-12 plcd 412 - -
 * text`).
 */
import { stripColourCodes } from "./colour-codes.ts";
import { parseEspIdfLine } from "./esp-idf-lines.ts";
import { isLogLevel, LEVELS, MORE_LEVELS, SEVERITIES } from "./log-levels.ts";
import { findLogTime, JOURNAL_MONTH, type YearOf, yearCounter } from "./log-time.ts";

/** In syslog, `text` starts with the program's name. */
export const LOG_COLUMNS = ["time", "host", "severity", "text"] as const;

const PRIORITY = /^<(\d{1,3})>/;
const RFC_5424 =
  /^1 (\d{4}-\d\d-\d\dT\S+) (\S+) (\S+) (\S+) (\S+) (-|(?:\[(?:[^"\]]|"(?:[^"\\]|\\.)*")*\])+)(?: \ufeff?(.*))?$/;
const RFC_3164 = new RegExp(
  `^(?:[A-Z][a-zä]{2}|${JOURNAL_MONTH}) [ \\d]?\\d \\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)? (?!\\d{4} )([\\w.:@/-]*\\w) (.+)$`,
  "s",
);
/** Host, then program, as in `journalctl -o short-iso` and rsyslog. */
const HOST_PROGRAM = /^\[?[\d-]{10}T[\d:.,+Z-]+\]? (\w[\w.-]*) ([\w./@()-]+(?:\[\d+\])?: .*)$/;
/** After the time, Android's `logcat` has the process, the thread and the first letter of the severity. */
const LOGCAT = /^(\d+)\s+(\d+) ([VDIWEF]) (.+)$/;
/** Syslog has no level below debug, so verbose counts as that. */
const LETTERS: { readonly [letter: string]: string } = {
  V: "debug",
  D: "debug",
  I: "info",
  W: "warning",
  E: "error",
  F: "fatal",
};
/** A level that starts the message, or follows a logger's name or a module's. */
const LEVEL = new RegExp(`^(\\S+ (?:- )?)??[[(]?(\\w+:)?(${LEVELS})(?: *[\\])])?(?: ?[:|-]|,)?\\s+(?=\\S)`, "i");
/** Elsewhere in the first fields, a level stands out from prose by capitals or punctuation. */
const MARKED_LEVELS = [
  new RegExp(`(?:(?:level|lvl|severity)="?|[[<|\\t] ?|^\\w+\\.)(${MORE_LEVELS})(?=[\\]>|"\\s:])`, "i"),
  new RegExp(`^(?:\\S+\\s+){0,8}?\\S*?\\b(${MORE_LEVELS.toUpperCase()}|LOG(?=:))\\b`),
];
/** Words in capitals before a record of cells are its heading, as in "SERVICE ALERT: host;disk;OK;…". Only a cell then holds a level. */
const HEADED_CELLS = /^[A-Z]+(?: [A-Z]+)+: (?:[^;]*;(?! )){3}/;
const CELL_LEVEL = new RegExp(`;(${MORE_LEVELS});`, "i");
/** A field begins the text, touches punctuation, or follows a separator or a bracket. */
const FIELD_START = /(?:^|[:=|\t[\]<>()"-] *|\S)$/;
/** The length of those fields. Our choice. */
const FIELDS_LENGTH = 160;

export interface LogLine {
  time(yearOf: YearOf): string;
  readonly host: string;
  readonly severity: string;
  /** Whether only its capitals set the severity apart from the words around it, as in "PLC EMERGENCY n. 2". */
  readonly isBareLevel?: boolean;
  readonly text: string;
  readonly isSinceBoot: boolean;
  /** What marks the line: syslog's fields, ESP-IDF's, a date and a level, a time alone, or a time that may be a table's cell. */
  readonly head: "syslog" | "esp-idf" | "level" | "time" | "cell";
  /** Equal for lines whose times have the same notation and place; "" for a date that starts the line. */
  readonly shape: string;
}

/** This many of a log's first lines with a time decide whether it names hosts, which clock it follows, and where its levels are. Our choice. */
export const HEAD_LINES = 200;

/**
 * Whether a host and a program follow a log's ISO times. One line cannot tell, since "Pump alarm: pressure high" has their form.
 * Without a mark of syslog, nine lines in ten must have that form (our choice), and most must not begin as a sentence does.
 */
export function detectHosts(lines: readonly string[]): "certain" | "likely" | "none" {
  const timed = lines.filter((line) => /^\[?[\d-]{10}T/.test(line)).slice(0, HEAD_LINES);
  const matches = timed
    .map((line) => HOST_PROGRAM.exec(line))
    .filter((match) => match !== null)
    .filter(([, host]) => !isLogLevel(host));
  if (matches.some(([, , message]) => /^(?:kernel|\S+\[\d+\]):/.test(message))) return "certain";
  const names = matches.filter(([, host]) => !/^[A-Z][a-z]+$/.test(host));
  return matches.length >= 0.9 * timed.length && names.length * 2 > matches.length ? "likely" : "none";
}

/**
 * Parses a line; `undefined` unless it has a time near its start, and a text after it.
 * @param hasHosts see {@link detectHosts}
 */
export function parseLogLine(rawLine: string, hasHosts = true): LogLine | undefined {
  const plain = stripColourCodes(rawLine.replaceAll("\0", ""));
  const espIdf = parseEspIdfLine(plain);
  if (espIdf !== undefined) {
    const { letter, time, text, isSinceBoot } = espIdf;
    return { time: () => time, host: "", severity: LETTERS[letter], text, isSinceBoot, head: "esp-idf", shape: "" };
  }
  const priority = PRIORITY.exec(plain);
  const line = priority === null ? plain : plain.slice(priority[0].length);
  const severity = priority === null ? "" : SEVERITIES[Number(priority[1]) & 7];
  const rfc5424 = RFC_5424.exec(line);
  if (rfc5424 !== null) {
    const [, time = "", ...fields] = rfc5424;
    const [host = "", program, pid, messageId, data] = fields.map((field) => (field === "-" ? "" : field));
    const tag = `${program}${pid && `[${pid}]`}`;
    const text = joinWords(tag && `${tag}:`, messageId, data, fields.at(-1));
    return { time: () => time, host, severity, text, isSinceBoot: false, head: "syslog", shape: "" };
  }
  const found = findLogTime(line);
  if (found === undefined) return undefined;
  const before = line.slice(0, found.from);
  const after = line.slice(found.to);
  // Comments, banners, continuations and JSON may mention times too.
  if (/^#|^\s+\w|\b(?:at|on|since):? $|\{|":/.test(before)) return undefined;
  const startsWithDate = /^\[?$/.test(before) && found.notation < 3;
  const shape = startsWithDate ? "" : `${found.notation} ${/^[[\s]*$/.test(before)}`;
  const common = { time: found.cell, host: "", severity, shape, isSinceBoot: found.isSinceBoot };
  const [, host, message] =
    RFC_3164.exec(line) ?? (hasHosts || priority !== null ? HOST_PROGRAM.exec(line) : null) ?? [];
  if (host !== undefined && !isLogLevel(host))
    return { ...common, ...(severity === "" && markedLevel(message)), host, text: message, head: "syslog" };
  const rest = after.replace(/^[\])"]?(?: - |\s*[,;|:])?\s*/, "");
  if (rest === "") return undefined;
  const prefix = before.replace(/(?:\w+=)?[-\s[("|,;]*$/, "");
  // A Unix time may be spelt out again, which would make every text unique.
  const again = /^\d{10} \d{4}\D\d\d\D\d\d\D/.test(line.slice(found.from)) ? findLogTime(rest) : undefined;
  const inner = again && !/^\d{10}/.test(rest.slice(again.from)) && parseLogLine(rest.slice(again.from));
  if (inner) {
    const between = rest.slice(0, again.from).replace(/^\d{4}\D\d\d\D\d\d/, "");
    return { ...inner, time: found.cell, shape, text: joinWords(prefix, between.trim(), inner.text) };
  }
  // A serial monitor puts its own time before the device's.
  const monitored = parseEspIdfLine(rest.replace(/^-?> /, ""));
  if (monitored !== undefined)
    return { ...common, severity: LETTERS[monitored.letter], text: joinWords(prefix, monitored.text), head: "syslog" };
  const [, pid, thread, letter, logged] = LOGCAT.exec(rest) ?? [];
  if (letter !== undefined)
    return { ...common, severity: LETTERS[letter], text: joinWords(prefix, pid, thread, logged), head: "syslog" };
  const fields = splitLevel(prefix, rest);
  const isCell = /^"? *[,;|\t]/.test(after) || /[,;|\t]"?$/.test(before);
  const isLevelled = startsWithDate && fields.text !== rest && !/^[,;|]\S|^, +\w+,/.test(after);
  const head = isLevelled ? "level" : isCell ? "cell" : "time";
  return { ...common, ...fields, head };
}

const joinWords = (...parts: readonly (string | undefined)[]) => parts.filter(Boolean).join(" ");

type Level = Partial<Pick<LogLine, "severity" | "isBareLevel">>;

/** Finds the level in what precedes and follows a line's time. The other words make its text. */
function splitLevel(prefix: string, rest: string): Level & { readonly text: string } {
  const word = prefix.replace(/^\[|[\]:]$/g, "").trim();
  if (isLogLevel(word)) return { severity: word.toLowerCase(), text: rest };
  if (/^[DIWEF]$/.test(word)) return { severity: LETTERS[word], text: rest };
  const join = (text: string) => `${prefix} ${text}`.trimStart();
  if (HEADED_CELLS.test(rest)) return { severity: findLevel([CELL_LEVEL], rest) ?? "", text: join(rest) };
  const level = LEVEL.exec(rest);
  // "Connection error on port 2" is a sentence.
  // A comma ends a level only at the start of a message: "I/O error, dev sda" is a sentence.
  if (level !== null && !/^\p{L}+ \p{L}\p{Ll}+:? $|^\S+ \p{L}+,\s+$/u.test(level[0]))
    return {
      severity: level[3].toLowerCase(),
      text: join(joinWords(level[1]?.trim(), level[2], rest.slice(level[0].length))),
    };
  return { ...markedLevel(join(rest)), text: join(rest) };
}

function markedLevel(text: string): Level {
  const marked = MARKED_LEVELS.flatMap((pattern) =>
    [pattern.exec(text.slice(0, FIELDS_LENGTH))].filter((match) => match !== null),
  );
  const endOf = (match: RegExpExecArray) => match.index + match[0].length;
  const [first] = marked.sort((a, b) => endOf(a) - endOf(b));
  if (first === undefined) return {};
  const level = first[1];
  const before = text.slice(0, endOf(first) - level.length);
  const after = text.slice(endOf(first));
  return { severity: level.toLowerCase(), isBareLevel: !FIELD_START.test(before) && !after.startsWith(":") };
}

/** A level as a line's last field: after a separator, in brackets, or in capitals. */
const FINAL_LEVELS = [
  new RegExp(`(?:[;,|\\t[<(] ?|(?:level|lvl|severity)=)"?(${MORE_LEVELS})[\\]>)";\\s]*$`, "i"),
  new RegExp(`\\s(${MORE_LEVELS.toUpperCase()})\\s*$`),
];
/** A level that is marked as a field, however far into the line. */
const DISTANT_LEVELS = [MARKED_LEVELS[0], new RegExp(`\\b(${MORE_LEVELS.toUpperCase()})\\b`)];

function findLevel(patterns: readonly RegExp[], text: string): string | undefined {
  return patterns.flatMap((pattern) => pattern.exec(text)?.[1]?.toLowerCase() ?? [])[0];
}

/** A word in capitals is a field only in a log whose lines mostly have such a level. In any other log, it is part of the text. */
const fieldLevel = ({ severity, isBareLevel }: LogLine): string => (isBareLevel ? "" : severity);

/** Creates a function that finds a line's level where most of the log's first lines have theirs. */
function levelReader(head: readonly LogLine[]): (line: LogLine) => string {
  const most = (test: (line: LogLine) => unknown) => head.filter(test).length * 2 > head.length;
  const startsWithLevel = most(({ severity, text }) => severity && !text.toLowerCase().includes(severity));
  if (startsWithLevel) return fieldLevel;
  if (most(({ text }) => findLevel(FINAL_LEVELS, text)))
    return ({ severity, text }) => findLevel(FINAL_LEVELS, text) ?? severity;
  const anywhere = ({ severity, text }: LogLine) =>
    severity || (HEADED_CELLS.test(text) ? "" : (findLevel(DISTANT_LEVELS, text) ?? ""));
  return most(anywhere) ? anywhere : fieldLevel;
}

/** A line whose shape is this many times rarer than the commonest only mentions a time. Our choice. */
const RARE_SHAPE = 4;

/**
 * Creates a parser for consecutive lines. Lines without a time, such as continuations, get an empty time cell.
 * @param head the log's first lines with a time, up to {@link HEAD_LINES}
 */
export function logLineReader(head: readonly string[]): (line: string) => string[] {
  const hasHosts = detectHosts(head) !== "none";
  const timedHead = head.flatMap((line) => parseLogLine(line, hasHosts) ?? []);
  const espIdfHead = timedHead.filter((line) => line.head === "esp-idf");
  let isEspIdf = timedHead.length === 0 ? undefined : espIdfHead.length * 2 > timedHead.length;
  const levelOf = levelReader(timedHead);
  const yearOf = yearCounter();
  const counts = new Map<string, number>();
  const isUsual = ({ shape }: LogLine) => {
    counts.set(shape, (counts.get(shape) ?? 0) + 1);
    return shape === "" || counts.get(shape)! * RARE_SHAPE > Math.max(...counts.values());
  };
  // Where ESP-IDF prints the system time, its boot loader and radio libraries still count from boot. Their lines take the last system time.
  let systemTime = espIdfHead.find((line) => !line.isSinceBoot)?.time(yearOf);
  return (line) => {
    const parsed = parseLogLine(line, hasHosts);
    if (parsed === undefined) return ["", "", "", line];
    // A device's own clock cannot be mixed with another one.
    isEspIdf ??= parsed.head === "esp-idf";
    if (isEspIdf !== (parsed.head === "esp-idf") || !isUsual(parsed)) return ["", "", "", line];
    const time = parsed.time(yearOf);
    if (isEspIdf && !parsed.isSinceBoot) systemTime = time;
    return [isEspIdf ? (systemTime ?? time) : time, parsed.host, levelOf(parsed), parsed.text];
  };
}
