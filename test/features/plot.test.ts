/** One metric against swept parameters: estimates, layout and figure. */
import { describe, expect, it } from "vitest";
import { figureSpec } from "../../reports/figure/vega-specs.ts";
import { renderSpec } from "../../reports/render/svg.ts";
import { chooseLayout, PlotError, resolveMetric } from "../../src/features/plot/layout.ts";
import { metricsCsv } from "../../src/features/plot/metrics-csv.ts";
import { buildPlot, plotFigure } from "../../src/features/plot/plot.ts";
import { numericSteps } from "../../src/loader/sweep/numeric-steps.ts";
import type { Measures, Study, SweptAxis, SweptValue } from "../../src/study/study.ts";
import { studyOf } from "../study/conclusion/made-study.ts";

const THRESHOLD = "protocols.resonance.threshold";
const TOPOLOGY = "topology.kind";
const axis = (path: string, ...values: SweptValue[]): SweptAxis => ({
  paths: [path],
  steps: values.map((value) => [value]),
  isChoice: path === THRESHOLD,
});

/** In three seeds, each arm sends `mean` − 1, `mean` and `mean` + 1 messages. Only the first seed has collisions. */
const around = (mean: number) => (seed: number) =>
  ({ transmissions: mean + seed - 1, losses: seed === 0 ? { collision: 6 } : {} }) as Partial<Measures>;
const study: Study = {
  ...studyOf(
    ["line", "ring"].flatMap((kind, i) => {
      const shared = { circumstances: { [TOPOLOGY]: kind }, energyJ: 1 };
      return [
        { ...shared, protocol: "mqtt", world: around(100 + i) },
        { ...shared, protocol: "resonance", choices: { [THRESHOLD]: 0.1 }, world: around(20 + i) },
        { ...shared, protocol: "resonance", choices: { [THRESHOLD]: 0.2 }, world: around(10 + i) },
      ];
    }),
    3,
  ),
  axes: [axis(TOPOLOGY, "line", "ring"), axis(THRESHOLD, 0.1, 0.2)],
};
const request = { metric: "transmissions", facets: [] };

