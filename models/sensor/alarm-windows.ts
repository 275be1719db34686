/** Ground-truth alarm windows: derivation from sample labels, merging and clipping. */

import type { TimeWindow } from "../base/time-window.ts";
import type { PeriodicTimes } from "./periodic-times.ts";
import type { SensorSeries } from "./sensor.ts";

const BLOCK = 4096;

/**
 * Converts maximal runs of anomalous samples to windows. A window lasts from a run's first sample until the sample after its last is due,
 * at most to the end of the simulation.
 * @param read supplies the labels of the samples [from, to)
 */
export function windowsFromLabels(times: PeriodicTimes, durationUs: number, read: SensorSeries["read"]): TimeWindow[] {
  const values = new Float64Array(BLOCK);
  const labels = new Uint8Array(BLOCK);
  const windows: TimeWindow[] = [];
  let start = -1;
  for (let from = 0; from < times.count; from += BLOCK) {
    const to = Math.min(from + BLOCK, times.count);
    read(from, to, values, labels);
    for (let k = from; k < to; k++) {
      const anomalous = labels[k - from] === 1;
      if (anomalous && start < 0) start = k;
      if (!anomalous && start >= 0) {
        windows.push([times.timeUs(start), times.timeUs(k)]);
        start = -1;
      }
    }
  }
  if (start >= 0) windows.push([times.timeUs(start), Math.min(times.timeUs(times.count), durationUs)]);
  return windows;
}

const lazilyLabelled = new WeakSet<SensorSeries>();

/** Whether a series has windows. Unlike reading them, it computes no samples. */
export function hasWindows(series: SensorSeries | undefined): boolean {
  return series !== undefined && (lazilyLabelled.has(series) || series.windows !== undefined);
}

/** Creates a series whose windows are computed lazily by {@link windowsFromLabels}. */
export function labelledSeries(times: PeriodicTimes, durationUs: number, read: SensorSeries["read"]): SensorSeries {
  const windows = lazily(() => windowsFromLabels(times, durationUs, read));
  const series = {
    ...times,
    read,
    hasEpisodes: true as const,
    get windows() {
      return windows();
    },
  };
  lazilyLabelled.add(series);
  return series;
}

/** Sorts windows and merges those that overlap or touch. */
export function mergeWindows(windows: readonly TimeWindow[]): TimeWindow[] {
  const merged: TimeWindow[] = [];
  for (const [start, end] of [...windows].sort((a, b) => a[0] - b[0] || a[1] - b[1])) {
    const last = merged.at(-1);
    if (last !== undefined && start <= last[1]) merged[merged.length - 1] = [last[0], Math.max(last[1], end)];
    else merged.push([start, end]);
  }
  return merged;
}

/** Clips sorted windows to [0, endUs). */
export function clipWindows(windows: readonly TimeWindow[], endUs: number): TimeWindow[] {
  const clipped: TimeWindow[] = [];
  for (const [start, end] of windows) {
    const from = Math.max(start, 0);
    const to = Math.min(end, endUs);
    if (from < to) clipped.push([from, to]);
  }
  return clipped;
}

/** Memoises `make`, which must be pure, on first use. */
export function lazily<T>(make: () => T): () => T {
  let cached: { readonly value: T } | undefined;
  return () => {
    cached ??= { value: make() };
    return cached.value;
  };
}
