/**
 * zstd compression of V-Frame bodies. Node's decompressor ignores trailing bytes, and some versions accept truncated frames, so each frame
 * is first scanned (RFC 8878 §3.1.1) and must end exactly with the body.
 */
import { constants, zstdCompressSync, zstdDecompressSync } from "node:zlib";
import { FrameError } from "./frame-error.ts";

/** 28 B5 2F FD, as a little-endian number. */
const MAGIC = 0xfd2f_b528;
const MAGIC_BYTES = 4;
/** The zstd command line's default. */
const LEVEL = 3;
/** 8 MiB: the window that RFC 8878 §3.1.1.1.2 asks every decoder to support. */
const WINDOW_LOG_MAX = 23;
/** 128 KiB: no body needs a larger window, whatever it declares. */
const WINDOW_LOG_NEEDED = 17;
const WINDOW_LOG_BASE = 10;
const BLOCK_HEADER_BYTES = 3;
const BLOCK_BYTES_MAX = 131_072;
const BLOCK = { raw: 0, rle: 1, reserved: 3 } as const;
const CHECKSUM_BYTES = 4;

export function beginsAsZstd(bytes: Uint8Array): boolean {
  return bytes.length >= MAGIC_BYTES && viewOf(bytes).getUint32(0, true) === MAGIC;
}

/** Compresses to one zstd frame with a content size. The output is identical on all supported Node versions. */
export function compress(plain: Uint8Array): Uint8Array {
  return zstdCompressSync(plain, { params: { [constants.ZSTD_c_compressionLevel]: LEVEL } });
}

/**
 * Decompresses exactly one zstd frame.
 * @param bytesMax limit on the content
 * @param offset the frame's position, for errors; `undefined` in a sealed body
 * @throws FrameError `bad-compression` or `bomb`
 */
export function decompress(compressed: Uint8Array, bytesMax: number, offset: number | undefined): Uint8Array {
  const locate = (inner: number) => (offset === undefined ? {} : { offset: offset + inner });
  const { contentSize, windowAt } = scanFrame(compressed, locate);
  if (contentSize !== undefined && contentSize > bytesMax)
    throw bombError(`${contentSize} bytes declared`, bytesMax, locate(0));
  let plain: Uint8Array;
  try {
    plain = zstdDecompressSync(withSmallerWindow(compressed, windowAt), {
      // Node requires at least 1; empty content is checked below.
      maxOutputLength: Math.max(1, bytesMax),
      params: { [constants.ZSTD_d_windowLogMax]: WINDOW_LOG_NEEDED + 1 },
    });
  } catch (cause) {
    const { code, message } = cause as { code?: string; message: string };
    if (code === "ERR_BUFFER_TOO_LARGE") throw bombError("more", bytesMax, locate(0));
    throw compressionError(`data that zstd rejects (${code ?? message})`, "a valid zstd frame", locate(0));
  }
  if (plain.length > bytesMax) throw bombError(`${plain.length} bytes`, bytesMax, locate(0));
  if (contentSize !== undefined && plain.length !== contentSize)
    throw compressionError(`${plain.length} bytes of content`, `the declared ${contentSize}`, locate(0));
  // A Uint8Array, not a Buffer.
  return new Uint8Array(plain.buffer, plain.byteOffset, plain.length);
}

/** Caps the declared window, since the decompressor allocates all of it and a few bytes can declare 8 MiB. */
function withSmallerWindow(compressed: Uint8Array, windowAt: number | undefined): Uint8Array {
  if (windowAt === undefined || windowLog(compressed[windowAt]) <= WINDOW_LOG_NEEDED) return compressed;
  const copy = compressed.slice();
  copy[windowAt] = (WINDOW_LOG_NEEDED - WINDOW_LOG_BASE) << 3;
  return copy;
}

/** The exponent of a window descriptor, ignoring its three mantissa bits. */
function windowLog(descriptor: number): number {
  return WINDOW_LOG_BASE + (descriptor >>> 3);
}

type OffsetLocator = (inner: number) => { readonly offset?: number };