describe("a plot", () => {
  it("has a CSV row for each protocol and combination, with Student's interval", () => {
    const { columns, rows } = metricsCsv(study, ["transmissions"]);
    expect(columns).toEqual([
      "protocol",
      TOPOLOGY,
      THRESHOLD,
      "metric",
      "mean",
      "low",
      "high",
      "n",
      "method",
      "statistic",
      "unit",
      "seeds",
      "capped",
      "unreached",
    ]);
    // The means. MQTT has no threshold, so each of its two values appears at both thresholds.
    expect(rows.map((row) => row[4])).toEqual([100, 100, 101, 101, 20, 10, 21, 11]);
    const radius = 4.3027 / Math.sqrt(3); // t(0.975, 2) · s / √n
    const [low, high] = [expect.closeTo(11 - radius, 3), expect.closeTo(11 + radius, 3)];
    expect(rows.at(-1)).toEqual([
      "resonance",
      "ring",
      0.2,
      "transmissions",
      11,
      low,
      high,
      3,
      "student",
      "mean",
      "",
      "all",
      0,
      0,
    ]);
  });

  it.each([
    ["PDR", "deliveryRatio"],
    ["lifetime", "lifeDays.firstDead"],
    ["latency", "latencyS.p50"],
    ["messages", "transmissions"],
    ["bytes", "bytesOnAir"],
    ["energy", "energyJ"],
    ["missed-alarms", "missedAlarms"],
  ])("resolves the alias %s to %s", (heading, path) => expect(resolveMetric(heading)).toBe(path));

  it("draws each protocol against its own threshold", () => {
    const other = "protocols.gossip.threshold";
    const arms = [0.1, 0.2].flatMap((value) => [
      { protocol: "resonance", choices: { [THRESHOLD]: value }, energyJ: 1, world: around(100 * value) },
      { protocol: "gossip", choices: { [other]: 2 * value }, energyJ: 1, world: around(1000 * value) },
    ]);
    const both = { ...studyOf(arms, 3), axes: [axis(THRESHOLD, 0.1, 0.2), axis(other, 0.2, 0.4)] };
    const { panels, marks } = plotFigure(buildPlot(both, { ...request, by: other }));
    expect(panels).toHaveLength(1);
    expect(marks.map(({ x, mean }) => `${x}: ${mean}`)).toEqual(["0.1: 10", "0.2: 20", "0.2: 100", "0.4: 200"]);
  });

  it.each([1, 3, 4])("fits a column of 3.5 in with %i panels", async (count) => {
    const panels = ["a", "b", "c", "d"].slice(0, count);
    const marks = panels.flatMap((panel) => [1, 2].map((x) => ({ panel, line: "a", x, mean: 100 * x })));
    const svg = await renderSpec(
      figureSpec({ x: { title: "x", values: [1, 2] }, yTitle: "y", panels, lines: ["a"], marks, note: "" }),
    );
    // 3.5 in × 72 pt/in.
    expect(Number(/ width="(\d+)"/.exec(svg)![1])).toBeLessThanOrEqual(252);
  });

  it("counts a counter that a seed omits as zero", () => {
    const { points } = buildPlot(study, { metric: "losses.collision", facets: [] });
    // (6 + 0 + 0) / 3.
    expect(points[0].estimate).toMatchObject({ mean: 2, n: 3 });
  });

  it("puts the numeric parameter on the x axis, and a protocol that does not read it on a horizontal line", () => {
    const { x, panels, marks } = plotFigure(buildPlot(study, request));
    expect(x).toMatchObject({ values: [0.1, 0.2] });
    expect(panels).toHaveLength(2);
    const first = marks.filter(({ panel }) => panel === panels[0]);
    expect(first.map(({ x, mean }) => `${x}: ${mean}`)).toEqual(["null: 100", "0.1: 20", "0.2: 10"]);
  });

  it("gives a line to each value of a parameter that is neither on the axis nor a panel", () => {
    const axes = [...study.axes, axis("nodes.count", 5, 9)];
    const layout = chooseLayout(axes, { ...request, by: "nodes.count", facets: [TOPOLOGY] });
    expect(layout).toMatchObject({ panels: [axes[0]], lines: [axes[1]] });
  });

  it("converts mixed units, and treats non-numeric values as categories", () => {
    expect(numericSteps(axis("a", "500 ms", "2 s"), "a")).toEqual({ unit: "ms", values: [500, 2000] });
    expect(numericSteps(axis("a", "500 ms", null), "a")).toBeUndefined();
  });

  it.each([{ metric: "joules" }, { metric: "tokensPerS" }, { by: "threshold" }, { by: TOPOLOGY, facets: [TOPOLOGY] }])(
    "refuses %j",
    (wrong) => expect(() => buildPlot(study, { ...request, ...wrong })).toThrow(PlotError),
  );

  it("labels ticks with the swept values, unrounded", async () => {
    const values = [0.05, 0.15, 0.35];
    const figure = { x: { title: "x", values }, yTitle: "y", panels: [""], lines: ["a"], note: "" };
    const marks = values.map((x) => ({ panel: "", line: "a", x, mean: 100 }));
    const svg = await renderSpec(figureSpec({ ...figure, marks }));
    for (const value of values) expect(svg).toContain(`>${value}</text>`);
  });

  it.each([
    [THRESHOLD, 2],
    [TOPOLOGY, 0],
  ])("is drawn by %s with %i bands and without a warning", async (by, bands) => {
    const warnings: string[] = [];
    const spec = figureSpec(plotFigure(buildPlot(study, { ...request, by })));
    const svg = await renderSpec(spec, { warn: (one) => warnings.push(one) });
    expect(warnings).toEqual([]);
    expect(svg.match(/class="mark-area/g) ?? []).toHaveLength(bands);
  });
});
