/**
 * Streams of a model's hidden states over a lossy line of two nodes and a gateway. The four protocols are named after their recovery
 * mechanisms. `facts` are counters: "recovered" (by parity), "asked-again" (NACKs), "sent-again", "incomplete" and "agreed" (handshakes).
 */
import { describe, expect, it } from "vitest";
import { runText } from "../../../../support/scenarios.ts";

const scenario = (loss: string, more = "") => `
title: A pipeline
seed: pipeline
duration: 20 min
nodes: { count: 2, gateways: 1 }
topology: { kind: line, gateway: first, link: { kind: lossy, retries: 0, loss: ${loss} } }
sensor: { kind: vibration, every: 60 s }
audience: sink
protocols:
  neither: { kind: latent-stream, retransmit: false${more} }
  parity: { kind: latent-stream, retransmit: false, parity: { data: 8, parity: 3 }${more} }
  retransmission: { kind: latent-stream${more} }
  both: { kind: latent-stream, parity: { data: 8, parity: 3 }${more} }
`;
const metricsOf = (text: string) =>
  Object.fromEntries(Object.entries(runText(text).protocols).map(([name, { metrics }]) => [name, metrics]));

describe("with burst loss", () => {
  const metrics = metricsOf(scenario("{ kind: gilbert-elliott, rate: 5 %, burst: 30 ms }"));

  it("the PDR is 100 % with retransmission, and below 60 % without retransmission or parity", () => {
    expect(metrics.retransmission.deliveryRatio).toBe(1);
    expect(metrics.both.deliveryRatio).toBe(1);
    expect(metrics.neither.deliveryRatio!).toBeLessThan(0.6);
    expect(metrics.parity.deliveryRatio!).toBeGreaterThan(metrics.neither.deliveryRatio! + 0.2);
  });

  it("the counters show which recovery mechanism was used", () => {
    const nonZeroCounters = ({ facts }) =>
      ["recovered", "asked-again", "sent-again", "incomplete"].filter((counter) => facts[counter] > 0);
    expect(nonZeroCounters(metrics.neither)).toEqual(["incomplete"]);
    expect(nonZeroCounters(metrics.parity)).toEqual(["recovered", "incomplete"]);
    expect(nonZeroCounters(metrics.retransmission)).toEqual(["asked-again", "sent-again"]);
    expect(nonZeroCounters(metrics.both)).toEqual(["recovered", "asked-again", "sent-again"]);
    expect(metrics.both.facts["sent-again"]!).toBeLessThan(metrics.retransmission.facts["sent-again"]!);
  });

  it("parity costs more bytes than retransmission alone, and all payload bytes are counted", () => {
    expect(metrics.both.bytesOnAir).toBeGreaterThan(1.2 * metrics.retransmission.bytesOnAir);
    // A default state has 32,768 bytes of float16 values.
    expect(metrics.retransmission.bytesOnAir).toBeGreaterThan(metrics.retransmission.deliveries * 32_768);
  });
});

describe("without losses", () => {
  const metrics = metricsOf(scenario("none", ", tokens: 2"));

  it("every state is delivered over two hops, without recovery or retransmission", () => {
    for (const name of ["neither", "parity", "retransmission", "both"]) {
      const { deliveryRatio, hops, facts, setUp } = metrics[name];
      expect(deliveryRatio).toBe(1);
      expect(hops!.max).toBe(2);
      expect(Object.keys(facts).sort()).toEqual(["agreed", "forwarded"]);
      // A ping, a capability and a ready for each of two sessions, some of them in fragments.
      expect(setUp.frames).toBeGreaterThanOrEqual(6);
      expect(setUp.bytes).toBeLessThan(4000);
    }
  });
});
