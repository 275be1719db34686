// `lorawan` and `modem` join over the air (OTAA) with different device stacks, of which the modem's backs off; `abp` needs no join.
import { describe, expect, it } from "vitest";
import { runText } from "../support/scenarios.ts";

/** Devices around a gateway, all of which lose their power for five minutes. */
const scenario = ({ count, duration }) => `
title: a yard after a power cut
duration: ${duration}
nodes: { count: ${count}, board: rak4631, placement: { kind: random, width: 200 m, height: 200 m } }
radio: { kind: lora, preset: DR5, adaptive: true }
sensor: { kind: vibration, every: 10 min }
audience: { who: sink, tolerance: 1 Hz }
faults: [{ who: all, at: 30 min, for: 5 min }]
protocols: { lorawan: { deviceStack: loramac-node }, abp: { kind: lorawan, joins: false }, modem: { kind: lorawan } }
`;

describe("LoRaWAN devices after a power cut", () => {
  it("rejoin immediately without contention, regardless of their earlier airtime", () => {
    const busy = scenario({ count: 1, duration: "2 h" })
      .replace("DR5, adaptive: true", "DR0")
      .replace("10 min", "15 s");
    expect(runText(busy).protocols.lorawan.metrics.joinS!.max).toBeLessThan(9);
  });

  it("rejoin with OTAA, but not with ABP", () => {
    const { lorawan, abp } = runText(scenario({ count: 10, duration: "2 h" })).protocols;
    expect(lorawan.metrics).toMatchObject({ joinS: { count: 10 }, unjoined: 0, unheardAfterFaults: 0 });
    // The join accept follows the join request after 5 s.
    expect(lorawan.metrics.joinS!.max).toBeGreaterThan(8);
    expect(lorawan.metrics.setUp.frames).toBeGreaterThanOrEqual(20);
    expect(abp.metrics).toMatchObject({ joinS: null, unjoined: null, setUp: { frames: 0 } });
  });

  it("congest the join procedure in large numbers, unless their stack backs off", () => {
    const { lorawan, abp, modem } = runText(scenario({ count: 100, duration: "90 min" })).protocols;
    expect(lorawan.metrics.unjoined).toBeGreaterThan(50);
    expect(lorawan.metrics.deliveryRatio).toBeLessThan(abp.metrics.deliveryRatio - 0.3);
    expect(modem.metrics.unjoined).toBe(0);
    expect(modem.metrics.joinS!.max).toBeGreaterThan(300);
  });
});
