// A custom protocol's own metrics and messages in whole runs: results, the tables `recorded` and `messages`, and what a node may read.
import { describe, expect, it } from "vitest";
import { sumOf } from "../../../models/base/sums.ts";
import { NO_SAMPLE } from "../../../sim/host.ts";
import { defineProtocol } from "../../../sim/protocol/custom/define-protocol.ts";
import { run } from "../../../src/features/run/index.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { EVENT_ROWS_MAX, EventRows } from "../../../src/run/tables/event-tables.ts";
import { TableBuilder } from "../../../src/run/tables/table-builder.ts";

const SITE = { nodes: { count: 3, placement: { kind: "grid", spacing: "5 m" } }, channel: { environment: "office" } };

function simulate(node, settings = {}) {
  const mine = defineProtocol({ summary: "A test.", needsNoSensor: true, node });
  const scenario = { title: "own", duration: "100 s", sensor: "none", ...SITE, ...settings };
  const { result, tables } = run(loadScenario(scenario, { protocols: { mine } }));
  return { ...result.protocols.mine, tables };
}

/** Sends a message of its own every 10 s, and calls `each` before. */
const ticking = (each) => (host) => ({
  start: () => host.setTimer(0, 1e6 + host.random() * 8e6),
  onTimer() {
    each(host);
    if (!host.isGateway) {
      const timestampMs = host.uptimeMs();
      host.published(NO_SAMPLE, timestampMs);
      host.send(host.nextHopToGateway(), Buffer.from(JSON.stringify([host.name, timestampMs])), 0);
    }
    host.setTimer(0, 10e6);
  },
  onFrame: (frame) => host.deliver(...JSON.parse(Buffer.from(frame).toString()), Number.NaN, 1),
});

describe("host.record", () => {
  it("counts values after the warm-up, in the metrics and the table", () => {
    const node = (host) => ({
      start: () => [10, 60, 70].forEach((seconds) => void host.setTimer(seconds, seconds * 1e6)),
      onTimer: (seconds) => host.name === "node-2" && host.record("at", seconds),
    });
    const { metrics, tables } = simulate(node, { warmup: "50 s", nodes: { ...SITE.nodes, bootSpread: "0 s" } });
    expect(metrics.recorded).toEqual({ at: { count: 2, mean: 65, p50: 60, p90: 70, p99: 70, min: 60, max: 70 } });
    expect(tables.recorded).toMatchObject({ node: ["node-2", "node-2"], name: ["at", "at"] });
    expect([...tables.recorded.value]).toEqual([60, 70]);
    expect([...tables.recorded.atS]).toEqual([expect.closeTo(60), expect.closeTo(70)]);
  });

  it.each([
    ["a.b", 1, '"a.b"'],
    ["", 1, '""'],
    ["__proto__", 1, "__proto__"],
    ["x".repeat(65), 1, "64"],
    [7, 1, "not 7"],
    ["x", Number.NaN, "NaN"],
    ["x", Number.MAX_VALUE, "e+308"],
    ["x", "1", '"1"'],
    ["x", undefined, "undefined"],
  ])("refuses the name %j with the value %j", (name, value, found) => {
    expect(() => simulate((host) => ({ start: () => host.record(name, value) }))).toThrow(found);
  });
});

