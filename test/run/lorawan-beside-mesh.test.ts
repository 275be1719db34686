import { describe, expect, it } from "vitest";
import { runText } from "../support/scenarios.ts";

/** Ten nodes around a gateway, on LoRa. */
const scenario = (radio: string, protocols: string, spacing = "25 m") => `
title: a yard
duration: 1 h
nodes: { count: 10, board: rak4631, placement: { kind: grid, spacing: ${spacing} } }
radio: ${radio}
channel: { pathLoss: { kind: log-distance, exponent: 3 } }
sensor: { kind: vibration, every: 60 s }
audience: { who: sink, tolerance: 1 Hz }
protocols: ${protocols}
`;

const MESH = "{ kind: lora, preset: LongFast }";

describe("LoRaWAN beside a mesh", () => {
  it("is where MQTT runs, and the others are told apart", () => {
    const { protocols, warnings } = runText(scenario(MESH, "{ mqtt: {}, send-all: {} }"));
    const { mqtt, "send-all": sendAll } = protocols;
    expect(mqtt.metrics.deliveryRatio).toBeGreaterThan(0.98);
    expect(mqtt.metrics.bytesByLayer.application).toBe(4 * mqtt.metrics.transmissions);
    // Beside messages, the network server's word to each node.
    expect(mqtt.metrics.framesOnAir - mqtt.metrics.transmissions).toBeGreaterThanOrEqual(10);
    expect(sendAll.metrics.energyJ).toBeGreaterThan(20 * mqtt.metrics.energyJ);
    expect(warnings.join()).toContain("LoRaWAN devices sleep (mqtt), while mesh nodes always listen");
    expect(mqtt.notes.join()).toContain("spreading factor 7");
    expect(sendAll.notes.join()).not.toContain("spreading factor");
  });

  it("is not where MeshCore runs, whose nodes get at the channel in their own way", () => {
    const { protocols, warnings } = runText(scenario(MESH, "{ meshcore: {}, send-all: {} }"));
    expect(warnings.join()).not.toContain("LoRaWAN");
    expect(protocols.meshcore.notes.join()).toContain("only while receiving a frame");
  });

  it("encrypts by itself, whatever the scenario asks of others", () => {
    const [plain, sealed] = ["none", "tls"].map(
      (security) => runText(`${scenario(MESH, "{ mqtt: {}, send-all: {} }")}security: ${security}\n`).protocols,
    );
    expect(sealed.mqtt.digest).toBe(plain.mqtt.digest);
    expect(sealed["send-all"].digest).not.toBe(plain["send-all"].digest);
  });

  it("is the only network where a data rate of LoRaWAN is chosen", () => {
    const { protocols, warnings } = runText(scenario("{ kind: lora, preset: DR5 }", "{ mqtt: {}, send-all: {} }"));
    const [mqtt, sendAll] = [protocols.mqtt.metrics.energyJ, protocols["send-all"].metrics.energyJ];
    expect(sendAll / mqtt).toBeGreaterThan(1);
    expect(sendAll / mqtt).toBeLessThan(2);
    expect(warnings.join()).not.toContain("always listen");
  });

  it("leaves acknowledgements unsent where every message asks for one, and says why", () => {
    const busy = scenario(
      "{ kind: lora, preset: DR5 }",
      "{ plain: { kind: mqtt }, confirmed: { kind: mqtt, qos: 1 } }",
    );
    const { protocols, warnings } = runText(busy.replace("count: 10", "count: 100"));
    const { plain, confirmed } = protocols;
    expect(plain.metrics.losses["duty-cycle"] ?? 0).toBe(0);
    expect(confirmed.metrics.losses["duty-cycle"]).toBeGreaterThan(500);
    expect(warnings.filter((warning) => warning.includes("duty-cycle limit"))).toEqual([
      expect.stringContaining("confirmed: "),
    ]);
  });

  it("is refused where radios are no LoRa", () => {
    const text = scenario("ieee802154", "{ lorawan: {} }").replace("rak4631", "nrf52840");
    expect(() => runText(text)).toThrow("lora, which LoRaWAN is for");
  });

  it("refuses what no frame of the slowest device holds, and says what does", () => {
    const wide = (payload: string) => scenario("lora", `{ lorawan: { payload: ${payload} } }`, "1770 m");
    expect(() => runText(wide("json"))).toThrow(/takes \d+ bytes, and LoRaWAN allows 51 .*|payload: float/);
    expect(runText(wide("float")).protocols.lorawan.metrics.deliveryRatio).toBeGreaterThan(0.9);
    expect(
      runText(scenario("lora", "{ lorawan: { payload: json } }")).protocols.lorawan.metrics.deliveryRatio,
    ).toBeGreaterThan(0.99);
  });
});
