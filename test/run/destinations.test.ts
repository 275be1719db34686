// Messages with destinations: `traffic.from`, `traffic.to`, and the last argument of `host.published`.

import { describe, expect, it } from "vitest";
import { NO_SAMPLE } from "../../sim/host.ts";
import { defineProtocol } from "../../sim/protocol/custom/define-protocol.ts";
import { World } from "../../sim/world.ts";
import { explainRun } from "../../src/features/explain/explain-run.ts";
import { loadScenario, run } from "../../src/index.ts";
import { runToEnd } from "../../src/run/base/slices.ts";
import { build } from "../../src/run/setup/build.ts";
import { findOpenLadders } from "../../src/study/search/space/open-ladders.ts";
import { surveySite } from "../../src/study/search/space/site.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

/** node-1 – … – node-5 over lossless links, with the gateway between node-2 and node-3. */
const LINE = `
title: Commands
duration: 30 min
warmup: 1 min
nodes: { count: 5 }
topology: { kind: line }
traffic: { kind: periodic, every: 30 s, size: 12 B, from: gateways, to: random }
protocols: { p: send-all }
`;
const RADIO = LINE.replace("topology: { kind: line }", "radio: ieee802154").replace(
  "count: 5",
  "count: 5, placement: { kind: grid, spacing: 6 m }",
);
const SENSOR = "sensor={ kind: vibration, every: 20 s }";
const PROTOCOLS = [
  "kind: send-all",
  "kind: send-all, route: flood, ttl: 8",
  "kind: mqtt",
  "kind: mqtt, qos: 2",
  "kind: mqtt-sn, qos: 0",
  "kind: mqtt-sn, qos: 1",
  "kind: mqtt-sn, qos: -1",
];

const protocol = (entry: string) => `protocols.p={ ${entry} }`;
const built = (set: readonly string[], text = LINE) => build(scenarioOf(text, set), () => "");
const metricsOf = (set: readonly string[], text = LINE) => runText(text, set).protocols.p.metrics;
const warningsOf = ({ diagnostics }) => diagnostics.flatMap(({ level, code }) => (level === "warning" ? [code] : []));

/** "origin>receiver" for each destination that was named, and for each delivery; each sorted. */
function observe(set: readonly string[]) {
  const { world, protocols } = built(set);
  const name = (node: number) => (world.nodes[node].isGateway ? "gateway" : world.nodes[node].name);
  const [due, arrived] = [[] as string[], [] as string[]];
  const stamps = new Set<string>();
  new World(world, protocols[0].protocol, [
    {
      published(node, _ordinal, timestampMs, _takenAtUs, atUs, to) {
        if (to === undefined || atUs < 60e6 || atUs > world.durationUs - 10e6) return;
        stamps.add(`${world.nodes[node].name} ${timestampMs}`);
        due.push(...to.map((one) => `${world.nodes[node].name}>${name(one)}`));
      },
      delivered(node, origin, timestampMs) {
        if (stamps.has(`${origin} ${timestampMs}`)) arrived.push(`${origin}>${name(node)}`);
      },
    },
  ]).run();
  return { due: due.toSorted(), arrived: arrived.toSorted() };
}

