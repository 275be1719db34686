import { describe, expect, it } from "vitest";
import { resolveMetric } from "../../../src/features/plot/layout.ts";
import { describeMetric, findMetric, METRIC_ENTRIES } from "../../../src/run/metrics/registry.ts";
import { renamedSettings } from "../../../src/run/store/renamed-metrics.ts";
import released from "./released-names.json" with { type: "json" };

describe("the registry of metrics", () => {
  it("resolves every path, label and alias to its own metric", () => {
    for (const { path, label, aliases } of METRIC_ENTRIES)
      for (const name of [path, label, ...aliases]) expect([name, findMetric(name)?.path]).toEqual([name, path]);
  });

  it("keeps the meaning of every name that a release accepted, once a stored scenario is upgraded", () => {
    expect(Object.keys(released).length).toBeGreaterThan(200);
    for (const [path, names] of Object.entries(released)) {
      const { show } = renamedSettings({ show: [path, ...names] });
      for (const name of show) expect([name, resolveMetric(name)]).toEqual([name, path]);
    }
  });

  it.each([
    ["ENERGY J", "energyJ"],
    ["latency", "latencyS.p50"],
    ["latency p99", "latencyS.p99"],
    ["p99-latency", "latencyS.p99"],
    ["network lifetime", "lifeDays.firstDead"],
    ["losses.collision", "losses.collision"],
    ["constructor", undefined],
    ["lifeDays.projected", undefined],
  ])("resolves %s to %s", (name, path) => {
    expect(findMetric(name)?.path).toBe(path);
  });

  it("gives the count of a sample neither a unit nor a direction", () => {
    expect(describeMetric("latencyS.p99")).toMatchObject({ unit: "s", better: "less" });
    expect(describeMetric("latencyS.count")).toMatchObject({ unit: "", better: undefined });
  });
});
