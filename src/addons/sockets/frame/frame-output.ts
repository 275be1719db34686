/** Formats V-Frames as JSON, as text, or as an annotated hex dump. */

import { hash } from "node:crypto";
import { type Answer, createAnswer, listing } from "../../../../reports/answer/answer.ts";
import { decodeFrame } from "../../../../sim/protocol/resonance/v-frames/decode.ts";
import type { Opener } from "../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { FrameError } from "../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import {
  CRC_BYTES,
  type DecodedFrame,
  DIMENSION_BYTES,
  DTYPE_NAMES,
  FLAG,
  HEADER_OFFSET,
  headerBytes,
  isDtype,
  MODALITY_NAMES,
  SLICE_HEAD_BYTES,
  SLICE_LEN_BYTES,
  type Slice,
  TYPE_NAMES,
} from "../../../../sim/protocol/resonance/v-frames/frame-format.ts";

export const FLAG_BITS: { readonly [name: string]: number } = {
  ZSTD: FLAG.zstd,
  XCHACHA: FLAG.xchacha,
  STRONG_TAIL: FLAG.strongTail,
};

function flagNames(flags: number): readonly string[] {
  return Object.keys(FLAG_BITS).filter((name) => (flags & FLAG_BITS[name]) !== 0);
}

/**
 * Converts a decoded frame to JSON. 64-bit numbers are decimal strings, since JSON numbers are doubles.
 * @param withData include the payloads
 */
export function decodedDocument(frame: DecodedFrame, withData: boolean) {
  const { version, flags, sliceLengths, crc32 } = frame.header;
  return {
    version,
    type: frame.type,
    typeName: TYPE_NAMES[frame.type],
    flags,
    flagNames: flagNames(flags),
    streamId: frame.streamId,
    frameSeq: String(frame.frameSeq),
    numSlices: String(frame.slices.length),
    sliceLen: sliceLengths,
    spaceHash32: frame.spaceHash32,
    modality: frame.modality,
    modalityName: MODALITY_NAMES[frame.modality],
    slices: frame.slices.map((slice) => sliceDocument(slice, withData)),
    crc32,
    warnings: frame.warnings,
  };
}

function sliceDocument({ dtype, shape, payload }: Slice, withData: boolean) {
  return {
    dtype,
    dtypeName: DTYPE_NAMES[dtype],
    shape,
    bytes: payload.length,
    sha256: hash("sha256", payload),
    ...(withData && { base64: Buffer.from(payload).toString("base64") }),
  };
}

/** Summarises a decoded frame. */
export function decodedAnswer(document: ReturnType<typeof decodedDocument>): Answer {
  const { typeName, modalityName, streamId, frameSeq, flagNames, spaceHash32, slices, crc32 } = document;
  const flags = flagNames.length === 0 ? "no flags" : flagNames.join(" + ");
  const lines = slices.map(
    ({ dtypeName, shape, bytes, sha256 }, n) =>
      `slice ${n}: ${dtypeName} [${shape.join(", ")}], ${bytes} bytes, SHA-256 ${sha256.slice(0, 16)}…`,
  );
  const head = `${typeName} (${modalityName}), stream ${streamId}, frame ${frameSeq}, ${flags}`;
  return createAnswer({
    sections: [listing("frame", head, [`space ${hex32(spaceHash32)}, CRC-32 ${hex32(crc32)}`, ...lines])],
  });
}

function hex32(value: number): string {
  return `0x${value.toString(16).padStart(8, "0")}`;
}

// Field-by-field hex dump, which also works on damaged frames.

/** Maximum bytes shown per field. */
const SHOWN_BYTES = 16;
const HEX_COLUMNS = 3 * SHOWN_BYTES;
/** Maximum slices shown individually. */
const SHOWN_SLICES = 64;

/** A field of a dump. */
interface DumpedField {
  readonly offset: number;
  /** The bytes present, which are fewer than expected in a truncated field. */
  readonly length: number;
  /** The first bytes. */
  readonly hex: string;
  readonly name: string;
  readonly meaning: string;
}

export interface FrameDump {
  readonly fields: readonly DumpedField[];
  /** The slices of a compressed or sealed body, and warnings. */
  readonly notes: readonly string[];
  /** Why the frame is invalid. */
  readonly problem: string | null;
}

/**
 * Dumps a frame's bytes.
 * @param opener decrypts a sealed body; without it the raw bytes are shown, which is not an error
 */
export function dumpFrame(bytes: Uint8Array, opener: Opener | undefined): FrameDump {
  const { fields, isOpaque } = splitFields(bytes);
  try {
    const { slices, warnings } = decodeFrame(bytes, opener === undefined ? {} : { opener });
    const inside = isOpaque ? ["The body holds:", ...slices.map(sliceLine)] : [];
    return { fields, notes: [...inside, ...warnings.map((warning) => `Warning: ${warning}`)], problem: null };
  } catch (error) {
    if (!(error instanceof FrameError)) throw error;
    if (error.fault !== "no-key") return { fields, notes: [], problem: error.message };
    return { fields, notes: ["The body is sealed: give --key and --salt to open it."], problem: null };
  }
}

