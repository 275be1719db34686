// With `audience.hops`, a node subscribes only to the nodes within that many hops. `findNearbySubscriptions(graph, members, hops)`
// lists these pairs; `members` holds each node's own index if it subscribes, and −1 if not.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { isNodeDiagnostic } from "../../../src/run/base/diagnosis.ts";
import { SetupError } from "../../../src/run/base/setup-error.ts";
import { findNearbySubscriptions } from "../../../src/run/site/nearby-subscriptions.ts";
import { selectSubscribers } from "../../../src/run/truth/evaluated-subscribers.ts";
import { runText } from "../../support/scenarios.ts";

function graphOf(order, edges) {
  const neighbours = Array.from({ length: order }, () => []);
  for (const [a, b] of edges) {
    neighbours[a].push(b);
    neighbours[b].push(a);
  }
  return { order, neighbours };
}
const line = (order) =>
  graphOf(
    order,
    Array.from({ length: order - 1 }, (_, i) => [i, i + 1]),
  );
const everyone = (order) => Int32Array.from({ length: order }, (_, i) => i);

describe("subscriptions within a number of hops", () => {
  it("are the pairs that Floyd-Warshall puts within that distance", async () => {
    const vertex = fc.nat(7);
    const inputs = [fc.array(fc.tuple(vertex, vertex)), fc.array(vertex), fc.integer({ min: 1, max: 8 })] as const;
    await fc.assert(
      fc.property(...inputs, (edges, nonSubscribers, hops) => {
        const graph = graphOf(8, edges);
        const all = [...graph.neighbours.keys()];
        const distance = all.map((a) => all.map((b) => (graph.neighbours[a].includes(b) ? 1 : Infinity)));
        for (const via of all)
          for (const a of all)
            for (const b of all) distance[a][b] = Math.min(distance[a][b], distance[a][via] + distance[via][b]);
        const members = everyone(8).map((node) => (nonSubscribers.includes(node) ? -1 : node));
        const wants = (a, b) => a !== b && members[a] >= 0 && distance[a][b] <= hops;
        const { originsOf, subscribersOf } = findNearbySubscriptions(graph, members, hops);
        expect(originsOf.map((list) => [...list])).toEqual(all.map((a) => all.filter((b) => wants(a, b))));
        expect(subscribersOf).toEqual(all.map((b) => all.filter((a) => wants(a, b))));
      }),
    );
  });

  it("are rejected above the limit on pairs", () => {
    // A line of five has 8 ordered pairs within one hop.
    const find = ({ hops, maxPairs }) => findNearbySubscriptions(line(5), everyone(5), hops, maxPairs);
    expect(() => find({ hops: 1, maxPairs: 8 })).not.toThrow();
    expect(() => find({ hops: 1, maxPairs: 7 })).toThrow(SetupError);
  });

  it("use the evaluation budget only for subscribed pairs", () => {
    const nodes = Array.from({ length: 1000 }, (_, i) => ({ name: `n${i}`, samples: 99 }));
    const hops = 3;
    const nearby = findNearbySubscriptions(line(1000), everyone(1000), hops);
    const select = ({ budget, subscriptions = undefined }) =>
      selectSubscribers(everyone(1000), nodes, "s", budget, subscriptions);
    // `slots` counts the evaluated subscribers. Each costs 100 comparisons per node that it subscribes to: all 1000, or at most 6.
    expect(select({ budget: 600_000 }).slots).toBe(6);
    const evaluated = select({ budget: 600_000, subscriptions: nearby });
    expect(evaluated.slots).toBe(1000);
    // Ordered pairs that are one, two and three hops apart.
    expect(evaluated.nearbySlots.flat()).toHaveLength(2 * (999 + 998 + 997));
    expect(select({ budget: 6000, subscriptions: nearby }).slots).toBe(10);
  });
});

/** Eight nodes in a line, each of which floods 30 samples. */
const SCENARIO = `
title: nearby
seed: nearby
duration: 30 min
nodes: { count: 8, gateways: 0, bootSpread: 0 s, clockDrift: 0 ppm }
topology: { kind: line }
sensor: { kind: episodes, every: 1 min, episode: { every: 5 min, lasts: 3 min } }
audience: { who: all, hops: 2, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
protocols: { p: { kind: send-all, ttl: 9 } }
`;
const resultOf = (...set: string[]) => runText(SCENARIO, set).protocols.p;
/** Ordered pairs within two hops on a line of eight. */
const PAIRS = 2 * (7 + 6);

