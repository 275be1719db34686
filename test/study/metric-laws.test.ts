/** A metric has one meaning in every output, on generated studies whose raw fields would mislead. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { comparisonAnswer } from "../../src/features/answer/index.ts";
import { buildExplorer } from "../../src/features/explorer/index.ts";
import { buildOutput } from "../../src/features/plot/output.ts";
import { buildPlot, plotFigure } from "../../src/features/plot/plot.ts";
import { sweepCurves } from "../../src/features/plot/sweep-curves.ts";
import { describeMetric } from "../../src/run/metrics/registry.ts";
import { concludeStudy, toConclusion } from "../../src/study/conclusion/index.ts";
import { buildCurves, interpolateCurve } from "../../src/study/curves.ts";
import { estimateMetric } from "../../src/study/estimate.ts";
import { checkProperty } from "../support/properties.ts";
import { axisOf } from "../support/studies.ts";
import { cellsOf, measuredRows, shownColumns, summaryOf } from "../support/summary.ts";
import { studyOf } from "./conclusion/made-study.ts";

const SEEDS = 6;
const quantiles = (s) => s && { count: 9, mean: s, p50: s, p90: s, p99: s, max: s };
/** The stored fields of a run in which every awaited event takes this long; `null` is "never". */
const awaited = (s) => ({
  ...{ nodes: 9, alignedShare: s ? 1 : 0, lockedShare: s ? 1 : 0, unheardAfterFaults: s ? 0 : 1, unjoined: s ? 0 : 9 },
  ...{
    alignTimeS: s,
    lockTimeS: s,
    startupS: s,
    startupBytes: s,
    startupEnergyJ: s,
    recoveryS: s,
    joinS: quantiles(s),
  },
});
const AWAITED = {
  alignTimeS: "s",
  lockTimeS: "s",
  startupS: "s",
  startupBytes: "B",
  startupEnergyJ: "J",
  recoveryS: "s",
  "joinS.max": "s",
};
const bySeed = (one) => fc.array(one, { minLength: SEEDS, maxLength: SEEDS });
// In this range, every output chooses the metric's own unit.
const anySeconds = fc.integer({ min: 2, max: 900 });
const anyTime = fc.option(anySeconds, { freq: 12 });

describe("equal headings", () => {
  const SHOWN = ["deliveryRatio", "raw.deliveryRatio", "latencyS.p99", "raw.latencyS.p99", ...Object.keys(AWAITED)];
  const anyRun = fc.tuple(anyTime, anySeconds, fc.integer({ min: 60, max: 100 })).map(([timeS, latencyS, pdr]) => ({
    ...awaited(timeS),
    ...{ settledDeliveryRatio: pdr / 100, deliveryRatio: pdr / 200 },
    ...{ updateLatencyS: quantiles(latencyS), latencyS: quantiles(1) },
  }));
  const anyStudy = fc.tuple(bySeed(anyRun), bySeed(anyRun)).map((runs) => ({
    ...studyOf(
      runs.map((own, i) => ({
        protocol: "resonance",
        circumstances: { "nodes.count": 9 + i },
        energyJ: 1,
        world: (seed) => own[seed],
      })),
      SEEDS,
    ),
    ...{ axes: [axisOf("nodes.count", [9, 10], false)], show: SHOWN, verdict: undefined },
  }));

  /** By output, the finite values under a metric's heading. */
  function readOutputs(study, metric, requested = describeMetric(metric).label) {
    const { label, unit } = describeMetric(metric);
    const request = { metric: requested, facets: [] };
    const { answer, csv } = buildOutput(study, request);
    const { columns, rows } = csv();
    const inTable = (table, at) => measuredRows(table).map(({ cells }) => cells[at].value);
    const isOwn = (title) => title.startsWith(`${label} (`);
    const table = inTable(answer.tables[0], 0);
    const outputs = [
      table,
      rows.map((row) => row[columns.indexOf("mean")] * (unit === "share" ? 100 : 1)),
      table.some(Number.isFinite) ? plotFigure(buildPlot(study, request)).marks.map(({ mean }) => mean) : [],
      sweepCurves(study).marks.flatMap(({ panel, mean }) => (isOwn(panel) ? mean : [])),
      ...buildExplorer(study, { cells: new Map() })
        .metrics.filter(({ title }) => isOwn(title))
        .map(({ estimates }) => estimates.map(([mean]) => mean)),
      ...comparisonAnswer(study).tables.flatMap((one) =>
        one.columns.flatMap(({ title }, at) => (title === label ? [inTable(one, at)] : [])),
      ),
    ];
    return outputs.map((values) =>
      values
        .filter(Number.isFinite)
        .map((value) => value.toPrecision(5))
        .join(),
    );
  }

  it("have equal values in the summary, the details, --metric, CSV, figures and the explorer", async () => {
    const law = (study, metric) => {
      const outputs = readOutputs(study, metric);
      expect(outputs.length).toBeGreaterThanOrEqual(6);
      expect(new Set(outputs).size, outputs.join("\n")).toBe(1);
    };
    await fc.assert(fc.property(anyStudy, fc.constantFrom(...SHOWN), law), { numRuns: 40 });
  });

  it("would differ if an output read the stored field", async () => {
    const [study] = await fc.sample(anyStudy, { numRuns: 1, seed: 1 });
    expect(new Set(readOutputs(study, "deliveryRatio", "raw PDR")).size).toBe(2);
  });
});

