/**
 * MQTT over TCP between simulated nodes, with loss, node deaths, outages and many clients. `worldOf` builds a line of abstract links,
 * with extra links (`chords`) and the gateway as node 0. `tallied` runs a network, and lists the messages, as "origin/timestamp",
 * that were `sent` and that each node `got`.
 */

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { createGilbertElliott } from "../../../models/link/gilbert-elliott.ts";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import type { LossModel } from "../../../models/link/loss-model.ts";
import type { Host, Protocol } from "../../../sim/host.ts";
import type { MqttGatewayNode } from "../../../sim/protocol/baseline/mqtt/build-protocol.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { type Tally, tallied } from "../../support/tally.ts";
import { PLAIN, type WorldRecipe, worldOf } from "../../support/worlds.ts";
import { protocol as mqtt } from "../protocol/baseline/mqtt/support.ts";

const SECOND_US = 1_000_000;
const GATEWAY = 0;

/** A network of abstract links that runs long enough after the last sample for all retransmissions. */
function quietAfter(recipe: Partial<WorldRecipe>, loss: LossModel, quietUs: number): WorldSpec {
  const spec = worldOf({ ...PLAIN, ...recipe });
  if (spec.medium.kind !== "links") throw new Error("links expected");
  return { ...spec, durationUs: spec.durationUs + quietUs, medium: { ...spec.medium, loss } };
}

/** Expects every subscriber to receive each message once, in order for each origin. */
function expectCompleteDelivery(spec: WorldSpec, tally: Tally, subscribers: readonly number[]): void {
  expect(tally.facts.get("overflow")).toBeUndefined();
  expect(tally.sent.length).toBeGreaterThan(0);
  for (const subscriber of subscribers) {
    const { expected, got } = tally.compare(spec, subscriber);
    expect(got).toEqual(expected);
    expectInOrder(tally, subscriber);
  }
}

function expectInOrder(tally: Tally, subscriber: number): void {
  for (const origin of new Set(tally.got[subscriber].map((message) => message.split("/")[0]))) {
    const fromOrigin = tally.got[subscriber].filter((message) => message.startsWith(`${origin}/`));
    const times = fromOrigin.map((message) => Number(message.split("/")[1]));
    for (let i = 1; i < times.length; i++) expect(times[i]).toBeGreaterThan(times[i - 1]);
  }
}

const lossy = fc.record({
  seed: fc.string({ maxLength: 4 }),
  nodes: fc.integer({ min: 2, max: 5 }),
  chords: fc.array(fc.tuple(fc.nat(4), fc.nat(4)), { maxLength: 2 }),
  shared: fc.boolean(),
  retries: fc.integer({ min: 0, max: 3 }),
  latencyUs: fc.constantFrom([0, 0] as const, [1000, 10_000] as const),
  bitRate: fc.constantFrom(Number.POSITIVE_INFINITY, 250_000),
  samples: fc.constant(12),
  periodUs: fc.constantFrom(2 * SECOND_US, 10 * SECOND_US),
  bootSpreadUs: fc.constantFrom(0, SECOND_US),
});

describe("MQTT over lossy links", () => {
  it("with QoS 1 delivers every sample to the gateway exactly once", async () => {
    await fc.assert(
      fc.property(lossy, fc.constantFrom(0.1, 0.2, 0.3), (recipe, rate) => {
        // Without link retries, four hops lose too much for TCP's eight retransmissions, so the loss is reduced.
        const loss = createBernoulli(recipe.retries === 0 ? rate / 3 : rate);
        const spec = quietAfter(recipe, loss, 1800 * SECOND_US);
        const { tally } = tallied(spec, mqtt({ qos: 1, keepAlive: 60 * SECOND_US, queueMessages: 100 }));
        expectCompleteDelivery(spec, tally, [GATEWAY]);
        expect(tally.sent).toHaveLength((recipe.nodes - 1) * 12);
      }),
      { numRuns: 30 },
    );
  });

  it("with QoS 0 delivers no sample twice or out of order", async () => {
    await fc.assert(
      fc.property(lossy, fc.constantFrom(0.1, 0.3, 0.6), (recipe, rate) => {
        const spec = quietAfter(recipe, createBernoulli(rate), 300 * SECOND_US);
        const { tally } = tallied(spec, mqtt({ qos: 0 }));
        expect(new Set(tally.got[GATEWAY]).size).toBe(tally.got[GATEWAY].length);
        for (const message of tally.got[GATEWAY]) expect(tally.sent).toContain(message);
        expectInOrder(tally, GATEWAY);
      }),
      { numRuns: 30 },
    );
  });

  it("the check detects a protocol that delivers everything twice", () => {
    const twice = (inner: Protocol): Protocol => ({
      ...inner,
      create: (host) => inner.create(host.isGateway ? doubling(host) : host),
    });
    const spec = quietAfter({ samples: 12 }, createBernoulli(0.1), 60 * SECOND_US);
    const { tally } = tallied(spec, twice(mqtt({ qos: 1 })));
    expect(() => expectCompleteDelivery(spec, tally, [GATEWAY])).toThrow();
  });
});

