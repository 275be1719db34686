/**
 * Tracks the interference at each receiver and its effect on the frame being received.
 * Each period of constant interference ("chunk") adds duration · ln(success probability per µs) to the frame's log probability. At a high
 * enough SINR a chunk adds nothing, so each receiver has a power limit below which a change of interference only updates the chunk's start
 * time.
 * Only the frame being received fades. Interference and CCA energy have their mean power: each term of their sums is one addition,
 * and a draw for it would cost about a hundred.
 * CCAs need no events: while one is pending, the peak power at its node is updated whenever a transmission begins or ends.
 * Powers are in the integer power units of `power-rows.ts`: one unit is 2⁻²⁴ of the receiver's noise.
 */
import { fromDecibel } from "../../../models/base/maths.ts";
import type { EndedReceptions, WirelessChannelOptions } from "./channel-types.ts";
import type { RadioRows } from "./power-rows.ts";

/** Layout of a receiver's state in one cache line: node i's fields start at i << {@link STATE_SHIFT}. */
export const STATE_SHIFT = 3;
/** Total received power up to which the locked frame has no errors, in power units. */
export const ERROR_FREE_LIMIT = 0;
/** Start of the current chunk, µs. */
export const CHUNK_START = 1;
/** Start of the last lock (µs), and the locked frame's power (power units). */
export const LOCKED_FROM = 2;
export const SIGNAL_POWER = 3;
/** Natural logarithm of the frame's success probability so far. */
export const LOG_SUCCESS = 4;
/** Start of the node's CCA (µs), and the peak power since (power units). */
export const CCA_FROM = 5;
export const PEAK = 6;
/** End of the TX-to-RX turnaround, µs. */
export const DEAF_UNTIL = 7;

/** Layout of a node's integer fields. The first is the transmitter that it is locked on, or {@link NO_NODE}. */
export const LOCK_SHIFT = 2;
/** The link of its last lock. */
export const LINK = 1;
/** Number of receivers locked on this node. */
export const LOCKED_COUNT = 2;

export const NO_NODE = -1;
/** Limit of a receiver that is unlocked or whose frame is hopeless, so that no chunks are counted. */
export const NO_LIMIT: number = Number.POSITIVE_INFINITY;
/** No CCA is pending. */
export const NEVER: number = Number.POSITIVE_INFINITY;

export abstract class Interference {
  /** Per-node records; see {@link STATE_SHIFT} and {@link LOCK_SHIFT}. */
  readonly state: Float64Array;
  readonly locks: Int32Array;
  /** Total received power at each node with an open reception (one that can still succeed), in units of 2⁻²⁴ of its noise. */
  readonly received: Float64Array;
  /** The fade of the frame that each node last tried to lock on, as a linear gain; 1 without fading. */
  readonly gains: Float64Array;
  /** Nodes with open receptions, if the subclass tracks them, followed by space for new ones. */
  readonly open: Int32Array;
  openCount = 0;
  protected readonly rows: RadioRows;
  protected readonly clock: { readonly nowUs: number };
  /** The PHY's success table, and its entries per unit of SINR. */
  readonly successes: Float64Array;
  readonly steps: number;
  /** The least signal-to-interference ratio that a frame survives; 0 without a capture margin. */
  readonly captureRatio: number;

  /** @param capacity maximum number of open and starting receptions */
  constructor({ rows, clock, layer: { success }, captureDb }: WirelessChannelOptions, capacity: number) {
    const { nodes } = rows;
    this.rows = rows;
    this.clock = clock;
    this.successes = success.fillAll();
    this.steps = success.stepsPerUnit;
    this.captureRatio = captureDb === undefined ? 0 : fromDecibel(captureDb);
    this.locks = new Int32Array(nodes << LOCK_SHIFT);
    this.state = new Float64Array(nodes << STATE_SHIFT);
    this.received = new Float64Array(nodes);
    this.gains = new Float64Array(nodes).fill(1);
    this.open = new Int32Array(capacity);
    for (let node = 0; node < nodes; node++) {
      this.locks[node << LOCK_SHIFT] = NO_NODE;
      this.state[(node << STATE_SHIFT) | ERROR_FREE_LIMIT] = NO_LIMIT;
      this.state[(node << STATE_SHIFT) | CCA_FROM] = NEVER;
    }
  }

  /** Total received power at a node, in power units. */
  abstract powerAt(node: number): number;
  /** Writes the power of all other transmitters at the receivers of the first `count` links. */
  abstract sumInterference(
    transmitter: number,
    links: Int32Array,
    count: number,
    interferenceUnits: Float64Array,
  ): void;
  /** Adds a transmission's power, ending the chunks of the receivers that it disturbs. */
  abstract begin(transmitter: number): void;
  /**
   * Removes a transmission's power.
   * @param isCredited whether that ends the chunks of the receivers that it disturbed
   */
  abstract end(transmitter: number, isCredited: boolean): void;
  /** Starts tracking a node's peak power after `afterUs`. */
  abstract beginCca(node: number, afterUs: number): void;
  /** Stops tracking and returns the peak power in power units; 0 if it was not tracked. */
  abstract endCca(node: number): number;
  /** Registers the entries of {@link open} from {@link openCount} up to `count` as newly opened. */
  abstract opened(count: number): void;
  /** Unregisters the receptions [from, to). */
  abstract closed(finished: EndedReceptions, from: number, to: number): void;
}

/**
 * Returns a chunk's contribution to the log success probability. Kept small so that V8 inlines it.
 * @param gain the frame's fade
 * @param units total received power, including the frame's own
 */
export function chunkLogSuccess(
  { successes, steps, captureRatio }: Interference,
  gain: number,
  signal: number,
  noise: number,
  units: number,
  durationUs: number,
): number {
  if (signal * gain < captureRatio * (units - signal) && durationUs > 0) return Number.NEGATIVE_INFINITY;
  const position = (signal / (noise + units - signal)) * (steps * gain);
  const step = position | 0;
  const left = successes[step];
  const perUs = left + (successes[step + 1] - left) * (position - step);
  return durationUs * perUs;
}