describe("a seed in which an event never comes", () => {
  const studyWith = (own, rival, verdict) => ({
    ...studyOf(
      [own, rival].map((times, i) => ({
        protocol: ["resonance", "mqtt"][i],
        energyJ: 1 + i,
        world: (seed) => awaited(times[seed]),
      })),
      SEEDS,
    ),
    verdict,
  });

  /** The first protocol's estimates, limit and place, as numbers of which less is better. */
  function standing(study, metric) {
    const [{ outcome, leaders, entries }] = concludeStudy(study).groups;
    const own = entries.find(({ arm }) => arm.protocol === "resonance");
    return [
      ...["student", "anytime-valid"].map((method) => estimateMetric(study.arms[0], metric, method)?.mean),
      ["met", "borderline", "missed"].indexOf(own.limits[0]?.status),
      leaders.includes(own) ? leaders.length : outcome === "undecided" && own.state !== "out" ? 3 : 4,
    ];
  }

  const law = (prefix) =>
    fc.property(
      bySeed(anyTime),
      bySeed(anyTime),
      fc.nat(SEEDS - 1),
      fc.constantFrom(...Object.entries(AWAITED)),
      fc.option(anySeconds, { freq: 2 }),
      (own, rival, seed, [path, unit], limit) => {
        const metric = prefix + path;
        const verdict = limit === null ? { by: metric } : { by: "energy", require: [`${metric} <= ${limit} ${unit}`] };
        const [before, after] = [own, own.with(seed, null)].map((times) =>
          standing(studyWith(times, rival, verdict), metric),
        );
        return before.every((value, i) => after[i] >= value);
      },
    );

  it("improves no estimate and no verdict", () => fc.assert(law(""), { numRuns: 200 }));

  it("would improve them if it left the mean, as in the raw field", async () =>
    expect((await checkProperty(law("raw."), { endOnFailure: true })).errorInstance?.message).toContain(
      "returning false",
    ));

  it("is counted beside the limit that it misses", () => {
    const study = studyWith([5, null, 5, null, 5, 5], Array(SEEDS).fill(5), {
      by: "energy",
      require: ["alignTimeS <= 1 min"],
    });
    expect(toConclusion(concludeStudy(study)).groups[0].protocols.at(-1).limits).toMatchObject([
      { status: "missed", value: { mean: Infinity, unreached: 2 } },
    ]);
    expect(cellsOf(summaryOf(comparisonAnswer(study)), "alignTimeS").at(-1).remark).toContain("2 of 6");
  });

  it("stays in a setting that is interpolated beside it", () => {
    const path = "protocols.resonance.threshold";
    const arms = [0.1, 0.2].map((nrmse) => ({
      protocol: "resonance",
      choices: { [path]: nrmse },
      energyJ: 1,
      world: (seed) => ({ nrmse, ...awaited(seed === 0 && nrmse > 0.1 ? null : 5) }),
    }));
    const [curve] = buildCurves({ ...studyOf(arms, SEEDS), axes: [axisOf(path, [0.1, 0.2], true)] }, "nrmse");
    expect(estimateMetric(interpolateCurve(curve, "nrmse", 0.15), "lockTimeS", "student").unreached).toBe(1);
  });
});

describe("the count of messages", () => {
  it.each([
    ["mqtt-sn", 0, "updates", "tie"],
    ["own-protocol", 300, "updates", "tie"],
    ["deadband", 0, "transmissions", "winner"],
  ])("beside %s with %d pings is that of the %s", (protocol, keepAlives, metric, outcome) => {
    const arms = [
      { protocol, energyJ: 1, world: () => ({ transmissions: 16, updates: 16, keepAlives }) },
      { protocol: "resonance", energyJ: 1, world: () => ({ transmissions: 316, updates: 16, keepAlives: 300 }) },
    ];
    const study = { ...studyOf(arms, SEEDS), verdict: { by: "messages" } };
    const summary = summaryOf(comparisonAnswer(study));
    expect(concludeStudy(study).groups[0].outcome).toBe(outcome);
    expect(shownColumns(summary).filter((id) => id === "updates" || id === "transmissions")).toEqual([metric]);
    expect(cellsOf(summary, "transmissions").map(({ value }) => value)).toEqual([16, 316]);
  });
});
