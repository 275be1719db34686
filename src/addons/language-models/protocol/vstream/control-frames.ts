/**
 * Stream control messages, as JSON in Sync frames. HEAD announces a stream, TAIL ends it, `fec` carries a parity shard in a second slice,
 * and receivers answer with `nack` or `ack`. 64-bit hashes are 16 hexadecimal digits.
 */

import { isRange, type Range } from "../../../../../sim/protocol/resonance/ranges.ts";
import type { Direction } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import type { Slice } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { StreamError } from "./stream-error.ts";

export interface Head {
  /** Total payload bytes of the data frames. */
  readonly totalBytes: number;
  /** Number of data frames. */
  readonly frames: number;
  /** Hash of all payloads in order. */
  readonly xxh3: string;
  /** Legacy hash of the same bytes: 32 hexadecimal digits. */
  readonly md5?: string;
  /** The sender's role. */
  readonly direction: Direction;
  /** `x-` fields, preserved as received. */
  readonly extensions?: JsonObject;
}

export interface Tail {
  readonly frames: number;
  /** Present with the STRONG_TAIL flag. */
  readonly xxh3?: string;
}

export interface Parity {
  /** Number of the first frame that it covers. */
  readonly first: number;
  /** Frames covered. */
  readonly count: number;
  /** Index of this parity shard. */
  readonly index: number;
  readonly shard: Uint8Array;
}

export type StreamControl =
  | { readonly kind: "head"; readonly head: Head }
  | { readonly kind: "tail"; readonly tail: Tail }
  | { readonly kind: "parity"; readonly parity: Parity }
  | { readonly kind: "nack"; readonly missing: readonly Range[] }
  | { readonly kind: "ack" };

export function headDocument({ totalBytes, frames, xxh3, md5, direction, extensions }: Head): JsonObject {
  const announced = { method: "head", total_len: totalBytes, frames, xxh3_64: xxh3 };
  return { ...announced, ...(md5 !== undefined && { md5 }), direction, ...extensions };
}

export function tailDocument({ frames, xxh3 }: Tail): JsonObject {
  return { method: "tail", frames, ...(xxh3 !== undefined && { xxh3_64: xxh3 }) };
}

export function parityDocument({ first, count, index }: Omit<Parity, "shard">): JsonObject {
  return { method: "fec", first, count, index };
}

export function nackDocument(missing: readonly Range[]): JsonObject {
  return { method: "nack", missing };
}

export function ackDocument(): JsonObject {
  return { method: "ack" };
}

/**
 * Parses a Sync's stream control message; `undefined` for any other document. Unknown fields are ignored.
 * @throws StreamError `bad-control`
 */
export function readControl(document: JsonObject, attachments: readonly Slice[]): StreamControl | undefined {
  switch (document.method) {
    case "head":
      return { kind: "head", head: readHead(document) };
    case "tail": {
      const frames = count(document, "frames");
      const hash = document.xxh3_64 !== undefined && { xxh3: readHash(document, "xxh3_64", 16) };
      return { kind: "tail", tail: { frames, ...hash } };
    }
    case "fec": {
      if (attachments.length !== 1) throw controlError("shard", attachments.length);
      const [first, frames, index] = ["first", "count", "index"].map((name) => count(document, name));
      return { kind: "parity", parity: { first, count: frames, index, shard: attachments[0].payload } };
    }
    case "nack":
      return { kind: "nack", missing: readRanges(document.missing) };
    case "ack":
      return { kind: "ack" };
    default:
      return undefined;
  }
}

function readHead(document: JsonObject): Head {
  const { direction } = document;
  if (direction !== "initiator" && direction !== "responder") throw controlError("direction", direction);
  const extensions = Object.entries(document).filter(([name]) => name.startsWith("x-"));
  return {
    totalBytes: count(document, "total_len"),
    frames: count(document, "frames"),
    xxh3: readHash(document, "xxh3_64", 16),
    ...(document.md5 !== undefined && { md5: readHash(document, "md5", 32) }),
    direction,
    ...(extensions.length > 0 && { extensions: Object.fromEntries(extensions) }),
  };
}

function count(document: JsonObject, name: string): number {
  const value = document[name];
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= 0) return value;
  throw controlError(name, value);
}

function readHash(document: JsonObject, name: string, digits: number): string {
  const value = document[name];
  if (typeof value === "string" && value.length === digits && /^[0-9a-f]*$/.test(value)) return value;
  throw controlError(name, value);
}

function readRanges(value: unknown): readonly Range[] {
  if (!Array.isArray(value)) throw controlError("missing", value);
  for (const range of value) if (!isRange(range)) throw controlError("missing", range);
  return value;
}

function controlError(name: string, value: unknown): StreamError {
  return new StreamError("bad-control", `A control frame's ${name} is ${JSON.stringify(value)}.`);
}
