/**
 * A standard flooding workload for comparing simulators: one message per second from random nodes of an 8-regular random graph,
 * forwarded at once on first receipt, 1 to 10 ms a hop, 5 % loss, TTL 12. Real Resonance nodes exchange encoded events.
 */

import { setupStream, streamKey } from "../../../models/base/random.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { levelHdc } from "../../../models/encoder/level-hdc.ts";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import type { Graph } from "../../../models/topology/topology.ts";
import type { Protocol } from "../../../sim/host.ts";
import { resonance } from "../../../sim/protocol/resonance/resonance.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";

const US_PER_S = 1e6;
/** The graph is the union of this many random rings, each of which gives every node two neighbours. */
const RINGS = 4;
/** Samples alternate between the ends of the encoder's range, so that none is suppressed. */
const VALUES = [20, 80];

/** Parameters of the workload. */
export interface GossipSettings {
  readonly nodes: number;
  /** Messages, one a second; the run ends 5 s after the last. */
  readonly messages: number;
  readonly seed: string;
}

/** Builds the world; all nodes boot at time 0, and the first message is sent after one second. */
export function gossipWorld({ nodes, messages, seed }: GossipSettings): WorldSpec {
  const random = setupStream(seed, "topology");
  const graph = unionOfRings(nodes, random);
  const instants: number[][] = Array.from({ length: nodes }, () => NEVER);
  for (let second = 1; second <= messages; second++) {
    const origin = Math.floor(random() * nodes);
    instants[origin] = [...instants[origin], second * US_PER_S];
  }
  return {
    seed,
    durationUs: (messages + 5) * US_PER_S,
    epochMs: 1_767_225_600_000,
    nodes: instants.map((times, index) => ({
      name: `node-${index + 1}`,
      isGateway: false,
      board: boardCatalogue.nrf52840,
      battery: undefined,
      sensor: times === NEVER ? undefined : seriesAt(times),
      bootUs: 0,
      clockDriftPpm: 0,
    })),
    medium: {
      kind: "links",
      graph,
      shared: false,
      latencyUs: [1000, 10_000],
      bitRate: Number.POSITIVE_INFINITY,
      headerBytes: 0,
      loss: createBernoulli(0.05),
      retries: 0,
      queueFrames: 8,
      transmitPowerDbm: 0,
    },
    digestWindowUs: 60 * US_PER_S,
  };
}

/** Resonance, flooding without jitter as the other simulators do. */
export function gossipProtocol(seed: string): Protocol {
  const encoder = levelHdc.build(
    {
      dimensions: 384,
      range: [20, 80],
      levels: undefined,
      deadband: undefined,
      segments: undefined,
      operations: undefined,
      weights: undefined,
      size: undefined,
    },
    { key: streamKey(seed, "encoder"), earlyRange: undefined },
  );
  return resonance.build(
    {
      threshold: 0.35,
      payload: "vector",
      vector: "trit5",
      route: "flood",
      filter: { scope: "own", smoothing: 0, crossings: undefined },
      semanticDedup: 0,
      semanticDedupFor: undefined,
      rules: undefined,
      framing: "protobuf",
      alignment: "off",
      phase: "off",
      ttl: 12,
      forward: { kind: "flood" },
      jitter: 0,
      repeatAlarms: "off",
      seenCache: 4096,
      heartbeat: "off",
    },
    { encoder, epochMs: 0, audience: "all" },
  );
}

const NEVER: readonly number[] & number[] = [];

function seriesAt(timesUs: readonly number[]): SensorSeries {
  return {
    count: timesUs.length,
    timeUs: (ordinal) => timesUs[ordinal],
    countBefore: (timeUs) => timesUs.filter((at) => at < timeUs).length,
    read(from, to, values, labels) {
      for (let i = from; i < to; i++) {
        values[i - from] = VALUES[i % VALUES.length];
        labels[i - from] = 0;
      }
    },
    windows: undefined,
  };
}

/** If two rings share an edge, which is rare, its nodes have one neighbour fewer; the lists have no duplicates. */
function unionOfRings(order: number, random: () => number): Graph {
  const lists: number[][] = Array.from({ length: order }, () => []);
  const ring = Int32Array.from({ length: order }, (_, node) => node);
  for (let round = 0; round < RINGS; round++) {
    for (let i = order - 1; i > 0; i--) {
      const j = Math.floor(random() * (i + 1));
      [ring[i], ring[j]] = [ring[j], ring[i]];
    }
    for (let i = 0; i < order; i++) {
      lists[ring[i]].push(ring[(i + 1) % order]);
      lists[ring[(i + 1) % order]].push(ring[i]);
    }
  }
  const neighbours = lists.map((list) => [...new Set(list)].sort((a, b) => a - b));
  return { order, neighbours };
}
