/** What a long command shows on stderr: on a terminal, a self-replacing line with a table below it; elsewhere, a line now and then. */

import { MS_PER_S } from "../../models/base/units.ts";
import { truncate } from "../../reports/terminal-text.ts";
import { stderrColumns } from "./terminal.ts";

const CLEAR_LINE = "\r\u001b[K";
/** Frequent enough to look live, at negligible cost. */
const MIN_INTERVAL_MS = 100;
/** Interval of log lines; a short run writes none. */
const LINE_INTERVAL_MS = 30_000;
/** Interval at which the times in the line change between reports. */
const TICK_MS = 500;
/** The line shows the elapsed time from this on. Our choice. */
const TIMED_FROM_S = 2;
/** Assumed height of a terminal that reports none: that of a VT100. */
const DEFAULT_ROWS = 24;

/** ECMA-48 and DEC sequences. Wrapping is turned off, since wide characters could make a line longer than it counts. */
// The first line is erased by itself, since tmux copies the screen to its history if all is erased from the top.
const ERASE_BELOW = `${CLEAR_LINE}\u001b[B\u001b[J\u001b[A`;
const unwrapped = (text: string): string => `\u001b[?7l${text}\u001b[?7h`;
const cursorUp = (lines: number): string => `\u001b[${lines}A\r`;

export type Stream = Pick<NodeJS.WriteStream, "isTTY" | "write"> &
  Partial<Pick<NodeJS.WriteStream, "columns" | "rows">>;
/** Gives the text for a width in columns. */
type Fitted<Text> = (width: number) => Text;

/** Whether a stream is a terminal on which several lines can be replaced. */
export const canReplaceLines = ({ isTTY }: Stream): boolean => isTTY && process.env.TERM !== "dumb";

/**
 * Creates a rate-limited status line.
 * @param now any clock, in ms
 */
export function progressLine(stream: Stream = process.stderr, now = () => performance.now()) {
  const { isTTY } = stream;
  let shownMs = isTTY ? Number.NEGATIVE_INFINITY : now();
  /** On a terminal only. */
  const replace = (text: string): void => {
    shownMs = now();
    if (isTTY) stream.write(`${CLEAR_LINE}${text}`);
  };
  /** Writes a permanent line. */
  const log = (sentence: string): void => void stream.write(`${isTTY ? CLEAR_LINE : ""}${sentence}\n`);
  /** Updates the line or logs one, unless the last update was too recent. */
  const update = (text: () => string): void => {
    if (now() - shownMs < (isTTY ? MIN_INTERVAL_MS : LINE_INTERVAL_MS)) return;
    shownMs = now();
    (isTTY ? replace : log)(text());
  };
  return { replace, log, update, clear: () => replace("") };
}

/**
 * Creates a status line that keeps changing until `clear`, with lines below it.
 * @param now any clock, in ms
 */
export function liveStatus(stream: Stream, now: () => number) {
  const line = progressLine(stream, now);
  const startMs = now();
  let status: Fitted<string> | undefined;
  let below: Fitted<readonly string[]> | undefined;
  let isBelowShown = false;
  let timer: ReturnType<typeof setInterval> | undefined;
  const eraseBelow = (): void => {
    if (isBelowShown) stream.write(ERASE_BELOW);
    isBelowShown = false;
  };
  const screen = (): string => {
    const width = stderrColumns(stream);
    const elapsedS = Math.floor((now() - startMs) / MS_PER_S);
    const elapsed = stream.isTTY && elapsedS >= TIMED_FROM_S ? ` [${formatClock(elapsedS)}]` : "";
    const top = status!(width - elapsed.length) + elapsed;
    // One row stays free for the command.
    const lines = fitLines(below?.(width) ?? [], width, (stream.rows || DEFAULT_ROWS) - 2);
    const erase = isBelowShown ? ERASE_BELOW : "";
    isBelowShown = lines.length > 0;
    // The cursor returns to the top, so that whatever user code prints meanwhile is not erased with the table.
    return erase + (isBelowShown ? unwrapped([top, ...lines].join("\n")) + cursorUp(lines.length) : top);
  };
  const draw = (): void => status && line.update(screen);
  return {
    /** @param isUrgent whether a terminal shows it however recent the previous line is */
    show(text: Fitted<string>, isUrgent = false): void {
      status = text;
      if (stream.isTTY) timer ??= setInterval(draw, TICK_MS).unref();
      if (stream.isTTY && isUrgent) line.replace(screen());
      else draw();
    },
    /** Sets the lines that the next status has below it. */
    setBelow(lines: Fitted<readonly string[]> | undefined): void {
      below = lines;
    },
    /** Writes a permanent line. */
    log(sentence: string): void {
      eraseBelow();
      line.log(sentence);
    },
    clear(): void {
      clearInterval(timer);
      [timer, status] = [undefined, undefined];
      eraseBelow();
      line.clear();
    },
  };
}

/** "2:05". */
function formatClock(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

function fitLines(lines: readonly string[], width: number, height: number): readonly string[] {
  const shown = lines.length <= height ? lines : height < 2 ? [] : [...lines.slice(0, height - 1), "…"];
  return shown.map((line) => truncate(line, width));
}