/** A dump with one line per field. */
export function dumpAnswer({ fields, notes }: FrameDump): Answer {
  const lines = fields.map(({ offset, hex, name, meaning }) =>
    `${String(offset).padStart(5)}  ${spaced(hex).padEnd(HEX_COLUMNS)} ${name.padEnd(16)} ${meaning}`.trimEnd(),
  );
  return createAnswer({ sections: [listing("fields", "", [...lines, ...notes])] });
}

function splitFields(bytes: Uint8Array): { readonly fields: readonly DumpedField[]; readonly isOpaque: boolean } {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const fields: DumpedField[] = [];
  let offset = 0;
  let end = bytes.length;
  /** Adds the next field, as far as it lies before `end`. `describe` reads at `offset`. */
  const add = (name: string, expected: number, describe?: () => string | number | bigint): void => {
    const length = Math.min(expected, end - offset);
    if (length <= 0) return;
    const isTruncated = length < expected && describe !== undefined;
    const meaning = isTruncated ? `truncated: ${length} of ${expected} bytes` : String(describe?.() ?? "");
    fields.push({ offset, length, hex: firstHex(bytes.subarray(offset, offset + length)), name, meaning });
    offset += length;
  };
  const u8 = () => view.getUint8(offset);
  const u32 = () => view.getUint32(offset, true);
  const u64 = () => view.getBigUint64(offset, true);
  add("version", 1, u8);
  add("type", 1, () => TYPE_NAMES[u8()] ?? "unknown");
  add("flags", 2, () => flagNames(view.getUint16(offset, true)).join(" + ") || "none");
  add("stream_id", 4, u32);
  add("frame_seq", 8, u64);
  add("num_slices", 8, u64);
  const { count, isOpaque } = bodyLayout(view);
  for (let n = 0; n < count; n++) add(`slice_len[${n}]`, SLICE_LEN_BYTES, () => `${u32()} bytes`);
  add("space_hash32", 4, () => hex32(u32()));
  add("modality", 1, () => MODALITY_NAMES[u8()] ?? "unknown");
  end = Math.max(0, bytes.length - CRC_BYTES);
  if (isOpaque) add("body", end - headerBytes(count), () => "compressed or sealed");
  for (let n = 0; n < count && !isOpaque; n++) {
    const rank = offset + 1 < end ? view.getUint8(offset + 1) : 0;
    const length = view.getUint32(HEADER_OFFSET.sliceLen + n * SLICE_LEN_BYTES, true);
    add(`slice ${n} dtype`, 1, () => DTYPE_NAMES[u8() as Slice["dtype"]] ?? "unknown");
    add(`slice ${n} rank`, SLICE_HEAD_BYTES - 1, u8);
    for (let d = 0; d < rank; d++) add(`slice ${n} shape[${d}]`, DIMENSION_BYTES, u32);
    add(`slice ${n} payload`, length, () => `${length} bytes`);
  }
  add("(not part of any slice)", end);
  end = bytes.length;
  add("crc32", CRC_BYTES, () => hex32(u32()));
  return { fields, isOpaque };
}

/** How many slices to show, and whether the body is compressed or sealed. */
function bodyLayout(view: DataView): { readonly count: number; readonly isOpaque: boolean } {
  if (view.byteLength < HEADER_OFFSET.sliceLen) return { count: 0, isOpaque: false };
  const declared = view.getBigUint64(HEADER_OFFSET.numSlices, true);
  const count = declared > BigInt(SHOWN_SLICES) ? SHOWN_SLICES : Number(declared);
  const maxCount = Math.floor((view.byteLength - HEADER_OFFSET.sliceLen) / SLICE_LEN_BYTES);
  const flags = view.getUint16(HEADER_OFFSET.flags, true);
  const body = headerBytes(Number(declared));
  // A body that is flagged as compressed but is not begins with a dtype.
  const isZstd = (flags & FLAG.zstd) !== 0 && body < view.byteLength && !isDtype(view.getUint8(body));
  return { count: Math.min(count, maxCount), isOpaque: isZstd || (flags & FLAG.xchacha) !== 0 };
}

function sliceLine({ dtype, shape, payload }: Slice): string {
  return `  ${DTYPE_NAMES[dtype]} [${shape.join(", ")}], ${payload.length} bytes: ${spaced(firstHex(payload))}${payload.length > SHOWN_BYTES ? " …" : ""}`;
}

function firstHex(bytes: Uint8Array): string {
  return Buffer.from(bytes.subarray(0, SHOWN_BYTES)).toString("hex");
}

function spaced(hex: string): string {
  return hex.replace(/..(?!$)/g, "$& ");
}
