/** Extracts the number of missed events from a run's metrics. */

import type { MetricsOf } from "../base/metric-types.ts";
import type { DECLARED_METRICS } from "./catalogue.ts";

/** `missed` out of `total` events. */
export interface RunMisses {
  readonly missed: number;
  readonly total: number;
  /** Times that each ground-truth event is counted: once per subscriber. */
  readonly countsPerEvent: number;
}

export type MissMetrics = Partial<
  Pick<MetricsOf<typeof DECLARED_METRICS>, "missedEvents" | "unheardEvents" | "events" | "trueEvents">
>;

/**
 * Counts undetected alarms or, without an alarm rule, labelled events of which no reading arrived. `null` if no events are defined, none
 * occurred, or the results are too old.
 */
export function countRunMisses({ missedEvents, unheardEvents, events, trueEvents }: MissMetrics): RunMisses | null {
  const missed = missedEvents ?? unheardEvents;
  if (typeof missed !== "number" || typeof events !== "number" || events === 0) return null;
  const countsPerEvent = typeof trueEvents === "number" && trueEvents > 0 ? events / trueEvents : 1;
  return { missed, total: events, countsPerEvent };
}
