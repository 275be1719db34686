/** Wi-Fi devices in complete scenarios. */
import { describe, expect, it } from "vitest";
import { runText } from "../../../support/scenarios.ts";

interface ScenarioOptions {
  readonly radio?: string;
  readonly protocols?: string;
  readonly more?: string;
  readonly count?: number;
  readonly spacing?: string;
  readonly every?: string;
}
const simulate = ({
  radio = "{ kind: wifi }",
  protocols,
  more = "",
  count = 1,
  spacing = "10 m",
  every = "5 min",
}: ScenarioOptions) =>
  runText(`
title: Wi-Fi
seed: wifi
duration: 4 h
nodes: { count: ${count}, gateways: 1, board: esp32, placement: { kind: line, spacing: ${spacing} } }
radio: ${radio}
sensor: { kind: vibration, every: ${every} }
audience: sink
${more}
protocols: ${protocols}
`).protocols;

/** Charge per reading in addition to the sleep current, mC. */
function chargePerReadingMc(metrics: { readonly energyJ: number; readonly samples: number }): number {
  const [supplyV, sleepA, durationS] = [3.3, 10e-6, 4 * 3600];
  return (1000 * (metrics.energyJ / supplyV - sleepA * durationS)) / metrics.samples;
}

describe("a device in deep sleep", () => {
  const protocols = "{ mqtt: , send-all: , coap: }";
  // The measurements were made with tuned firmware.
  const dhcp = simulate({ protocols, radio: "{ kind: wifi, boot: tuned }" });
  const fixed = simulate({ protocols, radio: "{ kind: wifi, boot: tuned, address: fixed }" });

  it("uses the measured charge of an ESP32 per message, within 20 %", () => {
    // Simulated and measured charge, mC. `send-all` uses ESP-NOW, without association.
    const measured = [
      [chargePerReadingMc(dhcp["send-all"]!.metrics), 7.68],
      [chargePerReadingMc(fixed.mqtt!.metrics), 108.6],
      // Association with DHCP, plus the MQTT exchange.
      [chargePerReadingMc(dhcp.mqtt!.metrics), 204.3 + 8.4],
    ] as const;
    for (const [ours, published] of measured) expect(Math.abs(ours / published - 1)).toBeLessThan(0.2);
  });

  it("reassociates for each reading over IP, and reconnects for each MQTT message", () => {
    const { samples, deliveries, latencyS, framesOnAir } = fixed.mqtt!.metrics;
    expect(deliveries).toBe(samples);
    expect(latencyS!.p50).toBeGreaterThan(0.6);
    // TCP handshake, CONNECT, PUBLISH, DISCONNECT and TCP close, each frame with its MAC ACK.
    expect(framesOnAir / samples).toBeGreaterThan(15);
    expect(fixed.coap!.metrics.framesOnAir / samples).toBeLessThan(5);
  });

  it("delivers over ESP-NOW within the radio's start-up time", () => {
    const { samples, deliveries, latencyS, framesOnAir } = dhcp["send-all"]!.metrics;
    expect(deliveries).toBe(samples);
    expect(latencyS!.max).toBeLessThan(0.06);
    expect(framesOnAir).toBe(2 * samples);
  });
});

it("an access point outage costs MQTT the join timeout per reading, and ESP-NOW only its retries", () => {
  const more = "faults: [{ who: gateways, at: 1 h, for: 2 h }]";
  const { mqtt, "send-all": plain } = simulate({
    protocols: "{ mqtt: , send-all: }",
    radio: "{ kind: wifi, joinTimeout: 60 s }",
    more,
  });
  const withoutOutage = simulate({ protocols: "{ mqtt: , send-all: }" });
  // Half of the readings fall into the two hours, each with a minute of the receiver's 112 mA.
  expect(2 * chargePerReadingMc(mqtt!.metrics)).toBeGreaterThan(60 * 112 * 0.9);
  expect(2 * chargePerReadingMc(mqtt!.metrics)).toBeLessThan(60 * 112 * 1.2);
  // The queued readings are delivered once the access point is back.
  expect(mqtt!.metrics.deliveries).toBe(mqtt!.metrics.samples);
  // An ESP-NOW message is retried for about 26 ms.
  const extraMc = chargePerReadingMc(plain!.metrics) - chargePerReadingMc(withoutOutage["send-all"]!.metrics);
  expect(extraMc * 2).toBeGreaterThan(4);
  expect(extraMc * 2).toBeLessThan(9);
});

it("in light sleep a device stays associated, and beacons announce its pending packets", () => {
  const { mqtt } = simulate({ radio: "{ kind: wifi, sleep: light }", protocols: "{ mqtt: { qos: 1 } }" });
  const { samples, deliveries, latencyS, framesOnAir } = mqtt!.metrics;
  expect(deliveries).toBe(samples);
  expect(latencyS!.p50).toBeLessThan(0.4);
  expect(framesOnAir / samples).toBeLessThan(15);
});

it("30 contending devices deliver over 99.9 % of their messages", () => {
  const more = "";
  const text = { protocols: "{ send-all: }", count: 30, spacing: "2 m", every: "10 s", more };
  const { "send-all": plain } = simulate(text);
  expect(plain!.metrics.deliveryRatio).toBeGreaterThan(0.999);
});

it("persistent MQTT connections are rejected for devices in deep sleep", () => {
  expect(() => simulate({ protocols: "{ mqtt: { connection: kept } }" })).toThrow(
    expect.objectContaining({
      path: ["protocols", "mqtt", "connection"],
      hint: expect.stringContaining("radio.sleep"),
    }),
  );
});

it("MQTT recovers from an outage that overflows its queue", () => {
  const more = "faults: [{ who: gateways, at: 1 h, for: 1 h }]";
  const { mqtt } = simulate({ protocols: "{ mqtt: }", more, every: "1 min" });
  expect(mqtt!.metrics.deliveryRatio).toBeGreaterThan(0.75);
});
