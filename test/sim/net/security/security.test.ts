/**
 * Link-layer security, TLS and DTLS, modelled as handshakes and extra bytes. `worldOf(PLAIN)` is a line of abstract links with the
 * gateway as node 0. `tallied` runs it; `compare(spec, node)` lists the messages that a node should get and those that it got.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../../models/link/loss-catalogue.ts";
import { DTLS, LINK_SECURITY_BYTES, TLS } from "../../../../models/security/security-overhead.ts";
import { TlsStream } from "../../../../sim/net/security/tls-stream.ts";
import { World } from "../../../../sim/world.ts";
import { builtInCatalogues } from "../../../../src/scenario/built-in-catalogues.ts";
import { runText } from "../../../support/scenarios.ts";
import { tallied } from "../../../support/tally.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../../support/worlds.ts";
import { protocol as mqtt } from "../../protocol/baseline/mqtt/support.ts";

const SECOND_US = 1_000_000;

describe("TLS over a byte stream", () => {
  const IS_SERVER = true;

  /** A client and a server, connected by sockets that accept at most `room` bytes per write. */
  function pair(room) {
    const events = { client: [], server: [] };
    const wires = { client: [], server: [] };
    const ends = {};
    const portOf = (side) => ({
      write: (bytes) => {
        const taken = Math.min(room, bytes.length);
        wires[side].push(...bytes.subarray(0, taken));
        return taken;
      },
      opened: () => events[side].push("open"),
      data: (bytes) => events[side].push(...bytes),
      writable: () => {},
    });
    ends.server = new TlsStream(portOf("server"), IS_SERVER);
    ends.client = new TlsStream(portOf("client"), !IS_SERVER);
    let carried = 0;
    /** Moves bytes both ways, `chunkBytes` at a time, until nothing moves for three rounds. Returns the total carried so far. */
    const carry = (chunkBytes) => {
      for (let idle = 0; idle < 3;) {
        idle++;
        for (const [from, to] of [
          ["client", "server"],
          ["server", "client"],
        ]) {
          const bytes = wires[from].splice(0, chunkBytes);
          if (bytes.length > 0) {
            carried += bytes.length;
            idle = 0;
            ends[to].received(Uint8Array.from(bytes));
          }
          ends[from].writable();
        }
      }
      return carried;
    };
    return { ...ends, events, carry };
  }

  it("delivers the written bytes for any segmentation, after a handshake of known length", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.uint8Array({ minLength: 1, maxLength: 50 }), { maxLength: 5 }),
        fc.integer({ min: 1, max: 400 }),
        fc.integer({ min: 1, max: 400 }),
        (writes, room, chunkBytes) => {
          const { client, server, events, carry } = pair(room);
          // Nothing is accepted before the handshake, whose messages are TLS's "flights".
          expect(client.write(Uint8Array.of(1))).toBe(0);
          expect(carry(chunkBytes)).toBe(TLS.flights.reduce((sum, bytes) => sum + bytes));
          for (const bytes of writes) {
            expect(client.write(bytes)).toBe(bytes.length);
            carry(chunkBytes);
          }
          expect(server.write(Uint8Array.of(7))).toBe(1);
          carry(chunkBytes);
          expect(events.server).toEqual(["open", ...writes.flatMap((bytes) => [...bytes])]);
          expect(events.client).toEqual(["open", 7]);
        },
      ),
    );
  });
});

const recipe = fc.record({ nodes: fc.integer({ min: 2, max: 4 }), loss: fc.constantFrom(0, 0.1, 0.3) });
/** Six samples per node, and half an hour more for retransmissions. */
function lossy({ nodes, loss }, security) {
  const spec = worldOf({ ...PLAIN, nodes, samples: 6, periodUs: 10 * SECOND_US, retries: 1 });
  return {
    ...spec,
    security,
    durationUs: spec.durationUs + 1800 * SECOND_US,
    medium: { ...spec.medium, loss: createBernoulli(loss) },
  };
}

describe("security", () => {
  it.each(["link", "tls"])("of kind %s preserves QoS 1: every reading is delivered once", async (security) => {
    const mqttSn = builtInCatalogues.protocols["mqtt-sn"].build(
      {
        qos: 1,
        delta: undefined,
        sleep: "off",
        keepAlive: 60 * SECOND_US,
        topic: "sensors/{node}",
        payload: "compact",
        unit: "Hz",
        decimals: 5,
        batch: "off",
        queueMessages: 100,
        retryAfter: 10 * SECOND_US,
        retries: 3,
        reconnectMin: SECOND_US,
        reconnectMax: 120 * SECOND_US,
      },
      { encoder: undefined, epochMs: 0, audience: "sink" },
    );
    await fc.assert(
      fc.property(
        recipe,
        fc.constantFrom(mqttSn, mqtt({ qos: 1, keepAlive: 60 * SECOND_US, queueMessages: 100 })),
        (network, protocol) => {
          const spec = lossy(network, security);
          const { expected, got } = tallied(spec, protocol).tally.compare(spec, 0);
          expect(expected).toHaveLength(6 * (network.nodes - 1));
          expect(got).toEqual(expected);
        },
      ),
      { numRuns: 25 },
    );
  });

  it("adds the standard overhead to frames and datagrams", () => {
    const broadcaster = toyProtocol((host) => ({
      start: () => host.broadcast(new Uint8Array(20), 0),
      onTimer: () => {},
    }));
    const frameBytes = (security) => {
      const seen = [];
      const observer = { frameOnAir: (_node, _atUs, _airtimeUs, bytes) => seen.push(bytes) };
      new World({ ...worldOf({ ...PLAIN, shared: true }), security }, broadcaster, [observer]).run();
      return seen[0];
    };
    expect(frameBytes("link") - frameBytes("none")).toBe(LINK_SECURITY_BYTES);
    expect(frameBytes("tls") - frameBytes("none")).toBe(DTLS.recordBytes);
  });

  it("adds bytes for every protocol, and is listed in the result's assumptions", () => {
    const resultOf = (security) =>
      runText(`
title: three ways
duration: 30 min
security: ${security}
nodes: { count: 4, placement: { kind: grid, spacing: 20 m } }
sensor: { kind: vibration, every: 30 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols: { mqtt: , mqtt-sn: , coap: , send-all: , resonance: { threshold: 0.05, route: tree } }
`);
    const [none, link, tls] = ["none", "link", "tls"].map(resultOf);
    for (const [name, { metrics }] of Object.entries(none.protocols)) {
      expect(link.protocols[name].metrics.bytesOnAir).toBeGreaterThan(metrics.bytesOnAir);
      expect(tls.protocols[name].metrics.bytesOnAir).toBeGreaterThan(metrics.bytesOnAir);
      expect(tls.protocols[name].metrics.deliveries).toBeGreaterThan(0.95 * metrics.deliveries);
    }
    expect(none.assumptions.join()).toContain("(security)");
    expect(tls.assumptions.join()).not.toContain("(security)");
    expect(tls.assumptions.join()).toContain("TLS 1.3");
  });
});
