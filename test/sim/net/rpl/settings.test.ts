/** RPL's objective functions, cold start, Trickle settings and metrics. Node 0 of a graph is its gateway. */
import * as fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import { rplMessageName } from "../../../../sim/net/rpl/messages.ts";
import { OF0, objectiveCatalogue } from "../../../../sim/net/rpl/objective.ts";
import { ETX_UNIT, ParentCandidates } from "../../../../sim/net/rpl/parent-candidates.ts";
import { Rpl } from "../../../../sim/net/rpl/rpl.ts";
import { RPL_DEFAULTS } from "../../../../sim/net/rpl/settings.ts";
import { Trickle } from "../../../../sim/net/rpl/trickle.ts";
import { World } from "../../../../sim/world.ts";
import { checkProperty } from "../../../support/properties.ts";
import { runText } from "../../../support/scenarios.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../../support/worlds.ts";

const MINUTE_US = 60_000_000;

afterEach(() => {
  vi.restoreAllMocks();
});

describe("a DODAG that forms from a cold start over lossless links", () => {
  /** Returns the graph, and each node's parent and last advertised rank. */
  function form(objective, nodes, chords) {
    const spec = worldOf({ ...PLAIN, nodes, chords, samples: 0, bitRate: 250_000, retries: 3 });
    const rpl = { ...RPL_DEFAULTS, objective: objectiveCatalogue[objective].build(), isColdStart: true };
    const sent = vi.spyOn(Rpl.prototype, "sendToNeighbour");
    const world = new World(
      { ...spec, durationUs: 60 * MINUTE_US, routing: "rpl", rpl },
      toyProtocol(() => ({})),
    );
    world.run();
    const ranks = [];
    for (const [node, , message] of sent.mock.calls) if (message[0] === 1) ranks[node] = 256 * message[3] + message[4];
    sent.mockRestore();
    const parents = spec.nodes.map((_, node) => world.network.nextHopToGateway(node));
    return { graph: spec.medium.graph, parents, ranks };
  }

  const forAllGraphs = (objective, holds) =>
    fc.property(
      fc.integer({ min: 3, max: 10 }),
      fc.array(fc.tuple(fc.nat(9), fc.nat(9)), { maxLength: 10 }),
      (nodes, chords) => holds(form(objective, nodes, chords)),
    );

  /** It follows that every route ends at the gateway, without a loop. */
  const ranksIncrease = ({ parents, ranks }) =>
    parents.every((parent, node) => node === 0 || ranks[node] >= ranks[parent] + ETX_UNIT);

  it.each(["mrhof", "of0"])(
    "has ranks that increase along every route with %s, unless links add none",
    async (objective) => {
      await fc.assert(forAllGraphs(objective, ranksIncrease), { numRuns: 20 });
      vi.spyOn(ParentCandidates.prototype, "costOf").mockImplementation(({ rank }) => rank);
      expect((await checkProperty(forAllGraphs(objective, ranksIncrease), { endOnFailure: true })).failed).toBe(true);
    },
  );

  it("has OF0 ranks of 3 × MinHopRankIncrease per hop of a shortest path", async () => {
    const areShortest = ({ graph, ranks }) => {
      const hops = new Map([[0, 0]]);
      for (const [node, count] of hops)
        for (const next of graph.neighbours[node]) if (!hops.has(next)) hops.set(next, count + 1);
      return [...hops].every(([node, count]) => ranks[node] === ETX_UNIT * (1 + 3 * count));
    };
    await fc.assert(forAllGraphs("of0", areShortest), { numRuns: 20 });
    expect((await checkProperty(forAllGraphs("mrhof", areShortest), { endOnFailure: true })).failed).toBe(true);
  });
});

describe("parent selection", () => {
  const choose = (candidates, parent) => candidates.chooseParent(parent, 0, () => false);

  it.each([
    ["of0", 0],
    ["mrhof", 1],
  ])("by %s between one hop of 3 ETX and two of 1 ETX gives node %d", (objective, expected) => {
    const candidates = new ParentCandidates(objectiveCatalogue[objective].build());
    candidates.updateRank(0, ETX_UNIT, 3 * ETX_UNIT);
    candidates.updateRank(1, (objective === "of0" ? 4 : 2) * ETX_UNIT, ETX_UNIT);
    expect(choose(candidates, undefined)).toBe(expected);
  });

  it("by OF0 between equal ranks keeps the parent, and otherwise takes the better link", () => {
    const candidates = new ParentCandidates(OF0);
    candidates.updateRank(1, 512, 9 * ETX_UNIT);
    candidates.updateRank(2, 512, ETX_UNIT);
    expect([choose(candidates, 1), choose(candidates, undefined)]).toEqual([1, 2]);
  });

  it("by OF0 drops a parent after three lost frames in a row, until its next DIO", () => {
    const candidates = new ParentCandidates(OF0);
    candidates.updateRank(1, 512, ETX_UNIT);
    const parents = [false, false, true, false, false, false].map((isAcknowledged) => {
      candidates.frameEnded(1, isAcknowledged, 0);
      return choose(candidates, 1);
    });
    expect(parents).toEqual([1, 1, 1, 1, 1, undefined]);
    candidates.updateRank(1, 512, ETX_UNIT);
    expect(choose(candidates, undefined)).toBe(1);
  });
});

