/** Two Raspberry Pis run a language model with tensor parallelism, which needs a message exchange in every layer. */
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
    const msPerToken = (network: string) => {
      const { inference } = runText(cluster, [`topology.link.network=${network}`]).protocols;
      return 1000 / (inference!.metrics.tokensPerS as number);
    };
    // 64 per-layer sums and the output each wait for one message, which takes half a round trip.
    const messages = 65;
    const rdmaSavingMs = (0.25 - 0.04) / 2;
    const wifiExtraMs = 2.45;
    const gigabit = msPerToken("gigabit");
    expect(gigabit - msPerToken("thunderbolt-rdma")).toBeGreaterThan(messages * rdmaSavingMs);
    expect(msPerToken("wifi")).toBeGreaterThan(gigabit + messages * wifiExtraMs);
  });
});
