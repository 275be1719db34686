/** The published benchmark of Resonance against MQTT. */
import { cited, once, type PublishedModel } from "../published.ts";
import { simulated } from "../simulated.ts";

const BENCHMARK = `
title: The published benchmark
seed: validation
nodes: { count: 1, bootSpread: 0 s, samplingPhase: aligned, clockDrift: 0 ppm }
topology: { kind: line, link: { kind: ideal, latency: 5 ms } }
sensor: published-vibration
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols:
  mqtt: { payload: json }
  labels: { kind: resonance, threshold: 0.35, route: tree, encoder: { kind: oracle-label } }
  values: { kind: resonance, threshold: 0.35, route: tree }
`;

const protocols = once(() => simulated(BENCHMARK).protocols);

const row = cited("nick-yudin/resonance-protocol, reference_impl/python/benchmarks/results/comparison.json, 2025", "");

export const benchmark: PublishedModel = {
  name: "benchmark",
  title: "Filter: the published benchmark of Resonance against MQTT",
  about:
    "One node, 12,000 samples of vibration. The published filter compared texts that were chosen by the ground-truth label; a node in the field has its samples alone. The same result file reports 9.5 % more bytes and energy for Resonance.",
  rows: [
    row("anomalous samples", "578", "exact", () => protocols().mqtt.metrics.anomalousSamples ?? Number.NaN),
    row("packets of MQTT", "12000", "exact", () => protocols().mqtt.metrics.transmissions),
    row("packets of Resonance, by label", "1095", "exact", () => protocols().labels.metrics.transmissions),
    {
      ...row("packets of Resonance, by value", "1095", "measured", () => protocols().values.metrics.transmissions),
      reason: "the published program looked at the labels; by values alone, with this threshold, anomalies are missed",
    },
  ],
};
