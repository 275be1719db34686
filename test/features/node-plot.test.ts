/** Results by node and by hop count agree with the run's metrics. */

import { expect, it } from "vitest";
import { sumOf } from "../../models/base/sums.ts";
import { buildNodePlot, nodeAnswer, nodeFigure } from "../../src/features/plot/node-plot.ts";
import { nodeGrouping } from "../../src/features/plot/output.ts";
import { requireOpened } from "../../src/platform/node/load-scenario.ts";
import { openScenario } from "../../src/platform/node/scenario-file.ts";
import { run as simulate } from "../../src/run/run.ts";

function runOf(count: number, set: string[] = []) {
  const text = `title: A lossy grid
duration: 6 min
warmup: 1 min
nodes: { count: ${count} }
topology: { kind: grid, link: { loss: 40 % } }
radio: { kind: ieee802154, listening: always-on, retries: 0 }
routing: known
battery: cr2032
traffic: { kind: periodic, every: 10 s, size: 20 B }
protocols: [send-all]`;
  const opened = requireOpened(openScenario({ file: "a.yaml", text, seed: "1", set }));
  return simulate(opened.scenario, opened.text, { tables: true });
}

const run = runOf(8);
const { metrics } = run.result.protocols["send-all"];

it("--by hops stays a metric of whole networks where the table of nodes cannot answer", () => {
  const groupingOf = (metric, facets = []) => nodeGrouping({ by: "hops", metric, facets });
  expect([groupingOf("pdr"), groupingOf("nrmse"), groupingOf("pdr", ["none"])]).toEqual(["hops", undefined, undefined]);
});

it.each(["node", "hops"] as const)("the values by %s add up to the network's", (by) => {
  const valuesOf = (metric: string) => buildNodePlot(run, by, metric).points.map(({ values }) => values[metric]!);
  expect(sumOf(valuesOf("energyJ").map(({ mean, n }) => mean * n))).toBeCloseTo(metrics.energyJ, 9);
  expect(Math.min(...valuesOf("lifeDays.firstDead").map(({ min }) => min))).toBe(metrics.lifeDays!.firstDead);
  const expected = valuesOf("expectedDeliveries").map(({ mean, n }) => mean * n);
  expect(sumOf(valuesOf("deliveryRatio").map(({ mean }, i) => mean * expected[i]))).toBeCloseTo(metrics.deliveries, 9);
});

it("draws the table's PDR, which falls with the hops", () => {
  const plot = buildNodePlot(run, "hops", "pdr");
  const { marks } = nodeFigure(plot);
  const { rows } = nodeAnswer(plot).tables[0].groups[0];
  expect(rows.map(({ label, cells }) => [Number(label), cells[1]])).toEqual(
    marks.map(({ x, mean }) => [x, { value: mean }]),
  );
  expect(marks[0].mean).toBeGreaterThan(marks.at(-1)!.mean);
});

it("lists nodes without a route last, and does not draw them", () => {
  const { nodes } = run.tables;
  const [hopsToGateway, hopsAfterWarmup] = [nodes.hopsToGateway, nodes.hopsAfterWarmup].map((one) =>
    one.with(0, Number.NaN),
  );
  const tables = { ...run.tables, nodes: { ...nodes, hopsToGateway, hopsAfterWarmup } };
  const plot = buildNodePlot({ ...run, tables }, "hops", "pdr");
  expect(plot.points.at(-1)).toMatchObject({ hops: Number.NaN, nodes: 1 });
  expect(nodeFigure(plot).marks).toHaveLength(plot.points.length - 1);
});

it("keeps the nodes behind a relay that fails after the warm-up at their hops", () => {
  const failed = runOf(4, [
    "topology=line",
    "routing=rpl",
    "duration=30 min",
    "faults=[{ who: main-relay, at: 2 min }]",
  ]);
  expect(failed.tables.nodes.hopsToGateway.some(Number.isNaN)).toBe(true);
  expect(buildNodePlot(failed, "hops", "pdr").points.some(({ hops }) => Number.isNaN(hops))).toBe(false);
});

it("draws the percentiles of many nodes", () => {
  const plot = buildNodePlot(runOf(51), "node", "framesOnAir");
  const sorted = plot.points.map(({ values }) => values.framesOnAir!.mean).sort((a, b) => a - b);
  const drawn = nodeFigure(plot).marks.filter(({ x }) => Number(x) % 50 === 0);
  expect(drawn.map(({ mean }) => mean)).toEqual([sorted[0], sorted[25], sorted[50]]);
});
