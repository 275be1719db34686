/** What results say of LoRa radios, and that short forms mean the same as long ones. */
import { expect, it } from "vitest";
import { runText, scenarioOf } from "../support/scenarios.ts";

const FIELD = (radio: string, protocols: string) => `title: field
duration: 10 min
nodes: { count: 3, board: rak4631, gateways: 1, placement: { kind: line, spacing: 200 m } }
radio: ${radio}
sensor: { kind: vibration, every: 5 min }
encoder: { kind: level-hdc, dimensions: 384, range: [0 Hz, 100 Hz] }
protocols: ${protocols}
`;

it("a radio's bare name has the path loss of its own frequency", () => {
  const lossOf = (radio: string) => scenarioOf(FIELD(radio, "{ send-all: }"), []).settings.channel?.pathLoss;
  expect(lossOf("lora")).toMatchObject({ referenceLoss: 31.23 });
  expect(lossOf("lora")).toEqual(lossOf("{ kind: lora }"));
  expect(lossOf("ieee802154")).toMatchObject({ referenceLoss: 40.05 });
});

it("nothing is said of TCP, keep-alives or sleeping neighbours, which LoRa does not have", () => {
  const said = (protocols: string) => runText(FIELD("lora", protocols)).assumptions.join("\n");
  const strange = /TCP|segmentSize|clockDrift|keepAlive/;
  expect(said("{ mqtt: }")).not.toMatch(strange);
  const mesh = said("{ meshtastic: }");
  expect(mesh).not.toMatch(strange);
  expect(mesh).not.toMatch(/6LoWPAN|In a flood every node|Routes to and from/);
  const both = said("{ meshtastic: , send-all: }");
  expect(both).not.toMatch(strange);
  expect(both).toMatch(/Datagrams travel in 6LoWPAN packets/);
});

it("warns where chance places MeshCore's repeaters", () => {
  const warned = (settings: string) => runText(FIELD("lora", `{ meshcore: ${settings} }`)).warnings.join();
  expect(warned("")).toContain("meshcore: 20 % of the nodes, chosen at random, are repeaters");
  expect(warned("{ repeaters: [node-1] }")).not.toContain("chosen at random");
});

it("warns that CoAP's timeouts do not suit nodes that hear a gateway only after sending", () => {
  const warned = (radio: string) => runText(FIELD(radio, "{ coap: }")).warnings.join();
  expect(warned("{ kind: lora, preset: DR5 }")).toContain("coap: the gateway's requests are queued");
  expect(warned("{ kind: lora, preset: DR5, listening: always-on }")).not.toContain("requests wait");
  expect(warned("lora")).not.toContain("requests wait");
});
