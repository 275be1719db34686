/** Errors of the V-Frame codec. */

export type FrameErrorCode =
  | "too-short" // fewer bytes than the fields need
  | "too-long" // more than 64 KiB
  | "bad-version"
  | "bad-crc"
  | "unknown-type"
  | "unknown-flags"
  | "unknown-dtype"
  | "unknown-modality"
  | "bad-rank" // rank 0 or above 255
  | "shape-overflow" // element count beyond 2^53, or beyond 32-bit sparse indices
  | "slice-length-mismatch" // length does not match dtype and shape
  | "trailing-bytes" // bytes after the last slice
  | "space-mismatch" // a frame of another embedding space
  | "bomb" // a body that would decompress to more than its header declares
  | "bad-compression" // not exactly one whole zstd frame
  | "no-key" // an encrypted frame, but no key
  | "bad-seal" // authentication failed
  | "sequence-reused" // sealing it would use a nonce twice
  | "bad-payload" // elements invalid for the dtype
  | "out-of-range" // a field or element overflows
  | "bad-message"; // slices invalid for the frame type

/** Location and description of an error. */
export interface FrameErrorDetails {
  /** Byte offset in the frame (or plain body, if {@link inBody}), where one applies. */
  readonly offset?: number;
  /** The offset is relative to the decrypted, decompressed body. */
  readonly inBody?: boolean;
  readonly found: string;
  readonly expected: string;
  /** What to do about it. */
  readonly hint?: string;
}

/** The only error that encoding and decoding of frames throw. */
export class FrameError extends Error {
  override readonly name = "FrameError";
  readonly fault: FrameErrorCode;
  readonly details: FrameErrorDetails;

  constructor(fault: FrameErrorCode, details: FrameErrorDetails) {
    const { offset, inBody, found, expected, hint } = details;
    const where = offset === undefined ? "" : ` at offset ${offset}${inBody ? " of the plain body" : ""}`;
    super(`${fault}${where}: found ${found}, expected ${expected}.${hint === undefined ? "" : ` ${hint}`}`);
    this.fault = fault;
    this.details = details;
  }
}

/**
 * Formats a field as in a hex dump.
 * @param bytes the field's width
 */
export function formatHex(value: number, bytes: number): string {
  return `0x${value.toString(16).padStart(2 * bytes, "0")}`;
}
