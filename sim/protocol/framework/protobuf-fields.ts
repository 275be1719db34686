/**
 * Field-level protobuf helpers over protobufjs's reader and writer, with a single error type and no run-time code generation.
 * Wire format: https://protobuf.dev/programming-guides/encoding/
 */
import protobuf from "protobufjs/minimal.js";
import { EVENT_BYTES_MAX, EventError } from "./event-error.ts";

export const VARINT = 0;
export const LENGTH_DELIMITED = 2;
export const FIXED_32 = 5;

const UINT32_MAX = 4_294_967_295;

export type Reader = protobuf.Reader;
export type Writer = protobuf.Writer;

/** The tag that begins a field. */
export function fieldTag(field: number, wireType: number): number {
  return field * 8 + wireType;
}

/** A signed 64-bit integer as a number. @throws EventError `out-of-range` where a double cannot hold it exactly */
export function readInt64(reader: Reader): number {
  // Declared as an empty type; a Long where the `long` package is there, else a plain number.
  const value = reader.int64() as unknown as number | { toNumber(): number };
  return requireSafeInteger(typeof value === "number" ? value : value.toNumber());
}

/** @throws EventError `out-of-range` unless a double holds the integer exactly */
export function requireSafeInteger(integer: number): number {
  if (!Number.isSafeInteger(integer)) throw new EventError("out-of-range", `${integer} is not an exact integer.`);
  return integer;
}

/** @throws EventError `out-of-range` unless 32 bits hold the count */
export function requireUint32(count: number): number {
  if (!(Number.isInteger(count) && count >= 0 && count <= UINT32_MAX))
    throw new EventError("out-of-range", `${count} is not a 32-bit count.`);
  return count;
}

/** @throws EventError `malformed` for a lone surrogate, which UTF-8 cannot encode */
export function requireWellFormed(text: string): string {
  if (!text.isWellFormed()) throw new EventError("malformed", "A string has an unpaired surrogate.");
  return text;
}

/** Reusable writer; unset during a write, so that a failed one is discarded. */
let idleWriter: Writer | undefined;

/**
 * Runs `write` and returns the bytes in a new array.
 * @throws EventError `too-long`
 */
export function writeMessage(write: (writer: Writer) => void): Uint8Array {
  const writer = idleWriter?.reset() ?? protobuf.Writer.create();
  idleWriter = undefined;
  write(writer);
  if (writer.pos > EVENT_BYTES_MAX) throw tooLong(writer.pos);
  // `finish` would return a view into a shared pool.
  const bytes = writer.finishInto(new Uint8Array(writer.pos));
  idleWriter = writer;
  return bytes;
}

/**
 * Passes each field to `read`, which returns false for unknown ones; those are skipped.
 * @throws EventError and nothing else: `too-long`, `malformed`, or one thrown by `read`
 */
export function readFields(bytes: Uint8Array, read: (tag: number, reader: Reader) => boolean): void {
  if (bytes.length > EVENT_BYTES_MAX) throw tooLong(bytes.length);
  try {
    const reader = new protobuf.Reader(bytes);
    while (reader.pos < reader.len) {
      const tag = reader.tag();
      if (!read(tag, reader)) reader.skipType(tag & 7, 0, tag >>> 3);
    }
  } catch (cause) {
    if (cause instanceof EventError) throw cause;
    throw new EventError("malformed", `Not a protobuf message: ${cause instanceof Error ? cause.message : cause}.`);
  }
}

function tooLong(length: number): EventError {
  return new EventError("too-long", `${length} bytes exceed the limit of ${EVENT_BYTES_MAX}.`);
}
