/** MQTT-SN in full simulations; node 0 is the gateway. A tally lists the messages published (`sent`) and delivered to each node (`got`). */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../../../models/link/loss-catalogue.ts";
import { mqttSn } from "../../../../../sim/protocol/baseline/mqtt-sn/mqtt-sn.ts";
import { decodeSn } from "../../../../../sim/protocol/baseline/mqtt-sn/packet.ts";
import { World } from "../../../../../sim/world.ts";
import { builtInCatalogues } from "../../../../../src/scenario/built-in-catalogues.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { runText } from "../../../../support/scenarios.ts";
import { Tally, tallied } from "../../../../support/tally.ts";
import { PLAIN, worldOf } from "../../../../support/worlds.ts";
import { DEFAULTS, S } from "./support.ts";

/** The audience is who subscribes: the gateway ("sink"), or "all" nodes. */
const protocol = (settings = {}, audience = "sink") =>
  mqttSn.build({ ...DEFAULTS, ...settings }, { encoder: undefined, epochMs: 0, audience });

/** A line topology with lossy links, and idle time at the end for retransmissions. */
function lossyLine({ nodes, samples, loss, quietS = 1800 }) {
  const spec = worldOf({ ...PLAIN, nodes, samples, periodUs: 10 * S });
  const durationUs = spec.durationUs + quietS * S;
  return { ...spec, durationUs, medium: { ...spec.medium, loss: createBernoulli(loss) } };
}
const anyLine = fc.record({
  nodes: fc.integer({ min: 2, max: 5 }),
  samples: fc.integer({ min: 1, max: 10 }),
  loss: fc.constantFrom(0, 0.05, 0.2),
});

/** The same protocol, which also shows `onPacket` each packet that a node receives. */
function watched(original, onPacket) {
  const create = (host) => {
    const node = original.create(host);
    const onDatagram = node.onDatagram.bind(node);
    node.onDatagram = (datagram, from) => {
      onPacket(decodeSn(datagram));
      onDatagram(datagram, from);
    };
    return node;
  };
  return { ...original, create };
}

describe("MQTT-SN", () => {
  it("with QoS 1 delivers every sample to the gateway exactly once", async () => {
    const reachByPacket = ({ cmd, dup, cleanSession }) => {
      reach("a message is repeated", cmd === "publish" && dup);
      reach("a sleeping client wakes to publish", cmd === "connect" && !cleanSession);
    };
    await assertProperty(
      ["a message is repeated", "a sleeping client wakes to publish"],
      fc.property(anyLine, fc.constantFrom("off", 30 * S), (line, sleep) => {
        const spec = lossyLine(line);
        const { tally } = tallied(spec, watched(protocol({ qos: 1, sleep }), reachByPacket));
        const { expected, got } = tally.compare(spec, 0);
        expect(expected.length).toBe((line.nodes - 1) * line.samples);
        expect(got).toEqual(expected);
      }),
      { numRuns: 30 },
    );
  });

  it("with QoS 0 and −1 delivers no duplicates, and everything on lossless links", async () => {
    await assertProperty(
      ["a message is lost", "lossless links carry several messages"],
      fc.property(anyLine, fc.constantFrom(-1, 0), (line, qos) => {
        const { tally } = tallied(lossyLine({ ...line, quietS: 300 }), protocol({ qos }));
        reach("a message is lost", tally.got[0].length < tally.sent.length);
        reach("lossless links carry several messages", line.loss === 0 && tally.sent.length > 1);
        expect(tally.sent).toEqual(expect.arrayContaining(tally.got[0]));
        expect(new Set(tally.got[0]).size).toBe(tally.got[0].length);
        if (line.loss === 0) expect(tally.got[0]).toHaveLength(tally.sent.length);
      }),
      { numRuns: 30 },
    );
  });

  it.each([
    ["awake", "off"],
    ["asleep", 30 * S],
  ])("delivers to every subscriber that is %s", (_, sleep) => {
    const spec = lossyLine({ nodes: 4, samples: 5, loss: 0.1 });
    const { tally } = tallied(spec, protocol({ qos: 1, sleep }, "all"));
    for (const subscriber of [0, 1, 2, 3]) {
      const { expected, got } = tally.compare(spec, subscriber);
      // A node misses messages published before its subscription.
      expect(expected.length - got.length).toBeLessThanOrEqual(subscriber === 0 ? 0 : 3);
      expect(expected).toEqual(expect.arrayContaining(got));
    }
  });

  it("resumes from a snapshot with the same digest", () => {
    for (const sleep of ["off", 30 * S]) {
      const spec = lossyLine({ nodes: 4, samples: 8, loss: 0.1, quietS: 600 });
      const settings = { qos: 1, sleep };
      // The second run restores all nodes from their snapshots at 31 s. The digest is a hash of the run.
      const digests = [[], [{ atUs: 31 * S, protocol: protocol(settings, "all") }]].map((changes) => {
        const world = new World(spec, protocol(settings, "all"), [], changes);
        world.run();
        return world.digest.total();
      });
      expect(digests[1]).toBe(digests[0]);
    }
  });

  it.each([
    [-1, 0],
    [-1, 1],
    [1, -1],
  ])("resumes from a snapshot with another QoS: %s, then %s", (before, after) => {
    const spec = lossyLine({ nodes: 3, samples: 20, loss: 0, quietS: 60 });
    const tally = new Tally(spec);
    const change = { atUs: 95 * S, protocol: protocol({ qos: after }) };
    new World(spec, protocol({ qos: before }), [tally.observer], [change]).run();
    const { expected, got } = tally.compare(spec, 0);
    // Two sensor nodes with 20 samples each.
    expect(expected).toHaveLength(40);
    expect(got).toEqual(expected);
  });

  it.each([
    ["sink", "awake"],
    ["all", "awake, loose"],
  ])("lists the protocols whose keep-alive affects the result (audience: %s)", (audience, protocols) => {
    const { assumptions } = runText(`
title: short
duration: 1 min
nodes: { count: 2, gateways: 1 }
topology: { kind: line }
sensor: { kind: vibration, every: 60 s }
audience: ${audience}
protocols: { awake: { kind: mqtt-sn, qos: 0, keepAlive: 1 min }, loose: { kind: mqtt-sn, qos: -1, keepAlive: 1 min } }
`);
    const keepAlives = assumptions.filter((line) => line.startsWith("keepAlive"));
    expect(keepAlives.map((line) => line.match(/awake|loose/g)?.join(", "))).toEqual([protocols]);
  });

  it("sends fewer bytes than MQTT for the same readings", () => {
    const { protocols } = runText(`
title: short
duration: 1 h
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: vibration, every: 60 s }
audience: sink
protocols: { mqtt: { payload: compact }, mqtt-sn: { payload: compact } }
`);
    const [mqtt, sn] = ["mqtt", "mqtt-sn"].map((name) => protocols[name].metrics);
    expect(sn.deliveries).toBe(mqtt.deliveries);
    expect(sn.bytesOnAir).toBeLessThan(0.8 * mqtt.bytesOnAir);
    expect(builtInCatalogues.protocols["mqtt-sn"]).toBe(mqttSn);
  });
});
