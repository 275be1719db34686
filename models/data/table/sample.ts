/** Samples a log for format detection: its beginning, plus evenly spaced chunks. */

import { MAX_LINE_LENGTH } from "./records.ts";

/** Text that may be longer than a string can be. */
export interface LogText {
  /** Approximate length in characters. */
  readonly length: number;
  slice(from: number, to: number): string;
  pieces(): Iterable<string>;
}

export interface LogSample {
  /** Whole lines from the start. */
  readonly head: string;
  /** Whole lines from later positions, in file order. */
  readonly chunks: readonly string[];
}

/** Logs up to this many characters are examined in full. */
const MAX_UNSAMPLED = 1_000_000;
const HEAD_LENGTH = 262_144;
/** Minimum lines in the head, however long they are. */
const HEAD_LINES = 50;
const CHUNK_COUNT = 100;
const CHUNK_LENGTH = 8192;
/** Characters used to detect the separator. */
const PROBE_LENGTH = 32_768;

export function toLogText(text: string): LogText {
  return { length: text.length, slice: (from, to) => text.slice(from, to), pieces: () => [text] };
}

export function sampleLog(text: LogText): LogSample {
  const head = readHead(text).replace(/^\uFEFF/, "");
  if (head.length >= text.length - 1) return { head, chunks: [] };
  const step = (text.length - head.length) / CHUNK_COUNT;
  const chunks = Array.from({ length: CHUNK_COUNT }, (_, k) => {
    const end = Math.floor(head.length + (k + 1) * step);
    return wholeLines(text.slice(end - Math.min(CHUNK_LENGTH, Math.floor(step)), end), k === CHUNK_COUNT - 1);
  });
  return { head: head.slice(0, head.lastIndexOf(lineEndOf(head)) + 1), chunks };
}

function readHead(text: LogText): string {
  if (text.length <= MAX_UNSAMPLED) return text.slice(0, text.length);
  let head = text.slice(0, HEAD_LENGTH);
  while (
    head.length < text.length &&
    head.length < HEAD_LINES * MAX_LINE_LENGTH &&
    head.split(/[\r\n]+/, HEAD_LINES).length < HEAD_LINES
  )
    head = text.slice(0, 2 * head.length);
  return head;
}

/** The last character of a text's lines. */
export const lineEndOf = (text: string) => (text.includes("\n") ? "\n" : "\r");

/** Drops the partial lines at both ends. */
function wholeLines(piece: string, isLast: boolean): string {
  const lineEnd = lineEndOf(piece);
  return piece.slice(piece.indexOf(lineEnd) + 1, isLast ? piece.length : piece.lastIndexOf(lineEnd) + 1);
}

/** A smaller sample with the same spread. */
export function shrinkSample({ head, chunks }: LogSample): LogSample {
  if (head.length <= 2 * PROBE_LENGTH || head.slice(0, PROBE_LENGTH).split(/[\r\n]+/, HEAD_LINES).length < HEAD_LINES)
    return { head, chunks: chunks.filter((_, at) => at % 10 === 9) };
  const begin = head.slice(0, head.lastIndexOf(lineEndOf(head), PROBE_LENGTH) + 1);
  return {
    head: begin,
    chunks: [wholeLines(head.slice(-PROBE_LENGTH), false), ...chunks.filter((_, at) => at % 10 === 9)],
  };
}
