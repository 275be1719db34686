/** Finds the metrics in which two runs differ. Energy and the subscribers' estimates can differ although all events are equal. */
import type { Metrics } from "../../run/result/result.ts";
import { visitNumbers } from "../../study/store/flat-metrics.ts";

export interface MetricDifference {
  /** Dotted path, such as "latencyS.p50". */
  readonly metric: string;
  /** In each run; `null` where it is undefined. */
  readonly values: readonly [number | null, number | null];
}

/** A smaller relative difference is rounding: sums depend on the order of their terms. Our choice. */
const ROUNDING = 1e-9;

/** Returns the metrics that differ, in result order. */
export function compareMetrics(a: Metrics, b: Metrics): readonly MetricDifference[] {
  const byPath = new Map<string, [number | null, number | null]>();
  [a, b].forEach((metrics, side) => {
    visitNumbers(metrics, (path, value) => {
      if (Number.isNaN(value)) return;
      if (!byPath.has(path)) byPath.set(path, [null, null]);
      byPath.get(path)![side] = value;
    });
  });
  return Array.from(byPath, ([metric, values]) => ({ metric, values })).filter(
    (difference) => relativeDifference(difference) > ROUNDING && !isUnusedAccelerator(difference),
  );
}

/** An accelerator that uses no energy equals none. Elsewhere 0 differs from undefined: a PDR of 0 is not an absence of messages. */
function isUnusedAccelerator({ metric, values }: MetricDifference): boolean {
  return metric.startsWith("accelerator") && values.every((value) => (value ?? 0) === 0);
}

/** The difference as a fraction of the larger magnitude; 1 if only one value is defined or finite. */
export function relativeDifference({ values: [a, b] }: MetricDifference): number {
  if (a === b) return 0;
  if (a === null || b === null || !Number.isFinite(a - b)) return 1;
  return Math.abs(a - b) / Math.max(Math.abs(a), Math.abs(b));
}
