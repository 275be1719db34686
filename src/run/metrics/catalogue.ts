/** Catalogue of all metrics, in result order. To add one, declare it in its group's file. */
import type { Metrics } from "../result.ts";
import { ENCODING_METRICS, INFERENCE_METRICS } from "./declared/compute-metrics.ts";
import { DELIVERY_METRICS, DIRECT_MESSAGE_METRICS, RECOVERY_METRICS } from "./declared/delivery-metrics.ts";
import { ENERGY_METRICS } from "./declared/energy-metrics.ts";
import { ESTIMATION_METRICS, SUPPRESSION_METRICS } from "./declared/estimation-metrics.ts";
import { ALIGNMENT_METRICS, COHERENCE_METRICS, SET_UP_METRICS, STARTUP_METRICS } from "./declared/startup-metrics.ts";
import { TRAFFIC_METRICS } from "./declared/traffic-metrics.ts";
import type { MetricDescription } from "./metric-declaration.ts";

export type MetricName = keyof Metrics;

export const METRICS: { readonly [name in MetricName]: MetricDescription } = {
  ...TRAFFIC_METRICS,
  ...DELIVERY_METRICS,
  ...ENERGY_METRICS,
  ...ENCODING_METRICS,
  ...SUPPRESSION_METRICS,
  ...INFERENCE_METRICS,
  ...DIRECT_MESSAGE_METRICS,
  ...ESTIMATION_METRICS,
  ...COHERENCE_METRICS,
  ...SET_UP_METRICS,
  ...ALIGNMENT_METRICS,
  ...STARTUP_METRICS,
  ...RECOVERY_METRICS,
};
