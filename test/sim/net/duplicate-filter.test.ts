/**
 * The duplicate filter is an optimisation: dropping duplicates before they reach the protocol must not change a run.
 * The fixture is ten nodes that flood messages with the Resonance protocol. A digest is a hash of a run's events.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { levelHdc } from "../../../models/encoder/level-hdc.ts";
import type { Protocol } from "../../../sim/host.ts";
import { DuplicateFilter } from "../../../sim/net/duplicate-filter.ts";
import { cachePacket } from "../../../sim/net/packet-cache.ts";
import { UDP_PORT_BASE } from "../../../sim/net/sixlowpan/iphc.ts";
import type { Observer } from "../../../sim/observer.ts";
import { resonance } from "../../../sim/protocol/resonance/resonance.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import { gossipProtocol, gossipWorld } from "../../../src/tools/bench/gossip-world.ts";

const NODES = 10;
const MESSAGES = 6;
const TRACE_ROWS = 100_000;

const encoder = levelHdc.build(
  { dimensions: 384, range: [20, 80], levels: undefined },
  { key: streamKey("echoes", "encoder"), earlyRange: undefined },
);

const settings = fc.record({
  seed: fc.string({ maxLength: 4 }),
  // Latencies above the message interval of 1 s make floods overlap.
  longestUs: fc.constantFrom(10_000, 4_000_000),
  seenCache: fc.integer({ min: 1, max: 4 }),
  jitter: fc.constantFrom(0, 50_000),
  forward: fc.constantFrom(
    { kind: "flood" as const },
    { kind: "probabilistic" as const, probability: 0.7 },
    { kind: "fanout" as const, peers: 3 },
    { kind: "counter" as const, threshold: 2, backoff: 30_000 },
  ),
});
type Settings = typeof settings extends fc.Arbitrary<infer S> ? S : never;

function protocolOf({ seenCache, jitter, forward }: Settings): Protocol {
  return resonance.build(
    {
      threshold: 0.35,
      vector: "trit5",
      route: "flood",
      filter: { scope: "own" },
      semanticDedup: 0,
      framing: "protobuf",
      alignment: "off",
      phase: "off",
      ttl: 12,
      forward,
      jitter,
      seenCache,
      heartbeat: "off",
    },
    { encoder, epochMs: 0, audience: "all" },
  );
}

/** A run's observer calls, trace and digest. */
function observe(config: Settings, protocol: Protocol, changes: readonly WorldChange[] = []) {
  const { seed, longestUs } = config;
  const spec = gossipWorld({ nodes: NODES, messages: MESSAGES, seed });
  const trace = new Trace(TRACE_ROWS);
  const calls: unknown[] = [];
  const recorder =
    (what: string) =>
    (...args: unknown[]) => {
      calls.push([what, ...args.filter((arg) => !(arg instanceof Uint8Array))]);
    };
  const observer: Observer = {
    frameOutcome: recorder("outcome"),
    noted: recorder("noted"),
    delivered: recorder("delivered"),
  };
  const medium = { ...spec.medium, latencyUs: [1000, longestUs] } as typeof spec.medium;
  const world = new World({ ...spec, medium, trace }, protocol, [observer], changes);
  world.run();
  const rows = Array.from({ length: trace.length }, (_, row) => trace.row(row));
  // As text: thousands of rows are compared much faster.
  return { output: JSON.stringify([calls, rows]), digest: world.digest.total() };
}

/** The filter works only for a protocol that identifies its messages with `identityIn`. */
const withoutFilter = ({ identityIn: _, ...protocol }: Protocol): Protocol => protocol;

describe("the duplicate filter", () => {
  it("changes neither observer calls, trace nor digest", async () => {
    await fc.assert(
      fc.property(settings, (config) => {
        expect(observe(config, protocolOf(config))).toEqual(observe(config, withoutFilter(protocolOf(config))));
      }),
      { numRuns: 15 },
    );
  });

  it("is reset when the protocol changes during a run", async () => {
    const [config] = await fc.sample(settings, { numRuns: 1, seed: 3 });
    const flood: Settings = { ...config, longestUs: 4_000_000, forward: { kind: "flood" } };
    const counter: Settings = { ...flood, forward: { kind: "counter", threshold: 2, backoff: 30_000 } };
    const output = (protocolFor: (config: Settings) => Protocol) =>
      observe(flood, protocolFor(flood), [{ atUs: 4_500_000, protocol: protocolFor(counter) }]);
    expect(output(protocolOf)).toEqual(output((each) => withoutFilter(protocolOf(each))));
  });

  it("cuts the number of onFrame calls in a flood to under a third", () => {
    let callbacks = 0;
    const counting = (protocol: Protocol): Protocol => ({
      ...protocol,
      create: (host) => {
        const node = protocol.create(host);
        const { onFrame } = node;
        node.onFrame = (...frame) => {
          callbacks++;
          onFrame.apply(node, frame);
        };
        return node;
      },
    });
    const countCallbacks = (protocol: Protocol): number => {
      callbacks = 0;
      new World(gossipWorld({ nodes: NODES, messages: MESSAGES, seed: "spared" }), counting(protocol)).run();
      return callbacks;
    };
    const filtered = countCallbacks(gossipProtocol("spared"));
    expect(filtered).toBeLessThan(countCallbacks(withoutFilter(gossipProtocol("spared"))) / 3);
  });

  it("the comparison detects new messages that are dropped as duplicates", async () => {
    const [config] = await fc.sample(settings, { numRuns: 1, seed: 3 });
    const flood: Settings = { ...config, jitter: 0, forward: { kind: "flood" } };
    const protocol = protocolOf(flood);
    const overEager: Protocol = {
      ...protocol,
      identityIn: () => "all the same",
      create: (host) => {
        const ignore = host.ignoreCopiesOf?.bind(host);
        Object.defineProperty(host, "ignoreCopiesOf", { value: () => ignore?.("all the same") });
        return protocol.create(host);
      },
    };
    expect(observe(flood, overEager).digest).not.toBe(observe(flood, protocol).digest);
  });

  it("does not confuse messages, however many there are", () => {
    // `ignore(node, identity)` makes that node drop copies of the message (`isEcho`) until `heed`. The table holds 4,096 identities.
    const filter = new DuplicateFilter(2, (datagram) => String(new DataView(datagram.buffer).getUint32(0)));
    const messageOf = (identity: number) => {
      const payload = new Uint8Array(4);
      new DataView(payload.buffer).setUint32(0, identity);
      const ports = { sourcePort: UDP_PORT_BASE, destinationPort: UDP_PORT_BASE };
      const frame = new Uint8Array(1);
      cachePacket(frame, { kind: "udp", source: 1, destination: 2, hopLimit: 64, ...ports, payload });
      return filter.messageIn(frame);
    };
    filter.ignore(0, "1");
    expect(filter.isEcho(0, messageOf(1))).toBe(true);
    for (let identity = 2; identity < 10_000; identity++) {
      filter.ignore(1, String(identity));
      expect(filter.isEcho(1, messageOf(identity))).toBe(true);
      expect(filter.isEcho(0, messageOf(identity))).toBe(false);
    }
    // Its id has been recycled, so the duplicate reaches the protocol, which detects it itself.
    expect(filter.isEcho(0, messageOf(1))).toBe(false);
    filter.heed(1);
    expect(filter.isEcho(1, messageOf(9999))).toBe(false);
  });
});
