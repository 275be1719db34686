/** Value types of composite metrics. */

/** Nearest-rank quantiles of a sample. */
export interface Quantiles {
  readonly count: number;
  readonly mean: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
}

/** Time-weighted quantiles, over all evaluated pairs. */
export type TimeQuantiles = Omit<Quantiles, "count">;

/** Energy by hardware state, summed over battery-powered nodes, J. */
export interface EnergyByState {
  readonly sleep: number;
  readonly cpu: number;
  readonly transmit: number;
  /**
   * Receiver on because of traffic: frames (including overheard ones) and, for duty-cycled radios, waiting for the channel, ACKs and the
   * frame that woke it. Includes radio wake-up.
   */
  readonly receive: number;
  /** Receiver on without traffic: periodic channel checks or, if always on, all time without a frame. */
  readonly idleListening: number;
  /** Sensors, displays, regulators and other loads in `nodes.draws`; absent if there are none. */
  readonly parts?: number;
}

/** A total split by protocol layer. */
export interface ByLayer {
  /** Messages. */
  readonly application: number;
  /** TCP headers. */
  readonly transport: number;
  /** Compressed IPv6 and UDP headers. */
  readonly network: number;
  /** Fragment headers. */
  readonly fragmentation: number;
  /** Preamble, headers, FCS, padding, and MAC commands such as polls. */
  readonly link: number;
  readonly acknowledgements: number;
  /** Strobe copies after the first, including all headers. */
  readonly repetitions: number;
}

/** Battery life in days. */
export interface Life {
  readonly firstDead: number;
  readonly tenthDead: number;
  readonly median: number;
  /** Whether any of the three is projected from the mean current rather than measured. */
  readonly projected: boolean;
  /** Whether any of the three is capped at the battery's shelf life. Absent in results of earlier versions. */
  readonly atShelfLife?: boolean;
}

/** Offered load as a share of the run: mean over nodes, and maximum. */
export interface ChannelLoadShares {
  readonly mean: number;
  readonly max: number;
}

/** Totals of all transmissions. */
export interface OnAir {
  readonly frames: number;
  readonly bytes: number;
  readonly airtimeS: number;
}
