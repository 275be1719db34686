/** An entry of a scenario's `faults`, as written. */
export interface FaultEntry {
  readonly [setting: string]: unknown;
}

export interface TimedFaultEntry {
  readonly entry: FaultEntry;
  /** Start time; absent for random faults. */
  readonly atUs?: number | undefined;
}

/** An interval in which a node is down, or is jammed or cut off. */
export interface FaultInterval {
  readonly what: "down" | "jammed";
  readonly node: number;
  readonly fromUs: number;
  /** `Infinity`: until the end. */
  readonly untilUs: number;
}

export interface FaultTimeline {
  readonly entries: readonly TimedFaultEntry[];
  /** The intervals drawn on the map. */
  readonly intervals: readonly FaultInterval[];
}
