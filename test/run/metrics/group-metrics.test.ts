// Named entries of `nodes.groups` have their own metrics, and groups may have their own traffic or sensor.
import { describe, expect, it } from "vitest";
import { groupTables } from "../../../src/features/answer/group-table.ts";
import { GROUP_METRIC_NAMES } from "../../../src/run/base/metric-types.ts";
import { expectationErrors } from "../../../src/run/expect/parse-expectation.ts";
import { findMetric } from "../../../src/run/metrics/registry.ts";
import { run } from "../../../src/run/run.ts";
import { collectFiles } from "../../../src/scenario/file-references.ts";
import { estimateMetric } from "../../../src/study/estimate.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { hasKind } from "../../support/kinds.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: groups
duration: 2 min
warmup: 20 s
topology: { kind: line, link: { kind: lossy, loss: 20 %, latency: 10 ms, bitRate: unlimited, retries: 0 } }
traffic: { kind: periodic, every: 2 s, size: 10 B }
nodes:
  count: 4
  clockDrift: 0 ppm
  groups:
    - { name: all, who: [node-1, node-2, node-3, node-4] }
    - { name: outer, who: leaves, traffic: { kind: periodic, every: 1 s, size: 50 B } }
    - { name: inner, who: relays, battery: { capacity: 10 mAh } }
protocols: { p: { kind: send-all } }
`;
const metricsOf = (...set: string[]) => runText(TEXT, set).protocols.p.metrics;
const rounded = (value) =>
  JSON.parse(JSON.stringify(value, (_, one) => (typeof one === "number" ? +one.toPrecision(10) : one)));

describe("the metrics of a named group", () => {
  it.each([[[]], [["audience=all"]]])("are the network's if it has all nodes (%j)", (set) => {
    const metrics = metricsOf(...set, "nodes.gateways=1");
    for (const name of GROUP_METRIC_NAMES.filter((one) => one !== "nodes"))
      expect(rounded(metrics.groups.all[name]), name).toEqual(rounded(metrics[name]));
  });

  it("cover its own nodes and their messages", () => {
    const { all, outer, inner } = metricsOf().groups;
    // Two nodes for 100 s, with 50 B each second or 10 B every other second.
    expect(outer).toMatchObject({ nodes: 2, transmissions: 200, offeredLoadBps: 800, latencyS: { p50: 0.02 } });
    expect(inner).toMatchObject({ nodes: 2, transmissions: 100, offeredLoadBps: 80, latencyS: { p50: 0.01 } });
    for (const name of ["deliveries", "throughputBps", "energyJ"])
      expect(outer[name] + inner[name]).toBeCloseTo(all[name], 9);
    // Two lossy hops against one.
    expect(Math.abs(outer.deliveryRatio - 0.64)).toBeLessThan(0.12);
    expect(Math.abs(inner.deliveryRatio - 0.8)).toBeLessThan(0.12);
    expect(inner.lifeDays.firstDead).toBe(all.lifeDays.firstDead);
    expect(outer.lifeDays.firstDead).toBeGreaterThan(10 * inner.lifeDays.firstDead);
  });

  it("do not change the run, and are absent without names", () => {
    const named = runText(TEXT);
    const unnamed = runText(TEXT.replaceAll(/name: \w+, /g, ""));
    expect(unnamed.protocols.p.digest).toBe(named.protocols.p.digest);
    expect(unnamed.protocols.p.metrics).toEqual({ ...named.protocols.p.metrics, groups: {} });
    expect(groupTables(unnamed)).toEqual([]);
    expect(groupTables(named)[0].groups.map(({ heading }) => heading)).toEqual(["all", "outer", "inner"]);
  });

  it("have the units and intervals of the network's", () => {
    expect(findMetric("groups.outer.latencyS.p99")).toMatchObject({ unit: "s", better: "less" });
    expect(findMetric("groups.outer.hops.p99")).toBeUndefined();
    const worlds = ["1", "2", "3"].map((seed) => metricsOf(`seed=${seed}`, "topology.link.loss=0 %"));
    const estimate = (path: string) => estimateMetric({ worlds }, path, "student");
    expect(estimate("groups.all.deliveryRatio")).toEqual(estimate("deliveryRatio"));
    expect(estimate("groups.inner.deliveryRatio").interval.low).toBeLessThan(estimate("deliveryRatio").interval.low);
  });

  it("can be expected, for groups that exist", () => {
    const claims = ["groups.inner.latencyS.max < 15 ms", "groups.outer.latencyS.max < 15 ms"];
    const { expectations } = runText(TEXT, [`expect=${JSON.stringify(claims)}`]);
    expect(expectations.map(({ isMet }) => isMet)).toEqual([true, false]);
    expect(expectationErrors(claims, ["p"], ["inner"]).map(({ index }) => index)).toEqual([1]);
  });

  it.each(["all", "a.b"])("need a unique name that fits in a path, unlike %s", (name) => {
    expect(() => scenarioOf(TEXT, [`nodes.groups.1.name=${name}`])).toThrow("nodes.groups.1.name");
  });
});

describe("a group's source of messages", () => {
  it("can be overridden setting by setting, also in its short form", () => {
    expect(metricsOf("nodes.groups.1.traffic.every=4 s").groups.outer.offeredLoadBps).toBe(200);
    const { settings } = scenarioOf(TEXT, ["nodes.groups.1.traffic=saturated", "nodes.groups.1.traffic.size=7 B"]);
    expect(settings.nodes.groups[1].traffic).toMatchObject({ kind: "saturated", size: 7 });
  });

  it("may be the only one, or none", () => {
    expect(metricsOf("traffic=").groups).toMatchObject({ outer: { transmissions: 200 }, inner: { transmissions: 0 } });
    const silenced = metricsOf("nodes.groups.2.sensor=none").groups.inner;
    expect(silenced).toMatchObject({ transmissions: 0, deliveryRatio: null, offeredLoadBps: 0 });
  });

  it("is refused if sensors and traffic would mix", () => {
    expect(() => metricsOf("nodes.groups.2.sensor=vibration")).toThrow("nodes.groups.2.sensor");
  });

  it.runIf(hasKind("csv"))("may be a log, whose file, length and unit count as those of the scenario's", () => {
    const log = ["timestamp,temp_degF", ...[0, 1, 2, 3, 4].map((i) => `2026-01-01T00:0${i}:00Z,${i}`)].join("\n");
    const scenario = scenarioOf(TEXT, [
      ...["traffic=", "duration=", "warmup=", "sensor={ kind: vibration, every: 1 s }", "audience.alarm.above=9 °C"],
      "nodes.groups=[{ name: logged, who: [node-2], sensor: { kind: csv, file: log.csv, value: temp_degF } }]",
    ]);
    expect(collectFiles(scenario.settings, "/site")).toMatchObject([
      { path: ["nodes", "groups", 0, "sensor", "file"] },
    ]);
    const { result } = run(scenario, () => log);
    expect(result.protocols.p.metrics.groups.logged.transmissions).toBe(5);
    expect(textsOf(result).filter((warning) => warning.includes("temp_degF"))).toHaveLength(1);
  });
});
