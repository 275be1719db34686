/** Observer that summarises the values of `host.record` after the warm-up, in bounded memory. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { uniformBelow } from "../../../models/base/random.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { MetricValueTypes } from "../base/metric-types.ts";
import { computeQuantiles, NumberColumn } from "../base/number-column.ts";

/** Our choices: at most about 100 MB per run. A quantile's rank in a sample of this size has a standard error below 0.16 points. */
export const RECORDED_LIMITS = { names: 100, valuesPerName: 100_000 } as const;

/** Any fixed key: the sample need only be independent of the values. */
const SAMPLE_KEY = { k0: 0, k1: 0 };

/** The values of one name: exact totals, and a uniform sample (Vitter's algorithm R) for the quantiles. */
class ValueSummary {
  count = 0;
  sum = 0;
  min = Number.POSITIVE_INFINITY;
  max = Number.NEGATIVE_INFINITY;
  readonly sample = new NumberColumn();

  add(value: number): void {
    this.count++;
    this.sum += value;
    this.min = Math.min(this.min, value);
    this.max = Math.max(this.max, value);
    if (this.count <= RECORDED_LIMITS.valuesPerName) this.sample.push(value);
    else {
      const slot = uniformBelow(SAMPLE_KEY, this.count, this.count);
      if (slot < this.sample.length) this.sample.set(slot, value);
    }
  }
}

export class RecordedValues implements Observer {
  private readonly byName = new Map<string, ValueSummary>();
  private readonly warmupUs: number;
  private firstOmitted: string | undefined;

  constructor(warmupUs = 0) {
    this.warmupUs = warmupUs;
  }

  recorded(_node: number, name: string, value: number, atUs: number): void {
    if (atUs < this.warmupUs) return;
    if (!this.byName.has(name)) {
      if (this.byName.size < RECORDED_LIMITS.names) this.byName.set(name, new ValueSummary());
      else this.firstOmitted ??= name;
    }
    this.byName.get(name)?.add(value);
  }

  summaries(): MetricValueTypes["summaries"] {
    const entries = [...this.byName].map(([name, { count, sum, min, max, sample }]) => {
      const { p50, p90, p99 } = computeQuantiles(sample.values())!;
      // Rounding must not move the mean of equal values.
      return [name, { count, mean: Math.min(max, Math.max(min, sum / count)), p50, p90, p99, min, max }] as const;
    });
    return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
  }

  /** What is approximate or left out. */
  diagnostics(): Diagnostic[] {
    const { names, valuesPerName } = RECORDED_LIMITS;
    const sampled = [...this.byName].flatMap(([name, { count }]) => (count > valuesPerName ? `recorded.${name}` : []));
    const diagnostics: Diagnostic[] = [];
    if (sampled.length > 0)
      diagnostics.push(
        diagnose(
          "sampled-quantiles",
          `p50, p90 and p99 of ${sampled.join(", ")} are estimated from a uniform sample of ${valuesPerName} values; count, mean, min and max are exact.`,
          { values: { metrics: sampled } },
        ),
      );
    if (this.firstOmitted !== undefined)
      diagnostics.push(
        diagnose(
          "recorded-names-omitted",
          `only the first ${names} recorded names have metrics; ${this.firstOmitted} and later ones are left out. Keep node names and values out of the names.`,
          { values: { firstOmitted: this.firstOmitted } },
        ),
      );
    return diagnostics;
  }
}
