import { describe, expect, it } from "vitest";
import { parseScenario } from "../../src/loader/load.ts";

const SCENE = `
title: Keys in the wrong place
duration: 1 h
nodes: { count: 3 }
topology: line
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { mqtt: , resonance: { threshold: 0.35 } }
`;

// One entry per problem with this override: [undefined] is a problem without a hint, and [] means that the scenario is valid.
function hintsWith(set: string) {
  const loaded = parseScenario(SCENE, { file: "test.yaml", set: [set] });
  return loaded.ok ? [] : loaded.problems.map(({ hint }) => hint);
}

describe("an unknown key that belongs elsewhere", () => {
  it("gets a hint that names the top level, its group, or the protocols that have it", () => {
    expect(hintsWith("protocols.mqtt.security=tls")).toEqual([expect.stringMatching(/security.*top level/)]);
    expect(hintsWith("board=telosb")).toEqual([expect.stringContaining("nodes.board")]);
    expect(hintsWith("protocols.resonance.batch=5 min")).toEqual([expect.stringMatching(/batch.*mqtt, /)]);
  });

  it.each(["deadband", "delta", "threshold"])("is sent only to settings that filter, if it is named %s", (name) => {
    const placesOf = (path: string) => hintsWith(`${path}=5 Hz`)[0]?.match(/\b[\w-]+(?:\.[\w-]+)+/gu) ?? [];
    expect(placesOf(`sensor.${name}`)).toEqual(["protocols.resonance.threshold"]);
    // Plain MQTT has no filter, and no setting elsewhere gives it one.
    expect(placesOf(`protocols.mqtt.${name}`)).toEqual([]);
    expect(hintsWith(`protocols.mqtt.${name}=5 Hz`)).toEqual([expect.stringContaining("mqtt-deadband")]);
    if (name !== "threshold")
      expect(placesOf(`protocols.resonance.${name}`)).toEqual(["protocols.resonance.threshold"]);
  });

  it.each(["encoder", "protocols.resonance.encoder"])("includes a deadband under %s, unless it is stored", (owner) => {
    const set = `${owner}={ kind: level-hdc, range: [20 Hz, 80 Hz], deadband: 5 Hz }`;
    expect(hintsWith(set)).toEqual([expect.stringContaining("protocols.resonance.threshold")]);
    expect(parseScenario(SCENE, { file: "test.yaml", set: [set, "resolved=true"] }).ok).toBe(true);
  });

  it.each(["gossip", "vFrames", "phaseLocking"])("gets the setting that switches on the part %s", (part) => {
    const [, key, value] = /^write (\w+): ([^;]+);/u.exec(hintsWith(`protocols.resonance.${part}=true`)[0]);
    expect(hintsWith(`protocols.resonance.${key}=${value}`)).toEqual([]);
  });

  it("is not sent to the sensor's period if it is an interval of the radio", () => {
    expect(hintsWith("interval=1 s")).toEqual([expect.stringContaining("sensor.every")]);
    expect(hintsWith("radio={ kind: ieee802154, listening: { kind: tsch, interval: 1 s } }")).toEqual([undefined]);
  });

  it.each([
    ["node: node-1, for: 1 min", "who"],
    ["who: [node-1], duration: 1 min", "for"],
  ])("gets its own section's word for the same thing first: %s", (keys, word) => {
    expect(hintsWith(`faults=[{ kind: down, at: 1 min, ${keys} }]`)).toContainEqual(
      expect.stringMatching(`^did you mean ${word}\\?`),
    );
  });

  it("gets no hint if no section has it", () => {
    expect(hintsWith("protocols.mqtt.xylophone=1")).toEqual([undefined]);
    expect(hintsWith("protocols.mqtt.qos=1")).toEqual([]);
  });

  it("gets no top-level hint if it repeats the name of its own section", () => {
    expect(hintsWith("nodes.nodes=3")).toEqual([undefined]);
    expect(hintsWith("nodes.sensor=3")).toEqual([expect.stringMatching(/sensor.*top level/)]);
  });
});

it("a bare number for the battery is a capacity without its unit", () => {
  const { problems } = parseScenario(`${SCENE}battery: 1000`, { file: "test.yaml" });
  expect(problems).toMatchObject([{ path: "battery", expected: expect.stringContaining("mAh") }]);
});
