/** The parts that explain a pair's extra bytes. Each cause has a control, which removes it. */
import { describe, expect, it } from "vitest";
import { BYTE_PURPOSES } from "../../../src/run/base/metric-types.ts";
import { withComparison } from "../../../src/study/versus/versus.ts";
import { extraBytesText } from "../../../src/views/versus/extra-bytes-text.ts";
import { runText } from "../../support/scenarios.ts";
import { arm, compare } from "./made-arms.ts";

const sending = (parts) => ({
  bytesOnAir: Object.values(parts).reduce((a, b) => a + b),
  bytesByPurpose: { ...Object.fromEntries(BYTE_PURPOSES.map((purpose) => [purpose, 0])), ...parts },
});
const LEAN = sending({ payloads: 500, headers: 500 });
const HEAVY = sending({ payloads: 400, headers: 600, pings: 2000, connecting: 900 });
const FILTERED = { kind: "mqtt-deadband", filter: { path: "delta", value: 1 } };
const pairOf = (mqtt, resonance = LEAN, more = FILTERED) =>
  compare([arm("mqtt", mqtt, more), arm("resonance", resonance)]).pairs[0];

describe("the extra bytes of made-up arms", () => {
  it("are the largest increases that cover three quarters", () => {
    const parts = [
      { purpose: "pings", bytes: 2000 },
      { purpose: "connecting", bytes: 900 },
    ];
    expect(pairOf(HEAVY).extraBytes).toEqual({ side: 1, parts });
    expect(pairOf(LEAN, HEAVY).extraBytes).toEqual({ side: 0, parts });
  });

  it("explain a shorter life only of the side that has them", () => {
    const more = sending({ payloads: 800, headers: 500 });
    expect(pairOf({ ...more, days: 80 }).extraBytes).toMatchObject({ side: 1 });
    expect(pairOf({ ...more, days: 120 }).extraBytes).toBeUndefined();
    expect(pairOf(more).extraBytes).toBeUndefined();
  });

  it("are absent with equal bytes, with an objection, against plain MQTT, and in older results", () => {
    const pairs = [
      pairOf({ ...LEAN, days: 50 }),
      pairOf({ ...HEAVY, pdr: 0.1 }),
      pairOf(HEAVY, LEAN, { kind: "mqtt" }),
      pairOf({ bytesOnAir: 9000 }),
    ];
    for (const pair of pairs) expect(pair.extraBytes).toBeUndefined();
  });

  it("are worded with the side that has them, and alone also with the other", () => {
    const namesIn = (text) => text.match(/Lead|Rival/gu);
    expect(namesIn(extraBytesText(pairOf(HEAVY), ["Lead", "Rival"]))).toEqual(["Rival"]);
    expect(namesIn(extraBytesText(pairOf(HEAVY), ["Lead", "Rival"], true))).toEqual(["Rival", "Lead"]);
  });
});

describe("a simulated cause", () => {
  const SITE = `duration: 2 h
warmup: 10 min
nodes: { count: 6, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: episodes, every: 1 min, baseline: 5 °C, noise: 0.2 °C, episode: { every: 1 h, lasts: 10 min, magnitude: [3 °C, 8 °C] } }
encoder: { kind: level-hdc, range: [0 °C, 30 °C], dimensions: 96 }
protocols:
  mqtt-sn: { qos: 0, delta: 1 °C, keepAlive: 12 h }
  resonance: { threshold: 0.033 }
`;
  const causesWith = (set: readonly string[]) =>
    withComparison(runText(SITE, set)).versus!.pairs[0].extraBytes?.parts.map(({ purpose }) => purpose) ?? [];
  const FLOOD = "protocols.resonance.route=flood";

  it.each([
    ["pings", [], "protocols.mqtt-sn.keepAlive=1 min"],
    ["payloads", ["protocols.resonance.vector=binary"], "encoder.dimensions=4096"],
    ["copies", [FLOOD], "radio.listening=lpl"],
    ["beacons", [FLOOD], "protocols.resonance.phase={}"],
  ])("is %s only with the setting that produces them", (purpose, control, setting) => {
    expect(causesWith([...control, setting])[0]).toBe(purpose);
    expect(causesWith(control)[0]).not.toBe(purpose);
  });
});
