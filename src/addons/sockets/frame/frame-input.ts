/** Input of `resonance frame`: frames and JSON descriptions from files or stdin, and sealing keys from the command line. */
import { createReadStream } from "node:fs";
import { distance } from "fastest-levenshtein";
import type { SealedSession } from "../../../../sim/protocol/resonance/v-frames/encryption.ts";
import {
  DTYPE,
  DTYPE_NAMES,
  type Dtype,
  FLAG,
  FRAME_BYTES_MAX,
  type Frame,
  MODALITY_NAMES,
  type Slice,
  TYPE_NAMES,
} from "../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { type JsonObject, jsonSlice } from "../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { f16Slice, i8Slice, q4Slice, sparseSlice } from "../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { decodeText } from "../../../platform/node/file-text.ts";
import { systemReason } from "../../../platform/node/system-reason.ts";
import { InputError } from "../../../run/input-error.ts";
import { FLAG_BITS } from "./frame-output.ts";

/** Larger than any frame's hex text or description. */
const INPUT_BYTES_MAX = 4_194_304;

/** Reads a frame, up to one byte past the maximum length, which suffices to reject it. */
export async function readFrameBytes(path: string, isHex: boolean): Promise<Uint8Array> {
  if (isHex) return hexBytes(await readInputText(path), inputName(path));
  return inputBytes(path, FRAME_BYTES_MAX + 1);
}

/**
 * Reads a text file or stdin.
 * @throws InputError if it is unreadable or too long
 */
export async function readInputText(path: string): Promise<string> {
  const bytes = await inputBytes(path, INPUT_BYTES_MAX + 1);
  if (bytes.length > INPUT_BYTES_MAX)
    throw new InputError(`${inputName(path)} is longer than ${INPUT_BYTES_MAX} bytes: no frame is that long.`);
  return decodeText(bytes);
}

/** Reads at most `bytesMax` bytes, so that an endless input ends. */
async function inputBytes(path: string, bytesMax: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  try {
    for await (const chunk of path === "-" ? process.stdin : createReadStream(path)) {
      chunks.push(chunk);
      length += chunk.length;
      if (length >= bytesMax) break;
    }
  } catch (error) {
    throw new InputError(`${inputName(path)} could not be read: ${systemReason(error)}.`);
  }
  return new Uint8Array(Buffer.concat(chunks)).subarray(0, bytesMax);
}

function inputName(path: string): string {
  return path === "-" ? "stdin" : path;
}

export interface SealingOptions {
  readonly key: string | undefined;
  readonly salt: string | undefined;
  readonly direction: string | undefined;
}

/**
 * The session of sealed frames; `undefined` if no key is given.
 * @throws InputError for invalid options
 */
export function parseSession({ key, salt, direction = "initiator" }: SealingOptions): SealedSession | undefined {
  if (direction !== "initiator" && direction !== "responder")
    throw new InputError(`--direction must be initiator or responder, not ${JSON.stringify(direction)}.`);
  if (key === undefined && salt === undefined) return undefined;
  if (key === undefined || salt === undefined) throw new InputError("--key and --salt must be given together.");
  return { key: hexBytes(key, "--key"), salt: hexBytes(salt, "--salt"), direction };
}

/**
 * Parses hex text, ignoring white space.
 * @param what names the text in errors
 * @throws InputError if it is not hex
 */
function hexBytes(text: string, what: string): Uint8Array {
  const digits = text.replace(/^\s*0x/i, "").replace(/\s+/g, "");
  const badChar = /[^0-9a-f]/i.exec(digits);
  if (badChar !== null) throw new InputError(`${what} is not hexadecimal: it contains ${JSON.stringify(badChar[0])}.`);
  if (digits.length % 2 === 1)
    throw new InputError(`${what} has ${digits.length} hexadecimal digits; each byte needs two.`);
  return new Uint8Array(Buffer.from(digits, "hex"));
}

// A frame read from JSON, such as `frame decode --data` prints.

type Fields = { readonly [name: string]: unknown };

/** Fields that decoding derives; they are recomputed here. */
const COMPUTED = ["version", "typeName", "flagNames", "numSlices", "sliceLen", "modalityName", "crc32", "warnings"];
const FRAME_FIELDS = ["type", "flags", "streamId", "frameSeq", "spaceHash32", "modality", "slices", ...COMPUTED];
const DATA = ["values", "json", "text", "hex", "base64"];
const SLICE_FIELDS = ["dtype", "shape", ...DATA, "dtypeName", "bytes", "sha256"];

/**
 * Parses a frame's JSON description.
 * @param hasKey whether a sealing key was given
 * @throws InputError, or FrameError for an invalid frame
 */
export function parseFrameDescription(
  text: string,
  hasKey: boolean,
): { readonly frame: Frame; readonly zstd: boolean } {
  const fields = requireObject(parseJson(text), "The description", FRAME_FIELDS);
  const flags = parseFlags(fields.flags);
  if (((flags & FLAG.xchacha) !== 0) !== hasKey)
    throw new InputError(
      hasKey ? "--key is given, but flags does not include XCHACHA." : "flags includes XCHACHA: give --key and --salt.",
    );
  if (fields.version !== undefined && fields.version !== 1) throw fieldError("version", fields.version, "1");
  const slices = fields.slices ?? [];
  if (!Array.isArray(slices)) throw fieldError("slices", slices, "a list");
  const frame: Frame = {
    type: parseEnum(fields.type ?? 0, TYPE_NAMES, "type") as Frame["type"],
    streamId: parseUint32(fields.streamId ?? 0, "streamId"),
    frameSeq: parseFrameSeq(fields.frameSeq ?? 0),
    spaceHash32: parseUint32(fields.spaceHash32 ?? 0, "spaceHash32"),
    modality: parseEnum(fields.modality ?? 0, MODALITY_NAMES, "modality") as Frame["modality"],
    strongTail: (flags & FLAG.strongTail) !== 0,
    slices: slices.map((slice, n) => parseSlice(slice, `slices[${n}]`)),
  };
  return { frame, zstd: (flags & FLAG.zstd) !== 0 };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new InputError(`The description is not JSON: ${(error as Error).message}.`);
  }
}

