/** Output of a node on real sockets: each event is a line of text or of JSON. */

import { formatCountOf } from "../../../../models/base/number-format.ts";
import {
  formatSampleValue,
  isSymbolic,
  type SampleSymbols,
  sampleValueToJson,
} from "../../../../models/base/symbolic-samples.ts";
import { oneLine, quotedText } from "../../../../models/base/text-table.ts";
import { NO_SAMPLE } from "../../../../sim/host.ts";
import type { NodeCounts } from "../transport/socket-node.ts";

/** Output buffered for a stalled reader; further lines are dropped. */
const MAX_BUFFERED_BYTES = 16_777_216;

/** Maximum length of a notice, which may quote a neighbour. Our choice: a few lines. */
const MAX_NOTICE_CHARS = 400;

/** stdout, stderr or a test double. */
type OutputStream = { write(text: string): unknown; readonly writableLength: number };

interface OutputOptions {
  readonly isJson: boolean;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  /** The node's name. */
  readonly name: string;
  readonly unit: string | undefined;
  readonly symbols: SampleSymbols;
}

export type NodeOutput = ReturnType<typeof createNodeOutput>;

/** Events go to stdout; status messages and the summary for people go to stderr. */
export function createNodeOutput({ isJson, stdout, stderr, name, unit, symbols }: OutputOptions) {
  /** Lines dropped because the reader stalled. */
  let leftOut = 0;
  /** An event without text appears in JSON only. */
  const emit = (event: { readonly event: string; readonly [field: string]: unknown }, text?: string): void => {
    const line = isJson ? JSON.stringify(event) : text;
    if (line === undefined) return;
    if (stdout.writableLength > MAX_BUFFERED_BYTES) leftOut++;
    else stdout.write(`${line}\n`);
  };
  const status = (sentence: string): void => void stderr.write(`${sentence}\n`);
  const formatValue = (value: number, label: string | undefined): string => {
    if (Number.isNaN(value)) return label === undefined ? "something" : quotedText(label);
    if (isSymbolic(symbols)) return quotedText(formatSampleValue(symbols, value));
    return `${Number(value.toPrecision(6))}${unit === undefined ? "" : ` ${unit}`}`;
  };
  return {
    emit,
    status,
    /** @param settings the paths of the settings concerned */
    warning(kind: string, message: string, settings: readonly string[] = []): void {
      emit({ event: "warning", kind, settings, message });
      status(`Warning: ${message}`);
    },
    published(ordinal: number, timestampMs: number): void {
      emit(
        { event: "published", ordinal, timestampMs },
        `${formatTimestamp(timestampMs)} ${name} publishes ${ordinal === NO_SAMPLE ? "a message" : `sample ${ordinal + 1}`}`,
      );
    },
    recorded(metric: string, value: number): void {
      emit({ event: "recorded", name: metric, value }, `${name} records ${metric} = ${value}`);
    },
    delivered(origin: string, timestampMs: number, value: number, hops: number, label?: string): void {
      const sample = Number.isNaN(value) ? { value: null } : sampleValueToJson(symbols, value);
      const path = hops === 0 ? "" : `, ${formatCountOf(hops, "hop")}`;
      const text = `${formatTimestamp(timestampMs)} ${oneLine(origin)}: ${formatValue(value, label)}${path}`;
      emit({ event: "delivered", origin, timestampMs, ...sample, hops, label }, text);
    },
    told(about: string, words: string): void {
      const notice = oneLine(`${about} ${words}`);
      emit(
        { event: "told", about, words },
        notice.length > MAX_NOTICE_CHARS ? `${notice.slice(0, MAX_NOTICE_CHARS)}…` : `${notice}.`,
      );
    },
    /** Prints the final counters. */
    ended({ facts, refused, ...counts }: NodeCounts): void {
      emit({
        event: "ended",
        ...counts,
        facts: Object.fromEntries(facts),
        refused: Object.fromEntries(refused),
        leftOut,
      });
      if (isJson) return;
      const { published, delivered, framesSent, bytesSent, framesReceived, bytesReceived } = counts;
      const counters = [...facts, ...refused].map(([what, times]) => `, ${what} ${times}`).join("");
      status(
        `${name}: messages originated ${published}, states received ${delivered}, frames out ${framesSent} (${bytesSent} B), frames in ${framesReceived} (${bytesReceived} B)${counters}.`,
      );
      if (leftOut > 0) status(`${leftOut} lines were dropped: they were not read in time.`);
    },
  };
}

/** Largest timestamp that `Date` supports. */
const DATE_MAX_MS = 8.64e15;

function formatTimestamp(timestampMs: number): string {
  return Math.abs(timestampMs) > DATE_MAX_MS ? `${timestampMs} ms` : new Date(timestampMs).toISOString();
}
