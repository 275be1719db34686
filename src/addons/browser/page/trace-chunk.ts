/** The trace that the engine streams to a page for animation, as numeric tables. */
import type { SequenceDiagram } from "../../../../reports/sequence/diagram.ts";

/** The trace from the previous chunk up to `untilUs`. Each table is one array in row-major order. */
export interface TraceChunk {
  readonly untilUs: number;
  /** See {@link FRAME_COLUMNS}. */
  readonly frames: Float64Array;
  /** See {@link COPY_COLUMNS}. */
  readonly copies?: Float64Array;
  /** See {@link OUTCOME_COLUMNS}. */
  readonly outcomes: Float64Array;
  /** See {@link EVENT_COLUMNS}. */
  readonly events: Float64Array;
  /** Explanations of the alarms detected or missed in this chunk, if available. */
  readonly stories?: readonly AlarmExplanation[];
  /** Each node's state of charge at `untilUs`, 0 … 1; NaN without a battery. */
  readonly charge: Float64Array;
  /** Proof-of-Resonance only: each node's phase at `untilUs`, 0 … 1. */
  readonly phase?: Float64Array;
  /** Language models only: each node's cumulative computing time. */
  readonly computedUs?: Float64Array;
  /** Cumulative energy, if available: one row per node, see {@link ENERGY_COLUMNS}. */
  readonly energyJ?: Float64Array;
  /** In the chunk in which the warm-up ends: `energyJ` at that instant. */
  readonly warmupEnergyJ?: Float64Array | undefined;
}

/** Why an alarm was detected or missed, as in `resonance explain`. */
export interface AlarmExplanation {
  readonly node: number;
  readonly beginUs: number;
  readonly sentences: readonly string[];
  /** The node's frames from the onset until the alarm was detected or missed. */
  readonly diagram?: SequenceDiagram;
}

/** Columns of `energyJ`: power states, as in the metric `energyOfNode`. */
export const ENERGY_COLUMNS = ["sleep", "cpu", "transmit", "receive", "idleListening", "parts"] as const;

/**
 * Columns of `frames`, one row per transmission. `to` is −1 for a broadcast. `origin` is the source of the reading carried, on any hop; −1
 * if none (ACK, beacon) or unknown.
 */
export const FRAME_COLUMNS = ["startUs", "airtimeUs", "from", "to", "bytes", "origin"] as const;
/** Columns of `copies`, one row per frame that was repeated to reach sleeping receivers, in the order of their starts. */
export const COPY_COLUMNS = ["startUs", "copies", "from"] as const;
/** Columns of `outcomes`, one row per frame and receiver. `what` is an index into {@link OUTCOME_KINDS}. */
export const OUTCOME_COLUMNS = ["atUs", "receiver", "from", "what"] as const;
/**
 * "lost": noise or any other cause. "not listening": the receiver slept, or was tuned elsewhere. At the sender: "given up" after the last
 * retry; "not sent" for lack of queue space, a clear channel or airtime.
 */
export const OUTCOME_KINDS = ["received", "collision", "lost", "not listening", "given up", "not sent"] as const;
/**
 * Columns of `events`. `what` is an index into {@link EVENT_KINDS}; `value` is the reading or NaN. For "delivered", `origin` is the
 * reading's source; otherwise −1.
 */
export const EVENT_COLUMNS = ["atUs", "node", "what", "value", "origin"] as const;
/**
 * "token": a language model generated one. An alarm begins at its first reading. For "heard" and "missed", `value` is the alarm's onset in
 * µs.
 */
export const EVENT_KINDS = [
  "sampled",
  "published",
  "delivered",
  "alarm begins",
  "alarm ends",
  "heard",
  "missed",
  "died",
  "token",
] as const;
