// Delivery over IEEE 802.15.4 with unreachable nodes and with extra frame loss (`channel.loss`). `deadband: { delta: 0 }` sends
// every changed reading by unicast with MAC retries. `metrics.facts` are a protocol's event counters.
import { describe, expect, it } from "vitest";
import { PartitionError } from "../../src/run/base/setup-error.ts";
import { valuesOf } from "../support/diagnostics.ts";
import { runText } from "../support/scenarios.ts";

/** A 3 × 3 grid with the gateway in the middle; shadowing determines which nodes are disconnected. */
const field = ({ spacing = "20 m", loss = "" } = {}) => `
title: a field
duration: 20 min
nodes: { count: 9, placement: { kind: grid, spacing: ${spacing}, columns: 3 } }
radio: { kind: ieee802154, listening: always-on }
channel: { pathLoss: { kind: log-distance, exponent: 3.0, shadowing: 6 dB }${loss && `, loss: ${loss}`} }
sensor: { kind: vibration, every: 30 s }
audience: sink
protocols: { mqtt: {} }
`;

describe("a deployment with coverage gaps", () => {
  it("runs with a warning about unreachable nodes, whose messages count as undelivered", () => {
    const seeds = Array.from({ length: 12 }, (_, i) => `seed=${i}`);
    const results = seeds.map((seed) =>
      runText(field({ spacing: "125 m" }), [seed, "protocols={ mqtt: {}, deadband: { delta: 0 } }"]),
    );
    const partial = results.filter(({ diagnostics }) => valuesOf(diagnostics, "unreachable-nodes"));
    expect(partial.length).toBeGreaterThan(0);
    for (const { protocols } of partial) {
      expect(protocols.deadband.metrics.deliveryRatio).toBeLessThan(1);
      expect(protocols.deadband.metrics.facts["not-routed"]).toBeGreaterThan(0);
      expect(protocols.mqtt.metrics.transmissions).toBeGreaterThan(0);
    }
  });

  it("is rejected under outOfRange: refuse if most nodes are unreachable", () => {
    expect(() => runText(field({ spacing: "2 km" }), ["outOfRange=refuse"])).toThrow(PartitionError);
  });
});

describe("channel loss in addition to noise and interference", () => {
  it("drops the configured share of frames, and retries recover most of them", () => {
    const set = ["protocols={ deadband: { delta: 0 }, flood: { kind: send-all, route: flood, ttl: 6 } }"];
    const clean = runText(field(), set).protocols;
    const lossy = runText(field({ loss: "20 %" }), set).protocols;
    expect(clean.flood.metrics.losses["link-loss"] ?? 0).toBe(0);
    const { losses, facts, deliveries } = lossy.flood.metrics;
    const received = (facts.duplicate ?? 0) + (facts.forwarded ?? 0) + (facts["ttl-expired"] ?? 0) + deliveries;
    const share = losses["link-loss"] / (losses["link-loss"] + received);
    // The configured 20 %, ± 5 points.
    expect(share).toBeGreaterThan(0.15);
    expect(share).toBeLessThan(0.25);
    expect(lossy.deadband.metrics.deliveryRatio).toBeGreaterThan(0.97);
    expect(lossy.deadband.metrics.framesOnAir).toBeGreaterThan(clean.deadband.metrics.framesOnAir * 1.2);
  });

  it("defeats retries if it is bursty (Gilbert-Elliott)", () => {
    const deadbandOf = (loss: string) =>
      runText(field({ loss }), ["protocols={ deadband: { delta: 0 } }"]).protocols.deadband.metrics;
    const independent = deadbandOf("20 %");
    const inBursts = deadbandOf("{ kind: gilbert-elliott, rate: 20 %, burst: 20 s }");
    expect(inBursts.deliveryRatio).toBeLessThan(independent.deliveryRatio! - 0.05);
  });
});
