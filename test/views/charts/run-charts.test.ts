/**
 * The Vega charts of a synthetic six-hour run. Of its parameters (`Made`), `size` scales all quantities, `keepsStep` makes nodes
 * phase-locked, and `unheard` is the text of a missed event. The chart "belief" shows ground truth and the sink's estimate, and
 * "heard" lists text events.
 */
import * as fc from "fast-check";
import { parse, View } from "vega";
import { expressionInterpreter } from "vega-interpreter";
import { describe, expect, it } from "vitest";
import type { Chart, Theme } from "../../../reports/charts/chart.ts";
import { compileChart, compilePicture, vegaConfigForTheme } from "../../../reports/charts/compile.ts";
import { chartPicture, writeCaption } from "../../../reports/figure/picture.ts";
import { renderSvg } from "../../../reports/render/svg.ts";
import { printable } from "../../../reports/terminal-text.ts";
import type { RunResult } from "../../../src/run/result/result.ts";
import { buildRunCharts } from "../../../src/views/charts/run-charts.ts";
import { type Made, madeResult, madeTables, NO_TABLES, tableOf } from "../../reports/charts/synthetic.ts";

const AWKWARD_NAMES = [
  "a.b",
  "[0]",
  `"quoted"`,
  "<b>&amp;",
  "it's",
  "a\\b",
  "1 2",
  "__proto__x",
  "näme",
  "a\u0001b",
  "datum",
  "null",
];
/** The names as charts print them: one line each. */
const PRINTED_NAMES = AWKWARD_NAMES.map(printable);
const hall: Made = { protocols: ["mqtt", "deadband", "resonance"], nodes: 12 };
const HALL_NAMES = ["MQTT", "Raw UDP (deadband)", "Resonance"];
const chartsOf = (made: Made) => buildRunCharts(madeResult(made), madeTables(made));
const chartById = (made: Made, id: string) => chartsOf(made).find((chart) => chart.id === id)!;

/** The warnings from compiling and rendering a chart, rendered as in a page whose CSP forbids `eval`. */
async function renderWarnings(chart: Chart, theme: Theme): Promise<readonly string[]> {
  const warnings: string[] = [];
  const listener = { warn: (sentence: string) => warnings.push(sentence) };
  const silent = () => logger;
  const record = (...parts: readonly unknown[]) => {
    warnings.push(parts.join(" "));
    return logger;
  };
  const logger = { level: silent, error: record, warn: record, info: silent, debug: silent } as never;
  compileChart(chart, theme, listener);
  const view = new View(parse(compilePicture(chart, theme, 600, listener), undefined, { ast: true }), {
    expr: expressionInterpreter,
    renderer: "none",
    logger,
  });
  await view.runAsync();
  view.finalize();
  return warnings;
}

/** The JSON of charts that rendered without warnings, so that identical charts are checked once. */
const checkedCharts = new Set<string>();

