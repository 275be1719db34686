/** The tokens with which the five parts send frames. The host returns a frame's token with its outcome. */

/**
 * The layers of a node share its outcomes, so their tokens must differ. Checkpoints contain the numbers: do not change them.
 * `beacon` can join any protocol. It is negative because protocols number their own tokens from 0.
 */
export const TOKEN = {
  /** Phase locking sends a beacon. */
  beacon: -64,
  /** Gossip forwards a copy that it may withdraw. The tokens run from −1 down to this one. Our choice: twice a node's default queue. */
  lastWithdrawable: -16,
  /** The node ignores the frame's outcome. */
  none: 0,
  /** A sensor sends an anchor chunk to the gateway. */
  gatewayChunk: 11,
  /** The node requests anchor chunks from a neighbour. */
  anchorRequest: 12,
  /** Without a gateway, the node advertises its space or candidate. */
  spaceAdvertisement: 13,
  /** The node sends an anchor chunk to a neighbour. The token is this one plus the neighbour's address, or minus 1 for a broadcast. */
  neighbourChunk: 16,
} as const;
