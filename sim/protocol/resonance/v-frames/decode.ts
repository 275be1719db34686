/** V-Frame decoder. The slices of an uncompressed, unencrypted frame are views of its bytes. */
import { crc32 } from "node:zlib";
import type { Opener } from "./encryption.ts";
import { FrameError, formatHex } from "./frame-error.ts";
import {
  CRC_BYTES,
  type DecodedFrame,
  DIMENSION_BYTES,
  FLAG,
  FLAGS_KNOWN,
  FRAME_BYTES_MAX,
  FRAME_BYTES_MIN,
  type FrameHeader,
  HEADER_OFFSET,
  headerBytes,
  isDtype,
  isFrameType,
  isModality,
  RANK_MAX,
  SLICE_HEAD_BYTES,
  SLICE_LEN_BYTES,
  type Slice,
  TYPE,
  VERSION,
} from "./frame-format.ts";
import { requirePayload } from "./tensor.ts";
import { beginsAsZstd, decompress } from "./zstd.ts";

/**
 * Parses and validates a frame's header and CRC, without reading the body.
 * @throws FrameError `too-long`, `too-short`, `bad-version`, `bad-crc`, `unknown-type`, `unknown-flags` or `unknown-modality`
 */
export function readHeader(bytes: Uint8Array): FrameHeader {
  if (bytes.length > FRAME_BYTES_MAX)
    throw new FrameError("too-long", { found: `${bytes.length} bytes`, expected: `at most ${FRAME_BYTES_MAX}` });
  if (bytes.length < FRAME_BYTES_MIN) {
    const found = `${bytes.length} bytes`;
    throw new FrameError("too-short", { offset: bytes.length, found, expected: `at least ${FRAME_BYTES_MIN}` });
  }
  const version = bytes[HEADER_OFFSET.version];
  if (version !== VERSION)
    throw new FrameError("bad-version", {
      offset: HEADER_OFFSET.version,
      found: `version ${version}`,
      expected: `${VERSION}`,
    });
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const crc = requireCrc(bytes, view);
  const type = bytes[HEADER_OFFSET.type];
  if (!isFrameType(type))
    throw new FrameError("unknown-type", { offset: HEADER_OFFSET.type, found: `${type}`, expected: "0 to 4" });
  const flags = view.getUint16(HEADER_OFFSET.flags, true);
  if ((flags & ~FLAGS_KNOWN) !== 0)
    throw new FrameError("unknown-flags", {
      offset: HEADER_OFFSET.flags,
      found: formatHex(flags, 2),
      expected: "no bits but ZSTD (1), XCHACHA (2) and STRONG_TAIL (4)",
    });
  const slices = requireSliceCount(view);
  const bodyStart = headerBytes(slices);
  const modality = bytes[bodyStart - 1];
  if (!isModality(modality))
    throw new FrameError("unknown-modality", { offset: bodyStart - 1, found: `${modality}`, expected: "0 to 4" });
  const sliceLengths: number[] = [];
  for (let n = 0; n < slices; n++)
    sliceLengths.push(view.getUint32(HEADER_OFFSET.sliceLen + n * SLICE_LEN_BYTES, true));
  return {
    version,
    type,
    flags,
    streamId: view.getUint32(HEADER_OFFSET.streamId, true),
    frameSeq: view.getBigUint64(HEADER_OFFSET.frameSeq, true),
    sliceLengths,
    spaceHash32: view.getUint32(bodyStart - 5, true),
    modality,
    crc32: crc,
    bodyStart,
    bodyEnd: bytes.length - CRC_BYTES,
  };
}

function requireCrc(bytes: Uint8Array, view: DataView): number {
  const at = bytes.length - CRC_BYTES;
  const declared = view.getUint32(at, true);
  const computed = crc32(bytes.subarray(0, at));
  if (declared !== computed)
    throw new FrameError("bad-crc", {
      offset: at,
      found: formatHex(declared, 4),
      expected: formatHex(computed, 4),
      hint: "The frame was corrupted or truncated in transit.",
    });
  return declared;
}

/** The slice count, checked against the room for their lengths. */
function requireSliceCount(view: DataView): number {
  const declared = view.getBigUint64(HEADER_OFFSET.numSlices, true);
  const maxSlices = Math.floor((view.byteLength - FRAME_BYTES_MIN) / SLICE_LEN_BYTES);
  if (declared <= BigInt(maxSlices)) return Number(declared);
  throw new FrameError("too-short", {
    offset: HEADER_OFFSET.numSlices,
    found: `${declared} slices in ${view.byteLength} bytes`,
    expected: `at most ${maxSlices}`,
  });
}

export interface DecodeOptions {
  /** Decrypts sealed bodies. */
  readonly opener?: Opener;
  /** The receiver's embedding space. Frames of other spaces are rejected, except Sync frames, which must be able to report the mismatch. */
  readonly spaceHash32?: number;
}

/** Warning for an uncompressed body with the ZSTD flag, which the published sender produces and which is accepted. */
export const UNCOMPRESSED_WARNING = "The ZSTD flag is set, but the body is not compressed.";