describe("charts of a run", () => {
  it("are all built if there is data, each with a title and a caption", () => {
    const all = chartsOf(hall);
    expect(all.map(({ id }) => id)).toEqual([
      "trade-off",
      "battery",
      "energy",
      "belief",
      "bytes",
      "latency",
      "traffic",
      "losses",
      "map",
    ]);
    for (const { title, description } of all) {
      expect(title).not.toBe("");
      expect(description).toMatch(/^[A-Z].{20,}\.$/);
      expect(description).not.toMatch(/NaN|Infinity|undefined|null/);
      // A protocol that the reader hides would remain in the caption.
      expect(description).not.toMatch(/MQTT|Resonance|Raw UDP/);
    }
  });

  it.each<readonly [string, Made]>([
    ["a usual run", hall],
    ["one protocol", { protocols: ["mqtt"], nodes: 5 }],
    ["one node", { protocols: ["mqtt", "resonance"], nodes: 1 }],
    ["no positions", { ...hall, hasPositions: false }],
    ["odd names", { protocols: AWKWARD_NAMES, nodes: 4 }],
    ["phase-locked nodes", { ...hall, keepsStep: true }],
    ["odd names, phase-locked", { protocols: AWKWARD_NAMES, nodes: 4, keepsStep: true }],
    ["missed text events", { ...hall, unheard: "Belt 7 has torn" }],
    ["tiny quantities", { ...hall, size: 1e-6 }],
    ["huge quantities", { ...hall, size: 1e6 }],
    ["a long run", { ...hall, durationS: 4e8 }],
  ])("compile and draw without a warning: %s", async (_, made) => {
    const all = chartsOf(made);
    expect(all.length).toBeGreaterThan(6);
    for (const chart of all) {
      const json = JSON.stringify(chart);
      if (!checkedCharts.has(json)) expect(await renderWarnings(chart, "light"), chart.id).toEqual([]);
      checkedCharts.add(json);
    }
  });

  it("show a node's signal, states and messages if it samples windows", async () => {
    const node = "node-1";
    const markup = "<b>&amp;";
    // Four one-second windows (blocks of samples) of two channels; the third has no true state.
    const signal = ["sit", "sit", "", markup].flatMap((state, i) =>
      ["x", "constant"].map((channel) => ({
        node,
        startS: i,
        endS: i + 1,
        state,
        channel,
        low: channel === "constant" ? 1 : -i,
        high: 1,
      })),
    );
    const tables = {
      ...madeTables(hall),
      signal: tableOf("signal", signal),
      states: tableOf("states", [{ protocol: "resonance", node, atS: 0.5, state: "sit" }]),
      sends: tableOf(
        "sends",
        [0.25, 3].map((atS) => ({ protocol: "resonance", node, atS })),
      ),
    };
    const chart = buildRunCharts(madeResult(hall), tables).find(({ id }) => id === "states");
    const [, truth, estimate, sends] = chart.spec.layer.map(({ data }) => data.values);
    expect(truth).toMatchObject([
      { start: 0, end: 2, state: "sit" },
      { start: 3, end: 4, state: markup },
    ]);
    expect(estimate).toEqual([{ protocol: "Resonance", start: 0.5, end: 4, state: "sit" }]);
    expect(sends.find(({ protocol }) => protocol === "Resonance").start).toEqual([0.25, 3]);
    expect(await renderWarnings(chart, "light")).toEqual([]);
  });

  it("show phase coherence if nodes are phase-locked", () => {
    expect(chartsOf(hall).map(({ id }) => id)).not.toContain("coherence");
    const metrics = { orderParameter: 0.99, lockTimeS: 40, residualJitterUs: 900 };
    const made = madeResult(hall);
    const locked = Object.fromEntries(
      Object.entries(made.protocols).map(([name, one], i) => [
        name,
        { ...one, metrics: { ...one.metrics, ...metrics, ...(i === 0 ? { lockTimeS: null } : {}) } },
      ]),
    );
    const all = buildRunCharts({ ...made, protocols: locked }, madeTables({ ...hall, keepsStep: true }));
    const coherence = all.find(({ id }) => id === "coherence")!;
    expect(coherence.signals.protocols).toHaveLength(3);
    const map = all.find(({ id }) => id === "phases")!;
    expect(new Set(map.signals.protocol)).toEqual(new Set(HALL_NAMES));
    expect(map.description).not.toMatch(/\d+ of \d+ nodes/);
    expect(map.description).not.toMatch(/NaN|undefined|null/);
  });

  it("list missed text events first, with their text unchanged", () => {
    expect(chartsOf(hall).map(({ id }) => id)).not.toContain("heard");
    const unheard = '<b>=1+1</b> "datum.x"';
    const chart = chartById({ ...hall, unheard }, "heard");
    expect(chart.description).toMatch(/\b1 of 40\b/);
    const { layer } = chart.spec as unknown as { layer: { data: { values: { label: string }[] } }[] };
    expect(layer[0]!.data.values[0]!.label).toBe(`n0: ${unheard}`);
    expect(layer[0]!.data.values).toHaveLength(30);
  });

  it("draw a line from each text event to its marks", async () => {
    const svg = await renderSvg(chartById({ ...hall, unheard: "smoke" }, "heard"), "light");
    const lengthsPx = Array.from(svg.matchAll(/<line [^>]*x2="([\d.]+)"/g), ([, x2]) => Number(x2));
    expect(lengthsPx.filter((lengthPx) => lengthPx > 400)).toHaveLength(30);
  });

  it("would produce a warning for an invalid specification", async () => {
    const x = { field: "x", type: "quantitative", scale: { type: "band" } };
    const spec = { data: { values: [{ x: 1 }] }, mark: "point", encoding: { x } };
    expect(await renderWarnings({ ...chartById(hall, "energy"), spec: spec as never }, "light")).not.toEqual([]);
  });

  it("are omitted if there is no data", () => {
    const empty = buildRunCharts(madeResult(hall), NO_TABLES);
    expect(empty.map(({ id }) => id)).toEqual(["trade-off", "energy", "bytes"]);
    const without = buildRunCharts(withoutQuantities(madeResult(hall)), NO_TABLES);
    expect(without.map(({ id }) => id)).toEqual(["trade-off"]);
    expect(buildRunCharts({ ...madeResult(hall), protocols: {} }, NO_TABLES)).toEqual([]);
  });

  it("differ between themes in their configuration only", () => {
    for (const chart of chartsOf(hall)) {
      const { config: light, ...one } = compileChart(chart, "light");
      const { config: dark, ...other } = compileChart(chart, "dark");
      expect(one).toEqual(other);
      expect(light).not.toEqual(dark);
      expect(light).toEqual(vegaConfigForTheme("light"));
      expect(dark).toEqual(vegaConfigForTheme("dark"));
    }
  });

  it("stay below 400 kB together", () => {
    const protocols = AWKWARD_NAMES.slice(0, 7);
    // The largest tables that a run keeps.
    // `shown` nodes have their ground truth recorded, each with this many changes and samples.
    const long = { protocols, nodes: 50, shown: 12, changes: 550, samples: 2000 };
    expect(madeTables(long).truth.node.length + madeTables(long).beliefs.node.length).toBeGreaterThan(15_000);
    const all = chartsOf(long);
    const size = all.reduce((sum, { spec }) => sum + JSON.stringify(spec).length, 0);
    expect(size).toBeLessThan(400_000);
    expect(chartById(long, "belief").description).toContain("downsampled");
    expect(chartById(hall, "belief").description).not.toContain("downsampled");
  });

  it("explain shading only where alarms are stored, and within a caption", () => {
    const beliefOf = (tables) => buildRunCharts(madeResult(hall), tables).find(({ id }) => id === "belief")!;
    const [shaded, plain] = [madeTables(hall), { ...madeTables(hall), events: NO_TABLES.events }].map(beliefOf);
    expect([shaded, plain].map((chart) => /shaded/i.test(JSON.stringify(chart)))).toEqual([true, false]);
    expect(writeCaption(chartPicture(shaded), "").notes.join()).not.toContain("cross");
  });

  it("never use a protocol's name as a field name", () => {
    const protocols = ["zebra.one", "zebra[two]"];
    for (const { spec } of chartsOf({ protocols, nodes: 4 })) {
      expect(keysOf(spec).filter((key) => key.includes("zebra"))).toEqual([]);
    }
    expect(keysOf({ a: [{ "zebra.one": 1 }] })).toContain("zebra.one");
  });
});

