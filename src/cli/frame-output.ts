/** Formats V-Frames as JSON, as text, or as an annotated hex dump. */
import { createHash } from "node:crypto";
import { decodeFrame } from "../../sim/protocol/resonance/vframe/decode.ts";
import type { Opener } from "../../sim/protocol/resonance/vframe/encryption.ts";
import { FrameError } from "../../sim/protocol/resonance/vframe/frame-error.ts";
import type { DecodedFrame, Slice } from "../../sim/protocol/resonance/vframe/frame-format.ts";
import {
  CRC_BYTES,
  DIMENSION_BYTES,
  DTYPE_NAMES,
  FLAG,
  HEADER_OFFSET,
  headerBytes,
  isDtype,
  MODALITY_NAMES,
  SLICE_HEAD_BYTES,
  SLICE_LEN_BYTES,
  TYPE_NAMES,
} from "../../sim/protocol/resonance/vframe/frame-format.ts";

/** 64-bit numbers are decimal strings, since JSON numbers are doubles. */
export interface FrameDocument {
  readonly version: number;
  readonly type: number;
  readonly typeName: string;
  readonly flags: number;
  readonly flagNames: readonly string[];
  readonly streamId: number;
  readonly frameSeq: string;
  readonly numSlices: string;
  readonly sliceLen: readonly number[];
  readonly spaceHash32: number;
  readonly modality: number;
  readonly modalityName: string;
  readonly slices: readonly SliceDocument[];
  readonly crc32: number;
  readonly warnings: readonly string[];
}

export interface SliceDocument {
  readonly dtype: number;
  readonly dtypeName: string;
  readonly shape: readonly number[];
  /** Length of the payload. */
  readonly bytes: number;
  /** Of the payload. */
  readonly sha256: string;
  /** The payload. */
  readonly base64?: string;
}

export const FLAG_BITS: { readonly [name: string]: number } = {
  ZSTD: FLAG.zstd,
  XCHACHA: FLAG.xchacha,
  STRONG_TAIL: FLAG.strongTail,
};

export function flagNames(flags: number): readonly string[] {
  return Object.keys(FLAG_BITS).filter((name) => (flags & FLAG_BITS[name]) !== 0);
}

/**
 * Converts a decoded frame to JSON.
 * @param withData include the payloads
 */
