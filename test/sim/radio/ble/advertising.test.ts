import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { bitErrorRate } from "../../../../sim/radio/ble/phy.ts";
import { ifKind } from "../../../support/kinds.ts";
import { runText } from "../../../support/scenarios.ts";

/** A scenario with one BLE sensor beside a gateway. */
const beacons = (radio = "", more = "", protocols = "{ send-all: }") => `title: Beacons
seed: ble
duration: 20 min
nodes: { count: 1, placement: { kind: line, spacing: 3 m } }
radio: { kind: ble, ${radio} }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: ${protocols}
${more}`;

const metricsOf = (text: string, set: readonly string[] = []) =>
  Object.values(runText(text, set, { isChecked: true }).protocols)[0]!.metrics;

const setupError = (fields: object) => expect.objectContaining({ name: "SetupError", ...fields });

describe("a beacon", () => {
  it("is sent on three channels in each advertising event, without acknowledgement", () => {
    const { transmissions, framesOnAir, airtimeS } = metricsOf(beacons("events: 2"));
    expect(framesOnAir).toBe(transmissions * 2 * 3);
    // 12 bytes and the name, in a manufacturer-specific AD structure, between the advertiser's address and the CRC.
    const packetUs = 8 * (1 + 4 + 2 + 6 + 4 + 12 + "node-1".length + 3);
    expect(airtimeS).toBeCloseTo((framesOnAir * packetUs) / 1e6, 9);
  });

  it("draws the transmit current of the board's data sheet", () => {
    const { transmissions, energyByStateJ } = metricsOf(beacons("events: 1, txPower: 0 dBm"));
    const { supplyV, sleepA, radios } = boardCatalogue.nrf52840;
    const transmitA = new Map(radios.ble.transmitA).get(0)!;
    const packetsJ = 3 * 304e-6 * (transmitA - sleepA) * supplyV;
    expect(energyByStateJ.transmit / transmissions).toBeCloseTo(packetsJ, 9);
  });

  it("is replaced by a newer one once it has been sent at least once", () => {
    const { transmissions, framesOnAir, deliveries, losses } = metricsOf(beacons("events: 8, interval: 3 s"));
    expect(framesOnAir / transmissions / 3).toBeGreaterThan(2);
    expect(framesOnAir / transmissions / 3).toBeLessThan(5);
    // The last one may still be in flight.
    expect(deliveries).toBeGreaterThanOrEqual(transmissions - 1);
    expect(losses).not.toHaveProperty("queue-full");
  });
});

describe("a gateway", () => {
  // Sampling phases differ, so some nodes repeatedly miss the gateway's scan windows.
  const deliveryRatio = (radio: string) => {
    const { deliveries, transmissions } = metricsOf(beacons(radio), [
      "nodes.count=60",
      "nodes.placement.spacing=0.1 m",
    ]);
    return deliveries / transmissions;
  };

  it("receives nearly all beacons when it scans continuously", () => {
    expect(deliveryRatio("events: 1")).toBeGreaterThan(0.93);
  });

  it("receives in proportion to its scan duty cycle (a tenth with ESPHome's settings), and more with repetitions", () => {
    const listening = "scanInterval: 320 ms, scanWindow: 30 ms";
    const once = deliveryRatio(`events: 1, ${listening}`);
    expect(once).toBeGreaterThan(0.07);
    expect(once).toBeLessThan(0.13);
    const thrice = deliveryRatio(`events: 3, interval: 1 s, ${listening}`);
    expect(thrice).toBeCloseTo(1 - (1 - 0.094) ** 3, 1);
  });

  it("loses beacons to collisions in a dense network", () => {
    const crowd = ["nodes.count=150", "sensor.every=100 ms", "duration=20 s", "nodes.placement.spacing=0.1 m"];
    const { losses } = metricsOf(beacons("events: 1, interval: 20 ms"), crowd);
    expect(losses.collision).toBeGreaterThan(100);
  });
});

describe("nodes that do not relay", () => {
  it("must be in range of a gateway, whereas relays extend the range", () => {
    const far = ["nodes.count=4", "nodes.placement.spacing=60 m"];
    expect(() => runText(beacons(), far)).toThrow(
      setupError({ path: ["nodes", "placement"], hint: expect.stringContaining("radio.scan") }),
    );
    const { hops } = metricsOf(beacons("scan: relays"), far);
    expect(hops!.max).toBeGreaterThan(1);
  });

  it("sleep between their messages, while relays listen", () => {
    const power = (radio: string) => metricsOf(beacons(radio)).energyJ;
    expect(power("scan: relays") / power("scan: gateways")).toBeGreaterThan(100);
    // A scan duty cycle of 10 %.
    const listening = "scan: relays, scanInterval: 300 ms, scanWindow: 30 ms";
    expect(power("scan: relays") / power(listening)).toBeCloseTo(10, 0);
  });
});

describe("settings that BLE advertising cannot support are rejected before the run:", () => {
  it.each([
    ["mqtt", "", "", { found: "IP packets", expected: expect.stringContaining("27 bytes") }],
    ...ifKind("meshtastic", ["meshtastic", "", "", { found: "LoRa frames" }]),
    ["send-all", "{ batch: 1 min }", "", { hint: expect.stringContaining("batch: off") }],
    [
      "resonance",
      "",
      "encoder: { kind: level-hdc, dimensions: 256, range: [20 Hz, 80 Hz] }",
      { found: expect.stringContaining("76 bytes") },
    ],
  ])("%s %s", (protocol, settings, more, fields) => {
    expect(() => runText(beacons("", more, `{ ${protocol}: ${settings} }`))).toThrow(
      setupError({ path: ["protocols", protocol], ...fields }),
    );
  });

  it.each([
    ["security", "link", "none"],
    ["security", "tls", "none"],
    ["routing", "rpl", "known"],
  ])("%s: %s", (key, found, expected) => {
    const more = `${key}: ${found}`;
    expect(() => runText(beacons("", more))).toThrow(setupError({ path: [key], found, expected }));
    expect(() => runText(beacons("", more, "{ bluetooth-mesh: }"))).not.toThrow();
  });

  it("a scan window longer than its interval", () => {
    expect(() => runText(beacons("scanWindow: 50 ms"))).toThrow(
      setupError({ path: ["radio", "scanWindow"], found: "50 ms" }),
    );
  });
});

it("the bit error rate is 0.1 % at an SNR of 12.6 dB", () => {
  expect(bitErrorRate(10 ** 1.262)).toBeCloseTo(1e-3, 5);
});
