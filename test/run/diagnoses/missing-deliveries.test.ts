/** Plants one cause of missing deliveries at a time, and reads the warning and `explain`. */
import { expect, it } from "vitest";
import { explainRun } from "../../../src/features/explain/explain-run.ts";
import { LossRecord } from "../../../src/run/recorders/loss-record.ts";
import { build } from "../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const COMMON = `
duration: 7 min
warmup: 1 min
traffic: { kind: poisson, every: 20 s, size: 20 B }
protocols: { p: { kind: send-all, route: tree } }
`;
/** Retries repair these links' losses, which are the largest counter all the same. */
const LINE = `${COMMON}nodes: { count: 3, gateways: 1 }
topology: { kind: line, gateway: first, link: { kind: lossy, loss: 15 % } }`;
const RADIO = `${COMMON}nodes: { count: 4, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, listening: always-on }`;
/** Its relays carry this load, but have no time for many retries. */
const BUSY = `duration: 90 s
warmup: 1 min
radio: ieee802154
traffic: { kind: periodic, every: 300 ms, size: 20 B }
nodes: { count: 6, placement: { kind: line, spacing: 40 m } }
protocols: { p: { kind: send-all } }`;
const jam = (percent: number) => `faults=[{ kind: jammed, who: gateways, at: 0 s, share: ${percent} % }]`;
const MQTT = "protocols.p={ kind: mqtt }";
const FLOOD = "protocols.p.route=flood";
const OUTAGE = "faults=[{ who: gateways, at: 3 min }]";
const ADDED = "faults=[{ kind: added, who: gateways, at: 4 min }]";
const MILD_JAM = "{ kind: jammed, who: all, at: 0 s, share: 50 % }";
const OVERSIZED = "traffic.size=1000 B";
const LORA = `duration: 20 min
nodes: { count: 30, placement: { kind: disc, radius: 300 m } }
radio: { kind: lora, region: none, preset: DR3 }
traffic: { kind: poisson, every: 30 s, size: 10 B }
protocols: { p: { kind: send-all } }`;
const VECTORS = `duration: 7 min
warmup: 1 min
nodes: { count: 4, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: episodes, every: 5 s, baseline: 50, noise: 5, episode: { every: 2 min, lasts: 30 s, magnitude: [15, 25] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20, 80] }
protocols: { p: { kind: resonance, threshold: 0.02 } }`;
const WIFI = `duration: 20 min
nodes: { count: 2, board: esp32, placement: { kind: grid, spacing: 10 m } }
radio: { kind: wifi, sleep: light }
traffic: { kind: periodic, every: 5 s, size: 80 B }
faults: [{ kind: jammed, who: all, at: 3 min, for: 8 min }]
protocols: { p: { kind: mqtt, qos: 1, keepAlive: 15 s } }`;
const COMMANDS = "traffic={ kind: poisson, every: 5 s, size: 20 B, from: gateways, to: random }";

function explain(site: string, set: string[], target = {}) {
  const built = build(scenarioOf(site, set), () => "");
  const steps = explainRun(built, built.protocols[0], target);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}

const causesIn = ({ diagnostics }) => diagnostics.filter(({ values }) => values.cause !== undefined);

it.each([
  ["receiver-down", OUTAGE, LINE, [MQTT, "audience=all"]],
  ["receiver-down", "faults=[{ who: [node-2], at: 3 min }]", LINE, []],
  ["receiver-down", "faults=[{ who: gateways, pick: 1, at: 2 min }]", RADIO, ["nodes.gateways=2"]],
  ["jammed", "faults=[{ kind: jammed, who: gateways, at: 50 s }]", RADIO, [MQTT]],
  ["partition", "faults=[{ kind: partition, who: [node-2, node-3], at: 3 min }]", LINE, []],
  ["not-booted", "nodes.bootSpread=6 min", RADIO, [FLOOD, "audience=all"]],
  ["not-added", ADDED, RADIO, []],
  ["jammed", "faults=[{ kind: jammed, who: gateways, at: 2 min, share: 90 % }]", RADIO, []],
  [
    "unknown",
    `faults=[${MILD_JAM}, { kind: corrupted, who: gateways, at: 0 s, share: 50 % }]`,
    RADIO,
    ["radio.retries=7", `faults=[${MILD_JAM}]`],
  ],
  ["link-loss", "topology.link.loss=70 %", LINE, ["faults=[{ who: gateways, at: 3 min, for: 2 s }]"]],
  // The last retry comes later than the deliveries do.
  ["link-loss", "channel.loss={ kind: gilbert-elliott, rate: 35 %, burst: 30 s }", RADIO, ["radio.listening=lpl"]],
  ["queue-full", OVERSIZED, RADIO, []],
  // Retries fill the queues, collide, or make a leaf leave its parent.
  ["jammed", jam(80), BUSY, []],
  ["link-loss", "channel.loss=30 %", BUSY, []],
  [
    "link-loss",
    "channel.loss=70 %",
    RADIO,
    [
      "nodes.placement={ kind: line, spacing: 60 m }",
      "nodes.count=10",
      "traffic.size=150 B",
      "protocols.p={ kind: coap }",
    ],
  ],
  [
    "link-loss",
    "channel.loss=80 %",
    RADIO,
    ["nodes.mains=relays", "radio.leaves={ kind: sleepy-leaf, pollInterval: 5 s }"],
  ],
  // These queues also fill without the jam.
  ["queue-full", OVERSIZED, RADIO, [jam(50)]],
  [
    "queue-full",
    "traffic.every=8 ms",
    BUSY,
    [jam(20), "radio={ kind: ieee802154, listening: always-on }", "warmup=11 s", "duration=13 s"],
  ],
  ["overflow", "traffic.every=10 ms", RADIO, [MQTT, "warmup=15 s", "duration=20 s"]],
  ["unknown", "faults=[{ kind: corrupted, who: all, at: 1 min, share: 90 % }]", LINE, []],
])("names %s for %s, once, with the PDR's counts and as explain does", (cause, planted, site, set) => {
  expect(causesIn(runText(site, set))).toEqual([]);
  const result = runText(site, [...set, planted]);
  const { sentence: _, nodes: __, ...missing } = explain(site, [...set, planted]).survey.missing;
  expect(missing.cause).toBe(cause);
  expect(causesIn(result)).toMatchObject([{ values: missing }]);
  expect(missing.deliveries / missing.expectedDeliveries).toBe(result.protocols.p.metrics.settledDeliveryRatio);
});

// The set-up predicts some of these, so that no warning need carry the cause.
it.each([
  ["fault-overflow", WIFI, [], "protocols.p.queueMessages=128"],
  ["fault-overflow", WIFI, ["protocols.p.qos=0"], "protocols.p.queueMessages=128"],
  ["hop-limit", LINE, [FLOOD, "protocols.p.ttl=1", "audience=all", "topology.link.loss=0 %"], "protocols.p.ttl=4"],
  [
    "withheld",
    LINE,
    [FLOOD, "topology.link.loss=0 %", "protocols.p.forward={ kind: probabilistic, probability: 0.3 }"],
    "protocols.p.forward=flood",
  ],
  ["too-long", RADIO, ["traffic.size=1400 B", "radio.queue=32"], "traffic.size=200 B"],
  ["collision", LORA, ["traffic.every=8 s"], "traffic.every=5 min"],
  [
    "duty-cycle",
    LORA,
    ["nodes.count=2", "radio.region=eu868", "radio.preset=DR0", "radio.overLimit=drop"],
    "radio.region=none",
  ],
  [
    "backlog",
    BUSY,
    [
      "duration=2 min",
      "traffic.every=100 ms",
      "nodes.placement.spacing=30 m",
      "protocols.p={ kind: mqtt, queueMessages: 2000 }",
    ],
    "traffic.every=5 s",
  ],
  [
    "not-listening",
    RADIO,
    [FLOOD, "audience=all", "nodes.gateways=1", "nodes.mains=relays", "radio.leaves=sleepy-leaf"],
    "radio.leaves=always-on",
  ],
  [
    "not-routed",
    RADIO,
    ["routing=rpl", "rpl={ start: cold, minInterval: 256 s, disInterval: 10 min }"],
    "rpl.start=known",
  ],
  [
    "no-subscriber",
    RADIO,
    [COMMANDS, "protocols.p={ kind: mqtt, keepAlive: 1 h }", "faults=[{ who: gateways, at: 30 s, for: 1 s }]"],
    "protocols.p.keepAlive=10 s",
  ],
  [
    "switch-full",
    LINE,
    [
      "nodes.count=12",
      "topology={ kind: complete, link: { kind: switched, bitRate: 10 kbit/s, buffer: 2 kB } }",
      "traffic={ kind: poisson, every: 4 s, size: 600 B }",
    ],
    "topology.link.bitRate=1 Mbit/s",
  ],
  ["suppressed", VECTORS, ["protocols.p.semanticDedup=8", "protocols.p.threshold=0.1"], "protocols.p.semanticDedup=0"],
  [
    "not-accepted",
    VECTORS,
    ["protocols.p.filter.scope=mesh", "protocols.p.threshold=0.1"],
    "protocols.p.filter.scope=own",
  ],
  [
    "unknown-space",
    VECTORS,
    ["protocols.p.alignment={ encoders: 3, with: nobody }", "protocols.p.framing=v-frame"],
    "protocols.p.alignment=off",
  ],
  [
    "not-aligned",
    VECTORS,
    ["protocols.p.alignment={ encoders: 3, anchors: 400 }", "radio.listening=lpl", "warmup=0 s", "duration=1 min"],
    "protocols.p.alignment.preloaded=true",
  ],
  [
    "no-path",
    LORA,
    [
      "nodes.count=40",
      "nodes.placement.radius=10 km",
      "radio.preset=DR0",
      "channel.environment=urban",
      "traffic.every=5 min",
      "protocols.p={ kind: lorawan }",
    ],
    "nodes.placement.radius=300 m",
  ],
])("finds %s, and nothing with its control (%#)", (cause, site, set, control) => {
  expect(explain(site, set).survey.missing.cause).toBe(cause);
  expect(explain(site, [...set, control]).survey.missing).toBeUndefined();
});

it("blames a fault that never ends, but counts the senders' drops first", () => {
  const [{ values, text }] = causesIn(runText(WIFI, ["faults=[{ kind: jammed, who: all, at: 3 min }]"]));
  expect(values.cause).toBe("jammed");
  expect(text.startsWith(`${values.droppedAtSource} `)).toBe(true);
});

it("names every dead relay of a path", () => {
  const nodesOf = (who: string) =>
    causesIn(runText(LINE, ["nodes.count=4", `faults=[{ who: [${who}], at: 2 min }]`]))[0].values.nodes;
  expect([nodesOf("node-1, node-3"), nodesOf("node-1")]).toEqual([["node-1", "node-3"], ["node-1"]]);
});

it("does not blame TSCH's cells for the retries that fill them", () => {
  const set = ["radio.listening=tsch", "nodes.count=6", "traffic.every=2 s", "duration=10 min"];
  const { diagnostics, protocols } = runText(RADIO, [...set, "channel.loss=30 %"]);
  expect(protocols.p.metrics.losses["cell-full"]).toBeGreaterThan(100);
  expect(causesIn({ diagnostics })).toMatchObject([{ code: "low-pdr", values: { cause: "link-loss" } }]);
  expect(diagnostics.map(({ code }) => code)).not.toContain("cell-full");
  expect(runText(RADIO, set).protocols.p.metrics.deliveryRatio).toBeGreaterThan(0.95);
});

it("tells a LoRaWAN gateway that is transmitting from one at its duty-cycle limit", () => {
  const busy = ["radio.preset=DR0", "traffic.every=1 min", "protocols.p={ kind: lorawan, confirmed: true }"];
  const lossesOf = (...set: string[]) => runText(LORA, [...busy, ...set]).protocols.p.metrics.losses;
  const unlimited = lossesOf();
  expect(unlimited["gateway-busy"]).toBeGreaterThan(0);
  expect(unlimited["duty-cycle"]).toBeUndefined();
  expect(lossesOf("nodes.count=1")["gateway-busy"]).toBeUndefined();
  expect(lossesOf("radio.region=eu868", "radio.preset=DR2", "duration=2 h")["duty-cycle"]).toBeGreaterThan(0);
});

it("tells the frames for a leaf that stopped polling from unacknowledged ones", () => {
  const set = [
    COMMANDS,
    "nodes.mains=relays",
    "radio.leaves={ kind: sleepy-leaf, pollInterval: 1 s }",
    "duration=20 min",
  ];
  const lossesOf = (...more: string[]) => runText(RADIO, [...set, ...more]).protocols.p.metrics.losses;
  const losses = lossesOf("faults=[{ who: [node-1], at: 2 min }]");
  expect(losses["child-lost"]).toBeGreaterThan(0);
  expect([losses["no-acknowledgement"], lossesOf()["child-lost"]]).toEqual([undefined, undefined]);
});

it("takes no wait for an outage for a start-up", () => {
  const codesOf = (planted: string) => runText(RADIO, [MQTT, planted]).diagnostics.map(({ code }) => code);
  expect(codesOf("faults=[{ who: gateways, at: 0 s, for: 4 min }]")).not.toContain("not-settled");
  expect(codesOf("nodes.bootSpread=4 min")).toContain("not-settled");
});

it.each(["tree", "flood"])("explain finds the queue that dropped a fragment, with route: %s", (route) => {
  const set = [OVERSIZED, `protocols.p.route=${route}`];
  const [{ message }] = explain(RADIO, set).survey.lost.first;
  expect(explain(RADIO, set, { message }).remedies).toEqual([expect.stringContaining("radio.queue")]);
});

it("traces a start-up that waits for an added gateway to the fault", () => {
  const late = (planted: string) =>
    runText(RADIO, [MQTT, planted]).diagnostics.find(({ code }) => code === "not-settled");
  expect([late(ADDED).path, late("nodes.bootSpread=4 min").path]).toEqual(["faults", "warmup"]);
});

it("adds the share to a warning that names the cause", () => {
  const found = causesIn(runText(LINE, [FLOOD, "protocols.p.ttl=1", "audience=all", "topology.link.loss=0 %"]));
  expect(found).toMatchObject([
    { code: "ttl-too-low", values: { cause: "hop-limit", count: found[0].values.sampled } },
  ]);
});

it("names LoRa's faint links, and gives the share of the nodes out of range", () => {
  const site = `duration: 3 h