/** Scans a zstd frame's blocks and checks that it ends with the bytes. */
function scanFrame(bytes: Uint8Array, locate: OffsetLocator): Pick<ZstdHeader, "contentSize" | "windowAt"> {
  const { start, contentSize, hasChecksum, windowAt } = readHeader(bytes, locate);
  let position = start;
  for (let isLast = false; !isLast;) {
    requireBytes(bytes, position + BLOCK_HEADER_BYTES, locate);
    const head = bytes[position] | (bytes[position + 1] << 8) | (bytes[position + 2] << 16);
    isLast = (head & 1) === 1;
    const kind = (head >>> 1) & 3;
    const size = head >>> 3;
    if (kind === BLOCK.reserved || size > BLOCK_BYTES_MAX)
      throw compressionError(`block header 0x${head.toString(16)}`, "a block of a known kind", locate(position));
    position += BLOCK_HEADER_BYTES + (kind === BLOCK.rle ? 1 : size);
  }
  if (hasChecksum) position += CHECKSUM_BYTES;
  requireBytes(bytes, position, locate);
  if (position < bytes.length)
    throw compressionError(`${bytes.length - position} bytes after the zstd frame`, "none", locate(position));
  return { contentSize, windowAt };
}

interface ZstdHeader {
  /** Where the first block begins. */
  readonly start: number;
  /** Length of the content, where it is stated. */
  readonly contentSize: number | undefined;
  /** Offset of the window descriptor; `undefined` in a single-segment frame. */
  readonly windowAt: number | undefined;
  readonly hasChecksum: boolean;
}

function readHeader(bytes: Uint8Array, locate: OffsetLocator): ZstdHeader {
  requireBytes(bytes, MAGIC_BYTES + 1, locate);
  const descriptor = bytes[MAGIC_BYTES];
  const isSingleSegment = (descriptor & 0x20) !== 0;
  if ((descriptor & 0x08) !== 0) throw compressionError("a reserved bit set", "it clear", locate(MAGIC_BYTES));
  if ((descriptor & 0x03) !== 0) throw compressionError("a dictionary ID", "none", locate(MAGIC_BYTES));
  const sizeField = MAGIC_BYTES + 1 + (isSingleSegment ? 0 : 1);
  const sizeBytes = [isSingleSegment ? 1 : 0, 2, 4, 8][descriptor >>> 6];
  const start = sizeField + sizeBytes;
  requireBytes(bytes, start, locate);
  const windowAt = isSingleSegment ? undefined : MAGIC_BYTES + 1;
  if (windowAt !== undefined && windowLog(bytes[windowAt]) > WINDOW_LOG_MAX) {
    const found = `a window of 2^${windowLog(bytes[windowAt])} bytes`;
    throw compressionError(found, `at most 2^${WINDOW_LOG_MAX}`, locate(windowAt));
  }
  const contentSize = declaredSize(viewOf(bytes), sizeField, sizeBytes);
  return { start, contentSize, windowAt, hasChecksum: (descriptor & 0x04) !== 0 };
}

/** Frame_Content_Size; the two-byte form is offset by 256. */
function declaredSize(view: DataView, position: number, bytes: number): number | undefined {
  if (bytes === 1) return view.getUint8(position);
  if (bytes === 2) return view.getUint16(position, true) + 256;
  if (bytes === 4) return view.getUint32(position, true);
  return bytes === 8 ? Number(view.getBigUint64(position, true)) : undefined;
}

function requireBytes(bytes: Uint8Array, end: number, locate: OffsetLocator): void {
  if (bytes.length >= end) return;
  const where = { ...locate(bytes.length), hint: "The body is truncated." };
  throw compressionError(`${bytes.length} bytes of zstd`, `at least ${end}`, where);
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function compressionError(found: string, expected: string, details: { readonly offset?: number }): FrameError {
  return new FrameError("bad-compression", { ...details, found, expected });
}

function bombError(found: string, bytesMax: number, where: { readonly offset?: number }): FrameError {
  return new FrameError("bomb", { ...where, found, expected: `at most ${bytesMax} bytes, given the slice lengths` });
}
