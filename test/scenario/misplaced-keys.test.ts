import { describe, expect, it } from "vitest";
import { parseScenario } from "../../src/scenario/load.ts";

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

  it("gets no hint if no section has it", () => {
    expect(hintsWith("protocols.mqtt.xylophone=1")).toEqual([undefined]);
    expect(hintsWith("protocols.mqtt.qos=1")).toEqual([]);
  });

  it("gets no top-level hint if it repeats the name of its own section", () => {
    expect(hintsWith("nodes.nodes=3")).toEqual([undefined]);
    expect(hintsWith("nodes.sensor=3")).toEqual([expect.stringMatching(/sensor.*top level/)]);
  });
});