nodes: { count: 40, placement: { kind: disc, radius: 10 km } }
radio: { kind: lora, region: eu868, preset: DR0 }
channel: { environment: urban }
traffic: { kind: poisson, every: 5 min, size: 10 B }
protocols: [lorawan]`;
  expect(causesIn(runText(site))).toMatchObject([
    { code: "lost", values: { cause: "link-loss" } },
    { code: "low-pdr", level: "note", values: { cause: "no-path" } },
  ]);
});

it("measures the time from a lost frame or ACK to its retry, but not from a collision", () => {
  const losses = new LossRecord(2);
  losses.begin({ linkLayer: { describeFrame: () => ({ attempt: 2 }) } } as never);
  const send = (atUs: number) => losses.frameOnAir(0, atUs, 1, 1, 1, new Uint8Array(1));
  send(0);
  losses.frameOutcome(1, 0, 1, "link-loss");
  send(10);
  losses.frameOutcome(1, 0, 11, "collision");
  send(30);
  losses.frameOnAir(1, 31, 1, 1, 0, new Uint8Array(0));
  losses.frameOutcome(0, 1, 32, "link-loss");
  send(70);
  expect([losses.wasted.share(0, 1, 5, 105), losses.wasted.share(1, 0, 5, 105)]).toEqual([0.45, 0]);
});

it("names a backlog, even if only messages of the warm-up arrive", () => {
  const site = `duration: 2 min