describe("a run with audience.hops", () => {
  it("expects and counts only nearby deliveries, however far a flood reaches", () => {
    const { metrics } = resultOf();
    expect(metrics).toMatchObject({ expectedDeliveries: 30 * PAIRS, settledDeliveryRatio: 1, missedEvents: 0 });
    expect(metrics.deliveries).toBeLessThanOrEqual(30 * PAIRS);
    expect(metrics.hops.max).toBe(2);
    // An event counts once per subscriber, and each node has two to four.
    expect(metrics.events).toBeGreaterThanOrEqual(2 * metrics.trueEvents);
    expect(metrics.events).toBeLessThanOrEqual(4 * metrics.trueEvents);
  });

  it("does not penalise a flood that does not reach distant pairs", () => {
    expect(resultOf("protocols.p.ttl=2").metrics).toMatchObject({ settledDeliveryRatio: 1, missedEvents: 0 });
    expect(resultOf("protocols.p.ttl=2").metrics.unknownShare).toBeLessThan(0.01);
    expect(resultOf("protocols.p.ttl=2", "audience.hops=7").metrics.unknownShare).toBeGreaterThan(0.2);
  });

  it("equals a run without it if the limit spans the network", () => {
    expect(resultOf("audience.hops=7")).toEqual(runText(SCENARIO.replace("hops: 2, ", "")).protocols.p);
  });

  it("expects only nearby subscribers to detect a death", () => {
    const { metrics } = resultOf("faults=[{ kind: down, who: [node-1], at: 10 min }]");
    expect(metrics.deathNoticeS.count).toBe(2);
    expect(metrics.unnoticedDeaths).toBe(0);
  });

  it("does not diagnose nodes without subscribers as silent", () => {
    const { protocols, diagnostics } = runText(SCENARIO, ["audience.who=1", "audience.hops=1"]);
    // The one subscriber has one or two neighbours, with 30 samples each.
    expect([30, 60]).toContain(protocols.p.metrics.expectedDeliveries);
    expect(diagnostics.filter(isNodeDiagnostic)).toEqual([]);
  });

  it("is rejected if the subscriber is the sink", () => {
    expect(() => resultOf("audience.who=sink", "nodes.gateways=1")).toThrow(/hops/);
  });

  it.each(["{ kind: mqtt, will: 'status/{node}', retain: true }", "{ kind: mqtt-sn }", "{ kind: mqtt-sn, qos: 1 }"])(
    "has the broker of %s send clients only what they subscribe to",
    (protocol) => {
      const delivered = new Set<string>();
      const set = ["nodes.gateways=1", `protocols.p=${protocol}`];
      const observers = () => [{ delivered: (node, origin) => delivered.add(`${node} ${origin}`) }];
      const { metrics } = runText(SCENARIO, set, { observers }).protocols.p;
      // The gateway, in the middle of the line, gets the messages of all eight. Its neighbours are two hops apart.
      const [toGateway, pairsOnOneSide, pairsAcrossGateway] = [8, 2 * (3 + 2), 2];
      expect(delivered.size).toBe(toGateway + 2 * pairsOnOneSide + pairsAcrossGateway);
      expect(metrics.settledDeliveryRatio).toBeGreaterThan(0.97);
    },
  );

  it.each(["mqtt", "mqtt-sn"])(
    "lets a client of %s subscribe to many topics, and counts the bytes for that",
    (kind) => {
      const set = [
        "nodes.count=40",
        "nodes.gateways=1",
        "topology=complete",
        "duration=3 min",
        `protocols.p={ kind: ${kind} }`,
      ];
      const [exact, wildcard] = [SCENARIO, SCENARIO.replace("hops: 2, ", "")].map(
        (text) => runText(text, [...set, "sensor.every=100 h"]).protocols.p.metrics.bytesOnAir,
      );
      expect(exact - wildcard).toBeGreaterThan(40 * 38 * "sensors/node-1".length);
      expect(resultOf(...set, "warmup=1 min").metrics.settledDeliveryRatio).toBe(1);
    },
  );
});
