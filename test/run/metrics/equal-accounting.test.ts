// All protocols count updates, keep-alives and start-up traffic by the same rules, so that a quiet network favours none of them.
// The warm-up is the first part of a run, which is excluded from the metrics.
import { describe, expect, it } from "vitest";
import { findIneligibleArms } from "../../../src/study/conclusion/ranking.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { runText } from "../../support/scenarios.ts";

/** Four sensors whose readings never leave the deadband. */
const quiet = (protocols: string, radio = "ieee802154") => `title: quiet sensors
duration: 330 min
nodes: { count: 4, ${radio.includes("lora") ? "board: rak4631, " : ""}placement: { kind: grid, spacing: 10 m } }
radio: ${radio}
sensor: { kind: vibration, every: 60 s, probability: 0 % }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: sink
protocols: { ${protocols} }
`;
const MQTT = "mqtt-deadband: { delta: 30 Hz }";
const MQTT_SN = "mqtt-sn: { delta: 30 Hz, qos: 0 }";
const COAP = "coap: { delta: 30 Hz }";
const RESONANCE = "resonance: { threshold: 0.5 }";

describe("updates and keep-alives", () => {
  it.each([
    MQTT,
    "mqtt-sn: { delta: 30 Hz, qos: 1 }",
    "mqtt-sn: { delta: 30 Hz, qos: -1 }",
    COAP,
    "deadband: { delta: 30 Hz }",
    RESONANCE,
  ])("are one initial update per node, then one keep-alive per hour: %s", (protocol) => {
    const counts = (set: string[]) => Object.values(runText(quiet(protocol), set).protocols)[0].metrics;
    expect(counts(["duration=302 min"])).toMatchObject({ updates: 4, keepAlives: 4 * 5 });
    expect(counts(["warmup=150 min"])).toMatchObject({ updates: 0, keepAlives: 4 * 3 });
  });

  it("include MQTT-SN's pings at QoS 0, since no heartbeat is answered there", () => {
    const { metrics } = runText(quiet(MQTT_SN), ["warmup=150 min"]).protocols["mqtt-sn"];
    expect(metrics).toMatchObject({ updates: 0, keepAlives: 2 * 4 * 3 });
  });
});

describe("the start-up warning", () => {
  const isWarned = (text: string, ...set: string[]) =>
    runText(text, set).diagnostics!.some(({ code }) => code === "not-settled");

  it.each([
    ["TCP", quiet(MQTT), []],
    ["MQTT-SN registration", quiet(MQTT_SN), []],
    ["CoAP registration", quiet(COAP), []],
    ["DTLS", quiet("mqtt-sn: { delta: 30 Hz, qos: -1 }"), ["security=tls"]],
    ["a LoRaWAN join", quiet("lorawan: { delta: 30 Hz, joins: true }", "lora"), []],
  ])("covers %s, unless the warm-up does", (_, text, set) => {
    expect(isWarned(text, ...set, "duration=30 min")).toBe(true);
    expect(isWarned(text, ...set, "duration=30 min", "warmup=1 s")).toBe(true);
    expect(isWarned(text, ...set, "duration=30 min", "warmup=10 min")).toBe(false);
  });

  it("is absent without set-up, where steady traffic outweighs it, and for joins after a power cut", () => {
    expect(isWarned(quiet(RESONANCE), "duration=30 min")).toBe(false);
    expect(isWarned(quiet("mqtt: "), "duration=2 h")).toBe(false);
    expect(isWarned(`${quiet("lorawan: ", "lora")}faults: [{ who: all, at: 4 h, for: 5 min }]`, "warmup=3 h")).toBe(
      false,
    );
  });
});

describe("a protocol that sends nothing after the warm-up", () => {
  // The ranking reads a run as a study: one arm per protocol, whose `worlds` hold the metrics of each seed.
  const result = runText(quiet(`${MQTT}, ${RESONANCE}, send-all: `), [
    "duration=35 min",
    "warmup=5 min",
    "reporting.silence=off",
  ]);
  const [mqtt, resonance, sendAll] = runAsStudy(result).arms;
  /** The reasons for which protocols are excluded from the ranking, if MQTT's metrics are changed. */
  const failures = (changes: object) => {
    const changedMqtt = { ...mqtt, worlds: [{ ...mqtt.worlds[0]!, ...changes }] };
    return [...findIneligibleArms([changedMqtt, resonance, sendAll], undefined).values()];
  };

  it("meets the reliability target", () => {
    expect(mqtt.worlds[0]!.transmissions).toBe(0);
    expect(resonance.worlds[0]!.transmissions).toBe(0);
    expect(sendAll.worlds[0]!.transmissions).toBe(4 * 30);
    expect(failures({})).toEqual([]);
  });

  it("misses the target if it never delivered anything, dropped messages or missed an event", () => {
    expect(failures({ unknownShare: 1 })).toEqual(["silent"]);
    expect(failures({ expectedDeliveries: 3 })).toEqual(["silent"]);
    expect(failures({ events: 1, missedEvents: 1, settledEvents: 1, settledMissedEvents: 1 })).toEqual(["silent"]);
  });
});
