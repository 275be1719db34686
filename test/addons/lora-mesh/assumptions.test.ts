/** The modelling assumptions and warnings that a run reports for LoRa mesh protocols. "send-all" is raw UDP over 6LoWPAN. */
import { expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";
import { messages } from "../../wording/run.ts";

const loraScenario = (protocols: string) => `title: field
duration: 10 min
nodes: { count: 3, board: rak4631, gateways: 1, placement: { kind: line, spacing: 200 m } }
radio: lora
sensor: { kind: vibration, every: 5 min }
encoder: { kind: level-hdc, dimensions: 384, range: [0 Hz, 100 Hz] }
protocols: ${protocols}
`;

it("the assumptions for Meshtastic also omit 6LoWPAN, flooding and routes, unless another protocol uses them", () => {
  const assumptionsOf = (protocols: string) => runText(loraScenario(protocols)).assumptions.join("\n");
  const inapplicable = /TCP|segmentSize|clockDrift|keepAlive/;
  const mesh = assumptionsOf("{ meshtastic: }");
  expect(mesh).not.toMatch(inapplicable);
  for (const code of ["sixLowpan", "floodRelaying", "routes"] as const)
    expect(messages.find(mesh, code)).toBeUndefined();
  const both = assumptionsOf("{ meshtastic: , send-all: }");
  expect(both).not.toMatch(inapplicable);
  expect(messages.find(both, "sixLowpan")).toBeDefined();
});

it("warns if MeshCore's repeaters are chosen at random", () => {
  const warningsOf = (settings: string) => runText(loraScenario(`{ meshcore: ${settings} }`)).warnings;
  expect(messages.find(warningsOf(""), "randomRepeaters")).toMatchObject({ protocol: "meshcore", percent: "20" });
  expect(messages.find(warningsOf("{ repeaters: [node-1] }"), "randomRepeaters")).toBeUndefined();
});
