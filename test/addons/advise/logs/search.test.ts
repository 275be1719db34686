/** Narrowing the search for the best protocol, on made-up results. An arm is one protocol; its `world` gives the results of a seed. */
import { expect, it } from "vitest";
import { findUnbeatable, pickContenders } from "../../../../src/addons/advise/logs/search.ts";
import { type MadeArm, studyOf } from "../../../study/conclusion/made-study.ts";
import { questionFor } from "./fixtures.ts";

const lasting = (protocol: string, years: number): MadeArm => ({
  protocol,
  energyJ: 1,
  world: () => ({ lifeDays: { firstDead: years * 365, median: years * 365, atShelfLife: false } }),
});

it("always keeps MQTT, MQTT with a deadband and Resonance in the search, plus the two longest-lived others", () => {
  const years = { mqtt: 1, "mqtt-deadband": 2, "mqtt-sn": 6, coap: 3, deadband: 5, prediction: 7, resonance: 4 };
  const arms = Object.entries(years).map(([protocol, years]) => lasting(protocol, years));
  const { arms: afterOneSeed } = studyOf(arms, 1);
  const kept = pickContenders(afterOneSeed, questionFor(Object.keys(years)));
  expect(kept.map(({ protocol }) => protocol)).toEqual(["mqtt", "mqtt-deadband", "mqtt-sn", "prediction", "resonance"]);
});

it("finds MQTT unbeatable if it reaches the lifetime cap of 10 years", () => {
  const protocols = ["mqtt", "resonance"];
  const seeds = 4;
  const unbeatableIfBothLast = (years: number) => {
    const arms = protocols.map((name) => lasting(name, years));
    return findUnbeatable(studyOf(arms, seeds).arms, questionFor(protocols));
  };
  expect(unbeatableIfBothLast(10)?.protocol).toBe("mqtt");
  expect(unbeatableIfBothLast(9)).toBeUndefined();
});
