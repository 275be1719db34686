/** Injected faults as data that replays without randomness. */
import type { Settings } from "../scenario/resolved.ts";

export type FaultSettings = NonNullable<Settings["faults"]>[number];

/** A fault after drawing: a `faults` entry with fixed nodes and time, plus its kind's other settings in scenario-file form. */
export interface DrawnFault {
  readonly kind: FaultSettings["kind"];
  readonly who: readonly string[];
  readonly at: string;
  /** If omitted, the fault is permanent. */
  readonly for?: string;
  readonly [setting: string]: unknown;
}
