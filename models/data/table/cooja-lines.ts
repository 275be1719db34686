/**
 * Parses the mote output that Cooja saves: a time, the mote's ID and a text, as in `01:14.262<TAB>ID:3<TAB>text`. From the second hour
 * on, the time is `1:01:14.262`.
 */

const LINE = /^((?:\d+:)?\d\d:\d\d\.\d{3})\s+ID:(\d+)(?:\s+(.*))?$/s;
/** Contiki-NG's log module starts a line with its level and module: `[WARN: RPL       ]`. */
const LEVEL = /^\[(ERR|WARN|INFO|DBG) ?:/;
/** This many lines decide. Our choice. */
const HEAD_LINES = 200;

/** Whether most of a text's first lines have that form. */
export function isCoojaOutput(beginning: string): boolean {
  const lines = beginning.split(/[\r\n]+/, HEAD_LINES).filter((line) => line.trim() !== "");
  return lines.filter((line) => LINE.test(line)).length * 2 > lines.length;
}

/** A line's cells under `LOG_COLUMNS`, with the mote as the host. A line of another form gets an empty time. */
export function coojaCells(line: string): string[] {
  const [, time, mote, text = ""] = LINE.exec(line) ?? [];
  return time === undefined ? ["", "", "", line] : [time, mote, LEVEL.exec(text)?.[1].toLowerCase() ?? "", text];
}
