// The catalogue declares every metric of a result; `METRIC_COLUMNS` flattens them into table columns such as "latencyS.p50".
// They are compared with a fresh run, a result stored by version 0.1.0, and a hand-written sample (`mqttMetrics`).
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { METRICS } from "../../../src/run/metrics/catalogue.ts";
import { METRIC_COLUMNS, metricColumn } from "../../../src/run/metrics/metric-columns.ts";
import type { RunResult } from "../../../src/run/result/result.ts";
import { root } from "../../../src/tools/project.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { runText } from "../../support/scenarios.ts";

const stored: RunResult = JSON.parse(readFileSync(join(root, "test/fixtures/format-1/traced/result.json"), "utf8"));
const fresh = runText(`title: two nodes
duration: 10 min
nodes: { count: 2 }
topology: line
sensor: { kind: vibration }
protocols: { send-all: }
`);

/** Every number and flag of metrics, by its path. */
function pathsIn(value: object, prefix = ""): readonly (readonly [path: string, value: unknown])[] {
  return Object.entries(value).flatMap(([name, inner]) => {
    if (inner === null) return [];
    return typeof inner === "object" ? pathsIn(inner, `${prefix}${name}.`) : [[prefix + name, inner] as const];
  });
}

describe("the declared metrics", () => {
  it("match a result's keys in order, and include those of version 0.1.0", () => {
    const names = Object.keys(METRICS);
    expect(Object.keys(fresh.protocols["send-all"].metrics)).toEqual(names);
    expect(names).toEqual(expect.arrayContaining(Object.keys(stored.protocols.mqtt.metrics)));
    expect(names.length).toBeGreaterThan(50);
  });

  it("are null only where they are declared optional", () => {
    const results = [fresh, stored].flatMap(({ protocols }) => Object.values(protocols));
    const nulls = results.flatMap(({ metrics }) => Object.entries(metrics).filter(([, value]) => value === null));
    expect(nulls.length).toBeGreaterThan(0);
    expect(nulls.filter(([name]) => METRICS[name as keyof typeof METRICS].isOptional !== true)).toEqual([]);
  });
});

describe("metric columns", () => {
  const known = METRIC_COLUMNS.map(({ path }) => path);

  const fixedPathsIn = (metrics: object) => pathsIn(metrics).filter(([path]) => !/^(losses|facts)\./.test(path));

  it("are in the order of a fresh result", () => {
    const paths = fixedPathsIn(fresh.protocols["send-all"].metrics)
      .map(([path]) => path)
      // Their names arise at run time.
      .filter((path) => !path.startsWith("halves."));
    expect(paths.length).toBeGreaterThan(60);
    expect(paths).toEqual(known.filter((path) => paths.includes(path)));
  });

  it("cover every number of a result", () => {
    const all = [mqttMetrics, ...Object.values(stored.protocols).map(({ metrics }) => metrics)];
    for (const metrics of all) {
      const paths = fixedPathsIn(metrics);
      // Guards against an empty comparison.
      expect(paths.length).toBeGreaterThan(60);
      expect(paths.filter(([path]) => !known.includes(path))).toEqual([]);
      for (const [path, value] of paths) expect(metricColumn(path)!.isFlag, path).toBe(typeof value === "boolean");
    }
  });

  it("have units and definitions, also for named counters", () => {
    expect(metricColumn("latencyS.p50")).toEqual({
      path: "latencyS.p50",
      metric: "latencyS",
      label: "median latency",
      unit: "s",
      doc: `${METRICS.latencyS.doc}: median`,
      isFlag: false,
    });
    expect(metricColumn("latencyS.count")!.unit).toBe("");
    expect(metricColumn("setUp.bytes")!.unit).toBe("B");
    expect(metricColumn("losses.no-acknowledgement")!.doc).toBe(`${METRICS.losses.doc}: no-acknowledgement`);
    for (const path of ["latencyS", "latencyS.p95", "losses", "nothing", "nothing.mean"]) {
      expect(metricColumn(path)).toBeUndefined();
    }
  });
});
