/** JSON documents as I8 slices, used in Sync frames and Critique explanations. */
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { catchExpected } from "../../../../models/base/codec-errors.ts";
import { FrameError } from "./frame-error.ts";
import { DTYPE, type Slice } from "./frame-format.ts";
import { byteSlice } from "./tensor.ts";

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [name: string]: Json;
}

/**
 * Encodes a document.
 * @throws FrameError `bad-message` for a lone surrogate, which UTF-8 cannot encode
 */
export function jsonSlice(document: JsonObject): Slice {
  const text = JSON.stringify(document);
  if (!text.isWellFormed())
    throw new FrameError("bad-message", { found: "half a surrogate pair", expected: "well-formed text" });
  return byteSlice(utf8ToBytes(text));
}

/** Our choice: nesting limit, far above actual use, against stack overflow. */
export const JSON_DEPTH_MAX = 64;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;

/** Checks the nesting depth bytewise, which is safe in UTF-8. */
function isShallow(text: Uint8Array): boolean {
  let depth = 0;
  let inString = false;
  for (let at = 0; at < text.length; at++) {
    const byte = text[at];
    if (byte === QUOTE) inString = !inString;
    else if (inString) at += byte === BACKSLASH ? 1 : 0;
    // [ and { are 0x5b and 0x7b; ] and } are 0x5d and 0x7d.
    else if ((byte | 0x20) === 0x7b) depth++;
    else if ((byte | 0x20) === 0x7d) depth--;
    if (depth > JSON_DEPTH_MAX) return false;
  }
  return true;
}

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Parses a slice as a JSON object; `undefined` if it is not one or is deeper than {@link JSON_DEPTH_MAX}. */
export function tryReadJson({ dtype, payload }: Slice): JsonObject | undefined {
  if (dtype !== DTYPE.i8 || !isShallow(payload)) return undefined;
  const document: unknown = catchExpected([SyntaxError, TypeError], () => JSON.parse(utf8.decode(payload)));
  const isObject = typeof document === "object" && document !== null && !Array.isArray(document);
  return isObject ? (document as JsonObject) : undefined;
}

/**
 * Parses a slice as a JSON object.
 * @throws FrameError `bad-message`
 */
export function readJson(slice: Slice): JsonObject {
  const document = tryReadJson(slice);
  if (document !== undefined) return document;
  throw new FrameError("bad-message", {
    found: `${slice.payload.length} bytes of dtype ${slice.dtype}`,
    expected: "a JSON object in UTF-8 as I8",
  });
}
