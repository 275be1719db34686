import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: One command for all
duration: 3 min
warmup: 1 min
nodes: { count: 12, bootSpread: 1 s, placement: { kind: grid, spacing: 2 m } }
radio: { kind: ieee802154, listening: always-on }
traffic: { kind: periodic, every: 1 min, size: 12 B, from: gateways, to: all }
protocols: { p: send-all }
`;
const FROM_NODE = "traffic.from=node-1";
const WIFI = "radio={ kind: wifi, sleep: light, queue: 8 }";
const LARGE = ["nodes.count=40", "traffic.size=900 B"];
const warningOf = (set: readonly string[]) =>
  build(scenarioOf(TEXT, set), () => "").diagnostics.find(({ code }) => code === "burst-overflow");
const metricsOf = (set: readonly string[]) => runText(TEXT, set).protocols.p.metrics;

describe("a message to all nodes", () => {
  it.each([
    [[FROM_NODE], "node-1", 8],
    [[FROM_NODE, "protocols.p={ kind: mqtt-sn, qos: 0 }"], "node-1", 8],
    [LARGE, "gateway", 300],
    [[WIFI, "nodes.count=60"], "gateway", 8],
  ])("gets a warning with the shortest queue that holds it: %j", (set, node, queueFrames) => {
    const { path, values } = warningOf(set)!;
    expect({ path, ...values }).toMatchObject({ path: "radio.queue", node, queueFrames });
    const [enough, short] = [0, 1].map((less) => [...set, `radio.queue=${Number(values.frames) - less}`]);
    expect(metricsOf(short).losses).toHaveProperty("queue-full");
    expect(warningOf(enough)).toBeUndefined();
    const { losses, deliveryRatio } = metricsOf(enough);
    expect(losses).not.toHaveProperty("queue-full");
    expect(deliveryRatio).toBeGreaterThan(0.9);
  });

  it.each([
    [[]],
    [[FROM_NODE, "traffic.to=random"]],
    [[FROM_NODE, "protocols.p={ kind: send-all, route: flood }"]],
    [[FROM_NODE, "protocols.p={ kind: mqtt-sn, qos: 1 }"]],
    [[...LARGE, "radio.listening={ kind: sleepy-leaf, pollInterval: 10 s }"]],
    [[WIFI, "nodes.gateways=2"]],
  ])("gets none if its copies fit: %j", (set) => {
    expect(warningOf(set)).toBeUndefined();
    expect(metricsOf(set).losses).not.toHaveProperty("queue-full");
  });

  it("overflows point-to-point links only where its copies share one", () => {
    const links = ["radio=null", "nodes.placement=null", "topology={ kind: complete, link: { loss: 0 % } }"];
    const [fanned, funnelled] = [links, [...links, FROM_NODE]];
    expect([warningOf(fanned), metricsOf(fanned).deliveryRatio]).toEqual([undefined, 1]);
    expect(warningOf(funnelled)).toMatchObject({ path: "topology.link.queue", values: { node: "node-1" } });
    expect(metricsOf(funnelled).losses).toHaveProperty("queue-full");
    const enough = [...funnelled, `topology.link.queue=${warningOf(funnelled).values.frames}`];
    expect([warningOf(enough), metricsOf(enough).deliveryRatio]).toEqual([undefined, 1]);
  });

  it("needs fewer destinations if no queue can hold it", () => {
    expect(warningOf([...LARGE, "nodes.count=130"])).toMatchObject({ path: "traffic.to" });
  });

  it("gets no second warning about the same losses", () => {
    const codes = runText(TEXT, [FROM_NODE, "radio.queue=2"]).diagnostics.map(({ code }) => code);
    expect(codes.filter((code) => /burst|queue|pdr/.test(code))).toEqual(["burst-overflow"]);
  });
});

describe("a command to 40 class C devices", () => {
  const CLASS_C = ["radio={ kind: lora, preset: DR5, listening: always-on }", "nodes.count=40"];
  const RARE = [...CLASS_C, "duration=6 h", "traffic.every=2 h"];

  it.each([16, 1])("waits per device, in queues of %i", (frames) => {
    const set = [...RARE, `radio.queue=${frames}`];
    expect(warningOf(set)).toBeUndefined();
    expect(metricsOf(set).deliveryRatio).toBe(1);
  });

  it("is diagnosed as exceeding the duty cycle before any queue is full", () => {
    const { diagnostics } = runText(TEXT, [...CLASS_C, "duration=15 min"]);
    expect(diagnostics.find(({ code }) => code === "low-pdr")).toMatchObject({ values: { nodes: ["gateway"] } });
  });
});
