/** Current draw of a node's peripherals, such as a sensor, display or regulator. */

export interface PeripheralDraw {
  /** Drawn whenever the node is up, also in sleep. */
  readonly steadyA: number;
  /** Additional draw per sample, if any. */
  readonly sample?: SampleDraw;
}

/** The current pulse of one sample. */
export interface SampleDraw {
  readonly currentA: number;
  /** Duration, starting at the sampling instant. */
  readonly lastsUs: number;
}

/** A catalogue peripheral with its typical values. */
export interface Peripheral extends PeripheralDraw {
  /** Short category, such as "CO2". */
  readonly kind: string;
  readonly summary: string;
  readonly source: string;
}
