/** The modelling assumptions and warnings that a run reports for LoRa mesh protocols. "send-all" is raw UDP over 6LoWPAN. */
import { expect, it } from "vitest";
import { codesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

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
  expect(mesh).not.toMatch(/6LoWPAN|a flood|Routes/);
  const both = assumptionsOf("{ meshtastic: , send-all: }");
  expect(both).not.toMatch(inapplicable);
  expect(both).toContain("6LoWPAN");
});

it("warns if MeshCore's repeaters are chosen at random", () => {
  const diagnosticsOf = (settings: string) => runText(loraScenario(`{ meshcore: ${settings} }`)).diagnostics;
  expect(diagnosticsOf("")).toContainEqual(
    expect.objectContaining({ code: "random-repeaters", protocol: "meshcore", values: { share: 0.2 } }),
  );
  expect(codesOf(diagnosticsOf("{ repeaters: [node-1] }"))).not.toContain("random-repeaters");
});
