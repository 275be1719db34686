/** Receptions that have ended and await reporting, as parallel arrays. */
export interface EndedReceptions {
  /** The receiver, its link, and the start of its lock. */
  readonly nodes: Int32Array;
  readonly links: Int32Array;
  readonly sinceUs: Float64Array;
  /** Natural logarithm of the frame's success probability. */
  readonly logs: Float64Array;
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
    logs: new Float64Array(capacity),
    isClear: new Uint8Array(capacity),
    outcomes: new Int8Array(capacity),
  };
}
