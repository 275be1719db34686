/**
 * Phase beacon codec. A beacon is a Think V-Frame with its own space hash, so that it is never confused with other frames. Its I8 slice
 * holds the sender's cycle count at send time as fraction (u32, in 2⁻³²) and whole cycles (u32), a reply-request flag (u8), and four bytes
 * for the link layer's timestamp. The sender's clock (u32, µs) and its correction (i16) may precede those.
 */
import { catchExpected } from "../../../../models/base/codec-errors.ts";
import { DecodeCache } from "../../framework/decode-cache.ts";
import { encodeOnStream, isAnchorExchange, peekStreamId, STREAM } from "../stream-ids.ts";
import { decodeFrame } from "../v-frames/decode.ts";
import { FrameError } from "../v-frames/frame-error.ts";
import { UINT32_MAX } from "../v-frames/frame-format.ts";
import { readMessage, think } from "../v-frames/message.ts";
import { spaceHash32 } from "../v-frames/space-hash.ts";
import { byteSlice } from "../v-frames/tensor.ts";

const FRACTION_STEPS = UINT32_MAX + 1;
/** Two words, a byte, and the time stamp. */
const PAYLOAD_BYTES = 13;
const RATE_PAYLOAD_BYTES = PAYLOAD_BYTES + 6;
/** Corrections have fine steps up to 300 ppm, and coarse ones from there to 1,683 ppm. */
const RATE_CODE = { fineStep: 1e-8, fineMax: 30_000, coarseFactor: 50 };
const scratchBuffer = new ArrayBuffer(RATE_PAYLOAD_BYTES);
/** Shared, since encoding copies the payload and a new buffer is slow to allocate. */
const scratch = { payload: new Uint8Array(scratchBuffer), view: new DataView(scratchBuffer) };

export interface Beacon {
  /** The sender's fractional cycle count when it queued the beacon. */
  readonly cycles: number;
  /** Whether it requests a reply. */
  readonly wantsReply: boolean;
  /** Sequence number. */
  readonly ordinal: number;
  /** The sender's uncorrected clock at the same time, modulo 2³² µs, and the rate by which it corrects that clock. */
  readonly clock?: { readonly us: number; readonly rate: number };
}

/**
 * The time since the sender's cycle zero at which a beacon arrives, µs.
 * @param ageUs on the sender's uncorrected clock, which can drift by a guard time while a beacon is queued
 */
export function timeAtArrivalUs({ cycles, clock }: Beacon, periodUs: number, ageUs: number): number {
  return cycles * periodUs + ageUs * (1 - (clock?.rate ?? 0));
}

function encodeRate(rate: number): number {
  const { fineStep, fineMax, coarseFactor } = RATE_CODE;
  const steps = rate / fineStep;
  const fine = Math.max(-fineMax, Math.min(fineMax, steps));
  return Math.round(fine + (steps - fine) / coarseFactor);
}

function decodeRate(code: number): number {
  const { fineStep, fineMax, coarseFactor } = RATE_CODE;
  const fine = Math.max(-fineMax, Math.min(fineMax, code));
  return (fine + (code - fine) * coarseFactor) * fineStep;
}

/** The largest rounding error of a correction that was read from a beacon. */
export function rateRoundingError(rate: number): number {
  const { fineStep, fineMax, coarseFactor } = RATE_CODE;
  return (fineStep / 2) * (Math.abs(rate) < fineMax * fineStep ? 1 : coarseFactor);
}

/** The space hash for a period; beacons of other periods are rejected. */
export function beaconSpaceHash(periodUs: number): number {
  return spaceHash32({ spaceId: "por", arch: "cycles", dataSig: `${periodUs}` });
}

/**
 * Encodes a beacon.
 * @param space from {@link beaconSpaceHash}
 */
export function encodeBeacon({ cycles, wantsReply, ordinal: sequence, clock }: Beacon, space: number): Uint8Array {
  const { payload, view } = scratch;
  const whole = Math.floor(cycles);
  view.setUint32(0, Math.floor((cycles - whole) * FRACTION_STEPS), true);
  view.setUint32(4, whole, true);
  view.setUint8(8, wantsReply ? 1 : 0);
  view.setUint32(9, clock?.us ?? 0, true);
  view.setInt16(13, encodeRate(clock?.rate ?? 0), true);
  const used = clock === undefined ? payload.subarray(0, PAYLOAD_BYTES) : payload;
  return encodeOnStream(think(byteSlice(used)), STREAM.control, sequence, space);
}

/** Whether bytes are a V-Frame that belongs to no other layer. */
export function looksLikeBeacon(frame: Uint8Array): boolean {
  const stream = peekStreamId(frame);
  return stream >= 0 && stream !== STREAM.events && !isAnchorExchange(stream);
}

/** Whether bytes are an intact beacon of any period, among the frames of a protocol that may send anything. */
export function isIntactBeacon(frame: Uint8Array): boolean {
  if (peekStreamId(frame) !== STREAM.control) return false;
  return catchExpected([FrameError], () => decodeBeacon(frame, decodeFrame(frame).spaceHash32)) !== undefined;
}

/**
 * Decodes a beacon.
 * @throws FrameError for anything else, including beacons of another space
 */
export function decodeBeacon(frame: Uint8Array, space: number): Beacon {
  const decoded = decodeFrame(frame, { spaceHash32: space });
  const message = readMessage(decoded);
  if (message.kind !== "think")
    throw new FrameError("bad-message", { found: `a frame of kind ${message.kind}`, expected: "a beacon" });
  const { payload } = message.hidden.slice;
  if (payload.length !== PAYLOAD_BYTES && payload.length !== RATE_PAYLOAD_BYTES)
    throw new FrameError("bad-message", {
      found: `${payload.length} bytes of state`,
      expected: `${PAYLOAD_BYTES}, or ${RATE_PAYLOAD_BYTES} with a clock`,
    });
  const view = new DataView(payload.buffer, payload.byteOffset);
  return {
    cycles: view.getUint32(4, true) + view.getUint32(0, true) / FRACTION_STEPS,
    wantsReply: view.getUint8(8) === 1,
    ordinal: Number(decoded.frameSeq),
    ...(payload.length === RATE_PAYLOAD_BYTES && {
      clock: { us: view.getUint32(9, true), rate: decodeRate(view.getInt16(13, true)) },
    }),
  };
}

/** Caching decoder for the beacons of one period. */
export class BeaconCodec extends DecodeCache<Beacon, FrameError> {
  readonly hash: number;

  constructor(periodUs: number) {
    const hash = beaconSpaceHash(periodUs);
    super((frame) => decodeBeacon(frame, hash), FrameError);
    this.hash = hash;
  }
}

/** A network's decoders by period; usually there is only one. */
export class BeaconCodecs {
  readonly #byPeriod = new Map<number, BeaconCodec>();

  of(periodUs: number): BeaconCodec {
    return this.#byPeriod.get(periodUs) ?? this.#byPeriod.getOrInsert(periodUs, new BeaconCodec(periodUs));
  }
}