function parseSlice(input: unknown, path: string): Slice {
  const fields = requireObject(input, path, SLICE_FIELDS);
  const data = DATA.filter((name) => fields[name] !== undefined);
  if (data.length !== 1)
    throw new InputError(`${path} needs exactly one of ${DATA.join(", ")}; it has ${data.length}.`);
  if (fields.json !== undefined) return jsonSlice(requireObject(fields.json, `${path}.json`) as JsonObject);
  const dtype = parseDtype(fields.dtype ?? (fields.text === undefined ? DTYPE.f16 : DTYPE.i8), path);
  if (fields.values !== undefined) return valuesSlice(dtype, fields.values, fields.shape, path);
  const payload = parsePayload(fields, path);
  return { dtype, shape: parseShape(fields.shape ?? [payload.length], path), payload };
}

function valuesSlice(dtype: Dtype, values: unknown, shape: unknown, path: string): Slice {
  if (!Array.isArray(values) || !values.every((value) => typeof value === "number"))
    throw fieldError(`${path}.values`, values, "a list of numbers");
  const make = { [DTYPE.f16]: f16Slice, [DTYPE.i8]: i8Slice, [DTYPE.q4]: q4Slice, [DTYPE.sparseCoo]: sparseSlice };
  return make[dtype](values, parseShape(shape ?? [values.length], path));
}

function parsePayload({ text, hex, base64 }: Fields, path: string): Uint8Array {
  const [name, input] = text !== undefined ? ["text", text] : hex !== undefined ? ["hex", hex] : ["base64", base64];
  if (typeof input !== "string") throw fieldError(`${path}.${name}`, input, "a string");
  if (name === "text") return new TextEncoder().encode(input);
  if (name === "hex") return hexBytes(input, `${path}.hex`);
  const bytes = Buffer.from(input, "base64");
  // Node skips invalid base64, so check the round trip.
  if (bytes.toString("base64").replace(/=+$/, "") !== input.replace(/=+$/, ""))
    throw fieldError(`${path}.base64`, input, "base64");
  return new Uint8Array(bytes);
}

function parseDtype(input: unknown, path: string): Dtype {
  const match = Object.entries(DTYPE_NAMES).find(([number, name]) => input === Number(number) || input === name);
  if (match === undefined) throw fieldError(`${path}.dtype`, input, "F16 (1), I8 (2), Q4 (3) or SparseCoo (16)");
  return Number(match[0]) as Dtype;
}

function parseShape(input: unknown, path: string): readonly number[] {
  if (!Array.isArray(input)) throw fieldError(`${path}.shape`, input, "a list of dimensions");
  return input.map((dimension, n) => parseUint32(dimension, `${path}.shape[${n}]`));
}

function parseFlags(input: unknown): number {
  if (input === undefined) return 0;
  if (typeof input === "number" && Number.isInteger(input) && input >= 0 && input < 8) return input;
  const isList =
    Array.isArray(input) && input.every((name) => typeof name === "string" && Object.hasOwn(FLAG_BITS, name));
  if (!isList) throw fieldError("flags", input, `a number below 8, or a list of ${Object.keys(FLAG_BITS).join(", ")}`);
  return input.reduce((flags: number, name: string) => flags | FLAG_BITS[name], 0);
}

/** Accepts a name or its number. */
function parseEnum(input: unknown, names: readonly string[], path: string): number {
  const number = typeof input === "string" ? names.indexOf(input) : input;
  if (typeof number === "number" && names[number] !== undefined) return number;
  throw fieldError(path, input, names.map((name, n) => `${name} (${n})`).join(", "));
}

function parseFrameSeq(input: unknown): bigint {
  if (typeof input === "string" && /^\d{1,20}$/.test(input)) return BigInt(input);
  if (typeof input === "number" && Number.isSafeInteger(input) && input >= 0) return BigInt(input);
  throw fieldError("frameSeq", input, "a whole number, as a string if above 2^53");
}

function parseUint32(input: unknown, path: string): number {
  if (typeof input === "number" && Number.isInteger(input) && input >= 0 && input < 2 ** 32) return input;
  throw fieldError(path, input, "a whole number of 32 bits");
}

/** The permitted fields are optional; by default any field is accepted. */
function requireObject(input: unknown, path: string, allowed?: readonly string[]): Fields {
  if (typeof input !== "object" || input === null || Array.isArray(input)) throw fieldError(path, input, "an object");
  const unknown = allowed && Object.keys(input).find((name) => !allowed.includes(name));
  if (unknown === undefined) return input as Fields;
  const [nearest] = allowed!.toSorted((a, b) => distance(unknown, a) - distance(unknown, b));
  throw new InputError(`${path} has an unknown field ${JSON.stringify(unknown)}; did you mean ${nearest}?`);
}

function fieldError(path: string, value: unknown, expected: string) {
  const shown = JSON.stringify(value) ?? String(value);
  return new InputError(`${path} is ${shown.length > 60 ? `${shown.slice(0, 60)}…` : shown}; expected ${expected}.`);
}
