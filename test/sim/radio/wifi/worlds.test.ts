/** Devices of Wi-Fi in whole worlds. */
import { describe, expect, it } from "vitest";
import { runText } from "../../../support/scenarios.ts";

interface Asked {
  readonly radio?: string;
  readonly protocols?: string;
  readonly more?: string;
  readonly count?: number;
  readonly spacing?: string;
  readonly every?: string;
}
const world = ({
  radio = "{ kind: wifi }",
  protocols,
  more = "",
  count = 1,
  spacing = "10 m",
  every = "5 min",
}: Asked) =>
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

/** What a reading takes above sleep, mC. */
function readingC(metrics: { readonly energyJ: number; readonly samples: number }): number {
  const [supplyV, sleepA, durationS] = [3.3, 10e-6, 4 * 3600];
  return (1000 * (metrics.energyJ / supplyV - sleepA * durationS)) / metrics.samples;
}

describe("a device in deep sleep", () => {
  const protocols = "{ mqtt: , send-all: , coap: }";
  // The measurements were made with tuned firmware.
  const asking = world({ protocols, radio: "{ kind: wifi, boot: tuned }" });
  const fixed = world({ protocols, radio: "{ kind: wifi, boot: tuned, address: fixed }" });

  it("takes as much for a message as an ESP32 was measured to, within 20 %", () => {
    const measured = [
      [readingC(asking["send-all"]!.metrics), 7.68],
      [readingC(fixed.mqtt!.metrics), 108.6],
      // To join with DHCP, and MQTT's part of the message.
      [readingC(asking.mqtt!.metrics), 204.3 + 8.4],
    ] as const;
    for (const [ours, theirs] of measured) expect(Math.abs(ours / theirs - 1)).toBeLessThan(0.2);
  });

  it("joins again for each packet of IP, and connects again for each message of MQTT", () => {
    const { samples, deliveries, latencyS, framesOnAir } = fixed.mqtt!.metrics;
    expect(deliveries).toBe(samples);
    expect(latencyS!.p50).toBeGreaterThan(0.6);
    // Connection, CONNECT, PUBLISH, DISCONNECT and the end of it, each with an acknowledgement of its frame.
    expect(framesOnAir / samples).toBeGreaterThan(15);
    expect(fixed.coap!.metrics.framesOnAir / samples).toBeLessThan(5);
  });

  it("sends by ESP-NOW within the time that its radio takes to start", () => {
    const { samples, deliveries, latencyS, framesOnAir } = asking["send-all"]!.metrics;
    expect(deliveries).toBe(samples);
    expect(latencyS!.max).toBeLessThan(0.06);
    expect(framesOnAir).toBe(2 * samples);
  });
});

it("an access point that is down costs a whole waking, and the message", () => {
  const more = "faults: [{ who: gateways, at: 1 h, for: 2 h }]";
  const { mqtt, "send-all": plain } = world({
    protocols: "{ mqtt: , send-all: }",
    radio: "{ kind: wifi, joinTimeout: 60 s }",
    more,
  });
  const whole = world({ protocols: "{ mqtt: , send-all: }" });
  // Half of the readings fall into the two hours, each with a minute of the receiver's 112 mA.
  expect(2 * readingC(mqtt!.metrics)).toBeGreaterThan(60 * 112 * 0.9);
  expect(2 * readingC(mqtt!.metrics)).toBeLessThan(60 * 112 * 1.2);
  // What waited for the access point then comes at once.
  expect(mqtt!.metrics.deliveries).toBe(mqtt!.metrics.samples);
  // A message of ESP-NOW is repeated for some 26 ms.
  const moreC = readingC(plain!.metrics) - readingC(whole["send-all"]!.metrics);
  expect(moreC * 2).toBeGreaterThan(4);
  expect(moreC * 2).toBeLessThan(9);
});

it("in light sleep a device stays connected, and hears of packets by beacons", () => {
  const { mqtt } = world({ radio: "{ kind: wifi, sleep: light }", protocols: "{ mqtt: { qos: 1 } }" });
  const { samples, deliveries, latencyS, framesOnAir } = mqtt!.metrics;
  expect(deliveries).toBe(samples);
  expect(latencyS!.p50).toBeLessThan(0.4);
  expect(framesOnAir / samples).toBeLessThan(15);
});

it("devices that speak at once get through one after another", () => {
  const more = "";
  const text = { protocols: "{ send-all: }", count: 30, spacing: "2 m", every: "10 s", more };
  const { "send-all": plain } = world(text);
  expect(plain!.metrics.deliveryRatio).toBeGreaterThan(0.999);
});

it("refuses to keep connections where devices forget them", () => {
  expect(() => world({ protocols: "{ mqtt: { connection: kept } }" })).toThrow("cannot keep their connections");
});

it("goes on after an outage in which more messages waited than there is room for", () => {
  const more = "faults: [{ who: gateways, at: 1 h, for: 1 h }]";
  const { mqtt } = world({ protocols: "{ mqtt: }", more, every: "1 min" });
  expect(mqtt!.metrics.deliveryRatio).toBeGreaterThan(0.75);
});
