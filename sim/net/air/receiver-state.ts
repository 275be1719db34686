/** Layout of a receiver's state in one cache line: node i's fields start at i << {@link NUMBER_BITS}. */
export const NUMBER_BITS = 3;
/** Total received power up to which the locked frame has no errors, in units. */
export const ERROR_FREE_LIMIT = 0;
/** Start of the current chunk, µs. */
export const CHUNK_START = 1;
/** Start of the last lock (µs), and the locked frame's power (units). */
export const LOCKED_FROM = 2;
export const SIGNAL_POWER = 3;
/** Natural logarithm of the frame's success probability so far. */
export const LOG_SUCCESS = 4;
/** Start of the node's CCA (µs), and the peak power since (units). */
export const CCA_FROM = 5;
export const PEAK = 6;
/** End of the TX-to-RX turnaround, µs. */
export const DEAF_UNTIL = 7;

/** Layout of a node's integer fields. The first is the transmitter that it is locked on, or {@link NOBODY}. */
export const LOCK_BITS = 2;
/** The link of its last lock. */
export const LINK = 1;
/** Number of receivers locked on this node. */
export const LOCKED_COUNT = 2;

export const NOBODY = -1;
/** Limit of a receiver that is unlocked or whose frame is hopeless, so that no chunks are counted. */
export const NO_LIMIT: number = Number.POSITIVE_INFINITY;
/** No CCA is pending. */
export const NEVER: number = Number.POSITIVE_INFINITY;
