/** What outages, range, firmware and security cost a Wi-Fi station. Expected charges are computed from the ESP32's published figures. */
import { describe, expect, it } from "vitest";
import { buildRoutes } from "../../../../sim/net/routes.ts";
import { createMedium } from "../../../../sim/radio/medium-factory.ts";
import { World } from "../../../../sim/world.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { buildWorld } from "../../../../src/run/setup/world.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

/** Samples at 0, 10, … 50 min. */
const SCENARIO = `
title: Stations
seed: stations
duration: 1 h
nodes: { count: 1, board: esp32, bootSpread: 0 s, samplingPhase: aligned, placement: { kind: line, spacing: 5 m } }
radio: { kind: wifi }
sensor: { kind: vibration, every: 10 min }
audience: sink
protocols: { mqtt: }
`;
const SAMPLES = 6;
const SUPPLY_V = 3.3;
const RECEIVE_A = 0.112;
/** The durations of a scan for access points, and of joining one. */
const SCAN_S = 1.56;
const JOIN_S = 1.56;

/** `overrides` are `key=value` settings, as for `--set`. */
function metricsOf(protocol: string, ...overrides: string[]) {
  return Object.values(runText(SCENARIO, [`protocols={ ${protocol}: }`, ...overrides]).protocols)[0]!.metrics;
}
const chargeC = (protocol: string, ...overrides: string[]) => metricsOf(protocol, ...overrides).energyJ / SUPPLY_V;
/** The additional charge of these settings, expressed as seconds of receiving. */
const extraAwakeS = (protocol: string, ...overrides: string[]) =>
  (chargeC(protocol, ...overrides) - chargeC(protocol)) / RECEIVE_A;
/** The access point is down or jammed from one second before the second sample. */
const outage = ({ isJammed = false, lasts = "5 min" }) =>
  `faults=[{ ${isJammed ? "kind: jammed," : ""} who: gateways, at: 599 s, for: ${lasts} }]`;
/** The charge per sample, in mC, that an energy amounts to. */
const perSampleMc = (energyJ: number, samples: number) => (1000 * energyJ) / SUPPLY_V / samples;

describe.each(["mqtt", "coap", "mqtt-sn"])("%s without an access point", (protocol) => {
  it("costs less than 20 scans, whether the access point is down or jammed", () => {
    for (const isJammed of [false, true]) {
      const awakeS = extraAwakeS(protocol, outage({ isJammed }));
      expect(awakeS).toBeGreaterThan(-JOIN_S);
      expect(awakeS).toBeLessThan(20 * SCAN_S);
    }
  });

  it("does not keep a device in light sleep awake", () => {
    const light = "radio.sleep=light";
    // Under a tenth of the outage's 1,800 s.
    expect(extraAwakeS(protocol, light, outage({ lasts: "30 min" })) - extraAwakeS(protocol, light)).toBeLessThan(
      0.1 * 1800,
    );
  });
});

describe("the search for an access point", () => {
  it("lasts joinTimeout on a jammed link", () => {
    const jammed = (timeout: string) => extraAwakeS("mqtt", outage({ isJammed: true }), `radio.joinTimeout=${timeout}`);
    expect(jammed("100 s") - jammed("40 s")).toBeCloseTo(60, 0);
  });

  it.each(["mqtt", "coap", "mqtt-sn"])(
    "happens once per sample in deep sleep, however often %s retries",
    (protocol) => {
      const down = (timeout: string) => chargeC(protocol, outage({ lasts: "25 min" }), `radio.joinTimeout=${timeout}`);
      // Three samples fall into the outage, and each search lasts 0.5 s longer.
      expect((down("0.6 s") - down("0.1 s")) / RECEIVE_A / 0.5).toBeCloseTo(3, 1);
    },
  );

  it("costs the same whether or not a station hears other stations", () => {
    const chargeAt = (metres: number) =>
      chargeC(
        "mqtt",
        "nodes.count=3",
        `nodes.placement={ kind: points, nodes: [[10 m, 0 m], [300 m, 0 m], [${metres} m, 0 m]], gateways: [[0 m, 0 m]] }`,
      );
    expect(chargeAt(9000) / chargeAt(550)).toBeCloseTo(1, 3);
  });

  it("ends within a scan of the access point's return", () => {
    // The access point returns 8 s after the sample at 600 s.
    const overrides = [outage({ lasts: "9 s" }), "radio.joinTimeout=60 s"];
    expect(extraAwakeS("mqtt", ...overrides)).toBeGreaterThan(8);
    expect(extraAwakeS("mqtt", ...overrides)).toBeLessThan(8 + SCAN_S + 0.5);
    expect(metricsOf("mqtt", ...overrides).latencyS!.max).toBeLessThan(12);
  });

  it("is followed by sleep if MQTT has given up meanwhile", () => {
    expect(extraAwakeS("mqtt", outage({ lasts: "41 s" }), "radio.joinTimeout=60 s")).toBeLessThan(40 + SCAN_S + 0.5);
  });
});

