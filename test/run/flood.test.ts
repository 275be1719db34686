// Flooding against results from graph theory, on n nodes with E links of 10 ms. `transmissions` counts the messages originated,
// `framesOnAir` also the forwarded copies, and `spreadS` is the time that a message takes to reach its last node.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Observer } from "../../sim/observer.ts";
import { runText } from "../support/scenarios.ts";

/** Each node floods one message to all others, without jitter, over ideal links. */
function floodOnce({ topology, count, ttl = 255, medium = "point-to-point" }) {
  const deliveries: { node: number; hops: number; atUs: number }[] = [];
  const observer: Observer = {
    delivered: (node, _origin, _stamp, _value, hops, atUs) => deliveries.push({ node, hops, atUs }),
  };
  const { metrics } = runText(
    `
title: flood
duration: 1 h
nodes: { count: ${count}, bootSpread: 0 s, samplingPhase: aligned, clockDrift: 0 ppm }
topology: { ${topology}, medium: ${medium}, link: { kind: ideal, latency: 10 ms } }
sensor: { kind: vibration, every: 59 min, probability: 0 % }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: all
reporting: { silence: off }
protocols: { resonance: { threshold: 2, ttl: ${ttl}, jitter: 0 s } }
`,
    [],
    { observers: () => [observer] },
  ).protocols.resonance;
  return { metrics, deliveries };
}

describe("a flood over ideal links", () => {
  it("reaches all nodes of a ring with n + 1 transmissions per message, the farthest after ⌊n/2⌋ hops", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 3, max: 25 }), (n) => {
        const { metrics } = floodOnce({ topology: "kind: ring", count: n });
        expect(metrics.transmissions).toBe(n);
        expect(metrics.deliveryRatio).toBe(1);
        // Each node except the originator forwards to all neighbours but one: n (D − 1) + 1 with degree D = 2.
        expect(metrics.framesOnAir).toBe(n * (n + 1));
        expect(metrics.duplicates).toBe(n * 2);
        expect(metrics.hops!.max).toBe(Math.floor(n / 2));
        expect(metrics.spreadS!.max).toBeCloseTo(Math.floor(n / 2) * 0.01, 9);
      }),
      { numRuns: 8 },
    );
  });

  it("sends n − 1 frames per message along a line, without duplicates", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 25 }), (n) => {
        const { metrics } = floodOnce({ topology: "kind: line", count: n });
        expect(metrics.framesOnAir).toBe(n * (n - 1));
        expect(metrics.duplicates).toBe(0);
        expect(metrics.hops!.max).toBe(n - 1);
        // Mean distance between different vertices of a path: (n + 1)/3.
        expect(metrics.hops!.mean).toBeCloseTo((n + 1) / 3, 9);
      }),
      { numRuns: 8 },
    );
  });

  it("sends 2E − n + 1 frames per message on a grid, and hop counts are Manhattan distances", () => {
    for (const [columns, rows] of [
      [2, 2],
      [4, 3],
      [6, 6],
    ] as const) {
      const n = columns * rows;
      const edges = columns * (rows - 1) + rows * (columns - 1);
      const { metrics } = floodOnce({ topology: `kind: grid, columns: ${columns}`, count: n });
      expect(metrics.framesOnAir).toBe(n * (2 * edges - n + 1));
      expect(metrics.duplicates).toBe(n * (2 * edges - 2 * n + 2));
      expect(metrics.hops!.max).toBe(columns + rows - 2);
      expect(metrics.deliveryRatio).toBe(1);
    }
  });

  it("sends one frame per node and message on a shared medium", () => {
    const { metrics } = floodOnce({ topology: "kind: grid, columns: 4", count: 12, medium: "broadcast" });
    expect(metrics.framesOnAir).toBe(12 * 12);
    expect(metrics.deliveryRatio).toBe(1);
  });

  it("reaches exactly TTL hops", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 9 }), fc.constantFrom("point-to-point", "broadcast"), (ttl, medium) => {
        const n = 12;
        const { metrics, deliveries } = floodOnce({ topology: "kind: line", count: n, ttl, medium });
        let pairs = 0;
        for (let a = 0; a < n; a++) for (let b = 0; b < n; b++) if (a !== b && Math.abs(a - b) <= ttl) pairs++;
        expect(deliveries.length).toBe(pairs);
        expect(metrics.deliveries).toBe(pairs);
        expect(metrics.hops!.max).toBe(ttl);
      }),
      { numRuns: 12 },
    );
  });

  it("takes hops × latency", () => {
    const { metrics } = floodOnce({ topology: "kind: line", count: 6 });
    expect(metrics.spreadS!.max).toBeCloseTo(5 * 0.01, 9);
  });
});
