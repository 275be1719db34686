import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { bitErrorRate } from "../../../../sim/radio/ble/phy.ts";
import { runText } from "../../../support/scenarios.ts";

/** One thermometer beside a gateway, or as many as are asked for. */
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

describe("a beacon", () => {
  it("goes out on three channels as often as it is set to, and is not acknowledged", () => {
    const { transmissions, framesOnAir, airtimeS } = metricsOf(beacons("events: 2"));
    expect(framesOnAir).toBe(transmissions * 2 * 3);
    // 12 bytes and the name, in an element with its company, between the advertiser's address and the check sequence.
    const packetUs = 8 * (1 + 4 + 2 + 6 + 4 + 12 + "node-1".length + 3);
    expect(airtimeS).toBeCloseTo((framesOnAir * packetUs) / 1e6, 9);
  });

  it("draws what the board's data sheet says", () => {
    const { transmissions, energyByStateJ } = metricsOf(beacons("events: 1, txPower: 0 dBm"));
    const { supplyV, sleepA, radios } = boardCatalogue.nrf52840;
    const transmitA = new Map(radios.ble.transmitA).get(0)!;
    const packetsJ = 3 * 304e-6 * (transmitA - sleepA) * supplyV;
    expect(energyByStateJ.transmit / transmissions).toBeCloseTo(packetsJ, 9);
  });

  it("makes room for a newer one once it has gone out", () => {
    const { transmissions, framesOnAir, deliveries, losses } = metricsOf(beacons("events: 8, interval: 3 s"));
    expect(framesOnAir / transmissions / 3).toBeGreaterThan(2);
    expect(framesOnAir / transmissions / 3).toBeLessThan(5);
    // The last one is still on its way.
    expect(deliveries).toBeGreaterThanOrEqual(transmissions - 1);
    expect(losses).not.toHaveProperty("queue-full");
  });
});

describe("a gateway", () => {
  // They sample at times of their own, so that some of them miss its windows again and again.
  const heard = (radio: string) => {
    const { deliveries, transmissions } = metricsOf(beacons(radio), [
      "nodes.count=60",
      "nodes.placement.spacing=0.1 m",
    ]);
    return deliveries / transmissions;
  };

  it("hears nearly all that it listens for all the time", () => {
    expect(heard("events: 1")).toBeGreaterThan(0.93);
  });

  it("hears as much as it listens: with ESPHome's settings a tenth, and more where messages are repeated", () => {
    const listening = "scanInterval: 320 ms, scanWindow: 30 ms";
    const once = heard(`events: 1, ${listening}`);
    expect(once).toBeGreaterThan(0.07);
    expect(once).toBeLessThan(0.13);
    const thrice = heard(`events: 3, interval: 1 s, ${listening}`);
    expect(thrice).toBeCloseTo(1 - (1 - 0.094) ** 3, 1);
  });

  it("hears less where many speak at once", () => {
    const crowd = ["nodes.count=150", "sensor.every=100 ms", "duration=20 s", "nodes.placement.spacing=0.1 m"];
    const { losses } = metricsOf(beacons("events: 1, interval: 20 ms"), crowd);
    expect(losses.collision).toBeGreaterThan(100);
  });
});

describe("nodes that do not relay", () => {
  it("only reach gateways that hear them, and are told what to do", () => {
    const far = ["nodes.count=4", "nodes.placement.spacing=60 m"];
    expect(() => runText(beacons(), far)).toThrow(/out of reach/u);
    const { hops } = metricsOf(beacons("scan: relays"), far);
    expect(hops!.max).toBeGreaterThan(1);
  });

  it("sleep between their messages, while relays listen", () => {
    const power = (radio: string) => metricsOf(beacons(radio)).energyJ;
    expect(power("scan: relays") / power("scan: gateways")).toBeGreaterThan(100);
    // It then listens for a tenth of the time.
    const listening = "scan: relays, scanInterval: 300 ms, scanWindow: 30 ms";
    expect(power("scan: relays") / power(listening)).toBeCloseTo(10, 0);
  });
});

describe("what does not fit an advertisement is refused before the run:", () => {
  it.each([
    ["{ mqtt: }", "", "IP packets, expected messages of at most 27 bytes"],
    ["{ meshtastic: }", "", "LoRa frames"],
    ["{ send-all: { batch: 1 min } }", "", "batch: off"],
    ["{ resonance: }", "encoder: { kind: level-hdc, dimensions: 256, range: [20 Hz, 80 Hz] }", "messages of 76 bytes"],
  ])("%s", (protocols, more, why) => {
    expect(() => runText(beacons("", more, protocols))).toThrow(
      expect.objectContaining({ message: expect.stringContaining("protocols.") }),
    );
    try {
      runText(beacons("", more, protocols));
    } catch (error) {
      expect(`${(error as Error).message} ${(error as { hint?: string }).hint}`).toContain(why);
    }
  });

  it.each([
    ["security: link", "security: found link, expected none"],
    ["security: tls", "security: found tls, expected none"],
    ["routing: rpl", "routing: found rpl, expected known"],
  ])("%s", (more, why) => {
    expect(() => runText(beacons("", more))).toThrow(why);
    expect(() => runText(beacons("", more, "{ bluetooth-mesh: }"))).not.toThrow();
  });

  it("a scan window longer than its interval", () => {
    expect(() => runText(beacons("scanWindow: 50 ms"))).toThrow("radio.scanWindow: found 50 ms, expected at most");
  });
});

it("one bit in 1,000 is lost 12.6 dB above the noise", () => {
  expect(bitErrorRate(10 ** 1.262)).toBeCloseTo(1e-3, 5);
});
