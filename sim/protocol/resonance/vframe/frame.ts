/** A V-Frame as a value. */
import type { Dtype, FrameType, Modality } from "./layout.ts";

/** A tensor, as bytes. */
export interface Slice {
  readonly dtype: Dtype;
  /** At least one dimension; any may be 0. */
  readonly shape: readonly number[];
  /** The packed elements; read-only, since it may be a view of the frame. */
  readonly payload: Uint8Array;
}

/** A V-Frame to encode. */
export interface Frame {
  readonly type: FrameType;
  /** 32 bits. */
  readonly streamId: number;
  /** 64 bits. */
  readonly frameSeq: bigint;
  /** The vectors' embedding space; 0 for none. */
  readonly spaceHash32: number;
  readonly modality: Modality;
  /** This frame ends a stream whose TAIL carries an xxh3-64. */
  readonly strongTail?: boolean;
  readonly slices: readonly Slice[];
}

/** The fields that can be read without decrypting or decompressing the body. */
export interface FrameHeader {
  readonly version: number;
  readonly type: FrameType;
  readonly flags: number;
  readonly streamId: number;
  readonly frameSeq: bigint;
  /** Plain payload length of each slice, bytes. */
  readonly sliceLengths: readonly number[];
  readonly spaceHash32: number;
  readonly modality: Modality;
  readonly crc32: number;
  /** Offset of the body; all before it is the header. */
  readonly bodyStart: number;
  /** Offset of the CRC. */
  readonly bodyEnd: number;
}

export interface DecodedFrame extends Frame {
  readonly strongTail: boolean;
  readonly header: FrameHeader;
  /** Accepted irregularities. */
  readonly warnings: readonly string[];
}