/**
 * Decodes exactly one frame, whose bytes must not change afterwards.
 * @throws FrameError and nothing else
 */
export function decodeFrame(received: Uint8Array, options: DecodeOptions = {}): DecodedFrame {
  // Convert a Node Buffer, whose `slice` does not copy.
  const bytes = new Uint8Array(received.buffer, received.byteOffset, received.byteLength);
  const header = readHeader(bytes);
  const { type, streamId, frameSeq, spaceHash32, modality, flags } = header;
  if (options.spaceHash32 !== undefined && type !== TYPE.sync && spaceHash32 !== options.spaceHash32)
    throw new FrameError("space-mismatch", {
      offset: header.bodyStart - 5,
      found: formatHex(spaceHash32, 4),
      expected: formatHex(options.spaceHash32, 4),
      hint: "The sender uses a different embedding space; align the spaces first.",
    });
  const { slices, warnings } = readBody(bytes, header, options.opener);
  const strongTail = (flags & FLAG.strongTail) !== 0;
  return { type, streamId, frameSeq, spaceHash32, modality, strongTail, slices, header, warnings };
}

function readBody(
  bytes: Uint8Array,
  header: FrameHeader,
  opener: Opener | undefined,
): Pick<DecodedFrame, "slices" | "warnings"> {
  const { flags, bodyStart, bodyEnd, sliceLengths } = header;
  const isSealed = (flags & FLAG.xchacha) !== 0;
  const onWire = bytes.subarray(bodyStart, bodyEnd);
  if (isSealed && opener === undefined)
    throw new FrameError("no-key", { offset: bodyStart, found: "a sealed body", expected: "a decryption key" });
  const decrypted = isSealed ? opener!.open(header, bytes.subarray(0, bodyStart), onWire) : onWire;
  const start = isSealed ? undefined : bodyStart;
  if ((flags & FLAG.zstd) === 0) return { slices: readSlices(decrypted, sliceLengths, start), warnings: [] };
  if (beginsAsZstd(decrypted)) {
    const plain = decompress(decrypted, declaredBytesMax(sliceLengths), start);
    return { slices: readSlices(plain, sliceLengths, undefined), warnings: [] };
  }
  return { slices: readUncompressed(decrypted, sliceLengths, start), warnings: [UNCOMPRESSED_WARNING] };
}

/** The longest plain body with payloads of these lengths. */
function declaredBytesMax(lengths: readonly number[]): number {
  let bytes = 0;
  for (const length of lengths) bytes += SLICE_HEAD_BYTES + RANK_MAX * DIMENSION_BYTES + length;
  return Math.min(FRAME_BYTES_MAX, bytes);
}

function readUncompressed(body: Uint8Array, lengths: readonly number[], start: number | undefined): readonly Slice[] {
  try {
    return readSlices(body, lengths, start);
  } catch (cause) {
    throw new FrameError("bad-compression", {
      ...(start !== undefined && { offset: start }),
      found: "a body that does not begin with 28 b5 2f fd",
      expected: "a zstd frame, as the ZSTD flag is set",
      hint: `It is not a plain body either: ${(cause as FrameError).message}`,
    });
  }
}

/** @param start the body's offset in the frame; `undefined` after decryption or decompression */
function readSlices(body: Uint8Array, lengths: readonly number[], start: number | undefined): readonly Slice[] {
  const view = new DataView(body.buffer, body.byteOffset, body.byteLength);
  const locate = (position: number) =>
    start === undefined ? { offset: position, inBody: true } : { offset: start + position };
  const slices: Slice[] = [];
  let position = 0;
  const requireBytes = (bytes: number, what: string) => {
    if (bytes > body.length - position)
      throw new FrameError("too-short", {
        ...locate(position),
        found: `${body.length - position} bytes`,
        expected: `${bytes} of ${what} of slice ${slices.length}`,
      });
  };
  for (const length of lengths) {
    requireBytes(SLICE_HEAD_BYTES, "the dtype and the rank");
    const at = locate(position);
    const dtype = body[position];
    const rank = body[position + 1];
    if (!isDtype(dtype))
      throw new FrameError("unknown-dtype", { ...at, found: formatHex(dtype, 1), expected: "1, 2, 3 or 16" });
    if (rank === 0)
      throw new FrameError("bad-rank", { ...locate(position + 1), found: "0 dimensions", expected: "at least 1" });
    position += SLICE_HEAD_BYTES;
    requireBytes(rank * DIMENSION_BYTES, "the dimensions");
    const shape: number[] = [];
    for (let n = 0; n < rank; n++) shape.push(view.getUint32(position + n * DIMENSION_BYTES, true));
    position += rank * DIMENSION_BYTES;
    requireBytes(length, "the payload");
    const payload = body.subarray(position, position + length);
    requirePayload(dtype, shape, payload, at);
    slices.push({ dtype, shape, payload });
    position += length;
  }
  if (position < body.length)
    throw new FrameError("trailing-bytes", {
      ...locate(position),
      found: `${body.length - position} bytes after the last slice`,
      expected: "none",
    });
  return slices;
}
