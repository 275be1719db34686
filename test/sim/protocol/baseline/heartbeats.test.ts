// A heartbeat is what a node sends when it has had nothing to report for the time `reporting.silence`; by default one hour.
// In the metrics, `transmissions` counts the readings that nodes published, not frames.
import { describe, expect, it } from "vitest";
import { build } from "../../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

/** The thresholds are so wide that only first readings and heartbeats are sent. */
const QUIET = `
title: nothing new
duration: 4 h
nodes: { count: 2, gateways: 1 }
topology: { kind: line }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [0 Hz, 1000 Hz] }
protocols:
  mqtt-deadband: { delta: 900 Hz }
  mqtt-sn: { qos: 0, delta: 900 Hz }
  connectionless: { kind: mqtt-sn, qos: -1, delta: 900 Hz }
  coap: { delta: 900 Hz }
  deadband: { delta: 900 Hz }
  prediction: { delta: 900 Hz }
  resonance: { threshold: 1 }
`;
const S = 1e6;

/** Each protocol's longest silence towards the gateway, s. If it has several heartbeats, the most frequent one sets it. */
function heartbeatIntervalsS(set: readonly string[] = []): { [name: string]: number | undefined } {
  const { protocols } = build(scenarioOf(QUIET, set), () => "");
  return Object.fromEntries(
    protocols.map(({ name, heartbeats }) => {
      const shortestUs = Math.min(...heartbeats.map(({ everyUs }) => (everyUs === "sample" ? 60 * S : everyUs)));
      return [name, shortestUs / S];
    }),
  );
}

describe("the heartbeat interval", () => {
  it("follows the scenario's `reporting` setting in all protocols", () => {
    // One second longer, so that a reading due at the same time is sent first.
    expect(new Set(Object.values(heartbeatIntervalsS()))).toEqual(new Set([3601]));
    expect(new Set(Object.values(heartbeatIntervalsS(["reporting=zigbee2mqtt"])))).toEqual(new Set([3601]));
    expect(new Set(Object.values(heartbeatIntervalsS(["reporting=matter"])))).toEqual(new Set([601]));
    expect(new Set(Object.values(heartbeatIntervalsS(["reporting.silence=30 min"])))).toEqual(new Set([1801]));
  });

  it("is infinite if off, except in CoAP, which needs one confirmable notification a day", () => {
    const { coap, ...others } = heartbeatIntervalsS(["reporting.silence=off"]);
    expect(coap).toBe(86_400);
    expect(new Set(Object.values(others))).toEqual(new Set([Number.POSITIVE_INFINITY]));
  });

  it("can be overridden per protocol", () => {
    const own = ["mqtt-deadband.keepAlive", "coap.maxAge", "deadband.heartbeat", "resonance.heartbeat"];
    const found = heartbeatIntervalsS(own.map((path) => `protocols.${path}=5 min`));
    expect(found).toMatchObject({ "mqtt-deadband": 300, coap: 300, deadband: 300, resonance: 300, prediction: 3601 });
  });

  it("is respected in a run", () => {
    const sent = (set: readonly string[]) =>
      Object.entries(runText(QUIET, set).protocols).map(
        ([name, { metrics }]) => [name, metrics.transmissions] as const,
      );
    // Two nodes, each with its first reading and four hourly heartbeats.
    for (const [name, transmissions] of sent([])) expect(transmissions, name).toBe(10);
    // CoAP cannot reach other subscribers, so a plain deadband takes its place.
    const toAll = sent(["audience=all", "protocols.coap={ kind: deadband, delta: 900 Hz }"]);
    for (const [name, transmissions] of toAll) expect(transmissions, name).toBe(10);
  });

  it("adds no messages if readings are sent at the same interval", () => {
    const hourly = runText(QUIET, [
      "sensor.every=1 h",
      "duration=10 h",
      "protocols.deadband.delta=0 Hz",
      "protocols.connectionless={ kind: mqtt-sn, qos: -1 }",
    ]);
    for (const name of ["deadband", "connectionless"])
      expect(hourly.protocols[name]!.metrics.transmissions).toBe(hourly.protocols[name]!.metrics.samples);
  });
});

describe("send-on-delta reports", () => {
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
  mqtt-sn: { qos: 0, delta: 1 Hz }
  coap: { delta: 1 Hz }
  deadband: { delta: 1 Hz }
  prediction: { delta: 1 Hz }
  resonance: { threshold: 0.01 }
  send-all:
`;

  it("respect the scenario's minimum interval, except for alarms", () => {
    const unlimited = runText(BUSY).protocols;
    const limited = runText(BUSY, ["reporting.apart=5 min"]).protocols;
    for (const [name, { metrics }] of Object.entries(limited)) {
      const { transmissions, missedEvents } = unlimited[name]!.metrics;
      expect(missedEvents, name).toBe(0);
      expect(metrics.missedEvents, name).toBe(0);
      if (name === "send-all") expect(metrics.transmissions).toBe(transmissions);
      else expect(metrics.transmissions).toBeLessThan(0.3 * transmissions);
    }
  });
});