describe("a generated message", () => {
  describe.each([
    ["down", []],
    ["between nodes", ["traffic.from=all"]],
    ["up", ["traffic.from=node-5", "traffic.to=gateways"]],
    ["to several", ["traffic.from=node-3", "traffic.to=[node-1, node-3, node-5, gateway]"]],
    ["down from two gateways", ["nodes.gateways=2"]],
    ["down with RPL, beside readings", ["routing=rpl", "nodes.bootSpread=0 s", SENSOR]],
  ])("%s", (_, set) => {
    it.each(PROTOCOLS)("arrives once at each destination and nowhere else: %s", (entry) => {
      const { due, arrived } = observe([...set, protocol(entry)]);
      expect(due.length).toBeGreaterThan(50);
      expect(arrived).toEqual(due);
    });
  });

  it("has the same random destination for every protocol, never its sender or a gateway", () => {
    const drawn = (...set: string[]) => observe(["traffic.from=[node-2, gateway]", ...set]).due;
    const pairs = drawn();
    expect(drawn(protocol("kind: mqtt"))).toEqual(pairs);
    expect(drawn("seed=2")).not.toEqual(pairs);
    expect([...new Set(pairs)]).toEqual([
      ...[1, 2, 3, 4, 5].map((node) => `gateway>node-${node}`),
      ...[1, 3, 4, 5].map((node) => `node-2>node-${node}`),
    ]);
  });

  it("takes the selectors of faults, which take a group's name", () => {
    const group = "nodes.groups=[{ name: valves, who: [node-2, node-4] }]";
    const reached = (to: string) => [...new Set(observe([group, `traffic.to=${to}`]).arrived)];
    expect(reached("valves")).toEqual(["gateway>node-2", "gateway>node-4"]);
    expect(reached("leaves")).toEqual(["gateway>node-1", "gateway>node-5"]);
    expect(built([group, "faults=[{ who: valves, at: 1 min }]"]).faults![0].who).toEqual(["node-2", "node-4"]);
  });

  it("goes to the subscribers with any protocol if it has only senders", () => {
    const set = ["traffic={ kind: periodic, every: 30 s, size: 12 B, from: node-2 }", protocol("kind: coap")];
    expect(metricsOf(set)).toMatchObject({ transmissions: 58, deliveries: 58 });
  });

  it("needs no gateway in a flood", () => {
    expect(
      metricsOf(["nodes.gateways=0", "traffic.from=all", "protocols.p={ kind: send-all, ttl: 4 }"]).deliveryRatio,
    ).toBe(1);
  });

  it.each([
    ["a polling leaf", ["radio={ kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 8 s } }"], 8],
    ["a sleeping MQTT-SN client", [protocol("kind: mqtt-sn, sleep: 20 s")], 20],
    ["Wi-Fi power save", ["radio={ kind: wifi, sleep: light }"], 0.3072],
    [
      "the next uplink of class A",
      ["radio={ kind: lora, preset: DR5 }", "sensor={ kind: vibration, every: 1 min }"],
      60,
    ],
  ])("waits for %s, about half an interval on average", (_, set, intervalS) => {
    const generator = "{ kind: poisson, every: 1 min, size: 12 B, from: gateways, to: random }";
    const groups = "nodes.groups=[{ name: commands, who: [gateway] }]";
    const { deliveryRatio, latencyS } = metricsOf([`traffic=${generator}`, groups, "duration=2 h", ...set], RADIO)
      .groups.commands;
    expect(deliveryRatio).toBeGreaterThan(0.95);
    expect(latencyS!.mean / intervalS).toBeGreaterThan(0.35);
    expect(latencyS!.mean / intervalS).toBeLessThan(0.75);
  });
});

describe("the results", () => {
  it("count a message against its own destinations", () => {
    // Of the two destinations, one is behind a relay that is down.
    const result = runText(LINE, ["traffic.to=[node-1, node-4]", "faults=[{ who: node-2, at: 30 s }]"]);
    const { metrics } = result.protocols.p;
    expect(metrics).toMatchObject({
      transmissions: 58,
      expectedDeliveries: 116,
      deliveries: 58,
      audienceMembers: 2,
      membersReached: 1,
    });
    expect(metrics.throughputBps).toBeCloseTo(metrics.offeredLoadBps! / 2);
    expect(result.diagnostics!.find(({ code }) => code === "unreached-destinations")?.values.nodes).toEqual(["node-1"]);
  });

  it("credit a gateway that sends through another", () => {
    const result = runText(LINE, ["nodes.gateways=2", "traffic.to=node-1"], { isChecked: true }).protocols.p;
    expect(result.violations).toEqual([]);
    expect(result.metrics.throughputBps).toBeCloseTo(result.metrics.offeredLoadBps!);
  });

  it.each(["deadband", "prediction", "mqtt-deadband", "mqtt-sn"])(
    "of the readings of %s stay as they are beside commands",
    (kind) => {
      const readings = LINE.replace(/traffic.*/, "sensor: { kind: vibration, every: 20 s }");
      const set = [protocol(`kind: ${kind}, delta: 1`), "audience.alarm={ above: 55 }"];
      const commands =
        "nodes.groups=[{ name: commands, who: [gateway], traffic: { kind: periodic, every: 1 min, size: 9 B, to: all } }]";
      const [alone, both] = [metricsOf(set, readings), metricsOf([...set, commands], readings)];
      expect(both.groups.commands).toMatchObject({ transmissions: 29, expectedDeliveries: 145, deliveries: 145 });
      expect(both.deliveries).toBe(alone.deliveries + 145);
      expect(both.events).toBe(alone.events);
      expect(both.nrmse).toBeCloseTo(alone.nrmse!, 3);
    },
  );

  it("end a destination's service when it is cut off", () => {
    const serviceDays = (to: string) =>
      metricsOf([`traffic.to=${to}`, "faults=[{ who: node-4, at: 2 d }]", "lifetime={ kind: followed, horizon: 5 d }"])
        .serviceDays?.tenthLost;
    expect(serviceDays("node-5")).toBeCloseTo(2, 1);
    expect(serviceDays("random")).toBeCloseTo(2, 1);
    expect(serviceDays("node-2") ?? Infinity).toBeGreaterThan(4.9);
  });

  it("explain a lost message at its own destination", () => {
    const scenario = built(["traffic.to=node-5", "faults=[{ who: node-4, at: 30 s }]"]);
    const [one] = scenario.protocols;
    const stampsMs: number[] = [];
    new World(scenario.world, one.protocol, [{ published: (_node, _ordinal, ms) => stampsMs.push(ms) }]).run();
    const message = `gateway:${stampsMs[9]}`;
    const explain = (node?: string) => runToEnd(explainRun(scenario, one, { message, node }));
    expect(explain().stories[0].sentences.join()).toMatch(/node-5.*node-3.*node-4/);
    expect(explain("node-5").stories).toEqual(explain().stories);
    expect(() => explain("node-1")).toThrow("node-5");
  });

  it("come from a search that knows that nodes must receive", () => {
    const traits = (...set: string[]) => surveySite(scenarioOf(LINE, set), () => "", undefined).traits;
    expect([traits().sinkOnly, traits("traffic.from=all", "traffic.to=gateways").sinkOnly]).toEqual([false, true]);
    expect(findOpenLadders(scenarioOf(LINE, [protocol("kind: mqtt")]), "p").untried).not.toContain("topic");
  });
});

