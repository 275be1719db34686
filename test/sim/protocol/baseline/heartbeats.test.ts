import { describe, expect, it } from "vitest";
import { build } from "../../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

const QUIET = `
title: nothing new
duration: 4 h
nodes: { count: 2, gateways: 1 }
topology: { kind: line }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [0 Hz, 1000 Hz] }
protocols:
  mqtt-deadband: { delta: 900 Hz }
  mqtt-sn: { delta: 900 Hz }
  loose: { kind: mqtt-sn, qos: -1, delta: 900 Hz }
  coap: { delta: 900 Hz }
  deadband: { delta: 900 Hz }
  prediction: { delta: 900 Hz }
  resonance: { threshold: 1 }
`;
const S = 1e6;

/** The longest silence that each protocol promises to the gateway, s. */
function promised(set: readonly string[] = []): { [name: string]: number | undefined } {
  const { protocols } = build(scenarioOf(QUIET, set), () => "");
  return Object.fromEntries(
    protocols.map(({ name, heartbeats: signsOfLife }) => {
      const shortestUs = Math.min(...signsOfLife.map(({ everyUs }) => (everyUs === "sample" ? 60 * S : everyUs)));
      return [name, shortestUs / S];
    }),
  );
}

describe("the longest silence", () => {
  it("is the same for all protocols, and what the scenario says", () => {
    // A second more, so that a reading that is due just then goes first.
    expect(new Set(Object.values(promised()))).toEqual(new Set([3601]));
    expect(new Set(Object.values(promised(["reporting=zigbee2mqtt"])))).toEqual(new Set([3601]));
    expect(new Set(Object.values(promised(["reporting=matter"])))).toEqual(new Set([601]));
    expect(new Set(Object.values(promised(["reporting.silence=30 min"])))).toEqual(new Set([1801]));
  });

  it("has no end where it is off, but for CoAP, which has to confirm one notification a day", () => {
    const { coap, ...others } = promised(["reporting.silence=off"]);
    expect(coap).toBe(86_400);
    expect(new Set(Object.values(others))).toEqual(new Set([Number.POSITIVE_INFINITY]));
  });

  it("is a protocol's own where that is set", () => {
    const own = ["mqtt-deadband.keepAlive", "coap.maxAge", "deadband.heartbeat", "resonance.heartbeat"];
    const found = promised(own.map((path) => `protocols.${path}=5 min`));
    expect(found).toMatchObject({ "mqtt-deadband": 300, coap: 300, deadband: 300, resonance: 300, prediction: 3601 });
  });

  it("is kept", () => {
    const sent = (set: readonly string[]) =>
      Object.entries(runText(QUIET, set).protocols).map(([name, { metrics }]) => [name, metrics.transmissions]);
    const pinging = ["mqtt-deadband", "mqtt-sn"];
    // Two nodes, each with its first reading and a sign of life in each full hour after it.
    for (const [name, transmissions] of sent([]))
      expect([name, transmissions]).toEqual([name, pinging.includes(name as string) ? 2 : 8]);
    // Pings are for the broker alone: where others listen, readings are the sign.
    const toAll = sent(["audience=all", "protocols.coap={ kind: deadband, delta: 900 Hz }"]);
    for (const [name, transmissions] of toAll) expect([name, transmissions]).toEqual([name, 8]);
  });

  it("adds nothing to readings that come just as often", () => {
    const hourly = runText(QUIET, [
      "sensor.every=1 h",
      "duration=10 h",
      "protocols.deadband.delta=0 Hz",
      "protocols.loose={ kind: mqtt-sn, qos: -1 }",
    ]);
    for (const name of ["deadband", "loose"])
      expect(hourly.protocols[name]!.metrics.transmissions).toBe(hourly.protocols[name]!.metrics.samples);
  });
});

describe("reports of changes", () => {
  const BUSY = `
title: much that is new
duration: 6 h
nodes: { count: 3, gateways: 1 }
topology: { kind: line }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 1 h, lasts: 3 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, range: [0 Hz, 100 Hz] }
audience: { who: sink, alarm: { outside: [40 Hz, 60 Hz] } }
protocols:
  mqtt-deadband: { delta: 1 Hz }
  mqtt-sn: { delta: 1 Hz }
  coap: { delta: 1 Hz }
  deadband: { delta: 1 Hz }
  prediction: { delta: 1 Hz }
  resonance: { threshold: 0.01 }
  send-all:
`;

  it("keep the distance that the scenario asks for, and alarms do not wait for it", () => {
    const [close, apart] = [[], ["reporting.apart=5 min"]].map((set) => runText(BUSY, set).protocols);
    for (const [name, { metrics }] of Object.entries(apart!)) {
      const { transmissions, missedEvents } = close![name]!.metrics;
      expect([name, metrics.missedEvents, missedEvents]).toEqual([name, 0, 0]);
      if (name === "send-all") expect(metrics.transmissions).toBe(transmissions);
      else expect(metrics.transmissions).toBeLessThan(0.3 * transmissions);
    }
  });
});