export function decodedDocument(frame: DecodedFrame, withData: boolean): FrameDocument {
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

function sliceDocument({ dtype, shape, payload }: Slice, withData: boolean): SliceDocument {
  return {
    dtype,
    dtypeName: DTYPE_NAMES[dtype],
    shape,
    bytes: payload.length,
    sha256: createHash("sha256").update(payload).digest("hex"),
    ...(withData && { base64: Buffer.from(payload).toString("base64") }),
  };
}

/** Formats a decoded frame as text. */
export function decodedText(document: FrameDocument): string {
  const { typeName, modalityName, streamId, frameSeq, flagNames, spaceHash32, slices, crc32 } = document;
  const flags = flagNames.length === 0 ? "no flags" : flagNames.join(" + ");
  const lines = slices.map(
    ({ dtypeName, shape, bytes, sha256 }, n) =>
      `  slice ${n}: ${dtypeName} [${shape.join(", ")}], ${bytes} bytes, SHA-256 ${sha256.slice(0, 16)}…`,
  );
  const head = `${typeName} (${modalityName}), stream ${streamId}, frame ${frameSeq}, ${flags}`;
  return `${[head, `  space ${hex32(spaceHash32)}, CRC-32 ${hex32(crc32)}`, ...lines].join("\n")}\n`;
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

interface Field {
  readonly name: string;
  readonly length: number;
  readonly meaning?: (view: DataView, offset: number) => string;
}

export interface FrameDump {
  readonly text: string;
  /** Why the frame is invalid. */
  readonly problem?: string;
}

/**
 * Dumps a frame's bytes.
 * @param opener decrypts a sealed body; without it the raw bytes are shown, which is not an error
 */
export function dumpFrame(bytes: Uint8Array, opener: Opener | undefined): FrameDump {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const lines = new DumpLines(bytes, view);
  lines.add(HEAD);
  const { count, isOpaque } = bodyLayout(view);
  lines.add(lengthFields(count));
  lines.add([
    { name: "space_hash32", length: 4, meaning: (v, at) => `0x${v.getUint32(at, true).toString(16).padStart(8, "0")}` },
    { name: "modality", length: 1, meaning: (v, at) => MODALITY_NAMES[v.getUint8(at)] ?? "unknown" },
  ]);
  const end = Math.max(0, bytes.length - CRC_BYTES);
  const lengths = Array.from({ length: count }, (_, n) => lengthAt(view, n));
  if (isOpaque) lines.addTo(end, [{ name: "body", length: end - headerBytes(count), meaning: () => "not plain" }]);
  else for (const [n, length] of lengths.entries()) addSlice(lines, view, end, n, length);
  lines.addTo(end, [{ name: "(not part of any slice)", length: end }]);
  lines.add([{ name: "crc32", length: CRC_BYTES, meaning: (v, at) => `0x${v.getUint32(at, true).toString(16)}` }]);
  return finishDump(lines, bytes, opener, isOpaque);
}

/** Appends the slices of a compressed or sealed body, and any problems. */
function finishDump(lines: DumpLines, bytes: Uint8Array, opener: Opener | undefined, isOpaque: boolean): FrameDump {
  try {
    const { slices, warnings } = decodeFrame(bytes, opener === undefined ? {} : { opener });
    const inside = isOpaque ? ["The body holds:", ...slices.map(sliceLine)] : [];
    return { text: lines.text([...inside, ...warnings.map((warning) => `Warning: ${warning}`)]) };
  } catch (error) {
    if (!(error instanceof FrameError)) throw error;
    if (error.fault === "no-key")
      return { text: lines.text(["The body is sealed: give --key and --salt to open it."]) };
    return { text: lines.text([]), problem: `This frame is invalid. ${error.message}` };
  }
}

function sliceLine({ dtype, shape, payload }: Slice): string {
  const first = Buffer.from(payload.subarray(0, SHOWN_BYTES)).toString("hex").replace(/../g, "$& ").trimEnd();
  return `  ${DTYPE_NAMES[dtype]} [${shape.join(", ")}], ${payload.length} bytes: ${first}${payload.length > SHOWN_BYTES ? " …" : ""}`;
}

const HEAD: readonly Field[] = [
  { name: "version", length: 1, meaning: (view, at) => String(view.getUint8(at)) },
  { name: "type", length: 1, meaning: (view, at) => TYPE_NAMES[view.getUint8(at)] ?? "unknown" },
  { name: "flags", length: 2, meaning: (view, at) => flagNames(view.getUint16(at, true)).join(" + ") || "none" },
  { name: "stream_id", length: 4, meaning: (view, at) => String(view.getUint32(at, true)) },
  { name: "frame_seq", length: 8, meaning: (view, at) => String(view.getBigUint64(at, true)) },
  { name: "num_slices", length: 8, meaning: (view, at) => String(view.getBigUint64(at, true)) },
];

/** How many slices to show, and whether the body is compressed or sealed. */
function bodyLayout(view: DataView): { readonly count: number; readonly isOpaque: boolean } {
  if (view.byteLength < HEADER_OFFSET.sliceLen) return { count: 0, isOpaque: false };
  const stated = view.getBigUint64(HEADER_OFFSET.numSlices, true);
  const count = stated > BigInt(SHOWN_SLICES) ? SHOWN_SLICES : Number(stated);
  const room = Math.floor((view.byteLength - HEADER_OFFSET.sliceLen) / SLICE_LEN_BYTES);
  const flags = view.getUint16(HEADER_OFFSET.flags, true);
  const body = headerBytes(Number(stated));
  // A body that is flagged as compressed but is not begins with a dtype.
  const isZstd = (flags & FLAG.zstd) !== 0 && body < view.byteLength && !isDtype(view.getUint8(body));
  return { count: Math.min(count, room), isOpaque: isZstd || (flags & FLAG.xchacha) !== 0 };
}

function lengthAt(view: DataView, n: number): number {
  return view.getUint32(HEADER_OFFSET.sliceLen + n * SLICE_LEN_BYTES, true);
}

function lengthFields(count: number): readonly Field[] {
  const meaning = (view: DataView, at: number) => `${view.getUint32(at, true)} bytes`;
  return Array.from({ length: count }, (_, n) => ({ name: `slice_len[${n}]`, length: SLICE_LEN_BYTES, meaning }));
}

function addSlice(lines: DumpLines, view: DataView, end: number, n: number, length: number): void {
  const rank = lines.at + 1 < end ? view.getUint8(lines.at + 1) : 0;
  const dimensions = Array.from({ length: rank }, (_, d) => ({
    name: `slice ${n} shape[${d}]`,
    length: DIMENSION_BYTES,
    meaning: (v: DataView, at: number) => String(v.getUint32(at, true)),
  }));
  lines.addTo(end, [
    { name: `slice ${n} dtype`, length: 1, meaning: (v, at) => dtypeName(v.getUint8(at)) },
    { name: `slice ${n} rank`, length: SLICE_HEAD_BYTES - 1, meaning: (v, at) => String(v.getUint8(at)) },
    ...dimensions,
    { name: `slice ${n} payload`, length, meaning: () => `${length} bytes` },
  ]);
}

function dtypeName(dtype: number): string {
  return isDtype(dtype) ? DTYPE_NAMES[dtype] : "unknown";
}

/** Accumulates one line per field. */
class DumpLines {
  /** Offset of the next field. */
  at = 0;
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #lines: string[] = [];

  constructor(bytes: Uint8Array, view: DataView) {
    this.#bytes = bytes;
    this.#view = view;
  }

  add(fields: readonly Field[]): void {
    this.addTo(this.#bytes.length, fields);
  }

  /** Adds fields up to `end`. A truncated field is marked, and later ones are omitted. */
  addTo(end: number, fields: readonly Field[]): void {
    for (const { name, length, meaning } of fields) {
      const found = Math.min(length, end - this.at);
      if (found <= 0) continue;
      const whole = found === length || meaning === undefined;
      const said = whole ? (meaning?.(this.#view, this.at) ?? "") : `truncated: ${found} of ${length} bytes`;
      const shown = this.#bytes.subarray(this.at, this.at + Math.min(found, SHOWN_BYTES));
      const hex = Buffer.from(shown).toString("hex").replace(/../g, "$& ");
      const line = `${String(this.at).padStart(5)}  ${hex.padEnd(HEX_COLUMNS)} ${name.padEnd(16)} ${said}`;
      this.#lines.push(line.trimEnd());
      this.at += found;
    }
  }

  text(more: readonly string[]): string {
    return `${[...this.#lines, ...more].join("\n")}\n`;
  }
}
