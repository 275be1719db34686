import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

/** The content of links.txt: two nodes and their SNR per line. */
const LINKS = "tower hill -5 dB\nhill church -6 dB\nchurch school -7 dB\n";
const SCENARIO = `
title: names
duration: 1 min
nodes: { board: rak4631 }
topology: { kind: file, path: links.txt, gatewayNodes: [tower] }
radio: lora
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: { meshcore: { repeaters: [tower] } }
`;

describe("MeshCore's list of repeaters", () => {
  it("may name a gateway", () => {
    expect(() => build(scenarioOf(SCENARIO), () => LINKS)).not.toThrow();
  });
});