describe("a line whose second node is beyond the access point", () => {
  const line = [
    "nodes.count=2",
    "nodes.samplingPhase=random",
    "nodes.placement=null",
    "topology={ kind: line, gateway: first }",
  ];
  // A delivery ratio of 0.5 means that only the first of the two nodes gets through.
  const pdr = (protocol: string, ...overrides: string[]) => metricsOf(protocol, ...line, ...overrides).deliveryRatio;

  it("carries no IP through a station, even one that listens", () => {
    for (const protocol of ["mqtt", "coap"]) expect(pdr(protocol, "radio.sleep=off")).toBe(0.5);
    expect(pdr("mqtt", "nodes.mains=relays")).toBe(0.5);
  });

  it("carries ESP-NOW through a mains-powered relay, but not through one that sleeps", () => {
    expect(pdr("send-all")).toBe(0.5);
    expect(pdr("send-all", "nodes.mains=relays")).toBe(1);
    expect(pdr("send-all", "radio.sleep=off", "routing=rpl")).toBe(1);
  });
});

it("does not let RPL route IP through a station while the access point is down", () => {
  const scenario = scenarioOf(SCENARIO, [
    "nodes.count=3",
    "radio.sleep=off",
    "routing=rpl",
    outage({ lasts: "50 min" }),
  ]);
  const { world: spec, protocols } = build(scenario, () => "");
  const world = new World(spec, protocols[0]!.protocol);
  const parents = new Set<number | undefined>();
  for (let minute = 1; minute < 60; minute++) {
    world.runUntil(minute * 60e6);
    for (const node of [0, 1, 2]) parents.add(world.network.nextHopToGateway(node));
  }
  // Node 3 is the access point.
  expect([...parents].filter((parent) => parent !== undefined)).toEqual([3]);
});

it("routes every station in range directly, however weak its link", () => {
  const { world } = buildWorld(scenarioOf(SCENARIO, ["nodes.count=300", "nodes.placement.spacing=4 m"]), () => "");
  const reachability = createMedium(world.medium).reachability();
  const routes = buildRoutes(world.nodes, reachability);
  const gateway = world.nodes.findIndex(({ isGateway }) => isGateway);
  const inRange = reachability.graph.neighbours[gateway]!;
  expect(inRange.length).toBeLessThan(300);
  expect(inRange.filter((node) => routes.nextHopToGateway(node) !== gateway)).toEqual([]);
});

describe("booting", () => {
  it.each([
    ["tuned", 3.32],
    ["standard", 3.32 + 14.2],
    ["micropython", 3.32 + 14.2 + 23.6],
  ])("%s firmware takes its measured charge, as processor energy", (firmware, bootMc) => {
    const { energyByStateJ } = metricsOf("send-all", `radio.boot=${firmware}`);
    expect(perSampleMc(energyByStateJ.cpu, SAMPLES)).toBeCloseTo(bootMc, 1);
    expect(energyByStateJ.parts).toBeUndefined();
  });

  it("is that of standard firmware by default, and is kept apart from parts across a power loss", () => {
    const overrides = [
      "nodes.draws=[{ sample: 10 mA, for: 1 s }]",
      "faults=[{ who: [node-1], at: 5 min, for: 10 min }]",
    ];
    const { energyByStateJ, samples } = metricsOf("send-all", ...overrides);
    expect(perSampleMc(energyByStateJ.cpu, samples)).toBeCloseTo(17.52, 1);
    expect(perSampleMc(energyByStateJ.parts!, samples)).toBeCloseTo(10, 6);
  });

  it("rejects firmware that was not measured on the board", () => {
    expect(() => metricsOf("send-all", "nodes.board=esp8266", "radio.boot=tuned")).toThrow(
      expect.objectContaining({ path: ["radio", "boot"] }),
    );
  });
});

describe("security", () => {
  it.each([
    ["mqtt", SAMPLES],
    ["coap", 1],
  ])("costs %s 1.2 s for each of %i handshakes, and nothing with a pre-shared key", (protocol, handshakes) => {
    const preSharedS = extraAwakeS(protocol, "security=tls", "radio.tlsHandshake=0 s");
    expect(preSharedS).toBeLessThan(0.05 * SAMPLES);
    expect((extraAwakeS(protocol, "security=tls") - preSharedS) / handshakes).toBeCloseTo(1.2, 1);
    expect(metricsOf(protocol, "security=tls").deliveryRatio).toBe(1);
  });

  it("lengthens ESP-NOW frames by 10 bytes on the link", () => {
    const transmitJ = (...overrides: string[]) => metricsOf("send-all", ...overrides).energyByStateJ.transmit;
    // The transmitter draws 0.379 A, and 10 bytes take 80 µs at 1 Mbit/s.
    const extraAirtimeS = (transmitJ("security=link") - transmitJ()) / SUPPLY_V / 0.379;
    expect((1e6 * extraAirtimeS) / SAMPLES).toBeCloseTo(80, 1);
  });
});

it("draws in light sleep what the listen interval and the sleep current imply", () => {
  const meanMa = (...overrides: string[]) => (1000 * chargeC("send-all", "radio.sleep=light", ...overrides)) / 3600;
  // The ESP32's figures in models/board/wifi-boards.ts, mA.
  expect(meanMa()).toBeCloseTo(2.33, 1);
  expect(meanMa("radio.beacons=102.4 ms")).toBeCloseTo(3.34, 1);
  expect(meanMa("nodes.currents.sleep=4 mA")).toBeCloseTo(2.33 + 4, 1);
});

it("sends the frames of a babbling station", () => {
  // A babbling node sends 100 frames a second by default.
  const babbling = metricsOf("send-all", "faults=[{ kind: babbling, who: [node-1], at: 20 s, for: 1 s }]");
  expect(babbling.framesOnAir - metricsOf("send-all").framesOnAir).toBe(100);
});