const TEXT = `
title: RPL
duration: 20 min
nodes: { count: 4, bootSpread: 0 s }
topology: { kind: line, gateway: first }
traffic: { kind: periodic, every: 1 min, size: 20 B }
audience: sink
routing: rpl
protocols: { p: { kind: send-all } }
`;
const resultOf = (...set) => runText(TEXT, set).protocols.p;
const metricsOf = (...set) => resultOf(...set).metrics;

describe("Trickle's rate", () => {
  const multicastDios = (...set) => {
    const { dioMessages, unicastDioMessages } = metricsOf(...set);
    return dioMessages - unicastDioMessages;
  };

  it.each([0, 3, 6])("is one DIO per node and interval, with %d doublings", (doublings) => {
    // The growing intervals, then ten of the longest.
    const durationS = 2 ** doublings - 1 + 10 * 2 ** doublings;
    const rpl = `rpl={ minInterval: 1 s, doublings: ${doublings} }`;
    expect(multicastDios(rpl, `duration=${durationS} s`)).toBe(5 * (doublings + 10));
  });

  // Their intervals are synchronised, so exactly the first k transmit. The gateway, which never suppresses, may add one.
  it.each([1, 3])("is k = %d per interval among neighbours of any number, unless they do not count DIOs", (k) => {
    const perInterval = (nodes) => {
      const rpl = `rpl={ minInterval: 2 s, doublings: 0, redundancy: ${k} }`;
      return (
        multicastDios(
          rpl,
          "topology={ kind: complete, link: { latency: 1 us } }",
          `nodes.count=${nodes}`,
          "duration=40 s",
        ) / 20
      );
    };
    for (const nodes of [5, 30]) {
      expect(perInterval(nodes)).toBeGreaterThanOrEqual(k);
      expect(perInterval(nodes)).toBeLessThanOrEqual(k + 1);
    }
    vi.spyOn(Trickle.prototype, "countConsistent").mockImplementation(() => {});
    expect(perInterval(30)).toBe(31);
  });
});

describe("the metrics", () => {
  it("and the digest are the same with the default settings as without any", () => {
    expect(resultOf("rpl={}")).toEqual(resultOf());
  });

  it("give a join time of Imin / 2 to Imin per hop without probing, and 2 to 6 s for each relay's DAO", () => {
    const { rplJoinS, parentChanges, unrouted } = metricsOf(
      "rpl={ start: cold, minInterval: 2 s, probeInterval: off }",
    );
    expect({ joins: rplJoinS.count, parentChanges, unrouted }).toEqual({ joins: 4, parentChanges: 0, unrouted: 0 });
    expect(rplJoinS.max).toBeGreaterThanOrEqual(4 * 1 + 3 * 2);
    expect(rplJoinS.max).toBeLessThan(4 * 2 + 3 * 6);
    expect(metricsOf().rplJoinS).toBeNull();
  });

  it("count each DIO, DIS and DAO", () => {
    const names = [];
    const handlePacket = Rpl.prototype.handlePacket;
    vi.spyOn(Rpl.prototype, "handlePacket").mockImplementation(function (node, packet) {
      const isHandled = handlePacket.call(this, node, packet);
      if (isHandled) names.push(rplMessageName(packet));
      return isHandled;
    });
    // Over one lossless link, each is received once. The first DIO comes after a DIS.
    const metrics = metricsOf("nodes.count=1", "rpl={ start: cold, minInterval: 2 min }");
    const received = (name) => names.filter((one) => one === `RPL ${name}`).length;
    expect([metrics.dioMessages, metrics.disMessages, metrics.daoMessages]).toEqual(
      ["DIO", "DIS", "DAO"].map(received),
    );
    expect(Math.min(metrics.dioMessages, metrics.disMessages, metrics.daoMessages)).toBeGreaterThan(0);
  });

  it("count a DAO once over several hops, and leave out the warm-up except for join times", () => {
    expect(metricsOf("rpl.start=cold").daoMessages).toBe(4);
    expect(metricsOf("rpl.start=cold", "warmup=5 min")).toMatchObject({ daoMessages: 0, rplJoinS: { count: 4 } });
  });

  it.each(["mrhof", "of0"])("show how %s repairs a ring, and the nodes that a broken line cuts off", (objective) => {
    const set = [`rpl.objective=${objective}`, "duration=40 min"];
    expect(metricsOf(...set, "faults=[{ who: [node-2], at: 5 min }]")).toMatchObject({ unrouted: 2, parentChanges: 0 });
    const ring = ["topology.kind=ring", "nodes.count=5", "faults=[{ who: [node-2], at: 5 min }]"];
    expect(metricsOf(...set, ...ring)).toMatchObject({
      unrouted: 0,
      parentChanges: 1,
      routeHops: { count: 4, max: 3 },
    });
  });

  it("give the hops of routes for IP protocols, and no RPL counts with static routes", () => {
    expect(metricsOf("protocols.p=coap", "routing=known")).toMatchObject({
      routeHops: { count: 4, mean: 2.5, max: 4 },
      dioMessages: null,
      unrouted: null,
    });
  });
});
