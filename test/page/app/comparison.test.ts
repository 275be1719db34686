import { expect, it } from "vitest";
import { alignColumns } from "../../../src/page/app/advice-session.ts";

const BEFORE = [
  ["so far", "MQTT", "CoAP", "Resonance"],
  ["lasts", "3 years", "4 years", "5 years"],
];
const NOW = [
  ["best first", "Resonance", "MQTT-SN", "MQTT"],
  ["lasts", "6 years", "4.5 years", "3 years"],
];

it("leaves columns where they were while they are read, each with its own figures", () => {
  expect(alignColumns(NOW, BEFORE)).toEqual([
    ["best first", "MQTT", "Resonance", "MQTT-SN"],
    ["lasts", "3 years", "6 years", "4.5 years"],
  ]);
  expect(alignColumns(NOW, undefined)).toEqual(NOW);
});
