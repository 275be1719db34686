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
const [SUPPLY_V, RECEIVE_A, SCAN_S, JOIN_S] = [3.3, 0.112, 1.56, 1.56];

function metricsOf(protocol: string, ...set: string[]) {
  return Object.values(runText(SCENARIO, [`protocols={ ${protocol}: }`, ...set]).protocols)[0]!.metrics;
}
const chargeC = (protocol: string, ...set: string[]) => metricsOf(protocol, ...set).energyJ / SUPPLY_V;
/** The additional charge of these settings, as seconds of the receiver. */
const extraS = (protocol: string, ...set: string[]) => (chargeC(protocol, ...set) - chargeC(protocol)) / RECEIVE_A;
/** A fault of the gateway around the second sample. */
const outage = (kind: string, lasts = "5 min") => `faults=[{ ${kind} who: gateways, at: 599 s, for: ${lasts} }]`;

describe.each(["mqtt", "coap", "mqtt-sn"])("%s without an access point", (protocol) => {
  it("costs less than 20 scans, whether the access point is down or jammed", () => {
    for (const kind of ["", "kind: jammed,"]) {
      const awakeS = extraS(protocol, outage(kind));
      expect(awakeS).toBeGreaterThan(-JOIN_S);
      expect(awakeS).toBeLessThan(20 * SCAN_S);
    }
  });

  it("does not keep a device in light sleep awake", () => {
    const light = "radio.sleep=light";
    // Under a tenth of the outage's 1,800 s.
    expect(extraS(protocol, light, outage("", "30 min")) - extraS(protocol, light)).toBeLessThan(0.1 * 1800);
  });
});

describe("the search for an access point", () => {
  it("lasts joinTimeout on a jammed link", () => {
    const jammed = (timeout: string) => extraS("mqtt", outage("kind: jammed,"), `radio.joinTimeout=${timeout}`);
    expect(jammed("100 s") - jammed("40 s")).toBeCloseTo(60, 0);
  });

  it.each(["mqtt", "coap", "mqtt-sn"])(
    "happens once per sample in deep sleep, however often %s retries",
    (protocol) => {
      const down = (timeout: string) => chargeC(protocol, outage("", "25 min"), `radio.joinTimeout=${timeout}`);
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
    const set = [outage("", "9 s"), "radio.joinTimeout=60 s"];
    expect(extraS("mqtt", ...set)).toBeGreaterThan(8);
    expect(extraS("mqtt", ...set)).toBeLessThan(8 + SCAN_S + 0.5);
    expect(metricsOf("mqtt", ...set).latencyS!.max).toBeLessThan(12);
  });

  it("is followed by sleep if MQTT has given up meanwhile", () => {
    expect(extraS("mqtt", outage("", "41 s"), "radio.joinTimeout=60 s")).toBeLessThan(40 + SCAN_S + 0.5);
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
  const pdr = (protocol: string, ...set: string[]) => metricsOf(protocol, ...line, ...set).deliveryRatio;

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
  const scenario = scenarioOf(SCENARIO, ["nodes.count=3", "radio.sleep=off", "routing=rpl", outage("", "50 min")]);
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
    expect((1000 * energyByStateJ.cpu) / SUPPLY_V / SAMPLES).toBeCloseTo(bootMc, 1);
    expect(energyByStateJ.parts).toBeUndefined();
  });

  it("is that of standard firmware by default, and is kept apart from parts across a power loss", () => {
    const set = ["nodes.draws=[{ sample: 10 mA, for: 1 s }]", "faults=[{ who: [node-1], at: 5 min, for: 10 min }]"];
    const { energyByStateJ, samples } = metricsOf("send-all", ...set);
    expect((1000 * energyByStateJ.cpu) / SUPPLY_V / samples).toBeCloseTo(17.52, 1);
    expect((1000 * energyByStateJ.parts!) / SUPPLY_V / samples).toBeCloseTo(10, 6);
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
    const preSharedS = extraS(protocol, "security=tls", "radio.tlsHandshake=0 s");
    expect(preSharedS).toBeLessThan(0.05 * SAMPLES);
    expect((extraS(protocol, "security=tls") - preSharedS) / handshakes).toBeCloseTo(1.2, 1);
    expect(metricsOf(protocol, "security=tls").deliveryRatio).toBe(1);
  });

  it("lengthens ESP-NOW frames by 10 bytes on the link", () => {
    const transmitJ = (...set: string[]) => metricsOf("send-all", ...set).energyByStateJ.transmit;
    // The transmitter draws 0.379 A, and 10 bytes take 80 µs at 1 Mbit/s.
    expect((1e6 * (transmitJ("security=link") - transmitJ())) / SUPPLY_V / 0.379 / SAMPLES).toBeCloseTo(80, 1);
  });
});

it("draws in light sleep what the listen interval and the sleep current imply", () => {
  const meanMa = (...set: string[]) => (1000 * chargeC("send-all", "radio.sleep=light", ...set)) / 3600;
  // The ESP32's figures in models/board/wifi-boards.ts, mA.
  expect(meanMa()).toBeCloseTo(2.33, 1);
  expect(meanMa("radio.beacons=102.4 ms")).toBeCloseTo(3.34, 1);
  expect(meanMa("nodes.currents.sleep=4 mA")).toBeCloseTo(2.33 + 4, 1);
});

it("sends the frames of a babbling station", () => {
  const babbling = metricsOf("send-all", "faults=[{ kind: babbling, who: [node-1], at: 20 s, for: 1 s }]");
  expect(babbling.framesOnAir - metricsOf("send-all").framesOnAir).toBe(100);
});
