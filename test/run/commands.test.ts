// Commands: messages with destinations beside a sensor.

import { describe, expect, it } from "vitest";
import { loadScenario, run } from "../../src/index.ts";
import { build } from "../../src/run/setup/build.ts";
import { concludeRun } from "../../src/study/conclusion/index.ts";
import { derivedScenarioOf, runDerived, runText } from "../support/scenarios.ts";
import { LORAWAN, metricsOf, RADIOS, withRows } from "./command-sites.ts";

describe("a flood", () => {
  const FLOODS = (more: string) =>
    `udp: { kind: deadband, delta: 2 °C, route: flood, ${more} }, resonance: { threshold: 2 °C, route: flood, ${more} }`;

  it.each([
    ["always on", RADIOS["always on"], ""],
    ["a counter with an echo", RADIOS["always on"], "forward: { kind: counter, gatewayEcho: true }"],
    ["sleeping leaves", RADIOS["polling leaves"], ""],
    ["two gateways", ["nodes.gateways=2"], ""],
    ["senders on batteries", ["traffic.from=node-1"], ""],
  ])("pays the same for commands under raw UDP and Resonance: %s", (_, set, more) => {
    // Without changes or heartbeats, only commands are sent after the warm-up.
    const quiet = ["reporting.silence=off", "sensor.episode.every=3000 d"];
    const bills = metricsOf(FLOODS(more), [...set, ...quiet]).map((metrics) => {
      expect(metrics.transmissions).toBe(0);
      expect(metrics.commandDeliveryRatio).toBeGreaterThan(0.85);
      return { bytes: metrics.bytesOnAir, forwards: metrics.forwards, transmitJ: metrics.energyByStateJ.transmit };
    });
    // The first readings have different lengths, which shifts later draws.
    for (const [cost, own] of Object.entries(bills[0]))
      expect(Math.abs(bills[1][cost] - own), cost).toBeLessThanOrEqual(0.05 * own);
  });

  it("has a hop limit for commands that is not that of the readings", () => {
    const line = ["nodes.count=16", "nodes.placement.columns=16"];
    const traitsOf = (...set: string[]) =>
      build(derivedScenarioOf(withRows(FLOODS("")), [...line, ...set]), () => "").protocols[1].traits;
    const { hops } = traitsOf("traffic=null").hopLimit!;
    expect(traitsOf()).toMatchObject({ hopLimit: { hops }, addressedHops: hops });
    const between = traitsOf("traffic.from=node-1");
    expect(between.hopLimit!.hops).toBe(hops);
    expect(between.addressedHops).toBeGreaterThan(hops);
  });

  it("reaches every sleeping leaf with a command for all", () => {
    for (const metrics of metricsOf(FLOODS(""), [...RADIOS["leaves behind relays"], "traffic.to=all"])) {
      expect(metrics.commandDeliveriesDue).toBeGreaterThan(5 * metrics.commands!);
      expect(metrics.commandDeliveryRatio).toBeGreaterThan(0.9);
    }
  });
});