describe("a scenario", () => {
  it("leaves Wi-Fi's sleep mode to tune, which starts from one with a downlink", () => {
    const { context } = built(["radio=wifi", "tune=auto", "verdict.require=[pdr >= 95 %]"], RADIO);
    expect(context.forgetsConnections).toBe(false);
  });

  it.each([
    ["a protocol without destinations", [protocol("kind: coap")], "protocols.p"],
    ["an audience that no message has", ["audience=all", "nodes.gateways=1"], "audience"],
    ["a name that no node has", ["traffic.to=node-9"], "traffic.to"],
    ["a selector that matches no node", ["nodes.count=1", "traffic.to=relays"], "traffic.to"],
    ["senders that do not exist", ["nodes.gateways=0"], "traffic.from"],
    ["a sender that is its only destination", ["traffic.from=all", "traffic.to=node-2"], "traffic.to"],
    ["messages between gateways", ["nodes.gateways=2", "traffic.to=gateway-2"], "traffic.to"],
    [
      "a gateway without destinations",
      ["traffic={ kind: poisson, every: 1 min, size: 9 B, from: gateways }"],
      "traffic",
    ],
    [
      "traffic to the subscribers beside a sensor",
      [SENSOR, "traffic={ kind: poisson, every: 1 min, size: 9 B, from: node-1 }"],
      "traffic",
    ],
    [
      "two generators at one node",
      ["nodes.groups=[{ who: [node-1], traffic: { kind: saturated, size: 9 B, from: gateways, to: all } }]"],
      "nodes.groups.0.traffic.from",
    ],
    ["a topic that destinations use", [protocol('kind: mqtt, topic: "to/{node}"')], "protocols.p.topic"],
    ["routed raw UDP with DTLS", ["security=tls"], "security"],
  ])("is refused for %s", (_, set, path) => {
    expect(() => built(set)).toThrow(`${path}: `);
  });

  it.each([
    ["radio=wifi", "kind: mqtt"],
    ["radio=ble", "kind: send-all"],
    ["radio=wifi", "kind: send-all, route: flood"],
  ])("is refused without a downlink: %s, %s", (radio, entry) => {
    expect(() => built([radio, protocol(entry)], RADIO)).toThrow("protocols.p: ");
  });

  it.each([
    ["kind: mqtt, retain: true", "protocols.p.retain"],
    ["kind: mqtt-sn, batch: 1 min", "protocols.p.batch"],
  ])("warns of a setting that does not act on such messages: %s", (entry, path) => {
    expect(built([protocol(entry)]).diagnostics.map((one) => one.path)).toContain(path);
  });
});

