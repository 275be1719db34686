// A run's tables (one row per node, link, time interval and so on, for each protocol) must agree with its metrics. Tables are stored
// by column, with NaN for a missing value and 0 or 1 for a flag.
import { describe, expect, it } from "vitest";
import type { Metrics } from "../../../src/run/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { intervalsFor } from "../../../src/run/tables/run-tables.ts";
import type { RunTables } from "../../../src/run/tables/table-schemas.ts";
import { outputOfShipped, scenarioOf } from "../../support/scenarios.ts";

/** Overrides for a short run of the shipped radio scenario. */
const SHORT = ["duration=5 min", "warmup=0 s", "seed=tables"];
/** Batteries that run out at different times during the run. */
const DYING = `title: Dying nodes
seed: dying
duration: 2 h
nodes: { count: 12, gateways: 1 }
topology: { kind: grid, columns: 4 }
battery: { capacity: 0.1 mAh }
sensor: { kind: vibration }
protocols:
  send-all:
  deadband: { delta: 10 Hz }
`;

const hall = outputOfShipped("battery-hall", SHORT, { tables: true });
const dying = run(scenarioOf(DYING), () => "", { tables: true });
const cases = [
  { title: "a radio network", ...hall, tables: hall.tables! },
  { title: "dying nodes over links", ...dying, tables: dying.tables! },
];

/** The sum of a column over a protocol's rows, skipping NaN. */
function sumOf(table: { readonly protocol: readonly string[] }, column: Float64Array, protocol: string): number {
  return column.reduce((sum, x, row) => (table.protocol[row] === protocol && !Number.isNaN(x) ? sum + x : sum), 0);
}

/** The totals of the tables, keyed by the names of the corresponding metrics. */
function totalsOf({ nodes, timeline, losses }: RunTables, protocol: string) {
  const ofNodes = (column: Float64Array) => sumOf(nodes, column, protocol);
  const ofTimeline = (column: Float64Array) => sumOf(timeline, column, protocol);
  return {
    nodes: {
      samples: ofNodes(nodes.samples),
      transmissions: ofNodes(nodes.transmissions),
      deliveries: ofNodes(nodes.deliveries),
      expectedDeliveries: ofNodes(nodes.expectedDeliveries),
      framesOnAir: ofNodes(nodes.framesOnAir),
      bytesOnAir: ofNodes(nodes.bytesOnAir),
      deaths: nodes.diedS.filter((at, row) => nodes.protocol[row] === protocol && !Number.isNaN(at)).length,
    },
    timeline: {
      transmissions: ofTimeline(timeline.transmissions),
      deliveries: ofTimeline(timeline.deliveries),
      framesOnAir: ofTimeline(timeline.framesOnAir),
      bytesOnAir: ofTimeline(timeline.bytesOnAir),
    },
    losses: sumOf(losses, losses.frames, protocol),
    energyJ: {
      nodes: [nodes.sleepJ, nodes.cpuJ, nodes.transmitJ, nodes.receiveJ, nodes.idleListeningJ].map(ofNodes),
      timeline: ofTimeline(timeline.energyJ),
    },
    airtimeS: [ofNodes(nodes.airtimeS), ofTimeline(timeline.airtimeS)],
  };
}

function expectAgreement(tables: RunTables, protocol: string, metrics: Metrics): void {
  const totals = totalsOf(tables, protocol);
  expect(metrics).toMatchObject(totals.nodes);
  expect(metrics).toMatchObject(totals.timeline);
  expect(totals.losses).toBe(Object.values(metrics.losses).reduce((sum, frames) => sum + frames, 0));
  const states = metrics.energyByStateJ;
  const byState = [states.sleep, states.cpu, states.transmit, states.receive, states.idleListening];
  for (const [state, energyJ] of totals.energyJ.nodes.entries()) expect(energyJ).toBeCloseTo(byState[state], 9);
  expect(totals.energyJ.timeline).toBeCloseTo(metrics.energyJ, 9);
  for (const airtimeS of totals.airtimeS) expect(airtimeS).toBeCloseTo(metrics.airtimeS, 9);
}

