// A node that faults keep down has no mean current from which to project a lifetime.
import { describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { batteryChart } from "../../../src/views/charts/battery-charts.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: A leaf is switched off
duration: 5 h
warmup: 1 h
nodes: { count: 9, gateways: 1, placement: { kind: grid, spacing: 10 m }, groups: [{ name: last, who: [node-9] }] }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
routing: rpl
rpl: { probeInterval: off }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 2 h, lasts: 5 min, magnitude: [15 Hz, 30 Hz] } }
protocols: { mqtt-sn: { delta: 10 Hz, payload: binary } }
`;

function simulate(...set: string[]) {
  const { result, tables } = run(scenarioOf(TEXT, set), () => "", { tables: true });
  const named = result.diagnostics.flatMap(({ code, values }) => (code === "lifetime-not-known" ? values.nodes : []));
  const nodeDays = tables.nodes.lifeDays[tables.nodes.node.indexOf("node-9")];
  return { ...result.protocols["mqtt-sn"].metrics, named, nodeDays, result, tables };
}
const failing = (at: string) => `faults=[{ who: node-9, at: ${at} }]`;

describe("the lifetimes", () => {
  const sound = simulate();

  it.each(["0 s", "2 min", "3601 s", "70 min", "3 h", "299 min"])("leave out a node that fails after %s", (at) => {
    const faulty = simulate(failing(at));
    for (const metric of ["lifeDays", "lifeAtWorstDays"])
      for (const part of ["firstDead", "tenthDead", "median"])
        expect(faulty[metric][part] / sound[metric][part], `${metric}.${part}`).toBeCloseTo(1, 1);
    expect(faulty.lifeWithoutIdleListeningDays.firstDead).toBeGreaterThan(faulty.lifeDays.firstDead);
    expect(faulty).toMatchObject({ named: ["node-9"], nodeDays: Number.NaN });
    expect(faulty.groups.last).toMatchObject({ lifeDays: null, lifeAtWorstDays: null });
  });

  it("leave out an early failure without a warm-up too, but its uptime counts", () => {
    const { named, aliveS, lifeDays } = simulate(failing("2 min"), "warmup=0 s", "nodes.bootSpread=0 s");
    expect(named).toEqual(["node-9"]);
    expect(lifeDays.firstDead).toBeGreaterThan(300);
    expect(aliveS).toBeCloseTo(8 * 5 * 3600 + 120, 3);
  });

  it.each(["3 h, for: 1 d", "2 min, for: 30 min"])("include a node that is up for long enough (at: %s)", (at) => {
    const { named, nodeDays } = simulate(failing(at));
    expect(named).toEqual([]);
    expect(nodeDays / sound.nodeDays).toBeCloseTo(1, 1);
  });

  it.each(["[{ who: node-9, at: 2 min, for: 270 min }]", "[{ kind: added, who: node-9, at: 270 min }]"])(
    "count a late start-up once: %s",
    (faults) => {
      expect(simulate(`faults=${faults}`).lifeDays.firstDead / sound.lifeDays.firstDead).toBeCloseTo(1, 1);
    },
  );

  it("are set by the hungriest node unless that one is destroyed", () => {
    const hungry = "nodes.groups=[{ name: last, who: [node-9], draws: [500 uA] }]";
    const without = (who: string) =>
      simulate(hungry, `faults=[{ who: ${who}, at: 4 h }]`).lifeDays.firstDead / sound.lifeDays.firstDead;
    expect(without("node-9")).toBeCloseTo(1, 1);
    expect(without("node-8")).toBeLessThan(0.1);
  });

  it("are drawn without a node that has none", () => {
    const drawn = ({ result, tables }) => batteryChart(result, tables);
    const faulty = simulate(failing("2 min"));
    const rest = Object.entries(faulty.tables.nodes).map(([name, column]) => [
      name,
      column.filter((_, row) => faulty.tables.nodes.node[row] !== "node-9"),
    ]);
    expect(drawn(faulty)).toEqual(drawn({ ...faulty, tables: { ...faulty.tables, nodes: Object.fromEntries(rest) } }));
  });

  it("do not count the wait for a delayed first boot as uptime", () => {
    const { aliveS } = simulate(failing("0 s, for: 3 h"));
    expect(aliveS).toBeCloseTo(8 * 4 * 3600 + 2 * 3600, 3);
  });

  it("include a battery that runs empty in the warm-up, before its node's fault", () => {
    const small = "nodes.groups=[{ name: last, who: [node-9], battery: { kind: linear, capacity: 0.002 mAh } }]";
    const { named, lifeDays, lifeAtWorstDays, nodeDays } = simulate(small, failing("50 min"));
    expect(named).toEqual([]);
    expect(nodeDays).toBeLessThan(50 / 1440);
    expect([lifeDays.firstDead, lifeAtWorstDays.firstDead]).toEqual([nodeDays, nodeDays]);
  });

  it("are not known if all nodes fail in the warm-up", () => {
    const all = Array.from({ length: 9 }, (_, i) => `node-${i + 1}`);
    expect(simulate(`faults=[{ who: [${all}], at: 2 min }]`)).toMatchObject({ lifeDays: null, named: all });
  });
});
