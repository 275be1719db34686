/** BLE advertising in whole scenarios. A beacon is one message; `events` is the number of advertising events that repeat it. */
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { DEFAULT_HANDLERS } from "../../../../sim/protocol/custom/define-protocol.ts";
import { bitErrorRate } from "../../../../sim/radio/ble/phy.ts";
import { runToEnd } from "../../../../src/run/base/slices.ts";
import { runProtocol } from "../../../../src/run/phases/protocol-run.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { ifKind } from "../../../support/kinds.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

/** A scenario with one BLE sensor beside a gateway. */
const beacons = ({ radio = "", extraYaml = "", protocols = "{ send-all: }" } = {}) => `title: Beacons
seed: ble
duration: 20 min
nodes: { count: 1, placement: { kind: line, spacing: 3 m } }
radio: { kind: ble, ${radio} }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: ${protocols}
${extraYaml}`;

/** Metrics of the scenario's only protocol. `overrides` are `key=value` settings, as for `--set`. */
const metricsOf = (text: string, overrides: readonly string[] = []) =>
  Object.values(runText(text, overrides, { isChecked: true }).protocols)[0]!.metrics;

const setupError = (fields: object) => expect.objectContaining({ name: "SetupError", ...fields });

describe("a beacon", () => {
  it("that is too long gets a warning with the limit of an advertisement", () => {
    const built = build(scenarioOf(beacons()), () => "");
    const [entry] = built.protocols;
    const create = (host) => ({ ...DEFAULT_HANDLERS, start: () => host.broadcast(new Uint8Array(28), 0) });
    const steps = runProtocol(built, { ...entry, protocol: { ...entry.protocol, create } }, {});
    expect(runToEnd(steps).diagnostics).toContainEqual(
      expect.objectContaining({ code: "too-long", values: expect.objectContaining({ limitBytes: 27 }) }),
    );
  });

  it("is sent on three channels in each advertising event, without acknowledgement", () => {
    const { transmissions, framesOnAir, airtimeS } = metricsOf(beacons({ radio: "events: 2" }));
    expect(framesOnAir).toBe(transmissions * 2 * 3);
    // 12 bytes and the name, in a manufacturer-specific AD structure, between the advertiser's address and the CRC.
    const packetUs = 8 * (1 + 4 + 2 + 6 + 4 + 12 + "node-1".length + 3);
    expect(airtimeS).toBeCloseTo((framesOnAir * packetUs) / 1e6, 9);
  });

  it("draws the transmit current of the board's data sheet, and a wake-up", () => {
    const { transmissions, energyByStateJ } = metricsOf(beacons({ radio: "events: 1, txPower: 0 dBm" }));
    const { supplyV, sleepA, radios } = boardCatalogue.nrf52840;
    const transmitA = new Map(radios.ble.transmitA).get(0)!;
    const packetS = 304e-6;
    const packetsJ = 3 * packetS * (transmitA - sleepA) * supplyV;
    const wakeUpJ = 5.8164e-6 * supplyV;
    expect(energyByStateJ.transmit / transmissions).toBeCloseTo(packetsJ + wakeUpJ, 9);
  });

  it("is replaced by a newer one once it has been sent at least once", () => {
    const { transmissions, framesOnAir, deliveries, losses } = metricsOf(
      beacons({ radio: "events: 8, interval: 3 s" }),
    );
    const eventsPerBeacon = framesOnAir / transmissions / 3;
    expect(eventsPerBeacon).toBeGreaterThan(2);
    expect(eventsPerBeacon).toBeLessThan(5);
    // The last one may still be in flight.
    expect(deliveries).toBeGreaterThanOrEqual(transmissions - 1);
    expect(losses).not.toHaveProperty("queue-full");
  });
});

describe("a gateway", () => {
  // Sampling phases differ, so some nodes repeatedly miss the gateway's scan windows.
  const deliveryRatio = (radio: string) => {
    const { deliveries, transmissions } = metricsOf(beacons({ radio }), [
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
    const scanDutyCycle = 0.094;
    expect(thrice).toBeCloseTo(1 - (1 - scanDutyCycle) ** 3, 1);
  });

  it("loses beacons to collisions in a dense network", () => {
    const crowd = ["nodes.count=150", "sensor.every=100 ms", "duration=20 s", "nodes.placement.spacing=0.1 m"];
    const { losses } = metricsOf(beacons({ radio: "events: 1, interval: 20 ms" }), crowd);
    expect(losses.collision).toBeGreaterThan(100);
  });
});

describe("nodes that do not relay", () => {
  it("must be in range of a gateway, whereas relays extend the range", () => {
    const far = ["nodes.count=4", "nodes.placement.spacing=60 m"];
    expect(() => runText(beacons(), [...far, "outOfRange=refuse"])).toThrow(
      setupError({ path: ["nodes", "placement"], hint: expect.stringContaining("radio.scan") }),
    );
    const { hops } = metricsOf(beacons({ radio: "scan: relays" }), far);
    expect(hops!.max).toBeGreaterThan(1);
  });

  it("sleep between their messages, while relays listen", () => {
    const energyJ = (radio: string) => metricsOf(beacons({ radio })).energyJ;
    expect(energyJ("scan: relays") / energyJ("scan: gateways")).toBeGreaterThan(100);
    // A scan duty cycle of 10 %.
    const listening = "scan: relays, scanInterval: 300 ms, scanWindow: 30 ms";
    expect(energyJ("scan: relays") / energyJ(listening)).toBeCloseTo(10, 0);
  });
});

describe("settings that BLE advertising cannot support are rejected before the run:", () => {
  it.each([
    { protocol: "mqtt", error: { found: "IP packets", expected: expect.stringContaining("27 bytes") } },
    ...ifKind("meshtastic", { protocol: "meshtastic", error: { found: "LoRa frames" } }),
    { protocol: "send-all", settings: "{ batch: 1 min }", error: { hint: expect.stringContaining("batch: off") } },
    {
      protocol: "resonance",
      extraYaml: "encoder: { kind: level-hdc, dimensions: 256, range: [20 Hz, 80 Hz] }",
      error: { found: expect.stringContaining("76 bytes") },
    },
  ])("messages of $protocol", ({ protocol, settings = "", extraYaml, error }) => {
    expect(() => runText(beacons({ extraYaml, protocols: `{ ${protocol}: ${settings} }` }))).toThrow(
      setupError({ path: ["protocols", protocol], ...error }),
    );
  });

  it.each([
    { key: "security", found: "link", expected: "none" },
    { key: "security", found: "tls", expected: "none" },
    { key: "routing", found: "rpl", expected: "repaired or known" },
  ])("$key: $found, except for Bluetooth Mesh", ({ key, found, expected }) => {
    const extraYaml = `${key}: ${found}`;
    expect(() => runText(beacons({ extraYaml }))).toThrow(setupError({ path: [key], found, expected }));
    expect(() => runText(beacons({ extraYaml, protocols: "{ bluetooth-mesh: }" }))).not.toThrow();
  });

  it("a scan window longer than its interval", () => {
    expect(() => runText(beacons({ radio: "scanWindow: 50 ms" }))).toThrow(
      setupError({ path: ["radio", "scanWindow"], found: "50 ms" }),
    );
  });
});

it("the bit error rate is 0.1 % at an SNR of 12.6 dB", () => {
  expect(bitErrorRate(10 ** 1.262)).toBeCloseTo(1e-3, 5);
});