describe.each(cases)("the tables of $title", ({ result, tables }) => {
  const protocols = Object.entries(result.protocols);

  it("add up to the metrics", () => {
    for (const [protocol, { metrics }] of protocols) expectAgreement(tables, protocol, metrics);
  });

  it("fail the comparison with the metrics if a value is deliberately altered", () => {
    const [protocol, { metrics }] = protocols[0];
    const { nodes, timeline } = tables;
    const first = nodes.framesOnAir.findIndex((frames) => frames > 0);
    const fewerFrames = { ...nodes, framesOnAir: nodes.framesOnAir.with(first, nodes.framesOnAir[first] - 1) };
    expect(() => expectAgreement({ ...tables, nodes: fewerFrames }, protocol, metrics)).toThrow();
    const lessEnergy = { ...timeline, energyJ: timeline.energyJ.with(0, 0) };
    expect(() => expectAgreement({ ...tables, timeline: lessEnergy }, protocol, metrics)).toThrow();
  });

  it("have columns of equal length, and contiguous intervals that cover the run", () => {
    for (const table of Object.values(tables)) {
      expect(new Set(Object.values(table).map(({ length }) => length)).size).toBe(1);
    }
    const { protocol, startS, endS } = tables.timeline;
    expect(startS).toHaveLength(200 * protocols.length);
    expect([...startS]).toEqual(protocol.map((name, row) => (name === protocol[row - 1] ? endS[row - 1] : 0)));
    expect(endS.at(-1)).toBe(result.durationS);
  });

  it("have a monotonic latency CDF that contains the metrics' quantiles", () => {
    const { latencies } = tables;
    for (const [name, { metrics }] of protocols) {
      const rows = [...latencies.protocol.keys()].filter((row) => latencies.protocol[row] === name);
      if (metrics.latencyS === null) expect(rows).toEqual([]);
      else {
        const quantile = (share: number) => latencies.latencyS[rows.find((row) => latencies.share[row] === share)!];
        const { p50, p90, p99, max } = metrics.latencyS;
        expect(quantile(0.5)).toEqual(p50);
        expect(quantile(0.9)).toEqual(p90);
        expect(quantile(0.99)).toEqual(p99);
        expect(quantile(1)).toEqual(max);
        for (const row of rows.slice(1)) {
          expect(latencies.share[row]).toBeGreaterThan(latencies.share[row - 1]);
          expect(latencies.latencyS[row]).toBeGreaterThanOrEqual(latencies.latencyS[row - 1]);
        }
      }
    }
  });

  it("name each node's parent, which is one hop nearer to the gateway with the same protocol", () => {
    const { protocol, node, parent, hopsToGateway } = tables.nodes;
    const hops = new Map(node.map((name, row) => [`${protocol[row]} ${name}`, hopsToGateway[row]]));
    const viaParent = parent.map((name, row) => (name === "" ? 0 : hops.get(`${protocol[row]} ${name}`)! + 1));
    expect(viaParent).toEqual([...hopsToGateway]);
  });

  it("mark one route link per node, each leading one hop towards the gateway", () => {
    const { links, nodes } = tables;
    const hops = new Map(nodes.node.map((node, row) => [node, nodes.hopsToGateway[row]]));
    const routes = links.from.flatMap((from, row) => (links.isRoute[row] === 1 ? [[from, links.to[row]]] : []));
    for (const [from, to] of routes) expect(Math.abs(hops.get(from)! - hops.get(to)!)).toBe(1);
    const upwards = routes.filter(([from, to]) => hops.get(from)! > hops.get(to)!);
    const away = [...hops].filter(([, count]) => count > 0).map(([node]) => node);
    expect(upwards.map(([from]) => from).sort()).toEqual(away.sort());
    expect(upwards.length).toBeGreaterThan(8);
  });
});

describe("the tables", () => {
  it("have positions and RSSI for radios, but not for abstract links", () => {
    const { nodes, links } = hall.tables!;
    expect(nodes.xM.some(Number.isNaN) || links.rssiDbm.some(Number.isNaN)).toBe(false);
    expect(Math.max(...links.rssiDbm)).toBeLessThan(0);
    const other = dying.tables!;
    expect(other.nodes.xM.every(Number.isNaN) && other.links.rssiDbm.every(Number.isNaN)).toBe(true);
  });

  it("track battery levels and node deaths", () => {
    const { timeline, nodes } = dying.tables!;
    const deaths = nodes.diedS.filter((at) => !Number.isNaN(at));
    expect(deaths.length).toBeGreaterThan(2);
    timeline.protocol.forEach((protocol, row) => {
      const dead = nodes.diedS.filter((at, node) => nodes.protocol[node] === protocol && at <= timeline.endS[row]);
      expect(timeline.aliveNodes[row]).toBe(12 - dead.length);
      if (protocol !== timeline.protocol[row - 1]) return;
      expect(timeline.batteryLeftMean[row]).toBeLessThanOrEqual(timeline.batteryLeftMean[row - 1]);
      expect(timeline.batteryLeftMin[row]).toBeLessThanOrEqual(timeline.batteryLeftMean[row]);
    });
    expect(nodes.batteryLeft.filter((_, row) => nodes.isGateway[row] === 1)).toEqual(Float64Array.of(NaN, NaN));
  });

  it("do not affect the result, are reproducible, and are built only on request", () => {
    const plain = run(scenarioOf(DYING), () => "");
    expect(plain.tables).toBeUndefined();
    expect(plain.result).toEqual(dying.result);
    expect(run(scenarioOf(DYING), () => "", { tables: true }).tables).toEqual(dying.tables);
    expect(outputOfShipped("battery-hall", SHORT).result).toEqual(hall.result);
  });

  it("list only the routes beyond the limit of links, and say so", () => {
    const crowd = (count: number) => `title: A crowd
duration: 1 s
nodes: { count: ${count}, gateways: 1 }
topology: { kind: random-geometric, radius: 1.4142 }
sensor: { kind: vibration }
protocols: { deadband: { delta: 10 Hz } }
`;
    const linksOf = (count: number) => {
      const { tables, result } = run(scenarioOf(crowd(count)), () => "", { tables: true });
      return { ...tables!.links, isTruncated: result.diagnostics.some(({ code }) => code === "table-truncated") };
    };
    const few = linksOf(20);
    // With the gateway, 21 nodes that all reach each other; each of the 20 routes is listed in both directions.
    expect(few.from).toHaveLength(21 * 20);
    expect(few.isRoute.reduce((sum, is) => sum + is)).toBe(40);
    expect(few.isTruncated).toBe(false);
    // 708 · 707 links are just beyond 500,000.
    const many = linksOf(707);
    expect([many.from.length, many.isTruncated]).toEqual([2 * 707, true]);
    expect(Math.min(...many.isRoute)).toBe(1);
  });

  it.each([
    [10, 200],
    [5000, 200],
    [5001, 100],
    [20_000, 50],
    [100_000, 20],
    [1_000_000, 20],
  ])("of %i nodes have %i intervals", (nodes, intervals) => {
    // A large network merges the timeline's 200 intervals, to limit the number of battery readings.
    expect(intervalsFor(nodes, 200)).toBe(intervals);
  });
});
