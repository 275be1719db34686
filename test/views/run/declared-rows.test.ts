/** Each metric in the registry (`METRICS`) declares its rows in a run's table of all metrics; `at` names a part of it, such as p50. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { metricsTable } from "../../../src/features/answer/metrics-table.ts";
import { METRICS } from "../../../src/run/metrics/catalogue.ts";
import { metricColumn } from "../../../src/run/metrics/metric-columns.ts";
import type { Metrics, RunResult } from "../../../src/run/result/result.ts";
import { root } from "../../../src/tools/project.ts";
import { mqttMetrics, sample } from "../../reports/sample.ts";

const quantiles = { count: 2, mean: 20, p50: 10, p90: 30, p99: 30, max: 30 };
const BY_TYPE = { number: 1, counts: { x: 1 }, byName: { x: 1 }, summaries: { x: { ...quantiles, min: 0 } } };
/** Metrics with every field defined and non-zero. */
const everything: Metrics = {
  ...Object.fromEntries(Object.entries(METRICS).map(([name, { type }]) => [name, BY_TYPE[type] ?? quantiles])),
  bytesByLayer: { ...mqttMetrics.bytesByLayer, routing: 1, fragmentation: 1, repetitions: 1 },
  energyByStateJ: { ...mqttMetrics.energyByStateJ, parts: 1 },
  lifeDays: mqttMetrics.lifeDays,
  lifeWithoutIdleListeningDays: mqttMetrics.lifeDays,
  setUp: { frames: 1, bytes: 1, airtimeS: 1 },
  // Some rows appear only where they add something.
  audienceMembers: 2,
  worstDeliveryRatio: 0.5,
  events: 2,
  followedDays: null,
};

/** Group headings, each followed by its rows. */
const textOf = (result: RunResult) =>
  metricsTable(result).groups.flatMap(({ heading, rows }) => [
    heading,
    ...rows.map(({ label, cells }) => `  ${label}: ${cells.map((cell) => cell ?? "n/a").join(" | ")}`.trimEnd()),
  ]);

describe("the rows that metrics declare", () => {
  it("are all in the table, under the labels of the registry", () => {
    // With an offered load, the table omits the rows of alarms and estimates.
    const followed = {
      lifeDays: { ...everything.lifeDays, lastDead: 9 },
      serviceDays: { tenthLost: 1, halfLost: 2, allLost: 3 },
      followedDays: 9,
      simulatedDays: 1,
    };
    const shown = [everything, { ...everything, ...followed, offeredLoadBps: null }]
      .flatMap((metrics) => textOf({ ...sample, protocols: { mqtt: { ...sample.protocols.mqtt, metrics } } }))
      .join("\n");
    const labels = Object.entries(METRICS).flatMap(([name, { rows = [] }]) =>
      rows.map(
        ({ at }) =>
          metricColumn(at === undefined ? name : `${name === "recorded" ? "recorded.x" : name}.${at}`)?.label ??
          METRICS[name].label,
      ),
    );
    expect(labels.length).toBeGreaterThan(80);
    expect(labels.filter((label) => !shown.includes(`\n  ${label}`))).toEqual([]);
  });

  it("show the values of a stored result", () => {
    const stored = JSON.parse(readFileSync(join(root, "test/fixtures/format-1/traced/result.json"), "utf8"));
    expect(textOf({ ...stored, diagnostics: [] }).join("\n")).toMatchSnapshot();
  });
});
