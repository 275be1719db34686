/**
 * A beacon: a V-Frame that tells how many cycles a node has lived. It is a Think frame, for that is the state of the oscillator,
 * and lives in a space of its own, so that others refuse it and no other frame is taken for one. Its one I8 slice holds, as of
 * the instant of sending, the part of a cycle (u32, in 2⁻³²), the whole cycles (u32), whether it asks for an answer (u8, 0 or
 * 1), and four bytes of room for the time stamp of the link layer.
 */
import { stored } from "../../../base/stored.ts";
import { FrameMemo } from "../../mesh/frame-memo.ts";
import { isAnchorExchange, STREAM, streamOf } from "../streams.ts";
import { decodeFrame } from "../vframe/decode.ts";
import { encodeFrame } from "../vframe/encode.ts";
import { FrameError } from "../vframe/frame-error.ts";
import { MODALITY, UINT32_MAX } from "../vframe/layout.ts";
import { readMessage, think } from "../vframe/message.ts";
import { spaceHash32 } from "../vframe/space-hash.ts";
import { byteSlice } from "../vframe/tensor.ts";

const STEPS = UINT32_MAX + 1;
/** Two words, a byte, and the time stamp. */
const PAYLOAD_BYTES = 13;

/** What a beacon says. */
export interface Beacon {
  /** The sender's age when it asked for the beacon to be sent; not whole. */
  readonly cycles: number;
  /** Whether it needs to hear someone. */
  readonly isAsking: boolean;
  /** Its ordinal among the sender's. */
  readonly ordinal: number;
}

/** The space of phases of one period: beacons of another are refused. */
export function phaseSpace(periodUs: number): number {
  return spaceHash32({ spaceId: "por", arch: "cycles", dataSig: `${periodUs}` });
}

/** The bytes of a beacon. @param space what {@link phaseSpace} gave */
export function encodeBeacon({ cycles, isAsking, ordinal }: Beacon, space: number): Uint8Array {
  const payload = new Uint8Array(PAYLOAD_BYTES);
  const view = new DataView(payload.buffer);
  const whole = Math.floor(cycles);
  view.setUint32(0, Math.floor((cycles - whole) * STEPS), true);
  view.setUint32(4, whole, true);
  view.setUint8(8, isAsking ? 1 : 0);
  return encodeFrame({
    ...think(byteSlice(payload)),
    streamId: STREAM.control,
    frameSeq: BigInt(ordinal),
    spaceHash32: space,
    modality: MODALITY.mixed,
  });
}

/** Whether bytes are a V-Frame that is for no other part of the stack. */
export function looksLikeBeacon(frame: Uint8Array): boolean {
  const stream = streamOf(frame);
  return stream >= 0 && stream !== STREAM.events && !isAnchorExchange(stream);
}

/**
 * The beacon in these bytes.
 * @throws FrameError for anything else, beacons of another space included
 */
export function decodeBeacon(frame: Uint8Array, space: number): Beacon {
  const decoded = decodeFrame(frame, { spaceHash32: space });
  const message = readMessage(decoded);
  if (message.kind !== "think")
    throw new FrameError("bad-message", { found: `a frame of the kind ${message.kind}`, expected: "a beacon" });
  const { payload } = message.hidden.slice;
  if (payload.length !== PAYLOAD_BYTES)
    throw new FrameError("bad-message", {
      found: `${payload.length} bytes of state`,
      expected: `${PAYLOAD_BYTES}: an age, a question and room for a time stamp`,
    });
  const view = new DataView(payload.buffer, payload.byteOffset);
  return {
    cycles: view.getUint32(4, true) + view.getUint32(0, true) / STEPS,
    isAsking: view.getUint8(8) === 1,
    ordinal: Number(decoded.frameSeq),
  };
}

/** Beacons of one period, each decoded once, however many hear it. */
export class BeaconSpace extends FrameMemo<Beacon, FrameError> {
  readonly hash: number;

  constructor(periodUs: number) {
    const hash = phaseSpace(periodUs);
    super((frame) => decodeBeacon(frame, hash), FrameError);
    this.hash = hash;
  }
}

/** The spaces that the nodes of a network share: mostly one, their radios having one interval. */
export class BeaconSpaces {
  readonly #byPeriod = new Map<number, BeaconSpace>();

  of(periodUs: number): BeaconSpace {
    return this.#byPeriod.get(periodUs) ?? stored(this.#byPeriod, periodUs, new BeaconSpace(periodUs));
  }
}
