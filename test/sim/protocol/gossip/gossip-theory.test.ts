// Coverage and cost of gossip against theory, in full simulations over links that are ideal except for loss.
// A graph's order is its number of nodes. In the formulas, f is the fanout, q the loss probability, and p = 1 − q.
import { describe, expect, it } from "vitest";
import { setupStream } from "../../../../models/base/random.ts";
import { createBernoulli } from "../../../../models/link/loss-catalogue.ts";
import { grid } from "../../../../models/topology/deterministic-topologies.ts";
import { randomRegular } from "../../../../models/topology/random-regular.ts";
import type { Graph, TopologyContext } from "../../../../models/topology/topology.ts";
import { World } from "../../../../sim/world.ts";
import { gossipWorld } from "../../../../src/tools/bench/gossip-world.ts";
import { FakeNetwork } from "../../../support/fake-network.ts";
import { protocolOf, type Settings } from "../resonance/support.ts";

const context = (order: number): TopologyContext => ({
  order,
  random: setupStream("theory", "topology"),
  text: () => "",
  names: [],
});
const complete = (order: number): Graph => ({
  order,
  neighbours: Array.from({ length: order }, (_, i) => Array.from({ length: order - 1 }, (_, k) => (k < i ? k : k + 1))),
});
const regular = ({ order, degree }: { order: number; degree: number }) =>
  randomRegular.build({ degree }, context(order));
const torus = (side: number) => grid.build({ columns: side, wrap: true }, context(side * side));

interface Spread {
  /** Share of the nodes that each message reached, its origin included. */
  readonly coverages: readonly number[];
  readonly frames: number;
  readonly duplicates: number;
}

/** Sends messages from random nodes, spaced so that they rarely overlap. */
function spread(
  graph: Graph,
  { loss, forward, messages = 25 }: { loss: number; forward: Settings["forward"]; messages?: number },
): Spread {
  const spec = gossipWorld({ nodes: graph.order, messages, seed: "theory" });
  const medium = { ...spec.medium, graph, loss: createBernoulli(loss) } as typeof spec.medium;
  const reached = new Map<string, number>();
  let frames = 0;
  let duplicates = 0;
  const observer = {
    published: (node: number, _ordinal: number, timestampMs: number) =>
      reached.set(`node-${node + 1}/${timestampMs}`, 1),
    delivered: (_node: number, origin: string, timestampMs: number) => {
      const message = `${origin}/${timestampMs}`;
      reached.set(message, (reached.get(message) ?? 0) + 1);
    },
    frameOnAir: () => {
      frames++;
    },
    noted: (_node: number, fact: string) => {
      if (fact === "duplicate") duplicates++;
    },
  };
  new World({ ...spec, medium }, protocolOf({ forward, jitter: 0, ttl: 255 }), [observer]).run();
  return { coverages: [...reached.values()].map((nodes) => nodes / graph.order), frames, duplicates };
}

const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
/** The coverages of the messages that did not die out early. */
const outbreaks = ({ coverages }: Spread) => coverages.filter((coverage) => coverage > 0.1);

/** Solves s = 1 − e^(−λ s) from above. */
function finalCoverage(lambda: number): number {
  let s = 1;
  for (let round = 0; round < 500; round++) s = 1 - Math.exp(-lambda * s);
  return s;
}

describe("infect-and-die gossip on a complete graph (`fanout`)", () => {
  it.each([
    // [fanout f, loss q, the solution s]
    [2, 0, 0.796812],
    [3, 0, 0.94048],
    [3, 0.2, 0.878],
    [2, 0.2, 0.642],
  ])("with fanout %i and loss %d reaches the coverage s = 1 − e^(−f(1−q)s)", (peers, loss, expectedCoverage) => {
    expect(finalCoverage(peers * (1 - loss))).toBeCloseTo(expectedCoverage, 2);
    const result = spread(complete(300), { loss, forward: { kind: "fanout", peers } });
    const covered = mean(outbreaks(result));
    expect(Math.abs(covered - expectedCoverage)).toBeLessThan(0.02);
    // Each covered node sends f frames, received or not.
    expect(result.frames / (300 * mean(result.coverages) * result.coverages.length)).toBeCloseTo(peers, 1);
    // The tolerance is tight enough to distinguish no loss, or twice the loss.
    if (loss > 0)
      for (const other of [0, 2 * loss])
        expect(Math.abs(covered - finalCoverage(peers * (1 - other)))).toBeGreaterThan(0.05);
  });

  it("dies out below the threshold f(1−q) = 1, and above it with probability z = (q + (1−q) z)^f", () => {
    expect(
      Math.max(...spread(complete(300), { loss: 0.6, forward: { kind: "fanout", peers: 2 } }).coverages),
    ).toBeLessThan(0.2);
    const result = spread(complete(300), { loss: 0.3, forward: { kind: "fanout", peers: 2 }, messages: 150 });
    const diedOutShare = 1 - outbreaks(result).length / result.coverages.length;
    // z = (0.3 + 0.7 z)² gives z = 9/49.
    expect(Math.abs(diedOutShare - 0.18367)).toBeLessThan(0.08);
  });
});

