/** The clock of a node on real sockets: the wall clock, or one stepped externally. */

/** A cancellable scheduled callback. */
export interface ClockTimer {
  cancel(): void;
}

/**
 * A clock with timers. *Run time* is µs since the start of the run, common to all nodes as far as their clocks agree. *Local time* is what
 * the node reads, and may drift.
 */
export interface Clock {
  /** Local time since the Unix epoch; monotonic. */
  localUs(): number;
  /** Converts run time to local time. */
  localUsAt(runUs: number): number;
  runUs(): number;
  /** Calls back after `delayUs` of local time: possibly late, never early, never synchronously. */
  after(delayUs: number, callback: () => void): ClockTimer;
  /** Calls back at a run time, or as soon as possible if that is past; never synchronously. */
  at(runUs: number, callback: () => void): ClockTimer;
}