describe("host.position and host.batteryLeft", () => {
  const reading = ticking((host) => {
    const position = host.position();
    host.record("x", position.x);
    position.x = 1e6;
    host.record("left", host.batteryLeft() ?? -1);
  });

  it("agree with the table of nodes", () => {
    const { recorded, nodes } = simulate(reading).tables;
    for (const [i, node] of nodes.node.entries()) {
      const read = (name) =>
        [...recorded.value].filter((_, row) => recorded.node[row] === node && recorded.name[row] === name);
      expect(new Set(read("x"))).toEqual(new Set([nodes.xM[i]]));
      const left = read("left");
      if (nodes.isGateway[i]) expect(new Set(left)).toEqual(new Set([-1]));
      else {
        // The last reading is within 10 s of the end of the 100 s.
        expect(new Set(left).size).toBe(left.length);
        expect(left).toEqual(left.toSorted((a, b) => b - a));
        expect((1 - left.at(-1)) / (1 - nodes.batteryLeft[i])).toBeCloseTo(0.93, 0.7);
      }
    }
  });

  it.each([
    ["a full battery", {}, 0],
    ["a battery that runs out", { battery: { kind: "linear", capacity: "0.0001 mAh" } }, 3],
  ])("change nothing with %s", (_, settings, deaths) => {
    const [read, unread] = [reading, ticking(() => {})].map((node) => simulate(node, settings));
    expect(read.metrics.recorded.left.max).toBeGreaterThan(0);
    expect(read.metrics.deaths).toBe(deaths);
    expect(read.digest).toBe(unread.digest);
    expect({ ...read.metrics, recorded: {} }).toEqual(unread.metrics);
    expect(read.tables.nodes).toEqual(unread.tables.nodes);
  });
});

describe("the table of messages", () => {
  it.each([
    ["sink", 1],
    ["all", 3],
  ])("adds up to the metrics, with the subscribers %s", (who, subscribers) => {
    const { result, tables } = run(
      loadScenario({
        ...{ title: "messages", duration: "10 min", warmup: "2 min", nodes: { count: 4 }, audience: { who } },
        topology: { kind: "line", link: { kind: "lossy", loss: "40 %", bitRate: "250 kbit/s" } },
        sensor: { kind: "vibration", every: "10 s" },
        protocols: { "send-all": {} },
      }),
    );
    const { metrics } = result.protocols["send-all"];
    const { sentS, sample, deliveries, expectedDeliveries, latencyS, hops, spreadS } = tables.messages;
    const known = (column) => [...column].filter((value) => !Number.isNaN(value));
    expect(sentS).toHaveLength(metrics.transmissions);
    expect(Math.min(...sentS)).toBeGreaterThanOrEqual(120);
    expect(Math.min(...sample)).toBeGreaterThan(10);
    expect(sumOf([...deliveries])).toBe(metrics.deliveries);
    expect(sumOf([...expectedDeliveries])).toBe(metrics.expectedDeliveries);
    expect(Math.max(...deliveries)).toBe(subscribers);
    expect([...latencyS].map(Number.isNaN)).toEqual([...deliveries].map((count) => count === 0));
    expect(Math.max(...known(spreadS))).toBe(metrics.spreadS.max);
    if (subscribers > 1) expect(Math.max(...known(latencyS))).toBeLessThan(metrics.latencyS.max);
    else {
      expect(sumOf(known(latencyS)) / metrics.deliveries).toBeCloseTo(metrics.latencyS.mean, 9);
      expect(sumOf(known(hops)) / metrics.deliveries).toBeCloseTo(metrics.hops.mean, 9);
    }
  });

  it("has no sample for a protocol's own messages", () => {
    const { sample, deliveries } = simulate(ticking(() => {})).tables.messages;
    expect([new Set(sample), new Set(deliveries)]).toEqual([new Set([Number.NaN]), new Set([1])]);
  });
});

it("both tables stop at their limit, with a warning", () => {
  const rows = new EventRows({ nodes: [{ name: "a" }] });
  const add = () => {
    rows.recorded(0, "x", 1, 0);
    rows.published(0, 0, 0, 0, 0);
  };
  for (let i = 0; i < EVENT_ROWS_MAX; i++) add();
  expect(rows.diagnostics()).toEqual([]);
  add();
  expect(rows.diagnostics()).toMatchObject([
    { code: "table-truncated", values: { table: "recorded", count: 500_001 } },
    { values: { table: "messages" } },
  ]);
  const table = new TableBuilder("recorded");
  rows.appendRecorded("p", table);
  expect(table.table().value).toHaveLength(EVENT_ROWS_MAX);
});
