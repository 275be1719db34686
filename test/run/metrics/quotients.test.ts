/** A quotient of two metrics is accepted wherever a metric is named. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { buildOutput } from "../../../src/features/plot/output.ts";
import { evaluateExpectation } from "../../../src/run/expect/check.ts";
import { metricNameError, readExpectation } from "../../../src/run/expect/parse-expectation.ts";
import { parseObjective } from "../../../src/run/expect/parse-verdict.ts";
import { isTotal } from "../../../src/run/metrics/metric-columns.ts";
import { metricValue } from "../../../src/run/metrics/metric-value.ts";
import { describeMetric, findMetric, METRIC_ENTRIES } from "../../../src/run/metrics/registry.ts";
import { estimateMetric } from "../../../src/study/estimate.ts";
import { createMeasuresReader } from "../../../src/study/store/arms.ts";
import { columnFor } from "../../../src/views/protocols/metric-column.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

const PER_DELIVERY = "energyJ / deliveries";

describe("a quotient", () => {
  it.each([
    ["energy / deliveries", PER_DELIVERY, "J", "less"],
    ["Energy/Bytes", "energyJ / bytesOnAir", "J/B", undefined],
    ["forwards/transmissions", "forwards / transmissions", "", undefined],
    ["pdr / energy", "deliveryRatio / energyJ", "1/J", "more"],
    ["energy / aliveS", "energyJ / aliveS", "W", "less"],
    ["latency / lifetime", "latencyS.p50 / lifeDays.firstDead", "", "less"],
    ["throughput / energy", "throughputBps / energyJ", "(bit/s)/J", "more"],
    ["tokens/s / energy", "tokensPerS / energyJ", "1/J", "more"],
    ["losses.collision / framesOnAir", "losses.collision / framesOnAir", "", undefined],
  ])("%s is %s in %s", (name, path, unit, better) => {
    expect(findMetric(name)).toMatchObject({ path, unit, better });
    expect(describeMetric(path)).toEqual(findMetric(name));
  });

  it.each(["energy / 2", "energy / deliveries / nodes", "energy /", "bytes / sent", "energy * deliveries"])(
    "is not %s",
    (name) => expect(metricNameError(name, [])).toBeDefined(),
  );

  it("of any two metrics is found by its path and its label, and takes a value in the unit that it prints", async () => {
    const anyEntry = fc.constantFrom(...METRIC_ENTRIES);
    await fc.assert(
      fc.property(anyEntry, anyEntry, fc.constantFrom(1e-5, 2, 3e6), (top, bottom, value) => {
        const { path, label, unit: own } = findMetric(`${top.path}/${bottom.path}`);
        expect(path).toBe(`${top.path} / ${bottom.path}`);
        expect(findMetric(label).path).toBe(path);
        const { unit, perBase } = columnFor(path, [value]);
        const parsed = readExpectation(`${path} < ${(own === "share" ? 0.5 : value) * perBase} ${unit}`);
        expect((parsed.limit * parsed.unit.times) / parsed.unit.per / (own === "share" ? 0.5 : value)).toBeCloseTo(
          1,
          9,
        );
      }),
      { numRuns: 1000 },
    );
  });

  it("is taken seed by seed", () => {
    const world = (seed) => ({ energyJ: 6, deliveries: [1, 3][seed] });
    const study = studyOf([{ protocol: "mqtt", energyJ: 1, world }], 2);
    expect(estimateMetric(study.arms[0], PER_DELIVERY, "student").mean).toBe(4);
    const { columns, rows } = buildOutput(study, { metric: "energy/deliveries", facets: [] }).csv();
    expect(rows[0][columns.indexOf("mean")]).toBe(4);
  });

  it("converts between units of time, and is infinite for a cost that bought nothing", () => {
    const run = { energyJ: 2, deliveries: 0, forwards: 0, airtimeS: 43_200, lifeDays: { firstDead: 1 } };
    expect(metricValue(run, "airtimeS / lifeDays.firstDead")).toBe(0.5);
    expect(metricValue(run, PER_DELIVERY)).toBe(Infinity);
    expect(metricValue(run, "forwards / deliveries")).toBeUndefined();
  });

  it("serves as an expectation and an objective", () => {
    const holds = (text) =>
      evaluateExpectation(readExpectation(text), { energyJ: 2, deliveries: 100, forwards: 4 }).isMet;
    expect(["energy / deliveries < 21 mJ", "forwards / deliveries < 5 %"].map(holds)).toEqual([true, true]);
    expect(["energy / deliveries < 19 mJ", "forwards / deliveries < 0.03"].map(holds)).toEqual([false, false]);
    expect(parseObjective("energy / deliveries")).toEqual({ metric: PER_DELIVERY, isMoreBetter: false });
  });

  it("grows with the run only if its numerator alone does", () => {
    expect([PER_DELIVERY, "energyJ / nodes"].map(isTotal)).toEqual([false, true]);
  });

  it("has both its metrics read from a store", () => {
    const read = createMeasuresReader(["framesOnAir", "duplicates"], { show: ["duplicates / framesOnAir"] });
    expect(metricValue(read([8, 2]), "duplicates / framesOnAir")).toBe(0.25);
  });
});
