// The time series that a report plots for up to twelve nodes: true readings (`truth`), each protocol's estimates (`beliefs`) and events.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { EstimateTrace, Evaluation } from "../../../src/run/evaluation/evaluation-result.ts";
import { buildTimeSeriesTables, selectPlottedNodes } from "../../../src/run/tables/time-series-tables.ts";

const range = (count: number) => Array.from({ length: count }, (_, i) => i);

describe("the plotted nodes", () => {
  it("are those that missed most events over all protocols, plus evenly spaced ones", () => {
    // Missed events by protocol and node. Nodes 40 and 41 are chosen for theirs; the other ten are evenly spaced.
    const missed = [new Float64Array(100), new Float64Array(100)];
    missed[0][40] = 3;
    missed[1][41] = 2;
    missed[0][41] = 2;
    missed[1][7] = Number.NaN;
    const chosen = selectPlottedNodes(range(100), missed);
    expect(chosen).toEqual([0, 9, 19, 29, 39, 40, 41, 51, 60, 70, 80, 90]);
  });

  it("are all nodes up to twelve, including up to eight of those that missed most events", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(3), { maxLength: 60 }), (missed) => {
        const nodes = range(missed.length);
        const chosen = selectPlottedNodes(nodes, [Float64Array.from(missed)]);
        expect(chosen).toHaveLength(Math.min(12, missed.length));
        expect([...new Set(chosen)].sort((a, b) => a - b)).toEqual(chosen);
        const worst = Math.max(0, ...missed);
        const worstNodes = nodes.filter((node) => missed[node] === worst && worst > 0).slice(0, 8);
        expect(chosen).toEqual(expect.arrayContaining(worstNodes));
      }),
    );
  });

  it("include the sensing nodes that an answer names", () => {
    const chosen = selectPlottedNodes(range(100), [], [13, 100, 77, 13]);
    expect([chosen.length, chosen.filter((node) => [13, 77, 100].includes(node))]).toEqual([12, [13, 77]]);
  });

  it("are none in a network without sensors", () => {
    expect(selectPlottedNodes([], [])).toEqual([]);
  });
});

describe("time-series tables", () => {
  const spec = (name: string) => ({ name, sensor: name === "gateway" ? undefined : {} }) as NodeSpec;
  const nodes = [spec("a"), spec("gateway"), spec("b")];
  const traceCalls: [readonly number[], number][] = [];
  /** A stand-in for one protocol's evaluation, which returns these rows and logs the calls of `trace`. */
  const evaluation = (trace: Partial<EstimateTrace>): Evaluation => ({
    metrics: {} as Evaluation["metrics"],
    events: Float64Array.of(1, Number.NaN, 0),
    missedEvents: Float64Array.of(1, Number.NaN, 0),
    falseAlarms: new Float64Array(3),
    trace: (nodes, maximumEvents) => {
      traceCalls.push([nodes, maximumEvents]);
      const own = <Row extends { readonly node: number }>(rows: readonly Row[] = []) =>
        rows.filter(({ node }) => nodes.includes(node));
      return { truth: own(trace.truth), beliefs: own(trace.beliefs), events: own(trace.events) };
    },
  });

  it("have the ground truth once, and the estimates and events of every protocol, by node name", () => {
    const truth = [{ node: 2, atS: 1, value: Number.NaN }];
    const first = evaluation({ truth, beliefs: [{ node: 0, atS: 2, value: 5, takenS: 1.5 }] });
    const event = { node: 0, startS: 1, endS: 2, isDetected: false, delayS: Number.NaN };
    const second = evaluation({ truth, events: [event] });
    const tables = buildTimeSeriesTables(nodes, [
      { protocol: "p", evaluation: first },
      { protocol: "q", evaluation: second },
    ]);
    expect(tables).toEqual({
      truth: { node: ["b"], quantity: [""], atS: Float64Array.of(1), value: Float64Array.of(Number.NaN) },
      beliefs: {
        protocol: ["p"],
        node: ["a"],
        quantity: [""],
        atS: Float64Array.of(2),
        value: Float64Array.of(5),
        takenS: Float64Array.of(1.5),
      },
      events: {
        protocol: ["q"],
        node: ["a"],
        quantity: [""],
        startS: Float64Array.of(1),
        endS: Float64Array.of(2),
        detected: Float64Array.of(0),
        delayS: Float64Array.of(Number.NaN),
      },
    });
    // Each sensing node is traced once per protocol, with the limit of 4000 events.
    expect(traceCalls).toEqual([0, 2].flatMap((node) => Array(2).fill([[node], 4000])));
  });

  it("of many protocols share a bounded number of rows", () => {
    const row = (node: number, i: number) => ({ node, atS: i, value: (i * 7919) % 101 });
    const series = (node: number) => range(1000).map((i) => row(node, i));
    const long = {
      ...evaluation({}),
      trace: ([node]: readonly number[]) => ({
        truth: series(node),
        beliefs: series(node).map((one) => ({ ...one, takenS: one.atS })),
        events: [],
      }),
    };
    const { truth, beliefs } = buildTimeSeriesTables(
      range(30).map((node) => spec(`n${node}`)),
      range(10).map((i) => ({ protocol: `p${i}`, evaluation: long })),
    );
    const rows = truth.node.length + beliefs.node.length;
    // The page's limits: 15,000 rows and 12 nodes.
    expect(rows).toBeLessThanOrEqual(15_000);
    expect(rows).toBeGreaterThan(10_000);
    expect(new Set(truth.node).size).toBe(12);
  });
});
