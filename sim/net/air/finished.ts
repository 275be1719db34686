/** Receptions that have ended and await reporting, as parallel arrays. */
export interface Finished {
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
export function roomForFinished(places: number): Finished {
  return {
    nodes: new Int32Array(places),
    links: new Int32Array(places),
    sinceUs: new Float64Array(places),
    logs: new Float64Array(places),
    isClear: new Uint8Array(places),
    outcomes: new Int8Array(places),
  };
}
