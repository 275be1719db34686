/** ESP32 devices on Wi-Fi in complete scenarios. MQTT and CoAP use IP; `send-all` uses ESP-NOW, which needs no association. */
import { describe, expect, it } from "vitest";
import { runText } from "../../../support/scenarios.ts";

interface ScenarioOptions {
  readonly radio?: string;
  readonly protocols?: string;
  readonly extraYaml?: string;
  readonly count?: number;
  readonly spacing?: string;
  readonly every?: string;
}
const simulate = ({
  radio = "{ kind: wifi }",
  protocols,
  extraYaml = "",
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
${extraYaml}
protocols: ${protocols}
`).protocols;

/** Charge per reading in addition to the sleep current, mC. */
function chargePerReadingMc(metrics: { readonly energyJ: number; readonly samples: number }): number {
  const [supplyV, sleepA, durationS] = [3.3, 10e-6, 4 * 3600];
  return (1000 * (metrics.energyJ / supplyV - sleepA * durationS)) / metrics.samples;
}

describe("a device in deep sleep", () => {
  const protocols = "{ mqtt: , send-all: , coap: }";
  // Measured with tuned firmware: glenn20/upy-esp32-experiments 53240cb, ESPNowvsWifiEnergyUsage/README.md, "Summary of Results".
  // The board's times were fitted to that table, so this guards the fit and is no independent validation.
  const dhcp = simulate({ protocols, radio: "{ kind: wifi, boot: tuned }" });
  const fixed = simulate({ protocols, radio: "{ kind: wifi, boot: tuned, address: fixed }" });

  it("uses the measured charge of an ESP32 per message, within 20 %", () => {
    const cases = [
      { metrics: dhcp["send-all"]!.metrics, measuredMc: 7.68 },
      { metrics: fixed.mqtt!.metrics, measuredMc: 108.6 },
      // Association with DHCP, plus what MQTT adds with a fixed address.
      { metrics: dhcp.mqtt!.metrics, measuredMc: 204.3 + (108.6 - 100.2) },
    ];
    for (const { metrics, measuredMc } of cases)
      expect(Math.abs(chargePerReadingMc(metrics) / measuredMc - 1)).toBeLessThan(0.2);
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
  const extraYaml = "faults: [{ who: gateways, at: 1 h, for: 2 h }]";
  const { mqtt, "send-all": espNow } = simulate({
    protocols: "{ mqtt: , send-all: }",
    radio: "{ kind: wifi, joinTimeout: 60 s }",
    extraYaml,
  });
  const withoutOutage = simulate({ protocols: "{ mqtt: , send-all: }" });
  // Half of the readings fall into the two hours, each with a minute of the receiver's 112 mA.
  const perFailedReadingMc = 2 * chargePerReadingMc(mqtt!.metrics);
  expect(perFailedReadingMc).toBeGreaterThan(60 * 112 * 0.9);
  expect(perFailedReadingMc).toBeLessThan(60 * 112 * 1.2);
  // The queued readings are delivered once the access point is back.
  expect(mqtt!.metrics.deliveries).toBe(mqtt!.metrics.samples);
  // An ESP-NOW message is retried 7 times; retries took 15.4 − 7.68 = 7.7 mC in the table cited above.
  const extraMc = chargePerReadingMc(espNow!.metrics) - chargePerReadingMc(withoutOutage["send-all"]!.metrics);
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
  const { "send-all": espNow } = simulate({ protocols: "{ send-all: }", count: 30, spacing: "2 m", every: "10 s" });
  expect(espNow!.metrics.deliveryRatio).toBeGreaterThan(0.999);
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
  const extraYaml = "faults: [{ who: gateways, at: 1 h, for: 1 h }]";
  const { mqtt } = simulate({ protocols: "{ mqtt: }", extraYaml, every: "1 min" });
  expect(mqtt!.metrics.deliveryRatio).toBeGreaterThan(0.75);
});
