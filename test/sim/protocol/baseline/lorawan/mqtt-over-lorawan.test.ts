// On a LoRa radio, the MQTT protocols use LoRaWAN, and MQTT itself starts at the network server. Node 0 is the gateway.
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/baseline/lorawan/frame.ts";
import { MQTT_PROTOCOLS } from "../../../../../sim/protocol/baseline/mqtt/catalogue.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeNetwork } from "../../../../support/fake-network.ts";

const wired = { encoder: undefined, epochMs: 0, audience: "sink" } as const;
/** A symbol time marks the radio as LoRa. */
const onLora = { ...wired, symbolUs: 1024 };
const { mqtt, "mqtt-deadband": deadband } = MQTT_PROTOCOLS;

describe("MQTT on LoRa", () => {
  it("sends bare values over LoRaWAN, as confirmed uplinks with QoS 1", () => {
    for (const [qos, isConfirmed] of [
      [0, false],
      [1, true],
    ]) {
      const protocol = deadband.build(defaultsOf(deadband.parameters, { qos, delta: 5 }), onLora);
      const network = new FakeNetwork(protocol, [[1], [0]], (i) => ({ isGateway: i === 0 }));
      for (const value of [20, 24, 26]) {
        network.sample(1, value);
        network.settle();
      }
      const frames = network.hosts[1].sent.map(({ frame }) => decodeFrame(frame)!);
      // Two uplinks of one float32 each: 24 is within the deadband around 20.
      expect(frames.map(({ payload }) => payload.length)).toEqual([4, 4]);
      expect(frames).toMatchObject([{ isConfirmed }, { isConfirmed }]);
      expect(network.hosts[0].deliveries.map(({ value }) => value)).toEqual([20, 26]);
    }
  });

  it("has a note on the LoRaWAN mapping, and sends no pings", () => {
    const reportTimes = { apartUs: 0, silenceUs: 3_600_000_000 };
    const heartbeatsIn = (context) =>
      deadband.heartbeats(settings, { ...context, reportTimes }).map((one) => one.carriedBy);
    const settings = defaultsOf(deadband.parameters, { delta: 5 });
    expect(deadband.notes(settings, onLora)[0]).toContain("LoRaWAN");
    expect(heartbeatsIn(onLora)).toEqual(["messages"]);
    expect(deadband.notes(settings, wired).join()).not.toContain("LoRaWAN");
    expect(heartbeatsIn(wired)).toEqual(["messages", "connection"]);
  });

  it("has no last will", () => {
    const settings = defaultsOf(mqtt.parameters, { will: "sensors/{node}/status" });
    expect(() => mqtt.build(settings, onLora)).toThrow(
      expect.objectContaining({ name: "ProtocolSettingError", path: ["will"] }),
    );
    expect(() => mqtt.build(settings, wired)).not.toThrow();
  });
});
