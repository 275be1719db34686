import type { World } from "../../sim/world.ts";
import { computeMetricGroup } from "../../src/run/base/metric-types.ts";
import { ENCODING_METRICS } from "../../src/run/metrics/declared/compute-metrics.ts";
import { DELIVERY_METRICS } from "../../src/run/metrics/declared/delivery-metrics.ts";
import { ENERGY_METRICS } from "../../src/run/metrics/declared/energy-metrics.ts";
import { SUPPRESSION_METRICS } from "../../src/run/metrics/declared/estimation-metrics.ts";
import { TRAFFIC_METRICS } from "../../src/run/metrics/declared/traffic-metrics.ts";
import { collectRunTotals } from "../../src/run/metrics/run-totals.ts";
import type { RunRecord } from "../../src/run/recorders/run-record.ts";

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