describe("the figures", () => {
  const POLLING = [...RADIOS["polling leaves"], "channel.environment=ideal"];
  const ROW = "udp: { kind: deadband, delta: 1 °C }";

  it("of the readings leave the commands out", () => {
    const [[alone], [beside]] = [["traffic=null"], []].map((set) => metricsOf(ROW, [...POLLING, ...set]));
    for (const name of [
      "samples",
      "transmissions",
      "updates",
      "deliveries",
      "expectedDeliveries",
      "worstDeliveryRatio",
    ])
      expect(beside[name], name).toBe(alone[name]);
    expect(beside.latencyS!.max).toBeLessThan(0.1);
    expect(beside.commandLatencyS!.mean / 20).toBeCloseTo(0.5, 0.6);
  });

  it("are pooled in a scenario that was stored without the setting", () => {
    const [separate] = metricsOf(ROW, POLLING);
    const pooled = runText(withRows(ROW), [...POLLING, "routing=repaired"]).protocols.udp.metrics;
    expect(pooled.commands).toBeNull();
    expect(pooled.transmissions).toBe(separate.transmissions + separate.commands!);
    expect(pooled.latencyS!.max).toBe(separate.commandLatencyS!.max);
  });

  it("of a group of senders are those of its commands, and the tables list every message", () => {
    const set = [...POLLING, "nodes.groups=[{ name: down, who: [gateway] }, { name: both, who: [gateway, node-1] }]"];
    const { result, tables } = run(loadScenario({ text: withRows(ROW) }, { set }));
    const { groups, commands, commandLatencyS, transmissions } = result.protocols.udp.metrics;
    expect(groups.down).toMatchObject({ transmissions: commands, latencyS: commandLatencyS });
    expect(groups.both.latencyS!.max).toBeLessThan(0.1);
    expect(tables.messages.origin).toHaveLength(commands! + transmissions);
    expect(tables.nodes.expectedDeliveries[tables.nodes.node.indexOf("gateway")]).toBe(commands);
  });

  it("bar a row that loses commands from winning, unless a limit allows that", () => {
    const set = ["faults=[{ who: [node-1, node-6], at: 1 min }]", "verdict.require=[p90 command latency <= 1 min]"];
    const result = runDerived(withRows(ROW), set);
    const { deliveryRatio, commandDeliveryRatio } = result.protocols.udp.metrics;
    expect([deliveryRatio! > 0.95, commandDeliveryRatio! < 0.85]).toEqual([true, true]);
    expect(JSON.stringify(concludeRun(result))).toContain("commandDeliveryRatio");
    const allowed = runDerived(withRows(ROW), [set[0], "verdict.require=[command PDR >= 10 %]"]);
    expect(JSON.stringify(concludeRun(allowed))).not.toContain('"failing"');
  });
});

describe("MQTT on LoRaWAN", () => {
  const ROW = "mqtt-deadband: { delta: 1 °C }";

  it("fetches the commands that have waited, one after the other", () => {
    const set = [...LORAWAN, "nodes.count=1", "traffic.every=1 min", "reporting.silence=10 min"];
    const [{ commandLatencyS, commandDeliveryRatio }] = metricsOf(ROW, set);
    expect(commandDeliveryRatio).toBe(1);
    expect(commandLatencyS!.max).toBeLessThan(13 * 60);
  });

  it("drops the commands that exceed a device's queue, and names that cause", () => {
    const set = [...LORAWAN, "radio.queue=2", "nodes.count=1", "traffic.every=1 min", "reporting.silence=10 min"];
    const { protocols, diagnostics } = runDerived(withRows(ROW), set);
    const { facts, commands, commandLatencyS } = protocols["mqtt-deadband"].metrics;
    expect(facts["crowded-out"]).toBeGreaterThan(20);
    expect(Math.abs(commands! - facts["crowded-out"] - commandLatencyS!.count)).toBeLessThanOrEqual(2);
    expect(diagnostics.find(({ code }) => code === "low-pdr")?.values.cause).toBe("overflow");
  });

  it("keeps the commands that wait while a gateway is down", () => {
    const set = [...LORAWAN, "nodes.gateways=2", "traffic.from=gateway-2", "reporting.silence=15 min"];
    const [{ commandDeliveryRatio, facts }] = metricsOf(ROW, [
      ...set,
      "faults=[{ who: gateway-1, at: 50 min, for: 10 min }]",
    ]);
    expect([commandDeliveryRatio, facts["crowded-out"]]).toEqual([1, undefined]);
  });

  it.each([["traffic.from=node-1"], ["traffic.size=241 B"]])("refuses what it cannot carry: %s", (change) => {
    expect(() => metricsOf(ROW, [...LORAWAN, change])).toThrow("protocols.mqtt-deadband");
  });
});
