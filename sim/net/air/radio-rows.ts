/** Who can hear whom, and how strongly. */

/** Received power between radios, as a sparse matrix (CSR) with one row per transmitter. */
export interface RadioRows {
  readonly nodes: number;
  /** The links of transmitter i are [start[i], start[i + 1]). */
  readonly start: Int32Array;
  /** Receivers in [start[i], split[i]) can lock on i; those in [split[i], start[i + 1]) only suffer interference. */
  readonly split: Int32Array;
  readonly receiver: Uint16Array | Int32Array;
  /** Received power of each link, in integer units relative to the receiver's noise. */
  readonly power: Float32Array;
  /** Each receiver's noise in units: {@link NOISE_UNITS} plus the mean power of omitted links. */
  readonly noise: Float64Array;
  /** Each receiver's noise floor. */
  readonly noiseDbm: Float64Array;
}
