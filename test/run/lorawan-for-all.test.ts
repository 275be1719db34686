// Protocols that leave LoRaWAN's frames to the link layer get the same ADR and the same gateways as MQTT.
import { describe, expect, it } from "vitest";
import { runText } from "../support/scenarios.ts";

function run(
  protocols: string,
  { radio = "preset: DR5, adaptive: true", nodes = "", spacing = "50 m", more = "" } = {},
) {
  return runText(`
title: tags
duration: 12 h
warmup: 6 h
nodes: { count: 4, placement: { kind: grid, spacing: ${spacing} }, ${nodes} }
radio: { kind: lora, ${radio} }
sensor: { kind: vibration, every: 5 min }
encoder: { kind: level-hdc, dimensions: 32, range: [20 Hz, 80 Hz] }
protocols: { ${protocols} }
${more}
`);
}

const metricsOf = (kind: string, options?: Parameters<typeof run>[1]) =>
  run(`one: ${kind}`, options).protocols.one.metrics;
const moving = (speed: string) => `mobility: { kind: random-waypoint, speed: ${speed} }`;

describe.each(["mqtt", "send-all", "resonance", "mqtt-sn", "coap"])("%s on LoRaWAN", (kind) => {
  it("costs as much creeping as standing, and far less than at the slowest rate", () => {
    const [standing, creeping] = ["", moving("0.001 m/s")].map((nodes) => metricsOf(kind, { nodes }));
    expect(creeping.energyJ / standing.energyJ).toBeCloseTo(1, 1);
    expect(creeping.deliveryRatio).toBeCloseTo(standing.deliveryRatio!, 1);
    expect(metricsOf(kind, { radio: "preset: DR0" }).airtimeS).toBeGreaterThan(5 * creeping.airtimeS);
  });

  it.each(["windows", "always-on"])("survives the loss of either gateway, but not of both (%s)", (listening) => {
    const without = (who: string) =>
      metricsOf(kind, {
        radio: `preset: DR5, listening: ${listening}`,
        nodes: "gateways: 2",
        more: `faults: [{ who: ${who}, at: 1 h }]`,
      }).deliveryRatio ?? 0;
    expect(without("gateway-1")).toBeGreaterThan(0.95);
    expect(without("gateway-2")).toBeGreaterThan(0.95);
    expect(without("[gateway-1, gateway-2]")).toBe(0);
  });

  it("keeps its sessions while the best gateway changes", () => {
    const [one, four] = [1, 4].map((count) =>
      metricsOf(kind, { radio: "preset: DR5", nodes: `gateways: ${count}, ${moving("1 m/s")}` }),
    );
    expect(four.deliveryRatio).toBeGreaterThanOrEqual(one.deliveryRatio! - 0.01);
    expect(four.framesOnAir / one.framesOnAir).toBeCloseTo(1, 1);
  });
});

describe("the 200 ms in which a server collects an uplink's copies", () => {
  /** The usual latency less the mean airtime of a frame, which is an uplink's once the clients have connected. */
  function waitS(entry: string, radio: string, nodes = ""): number {
    const { latencyS, airtimeS, framesOnAir } = metricsOf(entry, { radio, nodes });
    return latencyS!.p50 - airtimeS / framesOnAir;
  }
  const ROWS = ["lorawan", "mqtt", "send-all", "resonance", "mqtt-sn", "coap"];

  it.each(ROWS)("delay %s once, in either class and with any number of gateways", (entry) => {
    expect(waitS(entry, "preset: DR5")).toBeCloseTo(0.2, 1);
    expect(waitS(entry, "preset: DR5, listening: always-on", "gateways: 2")).toBeCloseTo(0.2, 1);
  });

  it("delay a broadcast too", () => {
    expect(waitS("{ kind: send-all, route: flood }", "preset: DR5", "gateways: 2")).toBeCloseTo(0.2, 1);
  });

  it("do not delay a mesh, which has no server", () => {
    expect(waitS("send-all", "preset: ShortFast, access: aloha")).toBeCloseTo(0, 2);
  });
});

describe("the link layer's ADR", () => {
  it.each(["windows", "always-on"])("repeats uplinks on a lossy link as MQTT's does (%s)", (listening) => {
    const options = (isAdaptive: boolean) => ({
      radio: `preset: DR5, adaptive: ${isAdaptive}, listening: ${listening}`,
      more: "channel: { loss: 0.3 }",
    });
    const [mqtt, raw] = ["mqtt", "send-all"].map((kind) => metricsOf(kind, options(true)));
    expect(raw.deliveryRatio).toBeCloseTo(mqtt.deliveryRatio!, 1);
    expect(raw.facts.duplicate ?? 0).toBe(0);
    expect(metricsOf("send-all", options(false)).deliveryRatio).toBeLessThan(raw.deliveryRatio! - 0.1);
  });

  it("limits payloads by where devices go, not by whether they move", () => {
    const long = "{ kind: lorawan, payload: json }";
    expect(metricsOf(long, { nodes: moving("1 m/s") }).deliveryRatio).toBeGreaterThan(0.95);
    expect(() => metricsOf(long, { nodes: moving("1 m/s"), spacing: "20 km" })).toThrow(
      expect.objectContaining({ path: ["protocols", "one", "payload"] }),
    );
  });
});

describe("a LoRa radio without a preset", () => {
  it("is the same for a protocol's short and long form, whatever its name", () => {
    const digestOf = (entry: string) => run(`${entry}, send-all: {}`, { radio: "" }).protocols["send-all"].digest;
    expect(digestOf("a: lorawan")).toBe(digestOf("a: { kind: lorawan }"));
    expect(digestOf("mqtt: send-all")).toBe(digestOf("a: send-all"));
  });
});
