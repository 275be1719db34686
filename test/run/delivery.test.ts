import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { RunRecord } from "../../src/run/metrics/run-record.ts";
import { runText } from "../support/scenarios.ts";

/** Nodes in a line whose links lose a share of all frames; each sample is a message to the gateway, or to all. */
const scenario = (nodes: number, loss: number, who: string, seed: number) => `
title: deliveries
seed: s${seed}
duration: 10 min
nodes: { count: ${nodes}, bootSpread: 0 s, clockDrift: 0 ppm }
topology: { kind: line, link: { kind: lossy, loss: ${loss} %, retries: 0 } }
sensor: { kind: vibration, every: 1 min }
audience: ${who}
protocols: { send-all: { jitter: 0 s } }
`;
const metricsOf = (...params: Parameters<typeof scenario>) =>
  runText(scenario(...params)).protocols["send-all"].metrics;

describe("deliveryRatio", () => {
  it("expects two deliveries per sample among three nodes, and is 0 if all frames are lost", () => {
    const { transmissions, expectedDeliveries, deliveries, deliveryRatio } = metricsOf(3, 0, "all", 1);
    expect({ transmissions, expectedDeliveries }).toEqual({ transmissions: 30, expectedDeliveries: 60 });
    // The last messages may still be in flight when the run ends.
    expect(deliveries).toBeGreaterThanOrEqual(54);
    expect(deliveryRatio).toBe(deliveries / 60);
    expect(metricsOf(3, 100, "all", 1)).toMatchObject({ expectedDeliveries: 60, deliveries: 0, deliveryRatio: 0 });
  });

  it("counts queue drops at the source as expected deliveries, but not overflows at a gateway", () => {
    const { metrics } = runText(`
title: cut off
seed: cut
duration: 10 min
nodes: { count: 1, gateways: 1 }
topology: { kind: line, link: { kind: lossy, loss: 100 % } }
sensor: { kind: vibration, every: 1 s }
audience: sink
protocols: { mqtt: { qos: 1 } }
`).protocols.mqtt;
    expect(metrics.droppedAtSource).toBeGreaterThan(0);
    expect(metrics.expectedDeliveries).toBe(metrics.transmissions + metrics.droppedAtSource);
    expect(metrics.deliveryRatio).toBe(0);
    // Node names, each node's subscriber (−1: none), and the gateways.
    const record = new RunRecord(["node", "gateway"], Int32Array.of(-1, 1), new Set([1]));
    record.noted(0, "overflow");
    record.noted(1, "overflow");
    expect(record.droppedAtSource).toEqual([1, 0]);
    expect(record.counters.get("overflow")).toBe(2);
  });

  it("is deliveries ÷ expected deliveries, at most 1, and does not rise with link loss", () => {
    const params = fc.record({
      nodes: fc.integer({ min: 2, max: 6 }),
      loss: fc.integer({ min: 0, max: 90 }),
      seed: fc.nat(9),
    });
    fc.assert(
      fc.property(params, ({ nodes, loss, seed }) => {
        const some = metricsOf(nodes, loss, "all", seed);
        expect(some.expectedDeliveries).toBe(some.transmissions * (nodes - 1));
        expect(some.deliveryRatio).toBe(some.deliveries / some.expectedDeliveries);
        expect(some.deliveryRatio).toBeLessThanOrEqual(1);
        // Random draws are keyed by event, so a lossier link loses every frame that a better one loses.
        expect(metricsOf(nodes, Math.min(100, loss + 10), "all", seed).deliveries).toBeLessThanOrEqual(some.deliveries);
      }),
      { numRuns: 20 },
    );
  });
});
