import type { World } from "../../sim/world.ts";
import { ENCODING_METRICS } from "../../src/run/metrics/declared/compute-metrics.ts";
import { DELIVERY_METRICS } from "../../src/run/metrics/declared/delivery-metrics.ts";
import { ENERGY_METRICS } from "../../src/run/metrics/declared/energy-metrics.ts";
import { SUPPRESSION_METRICS } from "../../src/run/metrics/declared/estimation-metrics.ts";
import { TRAFFIC_METRICS } from "../../src/run/metrics/declared/traffic-metrics.ts";
import { computeMetricGroup } from "../../src/run/metrics/metric-types.ts";
import type { RunRecord } from "../../src/run/metrics/run-record.ts";
import { collectRunTotals } from "../../src/run/metrics/run-totals.ts";

/** The directly observed metrics of a world that a test ran itself. */
export function observedMetrics(world: World, record: RunRecord, members: Int32Array) {
  const observed = {
    ...TRAFFIC_METRICS,
    ...DELIVERY_METRICS,
    ...ENERGY_METRICS,
    ...ENCODING_METRICS,
    ...SUPPRESSION_METRICS,
  };
  return computeMetricGroup(observed, collectRunTotals(world, record, members));
}
