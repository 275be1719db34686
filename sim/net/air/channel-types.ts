/** Types shared by the wireless channel and the MAC layers. */
import type { RngKeyArray } from "../../../models/base/random.ts";
import type { FrameOutcome } from "../frame-outcome.ts";
import type { SinrPhy } from "./physical-layer.ts";
import type { RadioRows } from "./power-rows.ts";

/** Receptions that have ended and await reporting, as parallel arrays. */
export interface EndedReceptions {
  /** The receiver, its link, and the start of its lock. */
  readonly nodes: Int32Array;
  readonly links: Int32Array;
  readonly sinceUs: Float64Array;
  /** Natural logarithm of the frame's success probability. */
  readonly logSuccess: Float64Array;
  /** 1 if the frame was received without errors. */
  readonly isClear: Uint8Array;
  /** Outcome index, or `NOT_REPORTED` if the frame was not meant for the node. */
  readonly outcomes: Int8Array;
}

/** Allocates the arrays. */
export function allocateEndedReceptions(capacity: number): EndedReceptions {
  return {
    nodes: new Int32Array(capacity),
    links: new Int32Array(capacity),
    sinceUs: new Float64Array(capacity),
    logSuccess: new Float64Array(capacity),
    isClear: new Uint8Array(capacity),
    outcomes: new Int8Array(capacity),
  };
}

/** Radio modes. Only a listening radio can lock on a frame; its MAC may wake a sleeping one. */
export const RADIO_MODE = { down: 0, asleep: 1, listening: 2, receiving: 3, turning: 4, transmitting: 5 } as const;
export type RadioMode = (typeof RADIO_MODE)[keyof typeof RADIO_MODE];

/** The broadcast destination. */
export const TO_ALL = -1;
/** Outcome at a receiver that the frame was not meant for. */
export const NOT_REPORTED = -1;
export interface WirelessChannelOptions {
  readonly layer: SinrPhy;
  readonly rows: RadioRows;
  /** The kernel. Its time is read where needed, since a double passed between functions would be boxed. */
  readonly clock: { readonly nowUs: number; readonly takesShortcuts?: boolean };
  /** Each node's key for the "frame-error" RNG stream. */
  readonly frameErrorKeys: RngKeyArray;
  readonly lockThresholdDb: number;
  /** A frame is lost unless it exceeds the sum of overlapping frames by this much: at most the SINR from which the PHY has no errors. */
  readonly captureDb?: number;
  /** CCA energy threshold. A list has one for each node. */
  readonly ccaAboveNoiseDb: number | readonly number[];
  /**
   * `physical`: a chunk ends whenever interference changes. `ns3`: only when interference begins or the frame ends; the chunk is judged by
   * the interference at its end, so interferers that ended within it are ignored.
   */
  readonly errorRule: "physical" | "ns3";
  /** Tests for frame loss other than by noise and interference. Pure. */
  readonly isTaken?: ((transmitter: number, receiver: number, startUs: number) => boolean) | undefined;
}

/**
 * Callbacks from the channel to the MAC. `ended` may act immediately; `missed` may be called while a row of receivers is being iterated.
 */
export interface WirelessChannelListener {
  /** A transmission has ended, with the receptions [from, to) of `finished`. */
  ended(transmitter: number, finished: EndedReceptions, from: number, to: number): void;
  /** A receiver missed a frame addressed to it, or a broadcast that it could have received without interference. */
  missed(receiver: number, transmitter: number, outcome: FrameOutcome): void;
}