warmup: 1 min
radio: ieee802154
traffic: { kind: periodic, every: 100 ms, size: 20 B }
nodes: { count: 6, placement: { kind: line, spacing: 30 m } }
protocols: { mqtt: { queueMessages: 2000 } }`;
  expect(causesIn(runText(site))).toMatchObject([{ code: "lost", values: { cause: "backlog" } }]);
});

it("records no loss of the warm-up, and none beyond its capacity", () => {
  const losses = new LossRecord(2, 10, 2);
  for (const atUs of [5, 10, 20, 30]) losses.frameOutcome(1, 0, atUs, "collision");
  expect(losses.between(0, 1, 0, 99).map(({ atUs }) => atUs)).toEqual([10, 20]);
  expect(losses.fullUs).toBe(20);
});

it("the sample does not fall in step with periodic senders", () => {
  const result = runText(`duration: 3 h
nodes: { count: 5, placement: { kind: disc, radius: 500 m } }
radio: { kind: lora, region: eu868, preset: DR1 }
battery: 2-aa-alkaline
traffic: { kind: periodic, every: 20 s, size: 6 B }
protocols: [lorawan]`);
  expect(causesIn(result)[0].values.nodes).toHaveLength(5);
});

it("a flood among moving beacons is warned of until they scan, whatever runs beside it", () => {
  const site = `duration: 5 min
nodes: { count: 12, placement: { kind: random, width: 160 m, height: 160 m }, mobility: { kind: random-waypoint, speed: 1 m/s } }
radio: ble
channel: { environment: office }
traffic: { kind: periodic, every: 30 s, size: 8 B }
protocols: { direct: { kind: send-all }, flood: { kind: send-all, route: flood }, bluetooth-mesh: }`;
  const warned = (...set: string[]) =>
    runText(site, set).diagnostics.flatMap(({ code, protocol }) =>
      ["relays-asleep", "inferred-network"].includes(code) ? protocol : [],
    );
  expect([warned(), warned("protocols.flood.radio.scan=relays")]).toEqual([["flood"], []]);
});
