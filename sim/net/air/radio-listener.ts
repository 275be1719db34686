/** Events that a radio network reports to the world. */
import type { SendOutcome } from "../../host.ts";
import type { FrameOutcome } from "../frame-outcome.ts";
import type { LinkLayerListener } from "../link-layer.ts";

/**
 * Radio states with distinct currents. `sampling` is duty-cycled sleep including its periodic channel checks, listening for
 * `samplingFraction` of the time on average (`lpl-timing.ts`). Turnaround counts as listening.
 */
export type RadioState = "off" | "sampling" | "listen" | "transmit";

/** Callbacks of a radio network. Only `deliver` and `sendEnded` may call back into the medium. */
export interface RadioListener extends Pick<LinkLayerListener, "frameOnAir" | "isNearEnd"> {
  /** A frame reached an intended receiver. The bytes are shared and must not be modified. */
  deliver(receiver: number, frame: Uint8Array, from: number): void;
  /** Outcome of a frame given to the MAC's `send`. May be called from within `send` (`dropped`). */
  sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void;
  /**
   * The radio changes state now.
   * @param hasWoken whether the wake-up is already included in the sampling current
   * @param wakesFor the state that a sleeping radio wakes for, if it only passes through `state`
   */
  radioState(node: number, state: RadioState, hasWoken?: boolean, wakesFor?: RadioState): void;
  /** Adjusts the time that a radio spent in a state; `durationUs` may be negative. */
  book(node: number, state: Exclude<RadioState, "off">, durationUs: number): void;
  /** A train has ended after `lastedUs`, with `copies` repetitions after the first. */
  copiesOnAir?(node: number, lastedUs: number, copies: number, airtimeUs: number): void;
  /**
   * Outcome at an intended receiver, or at the sender if it got no ACK or no channel access. For a broadcast, intended receivers are those
   * with at least a 50 % success rate without interference, and any other that received it.
   */
  outcomeAt(receiver: number, transmitter: number, outcome: FrameOutcome): void;
  /** Bulk `outcomeAt` for the first `count` receivers, with numeric outcomes. The arrays must not be retained. */
  outcomesAt(receivers: Int32Array, transmitter: number, outcomes: Int32Array, count: number): void;
}

/** The part that a layer in between intercepts, to handle frames of its own. */
export type DataListener = Pick<RadioListener, "deliver" | "sendEnded">;
