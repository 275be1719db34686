/** Routes and addresses on random connected graphs with one gateway or several. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Graph } from "../../../models/topology/topology.ts";
import { Routes } from "../../../sim/net/routes.ts";
import { graphOf } from "../../support/laws/graph.ts";

const lossless = () => 0;

interface Case {
  readonly graph: Graph;
  readonly gateways: readonly number[];
  readonly loss: (from: number, to: number) => number;
}

/** Each vertex links to an earlier one, plus random edges. Losses stay below 1, so every link is usable. */
const connected: fc.Arbitrary<Case> = fc.integer({ min: 1, max: 14 }).chain((order) =>
  fc
    .record({
      earlier: fc.array(fc.nat(1000), { minLength: order, maxLength: order }),
      chords: fc.array(fc.tuple(fc.nat(order - 1), fc.nat(order - 1)), { maxLength: 10 }),
      gateways: fc.uniqueArray(fc.nat(order - 1), { minLength: 1, maxLength: Math.min(3, order) }),
      losses: fc.array(fc.constantFrom(0, 0, 0.1, 0.5, 0.9), { minLength: order * order, maxLength: order * order }),
    })
    .map(({ earlier, chords, gateways, losses }) => {
      const tree = Array.from({ length: order - 1 }, (_, i): [number, number] => [earlier[i] % (i + 1), i + 1]);
      const edges = [...tree, ...chords.filter(([a, b]) => a !== b)].map(([a, b]): [number, number] => [
        Math.min(a, b),
        Math.max(a, b),
      ]);
      const unique = [...new Map(edges.map((edge) => [edge.join(), edge])).values()];
      return { graph: graphOf(order, unique), gateways, loss: (a: number, b: number) => losses[a * order + b] };
    }),
);

type Router = Pick<Routes, "nextHop" | "nextHopToGateway" | "gatewayOf" | "addressOf" | "nodeWith">;

/** The path of a packet, including both ends. */
function pathOf(routes: Router, from: number, to: number, maxLength: number): number[] {
  const path = [from];
  for (let at = from; at !== to; path.push(at)) {
    const next = routes.nextHop(at, to);
    if (next === undefined || path.length > maxLength)
      throw new Error(`the path from ${from} to ${to} ends at ${at}: ${path}`);
    at = next;
  }
  return path;
}

/** @throws Error if the routes violate an invariant */
function checkRoutes(routes: Router, { graph, gateways }: Case): void {
  const inNetwork = new Map<string, number>();
  for (let node = 0; node < graph.order; node++) {
    const gateway = routes.gatewayOf(node);
    if (!gateways.includes(gateway)) throw new Error(`node ${node} belongs to ${gateway}, no gateway`);
    if (gateways.includes(node) && gateway !== node) throw new Error(`gateway ${node} belongs to ${gateway}`);
    const address = routes.addressOf(node);
    const place = `${gateway}/${address}`;
    if (inNetwork.has(place)) throw new Error(`nodes ${node} and ${inNetwork.get(place)} share the address ${address}`);
    inNetwork.set(place, node);
    if (!(address >= 1 && address <= 0xfffe)) throw new Error(`node ${node} has the address ${address}`);
    const up = pathOf(routes, node, gateway, graph.order);
    for (let i = 1; i < up.length; i++) {
      if (!graph.neighbours[up[i - 1]].includes(up[i])) throw new Error(`no link from ${up[i - 1]} to ${up[i]}`);
      if (routes.nextHopToGateway(up[i - 1]) !== up[i]) throw new Error(`node ${up[i - 1]} goes up two ways`);
      if (routes.gatewayOf(up[i]) !== gateway) throw new Error(`node ${up[i]} relays for another network`);
    }
    const down = pathOf(routes, gateway, node, graph.order);
    if (down.join() !== [...up].reverse().join()) throw new Error(`up to ${gateway} by ${up}, down by ${down}`);
    for (let other = 0; other < graph.order; other++) {
      const same = routes.gatewayOf(other) === gateway;
      if ((routes.nodeWith(address, other) === node) !== same) throw new Error(`${other} finds node ${node} wrongly`);
      if (same) pathOf(routes, other, node, graph.order);
    }
  }
}

const routesOf = ({ graph, gateways, loss }: Case) => new Routes(graph, gateways, loss);

describe("routes in a connected graph", () => {
  it("are symmetric, stay within their gateway's network, and give its nodes unique addresses", async () => {
    await fc.assert(
      fc.property(connected, (network) => checkRoutes(routesOf(network), network)),
      { numRuns: 200 },
    );
  });

  it("make an unreachable node its own gateway, without a next hop", () => {
    const graph = graphOf(5, [
      [0, 1],
      [2, 3],
      [3, 4],
    ]);
    const gateways = [0];
    const routes = new Routes(graph, gateways, lossless);
    for (const node of [2, 3, 4]) {
      expect(routes.gatewayOf(node)).toBe(node);
      expect(routes.nextHopToGateway(node)).toBeUndefined();
    }
    expect(routes.nextHop(2, 2)).toBeUndefined();
  });

  it("split a line between the gateways at its ends, with the tie going to the lower index", () => {
    const graph = graphOf(5, [
      [0, 1],
      [1, 2],
      [2, 3],
      [3, 4],
    ]);
    const gateways = [0, 4];
    const routes = new Routes(graph, gateways, lossless);
    expect([0, 1, 2, 3, 4].map((node) => routes.gatewayOf(node))).toEqual([0, 0, 0, 4, 4]);
    // Addresses count from 1 in each network, the gateway first.
    expect([0, 1, 2, 3, 4].map((node) => routes.addressOf(node))).toEqual([1, 2, 3, 2, 1]);
    const lookUp = ({ address, seenFrom }) => routes.nodeWith(address, seenFrom);
    expect(lookUp({ address: 2, seenFrom: 1 })).toBe(1);
    expect(lookUp({ address: 2, seenFrom: 4 })).toBe(3);
    expect(lookUp({ address: 3, seenFrom: 3 })).toBeUndefined();
  });
});

describe("the route check", () => {
  const line: Case = {
    graph: graphOf(4, [
      [0, 1],
      [1, 2],
      [2, 3],
    ]),
    gateways: [0],
    loss: () => 0,
  };
  const routesWith = (fault: Partial<Router>): Router => {
    const routes = routesOf(line);
    const bound: Router = {
      nextHop: (from, to) => routes.nextHop(from, to),
      nextHopToGateway: (node) => routes.nextHopToGateway(node),
      gatewayOf: (node) => routes.gatewayOf(node),
      addressOf: (node) => routes.addressOf(node),
      nodeWith: (address, node) => routes.nodeWith(address, node),
    };
    return { ...bound, ...fault };
  };

  it("accepts correct routes", () => {
    checkRoutes(routesWith({}), line);
  });

  it.each<[string, Partial<Router>, RegExp]>([
    ["a loop", { nextHop: (from) => (from === 1 ? 2 : 1) }, /the path from/],
    ["a jump over a node", { nextHop: (_from, to) => to }, /no link/],
    ["a duplicate address", { addressOf: () => 1 }, /share the address/],
    ["a node without a gateway", { gatewayOf: () => 1 }, /no gateway/],
    ["a wrong address lookup", { nodeWith: () => 0 }, /wrongly/],
  ])("detects %s", (_what, fault, message) => {
    expect(() => checkRoutes(routesWith(fault), line)).toThrow(message);
  });
});