describe("a module", () => {
  const VALVES = `
title: Commands from the gateway to valves
duration: 1 h
warmup: 50 s
nodes: { count: 20, placement: { kind: grid, spacing: 40 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
battery: cr2032
sensor: none
protocols: { p: send-all }
`;
  const runModule = (module, text: string, set: string[] = []) =>
    run(loadScenario({ text: text.replace("{ p: send-all }", "{ p: }") }, { protocols: { p: module }, set }), {
      isChecked: true,
    }).result;

  /** Nodes say hello, and the gateway sends each command to one of them. */
  const commands = (destinationOf: (valve: number) => number | number[] | undefined) =>
    defineProtocol({
      summary: "Commands from the gateway to one node each.",
      needs: { routes: true },
      needsNoSensor: true,
      node(host) {
        const valves: number[] = [];
        return {
          start: () => host.setTimer(0, host.isGateway ? 65e6 : 15e6 + host.random() * 20e6),
          onTimer() {
            if (!host.isGateway) return host.sendDatagram!(Uint8Array.of(0));
            host.setTimer(0, 30e6);
            const timestampMs = Math.floor(host.clockUs() / 1000);
            const valve = valves[Math.floor(host.random() * valves.length)];
            host.published(NO_SAMPLE, timestampMs, undefined, destinationOf(valve));
            host.sendDatagram!(new Uint8Array(Float64Array.of(timestampMs).buffer), valve);
          },
          onDatagram(bytes, from) {
            if (host.isGateway) valves.push(from);
            else host.deliver("gateway", new Float64Array(bytes.slice().buffer)[0], Number.NaN, 0);
          },
        };
      },
    });

  it("that names each command's destination has a PDR of 100 %", () => {
    const result = runModule(
      commands((valve) => valve),
      VALVES,
    );
    expect(result.protocols.p.metrics).toMatchObject({ deliveries: 118, expectedDeliveries: 118, deliveryRatio: 1 });
    expect([...result.protocols.p.violations!, ...warningsOf(result)]).toEqual([]);
  });

  it("that names none is told that its receivers do not subscribe", () => {
    expect(
      warningsOf(
        runModule(
          commands(() => undefined),
          VALVES,
        ),
      ),
    ).toEqual(["wrong-receiver"]);
  });

  it("that delivers at another node breaks the invariant, and gets no credit", () => {
    const result = runModule(
      commands((valve) => (valve + 1) % 20),
      VALVES,
    );
    expect(result.protocols.p.metrics).toMatchObject({ deliveries: 0, expectedDeliveries: 118 });
    expect(result.protocols.p.violations).toMatchObject([{ invariant: "destination", times: 118 }]);
    expect(result.diagnostics!.find(({ code }) => code === "wrong-receiver")?.values.count).toBe(118);
  });

  it.each([[[]], [21], [-1], [20]])("may not name the destination %j", (to) => {
    expect(() =>
      runModule(
        commands(() => to),
        VALVES,
      ),
    ).toThrow("host.published()");
  });

  const sender = (choose: (chosen: readonly number[]) => number[] | undefined) =>
    defineProtocol({
      summary: "Sends each sample to the destinations that the scenario has chosen.",
      node: (host) => ({
        onSample(block, index, takenAtUs) {
          const [ordinal, timestampMs] = [block.firstOrdinal + index, Math.floor(takenAtUs / 1000)];
          const to = host.destinationsOf(ordinal)!;
          host.published(ordinal, timestampMs, undefined, choose(to));
          for (const one of to) host.sendDatagram!(new Uint8Array(Float64Array.of(timestampMs, 0).buffer), one);
        },
        onDatagram: (bytes) => host.deliver("gateway", new Float64Array(bytes.slice().buffer)[0], 12, 0),
      }),
    });

  it("learns the scenario's destinations, and may not replace them", () => {
    for (const choose of [() => undefined, (to) => [...to]])
      expect(runModule(sender(choose), LINE).protocols.p.metrics).toMatchObject({ deliveries: 58, deliveryRatio: 1 });
    expect(() =>
      runModule(
        sender(() => [0]),
        LINE,
      ),
    ).toThrow("destinationsOf");
  });
});

const LORA = RADIO.replace("radio: ieee802154", "radio: { kind: lora, preset: DR5 }");
const CLASS_C = "radio.listening=always-on";
const REBOOT = "faults=[{ who: gateways, at: 5 min, for: 10 s }]";

