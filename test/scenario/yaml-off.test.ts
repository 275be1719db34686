import { expect, it } from "vitest";
import { parseScenario } from "../../src/loader/load.ts";

function settingsWith(word: string) {
  const text = `title: Off
duration: 1 h
nodes: { count: 3, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: wifi, sleep: ${word} }
sensor: { kind: vibration }
protocols: { mqtt-sn: { batch: ${word} } }`;
  const loaded = parseScenario(text, { file: "off.yaml" });
  return loaded.ok ? loaded.scenario.settings : undefined;
}

it("reads false as off, since YAML 1.1 turns one into the other", () => {
  expect(settingsWith("off")).toBeDefined();
  expect(settingsWith("false")).toEqual(settingsWith("off"));
  expect(settingsWith("true")).toBeUndefined();
});
