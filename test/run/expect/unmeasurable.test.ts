import { expect, it } from "vitest";
import { metricValue } from "../../../src/run/metrics/metric-value.ts";
import { METRIC_ENTRIES } from "../../../src/run/metrics/registry.ts";
import { workloadWarnings } from "../../../src/run/setup/workload.ts";
import { bearings, runText, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: Three senders
duration: 130 s
warmup: 30 s
nodes: { count: 3, clockDrift: 0 ppm }
topology: complete
protocols: [send-all]
`;
const TRAFFIC = "traffic={ kind: periodic, every: 10 s, size: 8 B }";
const SENSOR = "sensor={ kind: vibration, every: 10 s }";
const FAULT = "faults=[{ who: node-1, at: 40 s, for: 5 s }]";
const needsOf = (...cells: string[][]) =>
  workloadWarnings(...cells.map((set) => scenarioOf(TEXT, set))).map(({ values }) => values.need);

it.each([
  ["require: [nrmse <= 0.1]", [TRAFFIC], ["readings"]],
  ["require: [missed alarms <= 1 %]", [TRAFFIC], ["sensor"]],
  ["by: missed alarms", [TRAFFIC], ["sensor"]],
  ["by: recovery time", [TRAFFIC], ["faults"]],
  ["by: throughput, require: [accuracy >= best - 2 %]", [SENSOR], ["traffic", "states"]],
  ["by: lifetime", [SENSOR, "nodes.mains=[node-1, node-2, node-3]"], ["battery"]],
  ["require: [downtime <= 0 s, p99 detection delay <= 1 s]", [SENSOR], ["solar", "alarm"]],
  ["require: [p99 age of information <= 10 s]", [TRAFFIC], []],
  ["require: [missed alarms <= 1 %]", [SENSOR], []],
])("names what %s lacks with %j", (verdict, set, needs) => {
  expect(needsOf([...set, `verdict={ ${verdict} }`])).toEqual(needs);
});

it("is silent if any cell of a sweep measures the metric", () => {
  const cell = [TRAFFIC, "verdict.by=recovery time"];
  expect(needsOf(cell, [...cell, FAULT])).toEqual([]);
});

it.each([
  [[TRAFFIC, FAULT]],
  [[SENSOR, "nodes.mains=[node-1, node-2, node-3]"]],
  [
    [
      SENSOR,
      "audience={ alarm: { above: 1 }, tolerance: 1 }",
      "battery={ kind: li-ion-18650, solar: { panel: 1 W, latitude: 52, clearness: 50 % } }",
    ],
  ],
  [[TRAFFIC, "radio=ieee802154", "protocols={ send-all: { routing: rpl, radio: { listening: tsch } } }"]],
  [bearings("10 s")],
])("never warns of a metric that has a value: %j", (set) => {
  const { settings } = scenarioOf(TEXT, set);
  const { metrics } = runText(TEXT, set).protocols["send-all"];
  const warned = METRIC_ENTRIES.map(({ path }) => path).filter(
    (path) => workloadWarnings({ settings: { ...settings, verdict: { by: `min ${path}` } } }).length > 0,
  );
  expect(warned).not.toEqual([]);
  expect(warned.filter((path) => typeof metricValue(metrics, path) === "number")).toEqual([]);
});
