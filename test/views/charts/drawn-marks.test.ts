/** Draws each kind of chart from real runs. A value that a scale cannot take collapses all marks, without any warning. */
import { parse, type Spec, View } from "vega";
import { compile } from "vega-lite";
import { expect, it } from "vitest";
import { CHART_IDS } from "../../../reports/charts/chart.ts";
import { compilePicture } from "../../../reports/charts/compile.ts";
import { runSurvivalPicture } from "../../../src/features/plot/run-survival.ts";
import { loadScenario, run, sweep } from "../../../src/index.ts";
import { buildRunCharts } from "../../../src/views/charts/run-charts.ts";
import { SettingNames } from "../../../src/views/study/setting-names.ts";
import { suppressionView } from "../../../src/views/study/suppression-view.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

/** Overrides by shipped scenario. */
const RUNS = {
  alignment: [
    "duration=20 min",
    "encoder.dimensions=16",
    "protocols={ mqtt: , resonance-aligned: { threshold: 0.1, alignment: { anchors: 32 } } }",
  ],
  "por-locking": ["duration=10 min"],
  "factory-hall": [
    "duration=20 min",
    "sensor={ kind: vibration, every: 10 s }",
    "nodes.placement.columns=2",
    "channel.loss=60 %",
    "faults=[{ kind: down, who: gateway, at: 5 min, for: 2 min }]",
    "protocols={ send-all: , deadband: { delta: 20 Hz } }",
  ],
  "bearing-faults": ["duration=5 min", "protocols={ label-on-change: }"],
  "machine-messages": [
    "duration=2 d",
    "sensor.machine.fault.every=1 d",
    "protocols={ mqtt: , resonance: { threshold: 0.7 } }",
  ],
};

const charts = Object.entries(RUNS).flatMap(([name, own]) => {
  const set = ["warmup=0 s", "nodes.count=4", "sweep=null", ...own];
  const { result, tables } = run(loadScenario(`scenarios/${name}.yaml`, { set }));
  return buildRunCharts(result, tables);
});

const text = `duration: 10 min
nodes: { count: 2, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration, every: 10 s }
protocols: { mqtt: , mqtt-deadband: { delta: 6 Hz } }
sweep: { sensor.every: [10 s, 60 s], radio.listening.interval: [125 ms, 500 ms] }`;

async function specsOf(id: string): Promise<readonly Spec[]> {
  if (id === "alive") {
    const depleted = run(loadScenario({ text }, { set: ["battery={ capacity: 0.005 mAh }"] }));
    return [compile(runSurvivalPicture(depleted.result)!.spec).spec];
  }
  if (id === "silence") {
    const { study } = await sweep({ text }, { seeds: 1, workers: 1 });
    return [compilePicture(suppressionView(study, new SettingNames(study))!.chart.chart, "light", 600)];
  }
  return charts.filter((one) => one.id === id).map((chart) => compilePicture(chart, "light", 600));
}

/** A mark or an item of Vega's scene graph. */
interface SceneNode {
  readonly role?: string;
  readonly marktype?: string;
  readonly aria?: boolean;
  readonly items?: readonly SceneNode[];
  readonly x?: number;
  readonly y?: number;
  readonly width?: number;
  readonly height?: number;
}

/** The marks that show data, without axes, legends and ruled lines. */
function dataMarks(node: SceneNode): readonly SceneNode[] {
  if (node.marktype === "rule" && node.aria === false) return [];
  return node.role === "mark" && node.marktype !== "group" ? [node] : (node.items ?? []).flatMap(dataMarks);
}

function span(positions: readonly number[]): number {
  const drawn = positions.filter(Number.isFinite);
  return Math.max(...drawn) - Math.min(...drawn);
}

/** The share of the plot's width or height, whichever is less, that the marks cover. */
async function measureSpread(spec: Spec): Promise<number> {
  const view = await new View(parse(spec), { renderer: "none" }).runAsync();
  const { root } = view.scenegraph() as unknown as {
    root: SceneNode & { bounds: { width(): number; height(): number } };
  };
  // Labels count only where there is nothing else.
  const { shapes, labels } = Object.groupBy(dataMarks(root), ({ marktype }) =>
    marktype === "text" ? "labels" : "shapes",
  );
  const items = (shapes ?? labels ?? []).flatMap((mark) => mark.items ?? []);
  const across = span(items.flatMap(({ x = NaN, width = 0 }) => [x, x + width]));
  const up = span(items.flatMap(({ y = NaN, height = 0 }) => [y, y + height]));
  view.finalize();
  // A figure of panels has no size of its own.
  return Math.min(across / (view.width() || root.bounds.width()), up / (view.height() || root.bounds.height()));
}

it.each(CHART_IDS)("%s spreads its marks over the plot", async (id) => {
  const spreads = await Promise.all((await specsOf(id)).map(measureSpread));
  // One of the runs may rightly give a flat line or a single point.
  expect(Math.max(...spreads)).toBeGreaterThan(0.25);
});
