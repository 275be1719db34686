import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const LINKS = "tower hill -5 dB\nhill church -6 dB\nchurch school -7 dB\n";

function built({ topology = "", audience = "sink", protocols = "{ send-all: }" }) {
  const scenario = scenarioOf(`
title: names
duration: 1 min
nodes: { board: rak4631 }
topology: { kind: file, path: links.txt${topology} }
radio: lora
sensor: { kind: vibration, every: 10 s }
audience: ${audience}
protocols: ${protocols}
`);
  return build(scenario, () => LINKS);
}

describe("a node name in a setting", () => {
  it("may be a gateway's", () => {
    const settings = { topology: ", gatewayNodes: [tower]", protocols: "{ meshcore: { repeaters: [tower] } }" };
    expect(() => built(settings)).not.toThrow();
  });
});
