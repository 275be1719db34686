/** The parts that explain a pair's extra bytes. Each cause has a control, which removes it. */
import { describe, expect, it } from "vitest";
import { BYTE_PURPOSES } from "../../../src/run/base/metric-types.ts";
import { withComparison } from "../../../src/study/versus/versus.ts";
import { causeClause } from "../../../src/views/versus/cause-text.ts";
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
    const bytesAt = (traffic) => {
      const drawing = (currentA) => ({ days: 100 / currentA, footing: { currentsA: { traffic: currentA } } });
      return pairOf({ ...more, ...drawing(traffic) }, { ...LEAN, ...drawing(1) }).extraBytes;
    };
    expect([1.2, 0.8, 1].map((traffic) => bytesAt(traffic)?.side)).toEqual([1, undefined, undefined]);
  });

  it("are further messages or forwards where those, and not their size, make the difference", () => {
    const tenfold = sending({ payloads: 5000, headers: 5000 });
    const lean = { ...LEAN, transmissions: 10 };
    const flood = { ...tenfold, transmissions: 10, forwards: 90, footing: { routing: { broadcast: 1 } } };
    expect(pairOf({ ...tenfold, transmissions: 100 }, lean).extraBytes.parts).toEqual([
      { purpose: "messages", bytes: 9000 },
    ]);
    expect(pairOf(lean, flood).extraBytes.parts).toEqual([{ purpose: "flood", bytes: 9000 }]);
    expect(pairOf({ ...lean, routeHops: { mean: 10 } }, flood).extraBytes.parts[0].purpose).toBe("payloads");
  });

  it("are heartbeats where the further messages carry no new reading", () => {
    const purposeWith = (updates) =>
      pairOf(
        { ...LEAN, transmissions: 10, updates: 10 },
        { ...sending({ payloads: 5000, headers: 5000 }), transmissions: 100, updates },
      ).extraBytes.parts.map(({ purpose }) => purpose);
    expect([9, 50, 100].map(purposeWith)).toEqual([["heartbeats"], ["heartbeats", "messages"], ["messages"]]);
  });

  it("include the connections of plain MQTT's further messages only where its nodes connect for each", () => {
    const pairWith = (listening) => {
      const drawing = (traffic) => ({ days: 100 / traffic, footing: { listening, currentsA: { traffic } } });
      const plain = { ...sending({ payloads: 4500, connecting: 20_000 }), transmissions: 90, ...drawing(5) };
      return pairOf(plain, { ...LEAN, transmissions: 10, ...drawing(1) }, { kind: "mqtt" });
    };
    const [deep, light] = [{ "deep-sleep": 1 }, { "light-sleep": 1 }].map(pairWith);
    expect([deep.isByFilter, deep.extraBytes]).toEqual([true, undefined]);
    expect([light.isByFilter, light.extraBytes.parts[0].purpose]).toEqual([undefined, "connecting"]);
    expect([deep, light].map((pair) => /fewer messages/u.test(causeClause(pair, 0)))).toEqual([true, false]);
  });

  it("are absent with equal bytes, with an objection, for plain MQTT's further messages, and in older results", () => {
    const pairs = [
      pairOf({ ...LEAN, days: 50 }),
      pairOf({ ...HEAVY, pdr: 0.1 }),
      pairOf({ ...sending({ payloads: 9000 }), transmissions: 90 }, { ...LEAN, transmissions: 10 }, { kind: "mqtt" }),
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
    ["flood", [], FLOOD],
    ["copies", [FLOOD, "protocols.resonance.ttl=1"], "radio.listening=lpl"],
    ["beacons", [FLOOD], "protocols.resonance.phase={}"],
  ])("is %s only with the setting that produces them", (purpose, control, setting) => {
    expect(causesWith([...control, setting])[0]).toBe(purpose);
    expect(causesWith(control)[0]).not.toBe(purpose);
  });
});
