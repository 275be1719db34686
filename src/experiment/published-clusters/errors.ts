/** Error of an analytic throughput estimate against the published cluster benchmarks. */

import { MS_PER_S } from "../../../sim/base/units.ts";
import { medianOf } from "../statistics/averages.ts";
import type { PublishedRun } from "./cluster.ts";
import { estimateTokensPerS } from "./reckon.ts";
import { publishedRuns } from "./runs.ts";

/** Absolute relative errors in tokens per second: 0.1 is 10 % too fast or too slow. */
export interface ClusterErrors {
  /** Number of clusters predicted. */
  readonly runs: number;
  readonly median: number;
  readonly worst: number;
}

/** Converts the published figure to tokens per second. */
export function publishedTokensPerS({ published, unit }: PublishedRun): number {
  return unit === "ms/token" ? MS_PER_S / Number(published) : Number(published);
}

/** Computes the errors of single-user runs for one kind of split, excluding fitted runs. Takes about 1 ms. */
export function clusterErrors(split: "pipeline" | "tensor"): ClusterErrors {
  const errors = publishedRuns
    .filter(({ cluster, isFitted }) => cluster.settings.split === split && !isFitted)
    .filter(({ cluster }) => (cluster.settings.users ?? 1) === 1)
    .map((run) => Math.abs(estimateTokensPerS(run.cluster) / publishedTokensPerS(run) - 1));
  return { runs: errors.length, median: medianOf(errors), worst: Math.max(...errors) };
}
