/** Tells the lines of a log of messages from the rows of a table. */
import { detectHosts, type LogLine, parseLogLine } from "../../../../models/data/table/log-lines.ts";
import { ASSUMED_YEAR } from "../../../../models/data/table/log-time.ts";
import { withWordBreaks } from "./word-breaks.ts";

/** Share of the unindented lines that must have a time. Our choice: allows for multi-line messages. */
const MIN_LOG_SHARE = 0.3;
const SAMPLE_LINES = 2000;
/** After a preamble, a log needs this many lines with a time. Our choice. */
const MIN_LINES_AFTER_PREAMBLE = 10;
/** The last lines of a preamble may be a table's headings and units. */
const HEADING_LINES = 3;
const JSON_PAYLOAD = /\{\s*".*/;

export interface DetectedLines {
  readonly isWithoutYear: boolean;
  /** Whether the times count from boot, although they may look like times of day. */
  readonly isSinceBoot: boolean;
  /** Whether the word that is read as a host may belong to the text. */
  readonly isHostGuessed: boolean;
  /** Whether the lines are so regular that a table with times, if they make one, is the better reading. */
  readonly mayBeTable: boolean;
  /** Whether a separator other than a blank sets the time off. */
  readonly hasCells: boolean;
  /** Whether a level starts some of the messages. */
  readonly hasLevels: boolean;
}

/** Detects log lines from the start of a text; `undefined` for a table or anything else. */
export function detectLines(beginning: string): DetectedLines | undefined {
  const sample = beginning.split(/\r\n?|\n/, SAMPLE_LINES).filter((line) => line.trim() !== "");
  const parsedSample = sample.map((line) => parseLogLine(line));
  const start = findLogStart(sample, parsedSample);
  if (start === undefined) return undefined;
  const lines = sample.slice(start);
  const all = parsedSample.slice(start);
  const parsed = all.filter((line) => line !== undefined);
  const layouts = [",", ";", "\t", "|"].map((separator) => layoutOf(lines, all, separator));
  const most = (test: (line: LogLine) => boolean) => parsed.filter(test).length * 2 >= parsed.length;
  // The lines of an ESP32's boot ROM resemble headings.
  const isEspIdf = most(({ head }) => head === "esp-idf");
  if (!isEspIdf && layouts.includes("headed")) return undefined;
  const texts = parsed.map(({ text }) => withWordBreaks(text.replace(JSON_PAYLOAD, "")));
  const hasPayloads = most(({ text }) => JSON_PAYLOAD.test(text));
  const isLog = hasPayloads
    ? areVaried(texts) && !most(({ text }) => /topic|payload/i.test(text))
    : isEspIdf ||
      most(({ head }) => head === "syslog" || head === "level") ||
      (most(({ shape, head }) => shape === "" && head === "time") && isProse(texts)) ||
      areVaried(texts);
  if (!isLog && !haveWords(texts, 3)) return undefined;
  let isWithoutYear = false;
  parsed.at(-1)!.time(() => {
    isWithoutYear = true;
    return ASSUMED_YEAR;
  });
  // Firmware may print a table of readings between its log's lines.
  const hasRows = isEspIdf && lines.filter((line) => /^\d[^,;\t]*[,;\t]/.test(line)).length * 2 > parsed.length;
  const hasCells = hasRows || most(({ head }) => head === "cell");
  const mayBeTable = !isLog || hasRows || (hasCells && layouts.includes("even"));
  const isHostGuessed = detectHosts(lines) === "likely";
  const isSinceBoot = !isEspIdf && most((line) => line.isSinceBoot);
  const hasLevels = isLog && parsed.some(({ head }) => head === "level");
  return { isWithoutYear, isSinceBoot, isHostGuessed, hasCells, hasLevels, mayBeTable };
}

/** The index of the first line from which enough lines have a time. A preamble, such as a build's output, may precede it. */
function findLogStart(lines: readonly string[], parsed: readonly (LogLine | undefined)[]): number | undefined {
  let timedCount = parsed.filter((line) => line !== undefined).length;
  let unindentedCount = lines.filter((line) => /^\S/.test(line)).length;
  if (timedCount >= Math.max(2, MIN_LOG_SHARE * unindentedCount)) return 0;
  for (const [at, line] of lines.entries()) {
    if (parsed[at] !== undefined) {
      if (timedCount >= Math.max(MIN_LINES_AFTER_PREAMBLE, MIN_LOG_SHARE * unindentedCount))
        return Math.max(0, at - HEADING_LINES);
      timedCount--;
    }
    if (/^\S/.test(line)) unindentedCount--;
  }
  return undefined;
}

/** Whether a separator gives most rows the cells of a row of headings above them, or else all rows equally many. */
function layoutOf(
  lines: readonly string[],
  parsed: readonly (LogLine | undefined)[],
  separator: string,
): "headed" | "even" | undefined {
  const width = (line: string) => line.replace(/"[^"]*(?:"|$)/g, "").split(separator).length;
  const widths = lines
    .filter((_, at) => parsed[at])
    .map(width)
    .sort((a, b) => a - b);
  const median = widths[widths.length >> 1];
  if (median < 2) return undefined;
  const firstRow = lines.findIndex((line, at) => parsed[at] && width(line) === median);
  const above = lines.slice(0, firstRow).filter((_, at) => !parsed[at]);
  // Exports may leave a column unnamed, or omit empty cells at the end.
  const isHeader = (line: string) =>
    width(line) >= Math.max(2, median - 1) &&
    (median > 3 || line.split(separator).every((cell) => cell.trim().split(" ").length <= 3));
  return above.some(isHeader) ? "headed" : widths[0] === widths.at(-1) ? "even" : undefined;
}

/** Whether most texts have at least this many runs of letters. */
function haveWords(texts: readonly string[], count: number): boolean {
  return texts.filter((text) => (text.match(/\p{L}{2,}/gu)?.length ?? 0) >= count).length * 2 > texts.length;
}

/** Whether texts differ in their wording, unlike labelled readings. The limits are our choice. */
function areVaried(texts: readonly string[]): boolean {
  const wordings = new Set(texts.map((text) => text.replace(/\P{L}+/gu, " ")));
  const lengths = [...Map.groupBy(texts, (text) => text.trim().split(/\s+/).length).values()];
  const isRagged = lengths.length >= 3 && lengths.every(({ length }) => length < 0.8 * texts.length);
  return (isRagged && haveWords(texts, 2)) || (wordings.size >= 20 && haveWords(texts, 8));
}

/** Unlike space-separated tables, prose varies in word count and has few numbers. */
function isProse(texts: readonly string[]): boolean {
  const words = texts.map((text) => text.trim().split(/\s+/));
  const firstLength = words[0].length;
  const others = words.filter(({ length }) => length !== firstLength).length;
  const numbers = words.filter((row) => row.some((word) => /^[-+]?\d+(?:[.,]\d+)?$/.test(word))).length;
  return others * 10 >= texts.length && numbers * 2 < texts.length;
}
