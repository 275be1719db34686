/** Living and served nodes against time, on made-up deaths. */
import { describe, expect, it } from "vitest";
import { renderForPaper } from "../../reports/render/svg.ts";
import { buildOutput, requestedMetrics, survivalPageFigure } from "../../src/features/plot/index.ts";
import { estimateSurvival } from "../../src/features/plot/survival-curve.ts";
import { buildSurvivalPlot, survivalFigure } from "../../src/features/plot/survival-plot.ts";
import { concludeStudy } from "../../src/study/conclusion/index.ts";
import { type MadeArm, studyOf } from "../study/conclusion/made-study.ts";
import { circumstancesOf } from "../support/made-studies.ts";

/** Half of the nodes die on one day, and the rest on twice that day; service ends with the first. */
const life = (days: number) => ({
  deadByDays: { p0: days, p50: days, p100: 2 * days },
  unservedByDays: { p0: days, p100: days },
  serviceDays: { tenthLost: days, halfLost: days, allLost: days },
  followedDays: 2 * days,
  simulatedDays: 1,
});
const arm = (protocol: string, days: number, more: Partial<MadeArm> = {}): MadeArm => ({
  protocol,
  energyJ: 1000 / days,
  world: (seed) => life(days + 10 * seed),
  ...more,
});
const overTime = { metric: "alive", by: "time", facets: [] };
const steps = (points: ReturnType<typeof estimateSurvival>) =>
  points.map(({ days, estimate }) => [days, estimate.mean]);

describe("a survival curve", () => {
  it("is the mean over seeds at each time, with Student's interval within 0 and 1", () => {
    const records = [40, 50, 60].map((percent) => ({ lostByDays: { [`p${percent}`]: 5, p100: 9 }, observedDays: 9 }));
    const points = estimateSurvival(records, "student");
    expect(steps(points)).toEqual([
      [0, 1],
      [5, 0.5],
      [9, 0],
    ]);
    // t(0.975, 2) = 4.303, and the standard deviation is 0.1.
    expect(points[1].estimate.interval!.high).toBeCloseTo(0.5 + (4.303 * 0.1) / Math.sqrt(3), 3);
    const apart = [1, 2].map((days) => ({ lostByDays: { p100: days }, observedDays: days }));
    expect(estimateSurvival(apart, "student")[1].estimate).toEqual({
      mean: 0.5,
      interval: { low: 0, high: 1 },
      n: 2,
      statistic: "mean",
    });
  });

  it("counts seeds without deaths, and ends with the shortest observation of survivors", () => {
    const records = [
      { lostByDays: { p0: 1, p50: 1, p100: 8 }, observedDays: 8 },
      { lostByDays: null, observedDays: 4 },
      { lostByDays: { p0: null }, observedDays: 6 },
      { lostByDays: { p100: 2 }, observedDays: 2 },
    ];
    expect(steps(estimateSurvival(records, "student"))).toEqual([
      [0, 1],
      [1, 0.875],
      [2, 0.625],
      [4, 0.625],
    ]);
  });

  it("has whole nodes where the stored steps fit their number", () => {
    const left = (size: number) =>
      estimateSurvival([{ lostByDays: { p0: 1, p24: 1, p26: 2, p50: 2 }, observedDays: 3, size }], "none")[1].estimate
        .mean;
    expect([left(4), left(5)]).toEqual([0.75, 0.76]);
  });

  it("keeps its first and last step when many seeds are thinned", () => {
    const records = Array.from({ length: 500 }, (_, i) => ({ lostByDays: { p100: i + 1 }, observedDays: i + 1 }));
    const points = steps(estimateSurvival(records, "none"));
    expect(points.length).toBeLessThan(210);
    expect([points[1], points.at(-1)]).toEqual([
      [1, 0.998],
      [500, 0],
    ]);
  });
});

describe("--metric alive --by time", () => {
  const study = studyOf([arm("mqtt", 100), arm("resonance", 200)], 3);

  it.each(["alive", "alive nodes", "served"])("exports both curves as data for %s", (metric) => {
    const { columns, rows } = buildOutput(study, { ...overTime, metric }).csv();
    const read = (row: (typeof rows)[number], name: string) => row[columns.indexOf(name)];
    const ends = rows.filter((row) => read(row, "mean") === 0);
    expect(ends.map((row) => ["metric", "protocol", "timeDays", "n"].map((name) => read(row, name)))).toEqual([
      ["alive", "mqtt", 240, 3],
      ["alive", "resonance", 440, 3],
      ["served", "mqtt", 120, 3],
      ["served", "resonance", 220, 3],
    ]);
  });

  it("draws a figure that fits a column, without a warning", async () => {
    const warnings: string[] = [];
    const picture = { ...buildOutput(study, overTime).figure!(), title: "" };
    const svg = await renderForPaper(picture, { warn: (one) => warnings.push(one) });
    expect(warnings).toEqual([]);
    expect(Number(/ width="([\d.]+)pt"/.exec(svg)![1])).toBeLessThanOrEqual(252);
    expect(svg).toContain("mark-area");
  });

  it("shows each protocol at its chosen setting", () => {
    const path = "protocols.resonance.threshold";
    const tuned = [200, 400, 300].map((days, i) => arm("resonance", days, { choices: { [path]: i } }));
    const made = {
      ...studyOf([arm("mqtt", 100), ...tuned], 3),
      axes: [{ paths: [path], steps: [[0], [1], [2]], isChoice: true }],
    };
    const { curves } = buildSurvivalPlot(concludeStudy(made));
    expect(curves.map(({ points }) => points[1].days)).toEqual([100, 400, 100, 400]);
    expect(() => buildSurvivalPlot(concludeStudy(made), [path])).toThrow(path);
  });

  it("gives each factor panels, or lines with --facet none; a page draws the first few", () => {
    const arms = Array.from({ length: 13 }, (_, i) => ({ circumstances: { "nodes.count": i + 1 } })).flatMap((more) => [
      arm("mqtt", 100, more),
      arm("resonance", 200, more),
    ]);
    const decide = (size: number) =>
      concludeStudy({ ...studyOf(arms.slice(0, 2 * size), 3), axes: circumstancesOf({ "nodes.count": size }) });
    const sizes = (facets: readonly string[]) => {
      const { panels, lines } = survivalFigure(buildSurvivalPlot(decide(3), facets));
      return [panels.length, lines.length];
    };
    expect([sizes([]), sizes(["none"])]).toEqual([
      [6, 2],
      [2, 6],
    ]);
    expect(() => survivalFigure(buildSurvivalPlot(decide(13)))).toThrow("--facet");
    expect(survivalPageFigure(decide(13))).toBeDefined();
  });

  it("names lifetime: followed where no node died, and the page has no such figure", () => {
    const young = studyOf([{ protocol: "mqtt", energyJ: 1, world: () => ({ deaths: 0, deadByDays: {} }) }], 2);
    expect(() => buildOutput(young, overTime)).toThrow("lifetime: followed");
    expect(survivalPageFigure(concludeStudy(young))).toBeUndefined();
  });

  it("leaves `alive` the name of the time alive elsewhere, and refuses half a request", () => {
    expect(requestedMetrics({ metric: "alive", facets: [] })).toEqual(["aliveS"]);
    expect(() => requestedMetrics({ metric: "alive nodes", facets: [] })).toThrow("--by time");
    expect(() => requestedMetrics({ ...overTime, metric: "pdr" })).toThrow("--metric alive");
  });
});