/** A host that hands everything to the application twice. */
function doubling(host: Host): Host {
  const deliver: Host["deliver"] = (...what) => {
    host.deliver(...what);
    host.deliver(...what);
  };
  return new Proxy(host, {
    get: (target, key) => {
      if (key === "deliver") return deliver;
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}

/** A line of radios whose links are so weak that many long frames are lost. */
const RADIO_LINE = (spacing: string, listening: string) => `title: A bad line
seed: bad-line
duration: 40 min
nodes: { count: 3, gateways: 1, placement: { kind: line, spacing: ${spacing}, gateway: end } }
radio: { kind: ieee802154, ${listening} }
channel: { pathLoss: { kind: log-distance, exponent: 3, referenceLoss: 46.6777 dB } }
sensor: { kind: vibration, every: 60 s }
audience: sink
protocols: { mqtt: { qos: 1, keepAlive: 60 s, queueMessages: 100 } }
`;

describe("MQTT over a lossy line of radios", () => {
  // An LPL node wakes only for signals that its channel check detects, so its links are no weaker than the sensitivity.
  it.each([
    { spacing: "63.5 m", minLost: 30, listening: "listening: always-on" },
    { spacing: "59.8 m", minLost: 3, listening: "ccaThreshold: 0 dB, listening: { kind: lpl, interval: 125 ms }" },
    { spacing: "59.8 m", minLost: 3, listening: "ccaThreshold: 0 dB, listening: { kind: lpl, phase: locked }" },
    {
      spacing: "63.5 m",
      minLost: 30,
      listening: "listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 5 s }",
    },
    { spacing: "59.8 m", minLost: 3, listening: "ccaThreshold: 0 dB, listening: lpl, leaves: sleepy-leaf" },
    { spacing: "63.5 m", minLost: 30, listening: "listening: always-on, leaves: csl" },
  ])(
    "delivers every sample exactly once: $spacing, at least $minLost frames lost, $listening",
    ({ spacing, minLost, listening }) => {
      const { world, protocols } = build(scenarioOf(RADIO_LINE(spacing, listening)), () => "");
      let lost = 0;
      const spec = { ...world, durationUs: world.durationUs + 1200 * SECOND_US };
      const nodes = spec.nodes.map((node) => ({ ...node, sensor: node.sensor && { ...node.sensor, count: 30 } }));
      const tally = tallied({ ...spec, nodes }, protocols[0].protocol).tally;
      new World({ ...spec, nodes }, protocols[0].protocol, [
        { frameOutcome: (_to, _from, _at, outcome) => (lost += outcome === "below-sensitivity" ? 1 : 0) },
      ]).run();
      expect(lost).toBeGreaterThanOrEqual(minLost);
      // Node 3 is the gateway; each of the other three takes 30 samples.
      expectCompleteDelivery(spec, tally, [3]);
      expect(tally.sent).toHaveLength(90);
    },
  );
});

describe("a node that dies in mid-stream", () => {
  /** A line of four, whose last node has a battery of `capacityC`; the relays have twice as much. */
  const dying = ({ capacityC, shared, retries }: { capacityC: number; shared: boolean; retries: number }) => {
    const spec = quietAfter(
      { nodes: 4, samples: 50, shared, retries, bitRate: 250_000 },
      createBernoulli(0.1),
      7200 * SECOND_US,
    );
    const nodes = spec.nodes.map((node, index) =>
      index === 0 ? node : { ...node, battery: createLinearBattery(index === 3 ? capacityC : capacityC * 2) },
    );
    return { ...spec, nodes };
  };

  it("sends nothing more, and leaves no timer pending at itself or at the gateway", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(0.05, 0.1, 0.15, 0.21), fc.boolean(), fc.nat(2), (capacityC, shared, retries) => {
        const spec = dying({ capacityC, shared, retries });
        const { world, tally } = tallied(spec, mqtt({ qos: 1, keepAlive: 60 * SECOND_US }));
        for (const node of [1, 2, 3]) {
          expect(world.diedUs[node]).toBeLessThan(120 * SECOND_US);
          expect(tally.lastFrameUs[node]).toBeLessThanOrEqual(world.diedUs[node]);
        }
        // The broker has disconnected all clients, TCP has given up, and no other node is alive.
        expect(world.kernel.pending).toBe(0);
      }),
      { numRuns: 20 },
    );
  });

  it("is eventually disconnected by the broker", () => {
    const spec = dying({ capacityC: 0.1, shared: false, retries: 3 });
    const world = new World(spec, mqtt({ qos: 1, keepAlive: 60 * SECOND_US }));
    const clients = () => (world.protocolNode(GATEWAY) as MqttGatewayNode).broker.clientCount;
    world.kernel.runUntil(12 * SECOND_US);
    expect(clients()).toBe(3);
    // The last node, which has the smallest battery, is still alive.
    expect(Number.isFinite(world.diedUs[3])).toBe(false);
    world.kernel.runUntil(spec.durationUs);
    expect(clients()).toBe(0);
  });
});

