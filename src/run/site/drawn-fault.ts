/** Injected faults as data that replays without randomness. */
import { parseTimeUs } from "../../scenario/quantity.ts";
import type { Settings } from "../../scenario/resolved.ts";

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

/** Whether a fault only makes clocks wander. Such a fault is a property of the site, and no event of the run. */
export function isClockWander({ kind, recovery, ahead, behind }: DrawnFault): boolean {
  const jumps = [ahead, behind].some((time) => time !== undefined && parseTimeUs(String(time)) > 0);
  return kind === "clock" && recovery === "ignored" && !jumps;
}

/** Whether a run had other faults than the clocks' wander. */
export const hasFaultEvents = (faults: readonly DrawnFault[] = []): boolean => !faults.every(isClockWander);
