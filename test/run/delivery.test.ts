import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { RunRecord } from "../../src/run/recorders/run-record.ts";
import { runText } from "../support/scenarios.ts";

/** Nodes in a line whose links lose a share of all frames. Each node sends 10 samples, each addressed to all other nodes. */
const scenario = ({ nodes, lossPercent, seed = 1 }) => `
title: deliveries
seed: s${seed}
duration: 10 min
nodes: { count: ${nodes}, bootSpread: 0 s, clockDrift: 0 ppm }
topology: { kind: line, link: { kind: lossy, loss: ${lossPercent} %, retries: 0 } }
sensor: { kind: vibration, every: 1 min }
audience: all
protocols: { send-all: { jitter: 0 s } }
`;
const metricsOf = (options) => runText(scenario(options)).protocols["send-all"].metrics;

describe("deliveryRatio", () => {
  it("expects two deliveries per sample among three nodes, and is 0 if all frames are lost", () => {
    const { transmissions, expectedDeliveries, deliveries, deliveryRatio } = metricsOf({ nodes: 3, lossPercent: 0 });
    expect({ transmissions, expectedDeliveries }).toEqual({ transmissions: 30, expectedDeliveries: 60 });
    // The last messages may still be in flight when the run ends.
    expect(deliveries).toBeGreaterThanOrEqual(54);
    expect(deliveryRatio).toBe(deliveries / 60);
    expect(metricsOf({ nodes: 3, lossPercent: 100 })).toMatchObject({
      expectedDeliveries: 60,
      deliveries: 0,
      deliveryRatio: 0,
    });
  });

  it("counts queue drops at the source as expected deliveries", () => {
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
  });

  it("does not count a queue overflow at a gateway as a drop at the source", () => {
    const [NODE, GATEWAY] = [0, 1];
    const subscriberOfNode = Int32Array.of(-1, GATEWAY); // −1: does not subscribe
    const record = new RunRecord({
      nodes: [{ name: "node" }, { name: "gateway", isGateway: true }],
      subscribers: subscriberOfNode,
    });
    record.noted(NODE, "overflow");
    record.noted(GATEWAY, "overflow");
    expect(record.droppedAtSource).toEqual([1, 0]);
    expect(record.counters.get("overflow")).toBe(2);
  });

  it("is deliveries ÷ expected deliveries, at most 1, and does not rise with link loss", async () => {
    const params = fc.record({
      nodes: fc.integer({ min: 2, max: 6 }),
      lossPercent: fc.integer({ min: 0, max: 90 }),
      seed: fc.nat(9),
    });
    await fc.assert(
      fc.property(params, ({ nodes, lossPercent, seed }) => {
        const metrics = metricsOf({ nodes, lossPercent, seed });
        expect(metrics.expectedDeliveries).toBe(metrics.transmissions * (nodes - 1));
        expect(metrics.deliveryRatio).toBe(metrics.deliveries / metrics.expectedDeliveries);
        expect(metrics.deliveryRatio).toBeLessThanOrEqual(1);
        // Random draws are keyed by event, so a lossier link loses every frame that a better one loses.
        const lossier = metricsOf({ nodes, lossPercent: Math.min(100, lossPercent + 10), seed });
        expect(lossier.deliveries).toBeLessThanOrEqual(metrics.deliveries);
      }),
      { numRuns: 20 },
    );
  });
});
