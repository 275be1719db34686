/** Input of `resonance frame`: frames and JSON descriptions from files or stdin, and sealing keys from the command line. */
import { createReadStream, rmSync, writeFileSync } from "node:fs";
import { distance } from "fastest-levenshtein";
import type { SealedSession } from "../../../sim/protocol/resonance/vframe/encryption.ts";
import type { Dtype, Frame, Slice } from "../../../sim/protocol/resonance/vframe/frame-format.ts";
import {
  DTYPE,
  DTYPE_NAMES,
  FLAG,
  FRAME_BYTES_MAX,
  MODALITY_NAMES,
  TYPE_NAMES,
} from "../../../sim/protocol/resonance/vframe/frame-format.ts";
import type { JsonObject } from "../../../sim/protocol/resonance/vframe/json-slice.ts";
import { jsonSlice } from "../../../sim/protocol/resonance/vframe/json-slice.ts";
import { f16Slice, i8Slice, q4Slice, sparseSlice } from "../../../sim/protocol/resonance/vframe/tensor.ts";
import { decodeText } from "../../platform/node/file-text.ts";
import { systemReason } from "../../platform/node/system-reason.ts";
import { InputError } from "../../run/input-error.ts";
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
  return decodeText(Buffer.from(bytes));
}

/**
 * Writes a file that must not exist yet; a failure leaves no file.
 * @throws InputError
 */
export function writeNewFile(path: string, content: string | Uint8Array): void {
  try {
    writeFileSync(path, content, { flag: "wx" });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EEXIST") throw new InputError(`${path} exists already; give --out a new name.`);
    if (code === "ENOSPC" || code === "EFBIG") rmSync(path, { force: true });
    throw new InputError(`${path} could not be written: ${systemReason(error)}.`);
  }
}

/** Reads at most `bytesMax` bytes, so that an endless input ends. */
async function inputBytes(path: string, bytesMax: number): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [];
  let length = 0;
  try {
    for await (const piece of path === "-" ? process.stdin : createReadStream(path)) {
      pieces.push(piece);
      length += piece.length;
      if (length >= bytesMax) break;
    }
  } catch (error) {
    throw new InputError(`${inputName(path)} could not be read: ${systemReason(error)}.`);
  }
  return new Uint8Array(Buffer.concat(pieces)).subarray(0, bytesMax);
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
    throw new InputError(`--direction is initiator or responder, not ${JSON.stringify(direction)}.`);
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
  const wrong = /[^0-9a-f]/i.exec(digits);
  if (wrong !== null) throw new InputError(`${what} is not hexadecimal: it contains ${JSON.stringify(wrong[0])}.`);
  if (digits.length % 2 === 1)
    throw new InputError(`${what} has ${digits.length} hexadecimal digits; a byte has two of them.`);
  return new Uint8Array(Buffer.from(digits, "hex"));
}

// A frame read from JSON, such as `frame decode --data` prints.

export interface FrameDescription {
  readonly frame: Frame;
  readonly zstd: boolean;
}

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
export function parseFrameDescription(text: string, hasKey: boolean): FrameDescription {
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

function parseSlice(given: unknown, path: string): Slice {
  const fields = requireObject(given, path, SLICE_FIELDS);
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
  const [name, given] = text !== undefined ? ["text", text] : hex !== undefined ? ["hex", hex] : ["base64", base64];
  if (typeof given !== "string") throw fieldError(`${path}.${name}`, given, "a string");
  if (name === "text") return new TextEncoder().encode(given);
  if (name === "hex") return hexBytes(given, `${path}.hex`);
  const bytes = Buffer.from(given, "base64");
  // Node skips invalid base64, so check the round trip.
  if (bytes.toString("base64").replace(/=+$/, "") !== given.replace(/=+$/, ""))
    throw fieldError(`${path}.base64`, given, "base64");
  return new Uint8Array(bytes);
}

function parseDtype(given: unknown, path: string): Dtype {
  const found = Object.entries(DTYPE_NAMES).find(([number, name]) => given === Number(number) || given === name);
  if (found === undefined) throw fieldError(`${path}.dtype`, given, "F16 (1), I8 (2), Q4 (3) or SparseCoo (16)");
  return Number(found[0]) as Dtype;
}

function parseShape(given: unknown, path: string): readonly number[] {
  if (!Array.isArray(given)) throw fieldError(`${path}.shape`, given, "a list of dimensions");
  return given.map((dimension, n) => parseUint32(dimension, `${path}.shape[${n}]`));
}

function parseFlags(given: unknown): number {
  if (given === undefined) return 0;
  if (typeof given === "number" && Number.isInteger(given) && given >= 0 && given < 8) return given;
  const isList =
    Array.isArray(given) && given.every((name) => typeof name === "string" && Object.hasOwn(FLAG_BITS, name));
  if (!isList) throw fieldError("flags", given, `a number below 8, or a list of ${Object.keys(FLAG_BITS).join(", ")}`);
  return given.reduce((flags: number, name: string) => flags | FLAG_BITS[name], 0);
}

/** Accepts a name or its number. */
function parseEnum(given: unknown, names: readonly string[], path: string): number {
  const number = typeof given === "string" ? names.indexOf(given) : given;
  if (typeof number === "number" && names[number] !== undefined) return number;
  throw fieldError(path, given, names.map((name, n) => `${name} (${n})`).join(", "));
}

function parseFrameSeq(given: unknown): bigint {
  if (typeof given === "string" && /^\d{1,20}$/.test(given)) return BigInt(given);
  if (typeof given === "number" && Number.isSafeInteger(given) && given >= 0) return BigInt(given);
  throw fieldError("frameSeq", given, "a whole number; one above 2^53 as a string");
}

function parseUint32(given: unknown, path: string): number {
  if (typeof given === "number" && Number.isInteger(given) && given >= 0 && given < 2 ** 32) return given;
  throw fieldError(path, given, "a whole number of 32 bits");
}

/** @param known the permitted fields; default: any */
function requireObject(given: unknown, path: string, known?: readonly string[]): Fields {
  if (typeof given !== "object" || given === null || Array.isArray(given)) throw fieldError(path, given, "an object");
  const unknown = known && Object.keys(given).find((name) => !known.includes(name));
  if (unknown === undefined) return given as Fields;
  const [nearest] = known!.toSorted((a, b) => distance(unknown, a) - distance(unknown, b));
  throw new InputError(`${path} has an unknown field ${JSON.stringify(unknown)}; did you mean ${nearest}?`);
}

function fieldError(path: string, found: unknown, expected: string) {
  const shown = JSON.stringify(found) ?? String(found);
  return new InputError(`${path} is ${shown.length > 60 ? `${shown.slice(0, 60)}…` : shown}; expected ${expected}.`);
}
