/** What a world records about guests (types only). The rest of this folder is loaded only with a guest, and is not in the browser page. */

/** The first crash at one place in a guest's code. */
export interface Crash {
  readonly place: string;
  readonly reason: string;
  readonly node: string;
  /** Simulation time. */
  readonly atS: number;
  /** Total number of crashes there, on all nodes. */
  times: number;
}

export interface LogLine {
  readonly node: string;
  readonly atS: number;
  readonly text: string;
}

export interface GuestRecord {
  /** Switches to another seed for all later draws. */
  reseed(seed: string): void;
  /** The members that it adds to a protocol's result. */
  result(): { readonly crashes?: readonly Crash[] };
  warnings(protocol: string): readonly string[];
  /** In time order. */
  logLines(): readonly LogLine[];
}
