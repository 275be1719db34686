/**
 * Parses the mote output that Cooja saves: a time, the mote's ID and a text, as in `01:14.262<TAB>ID:3<TAB>text`. From the second hour
 * on, the time is `1:01:14.262`. A test script writes the time in microseconds, as in `74262000:3:text` or `74262000 3 text`.
 */

const LINE = /^((?:\d+:)?\d\d:\d\d\.\d{3})\s+ID:(\d+)(?:\s+(.*))?$/s;
const SCRIPT_LINE = /^(\d+)(?::|\s+)(?:ID:)?(\d+)(?:(?::|\s+)(.*))?$/s;
/** A table of numbers has such lines too. Only Cooja begins with its seed, or calls a mote ID. */
const SCRIPT_MARK = /^(?:Random seed: -?\d+\s*$|\d+[:\s]\s*ID:\d)/m;
/** Contiki-NG's log module starts a line with its level and module: `[WARN: RPL       ]`. */
const LEVEL = /^\[(ERR|WARN|INFO|DBG) ?:/;
/** This many lines decide. Our choice. */
const HEAD_LINES = 200;

/** Which of the two forms most of a text's first lines have, if any. */
export function findCoojaForm(beginning: string): "output" | "script" | undefined {
  const lines = beginning.split(/[\r\n]+/, HEAD_LINES).filter((line) => line.trim() !== "");
  const mostMatch = (form: RegExp): boolean => lines.filter((line) => form.test(line)).length * 2 > lines.length;
  if (mostMatch(LINE)) return "output";
  return SCRIPT_MARK.test(lines.join("\n")) && mostMatch(SCRIPT_LINE) ? "script" : undefined;
}

/** A line's cells under `LOG_COLUMNS`, with the mote as the host. A line of another form gets an empty time. */
export function coojaCells(line: string): string[] {
  const [, time, mote, text = ""] = LINE.exec(line) ?? SCRIPT_LINE.exec(line) ?? [];
  return time === undefined ? ["", "", "", line] : [time, mote, LEVEL.exec(text)?.[1].toLowerCase() ?? "", text];
}
