/** How an expectation reads its metric from a result. */

import type { MetricUnit } from "../base/metric-types.ts";
import { METRICS } from "../metrics/catalogue.ts";
import { isNeverProjected, metricColumn, splitGroupPath } from "../metrics/metric-columns.ts";
import { worstPathOf } from "../metrics/metric-value.ts";
import { type MetricEntry, MISSED_ALARMS } from "../metrics/registry.ts";

/** A numeric metric of a result. */
export interface NamedMetric {
  /** Candidate paths in the metrics; the first with a value is used. */
  readonly paths: readonly string[];
  readonly unit: MetricUnit;
  /** The total that this metric is a part of, so that expectations can use percentages. */
  readonly among?: string;
  /** Its worst-case variant: with all unspecified settings unfavourable, or of the worst node. */
  readonly atWorst?: string;
  /** Why it is unknown if the total is zero. */
  readonly withoutAny?: string;
}

export const RECOVERY: NamedMetric = { paths: ["recoveryS"], unit: "s" };
/** Explains an unknown recovery time. */
export const UNHEARD = "unheardAfterFaults";

/** Adds what only expectations need to an entry of the registry. */
export function expectedMetric({ path, unit }: MetricEntry): NamedMetric {
  if (path === MISSED_ALARMS)
    return { paths: ["missedEvents", "unheardEvents"], unit: "", among: "events", withoutAny: "no alarm happened" };
  if (path === RECOVERY.paths[0]) return RECOVERY;
  const ofWorstNode = worstPathOf(path);
  if (ofWorstNode !== undefined) return { paths: [path], unit, atWorst: ofWorstNode };
  // The worst case is a projection.
  if (isNeverProjected(path)) return { paths: [path], unit };
  const metric = metricColumn(path)?.metric;
  if (metric === undefined) return { paths: [path], unit };
  if (splitGroupPath(path)?.column.metric === "lifeDays")
    return { paths: [path], unit, atWorst: path.replace(/lifeDays(?=\.\w+$)/, "lifeAtWorstDays") };
  const part = path.split(".")[1];
  const among = METRICS[metric].rows?.find(({ at, per }) => at === part && per !== undefined)?.per;
  const atWorst = metric === "lifeDays" ? { atWorst: `lifeAtWorstDays.${part}` } : {};
  return { paths: [path], unit, ...(among !== undefined && { among }), ...atWorst };
}
