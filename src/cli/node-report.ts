/** Output of `resonance node`: text lines or JSON Lines. */
import {
  formatSampleValue,
  isSymbolic,
  type SampleSymbols,
  sampleValueToJson,
} from "../../models/base/symbolic-samples.ts";
import { oneLine, quotedText } from "../../models/base/text-table.ts";
import type { HostObserver } from "../transport/socket-host.ts";
import type { NodeCounts } from "../transport/socket-node.ts";

/** Output buffered for a stalled reader; further lines are dropped. */
const WAITING_BYTES_MAX = 16_777_216;

/** Maximum length of a notice, which may quote a neighbour. Our choice: a few lines. */
const MAX_NOTICE_CHARS = 400;

/** One line of `--json` output. */
export type NodeEvent = { readonly event: string } & {
  readonly [name: string]: string | number | boolean | null | object | undefined;
};

export interface NodeReport extends Required<Pick<HostObserver, "published" | "delivered" | "told">> {
  /** Emits an event in JSON output only. */
  tell(event: NodeEvent): void;
  /** Prints the final counters. */
  ended(counts: NodeCounts): void;
  /** Lines dropped because the reader stalled. */
  readonly leftOut: number;
}

/** stdout, stderr or a test double. */
export type OutputStream = Pick<NodeJS.WriteStream, "write" | "writableLength">;

/** Writes one JSON document per line. */
export class JsonReport implements NodeReport {
  leftOut = 0;
  readonly #out: OutputStream;
  readonly #symbols: SampleSymbols;

  constructor(out: OutputStream, symbols: SampleSymbols = {}) {
    this.#out = out;
    this.#symbols = symbols;
  }

  tell(event: NodeEvent): void {
    if (this.#out.writableLength > WAITING_BYTES_MAX) this.leftOut++;
    else this.#out.write(`${JSON.stringify(event)}\n`);
  }

  published(ordinal: number, timestampMs: number): void {
    this.tell({ event: "published", ordinal, timestampMs });
  }

  delivered(origin: string, timestampMs: number, value: number, hops: number, label?: string): void {
    const told = Number.isNaN(value) ? { value: null } : sampleValueToJson(this.#symbols, value);
    this.tell({ event: "delivered", origin, timestampMs, ...told, hops, label });
  }

  told(about: string, words: string): void {
    this.tell({ event: "told", about, words });
  }

  ended({ facts, refused, ...counts }: NodeCounts): void {
    this.tell({
      event: "ended",
      ...counts,
      facts: Object.fromEntries(facts),
      refused: Object.fromEntries(refused),
      leftOut: this.leftOut,
    });
  }
}

/** Writes publications and deliveries to stdout, and the summary to stderr. */
export class TextReport implements NodeReport {
  leftOut = 0;
  readonly #out: OutputStream;
  readonly #aside: OutputStream;
  readonly #name: string;
  readonly #unit: string;
  readonly #symbols: SampleSymbols;

  constructor(
    out: OutputStream,
    aside: OutputStream,
    name: string,
    unit: string | undefined,
    symbols: SampleSymbols = {},
  ) {
    this.#symbols = symbols;
    this.#out = out;
    this.#aside = aside;
    this.#name = name;
    this.#unit = unit === undefined ? "" : ` ${unit}`;
  }

  tell(): void {}

  published(ordinal: number, timestampMs: number): void {
    this.#say(`${formatTimestamp(timestampMs)} ${this.#name} publishes sample ${ordinal + 1}`);
  }

  delivered(origin: string, timestampMs: number, value: number, hops: number, label?: string): void {
    const unknown = label === undefined ? "something" : quotedText(label);
    const what = Number.isNaN(value) ? unknown : this.#saidAs(value);
    const way = hops === 0 ? "" : `, ${hops} ${hops === 1 ? "hop" : "hops"}`;
    this.#say(`${formatTimestamp(timestampMs)} ${oneLine(origin)}: ${what}${way}`);
  }

  told(about: string, words: string): void {
    const told = oneLine(`${about} ${words}`);
    this.#say(told.length > MAX_NOTICE_CHARS ? `${told.slice(0, MAX_NOTICE_CHARS)}…` : `${told}.`);
  }

  ended(counts: NodeCounts): void {
    const { published, delivered, framesSent, bytesSent, framesReceived, bytesReceived, facts, refused } = counts;
    const noted = [...facts, ...refused].map(([what, times]) => `, ${what} ${times}`).join("");
    this.#aside.write(
      `${this.#name}: messages sent ${published}, states received ${delivered}, ` +
        `frames out ${framesSent} (${bytesSent} B), frames in ${framesReceived} (${bytesReceived} B)${noted}.\n`,
    );
    if (this.leftOut > 0) this.#aside.write(`${this.leftOut} lines were dropped: they were not read in time.\n`);
  }

  #saidAs(value: number): string {
    if (isSymbolic(this.#symbols)) return quotedText(formatSampleValue(this.#symbols, value));
    return `${Number(value.toPrecision(6))}${this.#unit}`;
  }

  #say(line: string): void {
    if (this.#out.writableLength > WAITING_BYTES_MAX) this.leftOut++;
    else this.#out.write(`${line}\n`);
  }
}

/** Largest timestamp that `Date` supports. */
const DATE_MAX_MS = 8.64e15;

function formatTimestamp(timestampMs: number): string {
  return Math.abs(timestampMs) > DATE_MAX_MS ? `${timestampMs} ms` : new Date(timestampMs).toISOString();
}
