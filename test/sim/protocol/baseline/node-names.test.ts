/** Node names with characters that MQTT topics or CoAP URIs reserve. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeMessage, encodeMessage } from "../../../../sim/protocol/baseline/coap/message.ts";
import { buildRegistration, readEndpointName } from "../../../../sim/protocol/baseline/coap/resource-directory.ts";
import { isTopicName, TopicTemplate, topicMatches } from "../../../../sim/protocol/baseline/mqtt/topic.ts";
import { run } from "../../../../src/run/run.ts";
import { scenarioOf } from "../../../support/scenarios.ts";

const unit = fc.oneof(
  fc.constantFrom(..."#+/%$ &=?\0\uffff", "%23", "%2F", "%zz"),
  fc.string({ unit: "binary", minLength: 1, maxLength: 1 }),
);
const anyName = fc.string({ unit, minLength: 1 });
const templateOf = (text: string) => TopicTemplate.parse(text) as TopicTemplate;

describe("a node's name", () => {
  it("forms one topic level that matches the subscription, and can be read back", async () => {
    await fc.assert(
      fc.property(anyName, fc.constantFrom("{node}", "sensors/{node}", "{node}/status", "a/{node}/b"), (name, text) => {
        const template = templateOf(text);
        const topic = template.topicFor(name);
        expect(isTopicName(topic)).toBe(true);
        expect(topicMatches(template.filter, topic)).toBe(true);
        expect(template.parseSender(topic)).toBe(name);
      }),
      { numRuns: 2000 },
    );
  });

  it("keeps its bytes in a topic unless it holds reserved characters", () => {
    const topics = ["node-1", "Kühlraum 2", "a$", "$a", "Pump #1"].map((name) => templateOf("{node}").topicFor(name));
    expect(topics).toEqual(["node-1", "Kühlraum 2", "a$", "%24a", "Pump %231"]);
  });

  it("is read literally from another client's topic that is not escaped", () => {
    for (const level of ["50%", "a%20b", "%ff", "Hall/East"])
      expect(templateOf("s/{node}").parseSender(`s/${level}`)).toBe(level);
  });

  it("survives a CoAP registration", async () => {
    await fc.assert(
      fc.property(anyName, (name) => {
        const datagram = encodeMessage(buildRegistration(1, name, "reading"));
        expect(readEndpointName(decodeMessage(datagram)!)).toBe(name);
      }),
    );
  });

  const NAMES = ["Pump #1", "Pump %231", "Fan A+B", "Hall/East", "$SYS", "Kühlraum 温度"];
  const POSITIONS = `name,x,y\ngateway,0,0\n${NAMES.map((name, i) => `${name},${i + 1},5`).join("\n")}\n`;

  it.each([
    ["sink", "radio: ieee802154", "mqtt: , coap: { payload: binary }, mqtt-sn: { qos: -1, payload: binary }"],
    [
      "all",
      "radio: { kind: ieee802154, listening: always-on }",
      "mqtt: { topic: '{node}', will: '{node}/up', payload: compact }, mqtt-sn: { qos: 1, payload: binary }",
    ],
    ["sink", "radio: { kind: lora, preset: DR5 }", "mqtt: "],
  ])("does not affect delivery (audience: %s, %s)", (audience, radio, protocols) => {
    const scenario = scenarioOf(`title: names
duration: 20 min
warmup: 3 min
nodes: { ${radio.includes("lora") ? "board: rak4631, " : ""}placement: { kind: file, path: places.csv, gatewayNodes: [gateway] } }
${radio}
audience: ${audience}
sensor: { kind: vibration, every: 2 min }
protocols: { ${protocols} }`);
    // `unknownShare` is the share of time in which a subscriber has no value of a node.
    for (const { metrics } of Object.values(run(scenario, () => POSITIONS).result.protocols))
      expect(metrics).toMatchObject({ settledDeliveryRatio: 1, unknownShare: 0 });
  });
});
