import { describe, expect, it } from "vitest";
import { mqtt } from "../../../../../sim/protocol/baseline/mqtt/catalogue.ts";
import { DestinationTopics } from "../../../../../sim/protocol/baseline/mqtt/destination-topics.ts";
import { World } from "../../../../../sim/world.ts";
import { build } from "../../../../../src/run/setup/build.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";
import { ADDRESSED, context, DEFAULTS, Network } from "./support.ts";

const GRID = `title: More nodes than one byte can address
duration: 2 min
nodes: { count: 260 }
topology: grid
traffic: { kind: periodic, every: 30 s, size: 12 B, from: [node-2, node-260], to: node-1 }
`;

it.each(["mqtt", "mqtt-sn"])("%s delivers a message under its sender's name, even above address 255", (kind) => {
  const { world, protocols } = build(scenarioOf(`${GRID}protocols: [${kind}]\n`), () => "");
  const origins = new Set<string>();
  new World(world, protocols[0].protocol, [{ delivered: (_node, origin) => origins.add(origin) }]).run();
  expect(origins).toEqual(new Set(["node-2", "node-260"]));
});

describe("a message with a destination", () => {
  const topics = DestinationTopics.of({ ...context(), addressed: ADDRESSED }, {});
  const payload = topics.encode(1, { origin: "a", timestampMs: 5, value: 8 });

  it("starts with its sender's address in two bytes", () => {
    expect([...payload]).toEqual([0, 1, 0, 0, 0, 0, 0, 5, 0xff, 0xff]);
    expect(topics.decode(payload)).toEqual([{ origin: "a", timestampMs: 5, value: 8 }]);
  });

  it.each([
    { topic: "to/gateway", deliveredAt: ["gateway"], gatewayNotes: [] },
    { topic: "to/b", deliveredAt: ["b"], gatewayNotes: [] },
    { topic: "to/a", deliveredAt: [], gatewayNotes: ["no-subscriber"] },
    { topic: "other", deliveredAt: [], gatewayNotes: [] },
  ])("on $topic is delivered at $deliveredAt", ({ topic, deliveredAt, gatewayNotes }) => {
    const network = new Network(mqtt.build(DEFAULTS, { ...context(), addressed: ADDRESSED }));
    const [a, b] = ["a", "b"].map((name) => network.add(name));
    for (const client of [a, b]) network.connect(client);
    a.node.session.publish({ topic, payload, qos: 0 });
    network.settle();
    const reached = [network.gatewayHost, a.host, b.host].filter(({ deliveries }) => deliveries.length > 0);
    expect(reached.map(({ name }) => name)).toEqual(deliveredAt);
    expect(network.gatewayHost.notes).toEqual(gatewayNotes);
  });

  it("is not confused with a reading on a topic below to/{node}", () => {
    expect(["to/b", "to/b/value"].map((topic) => topics.destinationIn(topic))).toEqual(["b", undefined]);
  });

  it("is for the sink at any gateway", () => {
    expect(topics.isOwn("gateway", new FakeHost({ name: "gateway-2", isGateway: true }))).toBe(true);
  });
});