const diagnosticOf = (code: string, set: readonly string[], text = LINE) =>
  runText(text, set).diagnostics.find((one) => one.code === code);

/** The survey of a run, and the explanation of one of its lost messages. */
function explainLoss(set: readonly string[], text = LINE, index = 0) {
  const scenario = built(set, text);
  const explain = (message?: string) => runToEnd(explainRun(scenario, scenario.protocols[0], { message }));
  const survey = explain().survey!;
  return { survey, cause: explain(survey.lost!.first[index].message).stories[0].sentences[1] };
}

describe("commands to LoRaWAN devices", () => {
  it("of class C may take the 10 % of RX2's sub-band, and no more", () => {
    // A frame takes 2.138 s, so 168 fit into 360 s.
    expect(metricsOf([CLASS_C], LORA).deliveryRatio).toBeGreaterThan(0.98);
    const overload = [CLASS_C, "traffic.every=3 s", "warmup=0 s", "nodes.bootSpread=0 s"];
    expect(metricsOf(overload, LORA).deliveries).toBe(168);
    expect(diagnosticOf("queue-full", overload, LORA)).toMatchObject({ values: { nodes: ["gateway"] } });
    expect(explainLoss(overload, LORA).cause).toContain("duty-cycle");
  });

  it("of class A never arrive without an uplink, and the user is told", () => {
    const codes = warningsOf(runText(LORA));
    expect(codes.filter((code) => /uplink|pdr|queue|unreached/.test(code))).toEqual(["no-uplink"]);
    expect(diagnosticOf("no-uplink", [SENSOR], LORA)).toBeUndefined();
    const { survey, cause } = explainLoss([], LORA);
    expect(survey.lost!.count).toBe(metricsOf([], LORA).transmissions);
    expect(survey.counts["cut off"]).toBe(5);
    expect(cause).toContain("class A");
  });
});

describe("lost commands", () => {
  it.each(["mqtt", "mqtt-sn"])("are traced to a restarted broker: %s", (kind) => {
    const set = [protocol(`kind: ${kind}`), REBOOT];
    const { diagnostics, protocols } = runText(LINE, set);
    const { transmissions, deliveries } = protocols.p.metrics;
    expect(diagnostics.find(({ code }) => code === "no-subscriber")).toMatchObject({
      path: "protocols.*.keepAlive",
      values: { dropped: transmissions - deliveries },
    });
    expect(warningsOf({ diagnostics })).not.toContain("low-pdr");
    expect(explainLoss(set).cause).toContain("no subscription");
    expect(diagnosticOf("no-subscriber", [...set, "protocols.p.keepAlive=20 s"])).toBeUndefined();
  });

  it.each(["mqtt", "mqtt-sn"])("are followed back down from the broker: %s", (kind) => {
    const ends = ["traffic.from=node-4", "traffic.to=node-5", "faults=[{ who: node-5, at: 5 min }]"];
    // TCP holds the second message behind the first.
    for (const index of [0, 1])
      expect(explainLoss([protocol(`kind: ${kind}`), ...ends], LINE, index).cause).toMatch(
        /from node-4 to node-5.*node-5 was down/,
      );
  });

  it("name the hop limit that a flood needs", () => {
    const flood = (ttl: number) => diagnosticOf("ttl-too-low", [protocol(`kind: send-all, route: flood, ttl: ${ttl}`)]);
    expect(flood(2)?.values).toMatchObject({ nodes: ["node-5"], hops: 3 });
    expect(flood(3)).toBeUndefined();
  });

  it("have their destinations in the table of messages", () => {
    const loaded = loadScenario({
      title: "Commands",
      ...{ duration: "2 min", nodes: { count: 3 }, topology: { kind: "line" }, protocols: { "send-all": {} } },
      traffic: { kind: "periodic", every: "30 s", size: "12 B", from: "gateways", to: ["node-1", "node-3"] },
    });
    expect(new Set(run(loaded).tables.messages.destinations)).toEqual(new Set(["node-1 node-3"]));
  });

  it("are not reported where all arrive", () => {
    const scenario = built([]);
    const { survey } = runToEnd(explainRun(scenario, scenario.protocols[0], {}));
    expect([survey!.lost!.count, survey!.counts["cut off"]]).toEqual([0, 0]);
  });
});
