import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

const cluster = `
title: Two small computers
duration: 4 s
nodes: { count: 2, gateways: 0, prefix: machine, mains: [machine-1, machine-2], board: raspberry-pi-5, bootSpread: 0 s }
topology: { kind: complete, link: { kind: switched } }
sensor: { kind: vibration, every: 60 s, probability: 0 }
audience: all
protocols: { inference: { split: tensor, answer: 10, prompt: 1 } }
`;

describe("a switched network in a scenario", () => {
  it("slows tensor parallelism by its round trip", () => {
    const perToken = (network: string) => {
      const { inference } = runText(cluster, [`topology.link.network=${network}`]).protocols;
      return 1000 / (inference!.metrics.tokensPerS as number);
    };
    // 64 per-layer sums and the output each wait for one message: half a round trip of 0.25 ms, or of 0.04 ms.
    const gigabit = perToken("gigabit");
    expect(gigabit - perToken("thunderbolt-rdma")).toBeGreaterThan(65 * 0.105);
    expect(perToken("wifi")).toBeGreaterThan(gigabit + 65 * 2.45);
  });
});
