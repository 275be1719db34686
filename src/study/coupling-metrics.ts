/** The metrics that a sweep of a phase lock shows unasked. */

import { COUPLING_METRICS } from "../run/metrics/declared/startup-metrics.ts";
import { variesPhaseLock } from "../scenario/sweep/axis.ts";
import type { Study } from "./study.ts";

/** None unless the sweep varies a setting of the lock. */
export function sweptCouplingMetrics({ axes }: Pick<Study, "axes">): readonly string[] {
  return variesPhaseLock(axes) ? COUPLING_METRICS : [];
}