describe("a flood", () => {
  it("costs Σ(degree − 1) + 1 frames per message", () => {
    for (const degree of [4, 8]) {
      const messages = 5;
      const order = 200;
      const { coverages, frames, duplicates } = spread(regular({ order, degree }), {
        loss: 0,
        forward: { kind: "flood" },
        messages,
      });
      expect(coverages).toEqual(new Array(messages).fill(1));
      expect(frames).toBe(messages * (order * (degree - 1) + 1));
      expect(duplicates).toBe(frames - messages * (order - 1));
    }
  });

  it("follows bond percolation, with the threshold 1 − q = 1/3 at degree 4", () => {
    expect(
      mean(spread(regular({ order: 600, degree: 4 }), { loss: 0.75, forward: { kind: "flood" } }).coverages),
    ).toBeLessThan(0.05);
    // A branch dies out with probability u = q + (1 − q) u³, and all four of a node with u⁴.
    const linkProbability = 0.5;
    let u = 0;
    for (let round = 0; round < 500; round++) u = 1 - linkProbability + linkProbability * u * u * u;
    const result = spread(regular({ order: 600, degree: 4 }), {
      loss: 1 - linkProbability,
      forward: { kind: "flood" },
    });
    expect(Math.abs(mean(outbreaks(result)) - (1 - u ** 4))).toBeLessThan(0.03);
    // The share of the 25 messages that spread has the same expected value.
    expect(Math.abs(outbreaks(result).length / 25 - (1 - u ** 4))).toBeLessThan(0.15);
  });

  it("percolates on a square lattice only above a link probability of 1/2", () => {
    const covered = (linkProbability: number) =>
      mean(spread(torus(24), { loss: 1 - linkProbability, forward: { kind: "flood" } }).coverages);
    expect(covered(0.4)).toBeLessThan(0.15);
    expect(covered(0.62)).toBeGreaterThan(0.75);
  });

  it("reaches p + p² + … nodes in each direction on a lossy line", () => {
    const line: Graph = {
      order: 300,
      neighbours: Array.from({ length: 300 }, (_, i) => [i - 1, i + 1].filter((j) => j >= 0 && j < 300)),
    };
    const reached = mean(spread(line, { loss: 0.1, forward: { kind: "flood" }, messages: 100 }).coverages) * 300;
    // The origin, and p/(1 − p) = 9 nodes on each side for p = 0.9.
    expect(Math.abs(reached - (1 + 2 * 9))).toBeLessThan(4);
  });
});

describe("other strategies", () => {
  it("`probabilistic` is site percolation: a square lattice is crossed above 0.593, and not below", () => {
    const covered = (probability: number) =>
      mean(spread(torus(24), { loss: 0, forward: { kind: "probabilistic", probability } }).coverages);
    expect(covered(0.45)).toBeLessThan(0.25);
    expect(covered(0.75)).toBeGreaterThan(0.85);
  });

  it("`counter` with threshold k has k − 1 rebroadcasts in a clique of any size", () => {
    for (const threshold of [2, 3, 5])
      for (const order of [8, 20]) {
        const everyone = Array.from({ length: order }, (_, i) => i);
        const network = new FakeNetwork(
          protocolOf({ forward: { kind: "counter", threshold, backoff: 100_000 }, ttl: 9 }),
          everyone.map((i) => everyone.filter((j) => j !== i)),
          (i) => ({ sharedMedium: true, draws: [(i * 0.618 + 0.1) % 1] }),
        );
        network.sample(0, 50);
        network.settle();
        const rebroadcasts = network.hosts.reduce((sum, host) => sum + host.count("forwarded"), 0);
        expect(rebroadcasts).toBe(threshold - 1);
        expect(network.hosts.reduce((sum, host) => sum + host.count("withheld"), 0)).toBe(order - threshold);
      }
  });

  it("`plumtree` floods once, then sends n − 1 payloads per message and an IHAVE each way on non-tree links", () => {
    const [order, degree, messages] = [100, 4, 12];
    const graph = regular({ order, degree });
    const forward = { kind: "plumtree", graftAfter: 500_000, graftRetry: 100_000, keep: 64 } as const;
    const firstMessage = spread(graph, { loss: 0, forward, messages: 1 });
    const allMessages = spread(graph, { loss: 0, forward, messages });
    expect(allMessages.coverages).toEqual(new Array(messages).fill(1));
    // Only the first message causes duplicates.
    expect(allMessages.duplicates).toBe(firstMessage.duplicates);
    const otherLinks = (order * degree) / 2 - (order - 1);
    expect(allMessages.frames - firstMessage.frames).toBe((messages - 1) * (order - 1 + 2 * otherLinks));
    const flood = spread(graph, { loss: 0, forward: { kind: "flood" }, messages });
    expect(flood.duplicates).toBeGreaterThan(10 * allMessages.duplicates);
  });
});