describe("Vega signals", () => {
  const view = async (chart: Chart) => {
    const spec = compilePicture(chart, "light", 600);
    return new View(parse(spec, undefined, { ast: true }), {
      expr: expressionInterpreter,
      renderer: "none",
    }).runAsync();
  };

  it("select protocols, including those with unusual names", async () => {
    for (const id of ["energy", "traffic"]) {
      const chart = chartById({ protocols: AWKWARD_NAMES, nodes: 3 }, id);
      expect(new Set(chart.signals.protocols)).toEqual(new Set(PRINTED_NAMES));
      const drawn = await view(chart);
      const before = await drawn.toSVG();
      for (const name of PRINTED_NAMES) {
        await drawn.signal("protocols", [name]).runAsync();
        expect((await drawn.toSVG()).length).toBeLessThan(before.length);
      }
      await drawn.signal("protocols", chart.signals.protocols).runAsync();
      expect((await drawn.toSVG()).length).toBe(before.length);
      drawn.finalize();
    }
  });

  it("select the node of the estimate chart and the protocol of the map", async () => {
    const belief = chartById(hall, "belief");
    const map = chartById(hall, "map");
    expect(belief.signals.node).toEqual(["n0", "n1", "n2"]);
    expect(new Set(map.signals.protocol)).toEqual(new Set(HALL_NAMES));
    for (const [chart, name, value] of [
      [belief, "node", "n2"],
      [map, "protocol", map.signals.protocol![1]!],
    ] as const) {
      const drawn = await view(chart);
      const before = await drawn.toSVG();
      await drawn.signal(name, value).runAsync();
      expect(await drawn.toSVG()).not.toBe(before);
      drawn.finalize();
    }
  });

  it("declared by a chart all exist in its compiled specification", () => {
    for (const chart of chartsOf(hall)) {
      const compiled = compileChart(chart, "light").signals!.map(({ name }) => name);
      expect(compiled).toEqual(expect.arrayContaining(Object.keys(chart.signals)));
    }
  });
});

