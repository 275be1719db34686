/** Tunable protocol settings, and hold-out validation of the chosen threshold. */
import type { SweptValue } from "../../scenario/sweep/axis.ts";
import type { Readings } from "./readings.ts";
import { type SignalStats, safeThresholds, type ThresholdTrial } from "./thresholds.ts";

/** A tunable setting. Values are ordered from the most responsive to the most economical. */
export interface Choice {
  readonly path: string;
  readonly values: readonly SweptValue[];
  /** A short instruction per value ("poll every 20 s"); empty if none is needed. */
  readonly words?: readonly string[];
  /** Thresholds only: each value in the sensor's unit; `undefined` sends everything. */
  readonly changes?: readonly (number | undefined)[];
  /** Thresholds only: converts a change to its scenario value. */
  readonly written?: (change: number) => SweptValue;
  /** Thresholds only: all those evaluated on the log, including rejected ones. */
  readonly tried?: readonly ThresholdTrial[];
}

/** A protocol's threshold choice; `undefined` if it sends everything. */
export function thresholdChoice(
  { choices }: { readonly choices: readonly Choice[] },
  protocol: string | undefined,
): Choice | undefined {
  return choices.find(({ path, changes }) => changes !== undefined && path.startsWith(`protocols.${protocol}.`));
}

export function appliesTo(path: string, protocol: string): boolean {
  return !path.startsWith("protocols.") || path.startsWith(`protocols.${protocol}.`);
}

// Settings are tuned on a log's first half and validated on the second, if both have enough alarms.

/** Minimum alarms per half; with fewer, the choice is dominated by noise. Our choice. */
export const MIN_ALARMS = 10;

/** Start of the second half, outside any alarm; `undefined` if a half has too few alarms. */
export function holdoutStartUs({ alarms, durationUs }: Pick<Readings, "alarms" | "durationUs">): number | undefined {
  let atUs = Math.ceil(durationUs / 2e6) * 1e6;
  for (const { startUs, endUs } of alarms.toSorted((a, b) => a.startUs - b.startUs)) {
    if (startUs < atUs && endUs >= atUs) atUs = (Math.floor(endUs / 1e6) + 1) * 1e6;
  }
  const before = alarms.filter(({ startUs }) => startUs < atUs).length;
  return Math.min(before, alarms.length - before) >= MIN_ALARMS ? atUs : undefined;
}

/**
 * Two-fold cross-validation: chooses a threshold on every other alarm, counts misses among the rest, and then swaps.
 * @param change the threshold chosen on all alarms
 */
export function crossValidatedMisses(
  { tried = [] }: Choice,
  measure: SignalStats,
  mayMiss: number,
  change: number,
): number {
  // If a finer threshold was chosen, fewer alarms would not have made it coarser.
  const isWidest = safeThresholds(tried, measure, mayMiss).at(-1)?.change === change;
  return [0, 1].reduce((misses, half) => {
    const chosen = isWidest
      ? safeThresholds(tried, measure, mayMiss, (alarm) => alarm % 2 === half).at(-1)
      : tried.find((one) => one.change === change);
    return misses + (chosen?.noticed.filter((isNoticed, alarm) => alarm % 2 !== half && !isNoticed).length ?? 0);
  }, 0);
}