describe("a gateway with many clients", () => {
  it("serves them all", () => {
    const star = worldOf({ ...PLAIN, nodes: 2, samples: 5, bootSpreadUs: SECOND_US });
    if (star.medium.kind !== "links") throw new Error("links expected");
    const clients = 300;
    const [gateway, client] = star.nodes;
    const nodes = [
      gateway,
      ...Array.from({ length: clients }, (_, i) => ({ ...client, name: `client-${i}`, bootUs: i })),
    ];
    const neighbours = nodes.map((_, i) => (i === 0 ? Array.from({ length: clients }, (_n, k) => k + 1) : [0]));
    const graph = { order: nodes.length, neighbours };
    const medium = { ...star.medium, graph, loss: createBernoulli(0.1), retries: 1 };
    const spec = { ...star, nodes, medium, durationUs: 400 * SECOND_US };
    const { world, tally } = tallied(spec, mqtt({ qos: 1 }));
    expectCompleteDelivery(spec, tally, [GATEWAY]);
    expect(tally.sent).toHaveLength(clients * 5);
    expect((world.protocolNode(GATEWAY) as MqttGatewayNode).broker.clientCount).toBe(clients);
  });
});

describe("subscribers", () => {
  /** The audience is the nodes that subscribe: all of them, or that many. `members[node]` is negative for the others. */
  const MESH = (audience: string) => `title: Subscribers
seed: subscribers
duration: 20 min
nodes: { count: 5, gateways: 1 }
topology: { kind: line, link: { kind: lossy, latency: 2 ms, loss: { kind: bernoulli, rate: 15 % }, retries: 2 } }
sensor: { kind: vibration, every: 20 s }
audience: ${audience}
protocols: { mqtt: { qos: 1, queueMessages: 100 } }
`;

  it.each(["all", "2"])("receive every sample exactly once after subscribing: audience %s", (audience) => {
    const { world, protocols, members } = build(scenarioOf(MESH(audience)), () => "");
    // Sampling starts after all subscriptions, and ends long before the run does.
    const nodes = world.nodes.map((node) => {
      const { sensor } = node;
      return {
        ...node,
        sensor: sensor && {
          ...sensor,
          count: 30,
          timeUs: (ordinal: number) => sensor.timeUs(ordinal) + 120 * SECOND_US,
          countBefore: (timeUs: number) => Math.min(30, sensor.countBefore(Math.max(0, timeUs - 120 * SECOND_US))),
        },
      };
    });
    const spec = { ...world, nodes };
    const { tally } = tallied(spec, protocols[0].protocol);
    const audienceNodes = spec.nodes.flatMap((_, node) => (members[node] >= 0 ? [node] : []));
    expect(audienceNodes.length).toBe(audience === "all" ? 6 : 2);
    expectCompleteDelivery(spec, tally, audienceNodes);
    // Five nodes take 30 samples each.
    expect(tally.sent).toHaveLength(150);
    spec.nodes.forEach(({ isGateway }, node) => {
      if (members[node] < 0 && !isGateway) expect(tally.got[node]).toEqual([]);
    });
  });
});

describe("a gateway that is unreachable for minutes", () => {
  it.each([
    ["a", 2],
    ["b", 3],
    ["c", 4],
  ])("eventually receives everything, over new connections (seed %s, %i nodes)", (seed, nodes) => {
    // Bursty loss: links are down for 40 % of the time, in bursts of 180 s on average.
    const loss = createGilbertElliott(0.4, 180 * SECOND_US);
    const spec = quietAfter(
      { seed, nodes, samples: 40, periodUs: 30 * SECOND_US, retries: 2 },
      loss,
      4 * 3600 * SECOND_US,
    );
    let opened = 0;
    const inner = mqtt({ qos: 1, queueMessages: 100 });
    const counting: Protocol = {
      ...inner,
      create: (host) => {
        const node = inner.create(host);
        const open = node.onStreamOpen.bind(node);
        node.onStreamOpen = (stream, incoming) => {
          if (!incoming) opened++;
          open(stream, incoming);
        };
        return node;
      },
    };
    const { tally } = tallied(spec, counting);
    expectCompleteDelivery(spec, tally, [GATEWAY]);
    expect(opened).toBeGreaterThan(nodes - 1);
  });
});
