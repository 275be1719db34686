// On a LoRa radio with a mesh preset, client-server protocols such as MQTT still run over LoRaWAN, while the others (here send-all,
// which sends every reading) use the mesh. A digest is a hash of all events of a run.
import { describe, expect, it } from "vitest";
import { textsOf, valuesOf } from "../support/diagnostics.ts";
import { runText } from "../support/scenarios.ts";
import { setupErrorOf } from "./setup-errors.ts";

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

describe("LoRaWAN compared with a LoRa mesh", () => {
  it("carries MQTT while other protocols use the mesh, with a warning about the difference", () => {
    const { protocols, diagnostics } = runText(scenario(MESH, "{ mqtt: {}, send-all: {} }"));
    const { mqtt, "send-all": sendAll } = protocols;
    expect(mqtt.metrics.deliveryRatio).toBeGreaterThan(0.98);
    expect(mqtt.metrics.bytesByLayer.application).toBe(4 * mqtt.metrics.transmissions);
    // In addition to the uplinks, the network server sends at least one downlink to each node.
    expect(mqtt.metrics.framesOnAir - mqtt.metrics.transmissions).toBeGreaterThanOrEqual(10);
    expect(sendAll.metrics.energyJ).toBeGreaterThan(20 * mqtt.metrics.energyJ);
    expect(diagnostics.filter(({ code }) => code === "mixed-networks")).toMatchObject([{ protocol: "mqtt" }]);
    expect(mqtt.notes.join()).toContain("spreading factor 7");
    expect(sendAll.notes.join()).not.toContain("spreading factor");
  });

  it("does not carry MeshCore, which has its own channel access", () => {
    const { protocols, diagnostics } = runText(scenario(MESH, "{ meshcore: {}, send-all: {} }"));
    expect(valuesOf(diagnostics, "mixed-networks")).toBeUndefined();
    expect(protocols.meshcore.notes.join()).toContain("radio.access");
  });

  it("uses its own encryption regardless of the scenario's security setting", () => {
    const [plain, sealed] = ["none", "tls"].map(
      (security) => runText(`${scenario(MESH, "{ mqtt: {}, send-all: {} }")}security: ${security}\n`).protocols,
    );
    expect(sealed.mqtt.digest).toBe(plain.mqtt.digest);
    expect(sealed["send-all"].digest).not.toBe(plain["send-all"].digest);
  });

  it("carries all protocols if the preset is a LoRaWAN data rate", () => {
    const { protocols, diagnostics } = runText(scenario("{ kind: lora, preset: DR5 }", "{ mqtt: {}, send-all: {} }"));
    const [mqtt, sendAll] = [protocols.mqtt.metrics.energyJ, protocols["send-all"].metrics.energyJ];
    expect(sendAll / mqtt).toBeGreaterThan(1);
    expect(sendAll / mqtt).toBeLessThan(2);
    expect(valuesOf(diagnostics, "mixed-networks")).toBeUndefined();
  });

  it("drops ACKs at the duty-cycle limit if every uplink is confirmed, with a warning", () => {
    const busy = scenario(
      "{ kind: lora, preset: DR5 }",
      "{ plain: { kind: mqtt }, confirmed: { kind: mqtt, qos: 1 } }",
    );
    const { protocols, diagnostics } = runText(busy.replace("count: 10", "count: 100"));
    const warnings = textsOf({ diagnostics });
    const { plain, confirmed } = protocols;
    expect(plain.metrics.losses["duty-cycle"] ?? 0).toBe(0);
    expect(confirmed.metrics.losses["duty-cycle"]).toBeGreaterThan(500);
    expect(warnings.filter((warning) => warning.includes("duty-cycle limit"))).toEqual([
      expect.stringContaining("confirmed: "),
    ]);
  });

  it("is rejected on a radio other than LoRa", () => {
    const text = scenario("ieee802154", "{ lorawan: {} }").replace("rak4631", "nrf52840");
    expect(() => runText(text)).toThrow(expect.objectContaining({ expected: expect.stringMatching(/lora.*LoRaWAN/) }));
  });

  it("rejects a payload too long for the slowest device, and suggests one that fits", () => {
    const wide = (payload: string) => scenario("lora", `{ lorawan: { payload: ${payload} } }`, "1770 m");
    expect(setupErrorOf(() => runText(wide("json")))).toMatchObject({
      found: expect.stringMatching(/\d+ bytes.* 51 /),
      hint: expect.stringContaining("payload: float"),
    });
    expect(runText(wide("float")).protocols.lorawan.metrics.deliveryRatio).toBeGreaterThan(0.9);
    expect(
      runText(scenario("lora", "{ lorawan: { payload: json } }")).protocols.lorawan.metrics.deliveryRatio,
    ).toBeGreaterThan(0.99);
  });
});