describe("plotted values", () => {
  /** The values of a chart's bars, by protocol. */
  const bars = (chart: Chart) => {
    const { layer } = chart.spec as unknown as { layer: { data: { values: Bar[] } }[] };
    return layer[0]!.data.values;
  };
  interface Bar {
    readonly protocol: string;
    readonly value: number;
  }
  const agrees = (drawn: number, expected: number) => Math.abs(drawn - expected) <= 5e-4 * Math.abs(expected);
  const totalOfBars = (chart: Chart, protocol: string) =>
    bars(chart)
      .filter((bar) => bar.protocol === protocol)
      .reduce((sum, { value }) => sum + value, 0);

  it("of the energy chart match the result", async () => {
    await fc.assert(
      fc.property(fc.double({ min: 1e-6, max: 1e6, noNaN: true }), fc.integer({ min: 1, max: 8 }), (size, count) => {
        const protocols = AWKWARD_NAMES.slice(0, count);
        const result = madeResult({ protocols, nodes: 3, size });
        const chart = buildRunCharts(result, NO_TABLES).find(({ id }) => id === "energy")!;
        for (const protocol of protocols) {
          const states = Object.values(result.protocols[protocol]!.metrics.energyByStateJ);
          const expected = states.reduce((a, b) => a + b, 0);
          const drawn = totalOfBars(chart, printable(protocol));
          expect(agrees(drawn, expected)).toBe(true);
          expect(agrees(drawn, expected * 1.001)).toBe(false);
        }
      }),
      { numRuns: 30 },
    );
  });

  it("of the traffic chart sum to the bytes in the timeline table", () => {
    const tables = madeTables(hall);
    const { data } = chartById(hall, "traffic").spec as unknown as {
      data: { values: { protocol: string; t: number[]; value: number[] }[] };
    };
    const expected = tables.timeline.bytesOnAir.slice(0, 200).reduce((a, b) => a + b, 0);
    // The chart plots bytes per second and merges the 200 intervals of 6 h in threes; the last point, 66, has only two.
    const perPoint = 3 * (21_600 / 200);
    const drawn = data.values
      .find(({ protocol }) => protocol === "MQTT")!
      .value.reduce((sum, value, i) => sum + value * (i === 66 ? (perPoint * 2) / 3 : perPoint), 0);
    expect(agrees(drawn, expected)).toBe(true);
    expect(agrees(drawn * 1.01, expected)).toBe(false);
  });
});

function withoutQuantities(result: RunResult): RunResult {
  const zero = (values: object) => Object.fromEntries(Object.keys(values).map((key) => [key, 0]));
  const protocols = Object.entries(result.protocols).map(([name, { metrics, ...rest }]) => [
    name,
    {
      ...rest,
      metrics: { ...metrics, energyByStateJ: zero(metrics.energyByStateJ), bytesByLayer: zero(metrics.bytesByLayer) },
    },
  ]);
  return { ...result, protocols: Object.fromEntries(protocols) };
}

function keysOf(value: unknown): readonly string[] {
  if (typeof value !== "object" || value === null) return [];
  const own = Array.isArray(value) ? [] : Object.keys(value);
  return [...own, ...Object.values(value).flatMap(keysOf)];
}
