/** Assumptions and warnings reported for LoRa radios, and the short form of the radio setting. */
import { expect, it } from "vitest";
import { valuesOf } from "../support/diagnostics.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

const FIELD = (radio: string, protocols: string) => `title: field
duration: 10 min
nodes: { count: 3, board: rak4631, gateways: 1, placement: { kind: line, spacing: 200 m } }
radio: ${radio}
sensor: { kind: vibration, every: 5 min }
encoder: { kind: level-hdc, dimensions: 384, range: [0 Hz, 100 Hz] }
protocols: ${protocols}
`;

it("the short form of a radio gets the reference path loss of its frequency", () => {
  const lossOf = (radio: string) => scenarioOf(FIELD(radio, "{ send-all: }"), []).settings.channel?.pathLoss;
  expect(lossOf("lora")).toMatchObject({ referenceLoss: 31.23 });
  expect(lossOf("lora")).toEqual(lossOf("{ kind: lora }"));
  expect(lossOf("ieee802154")).toMatchObject({ referenceLoss: 40.05 });
});

it("the assumptions for LoRa omit TCP, keep-alives and clock drift, which do not apply", () => {
  const assumptionsOf = (protocols: string) => runText(FIELD("lora", protocols)).assumptions.join("\n");
  const inapplicable = /TCP|segmentSize|clockDrift|keepAlive/;
  expect(assumptionsOf("{ mqtt: }")).not.toMatch(inapplicable);
});

it("warns that CoAP's timeouts do not suit nodes that receive only after an uplink", () => {
  const warningOn = (radio: string) => valuesOf(runText(FIELD(radio, "{ coap: }")).diagnostics, "queued-requests");
  expect(warningOn("{ kind: lora, preset: DR5 }")).toBeDefined();
  expect(warningOn("{ kind: lora, preset: DR5, listening: always-on }")).toBeUndefined();
  expect(warningOn("lora")).toBeUndefined();
});
