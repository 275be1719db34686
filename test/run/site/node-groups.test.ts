// `nodes.groups` gives some nodes other hardware: board, battery, or peripherals (`draws`). The network is a line of four sensors
// with the gateway in the middle. A digest is a hash of all events of a run.
import { describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { measureRanges } from "../../../src/study/search/error-range.ts";
import { scenarioOf } from "../../support/scenarios.ts";

/** node-1, node-2, the gateway, node-3, node-4: the outer ones need the inner ones. */
const LINKS = "topology: { kind: line }";
const RADIO = `radio: { kind: ieee802154, ccaThreshold: 0 dB }
channel: { pathLoss: { kind: log-distance, exponent: 3, referenceLoss: 46.6777 dB } }`;
const LINE = "placement: { kind: line, spacing: 40 m }";
const COMMON = "board: nrf52840, draws: [0.1 mA]";

interface Deployment {
  readonly nodes?: string;
  readonly groups?: string;
  readonly network?: string;
  readonly more?: string;
}

const scenario = ({ nodes = COMMON, groups, network = LINKS, more = "" }: Deployment) =>
  scenarioOf(`title: plant
duration: 10 min
nodes: { count: 4, ${nodes}${groups === undefined ? "" : `, groups: ${groups}`} }
${network}
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 1 min }
protocols: { send-all: }
${more}`);
const built = (deployment: Deployment) => build(scenario(deployment), () => "");
/** The hardware of each sensor, by name. A battery holds 3.6 C per mAh. */
function hardwareOf(deployment: Deployment) {
  const sensors = built(deployment).world.nodes.filter(({ isGateway }) => !isGateway);
  return Object.fromEntries(
    sensors.map(({ name, board, battery, parts }) => [
      name,
      { board: board.name, capacityC: battery?.capacityC, drawsA: parts?.[0]?.steadyA },
    ]),
  );
}
const outcome = (deployment: Deployment) => {
  const { digest, metrics } = run(scenario(deployment), () => "").result.protocols["send-all"]!;
  return { digest, metrics };
};

const [NRF, TELOS] = ["Nordic nRF52840", "TelosB mote"];

describe("nodes.groups", () => {
  it("change nothing if they repeat the defaults", () => {
    const same = "board: nrf52840, battery: { capacity: 2000 mAh }, draws: [0.1 mA], accelerator: cpu";
    for (const place of [
      { network: LINKS },
      { network: RADIO, nodes: `${COMMON}, ${LINE}` },
      { network: RADIO, nodes: `${COMMON}, ${LINE}, mains: relays` },
    ]) {
      const plain = outcome(place);
      expect(outcome({ ...place, groups: "[]" })).toEqual(plain);
      expect(outcome({ ...place, groups: `[{ who: [node-1, node-4], ${same} }]` })).toEqual(plain);
      expect(outcome({ ...place, groups: `[{ who: leaves, ${same} }, { who: relays, draws: [0.1 mA] }]` })).toEqual(
        plain,
      );
      // Control: one different current does change the outcome.
      expect(outcome({ ...place, groups: `[{ who: leaves, ${same.replace("0.1", "0.2")} }]` })).not.toEqual(plain);
    }
  });

  it("apply to relays and leaves, and later entries override them for single nodes", () => {
    const groups = JSON.stringify([
      { who: "relays", board: "telosb" },
      { who: "leaves", battery: { kind: "kibam", capacity: "1000 mAh" }, draws: [] },
      { who: ["node-4"], battery: { capacity: "500 mAh" } },
    ]);
    const expected = {
      "node-1": { board: NRF, capacityC: 3600, drawsA: undefined },
      "node-2": { board: TELOS, capacityC: 7200, drawsA: 1e-4 },
      "node-3": { board: TELOS, capacityC: 7200, drawsA: 1e-4 },
      "node-4": { board: NRF, capacityC: 1800, drawsA: undefined },
    };
    expect(hardwareOf({ groups })).toEqual(expected);
    expect(hardwareOf({ groups, network: RADIO, nodes: `${COMMON}, ${LINE}` })).toEqual(expected);
    const mainsRelay = { board: TELOS, capacityC: undefined, drawsA: 1e-4 };
    const onMains = { ...expected, "node-2": mainsRelay, "node-3": mainsRelay };
    expect(hardwareOf({ groups, nodes: `${COMMON}, mains: relays` })).toEqual(onMains);
  });

  it("keep nodes.currents unless the group has another board or its own currents", () => {
    const nodes = "board: nrf52840, currents: { sleep: 5 uA }";
    const sleepA = (groups: string) => built({ nodes, groups }).world.nodes[0]!.board.sleepA;
    expect(sleepA("[{ who: [node-1], draws: [] }]")).toBe(5e-6);
    expect(sleepA("[{ who: [node-1], board: telosb }]")).toBe(20e-6);
    expect(sleepA("[{ who: [node-1], currents: { sleep: 7 uA } }]")).toBe(7e-6);
  });

  it("have the receiver sensitivity of their own boards", () => {
    const noise = (groups: string) => {
      const { nodes, medium } = built({ network: RADIO, nodes: LINE, groups }).world;
      if (medium.kind !== "ieee802154") throw new Error("another radio");
      return Object.fromEntries(nodes.map(({ name }, node) => [name, medium.rows.noiseDbm[node]!]));
    };
    const plain = noise("[]");
    const mixed = noise("[{ who: relays, board: telosb }]");
    // Sensitivities of -100 and -95 dBm.
    expect(mixed["node-2"]! - plain["node-2"]!).toBeCloseTo(5, 6);
    expect(mixed["node-1"]).toBe(plain["node-1"]);
    expect(mixed.gateway).toBe(plain.gateway);
  });

  it.each([
    ["[{ who: [nod-1], draws: [] }]", {}, 'nodes.groups.0.who.0: found no node "nod-1"'],
    ["[{ who: [gateway], draws: [] }]", {}, "nodes.groups.0.who: found gateway"],
    ["[{ who: [node-1], board: t-beam }]", { network: RADIO, nodes: LINE }, "nodes.groups.0.board: found t-beam"],
    [
      "[{ who: leaves }, { who: relays, battery: linear }]",
      { nodes: "mains: relays" },
      /^nodes\.groups\.1\.battery: .*node-2/,
    ],
    ["[{ who: [node-1], currents: { cpu: 1 uA } }]", {}, "nodes.groups.0.currents:"],
    ["[{ who: [node-1], draws: [{ sample: 1 mA }] }]", {}, "nodes.groups.0.draws.0.for: found nothing"],
  ])("are rejected if invalid: %s", (groups, deployment, message) => {
    expect(() => built({ ...deployment, groups })).toThrow(message);
  });

  it("get a warning if a group is empty with this seed", () => {
    const near = { network: RADIO, nodes: LINE.replace("40 m", "2 m"), groups: "[{ who: relays, board: telosb }]" };
    expect(built(near).diagnostics).toContainEqual(
      expect.objectContaining({ code: "empty-group", path: "nodes.groups.0.who" }),
    );
  });
});

it.each(["node-1", "node-4"])("several quantities keep their error and their ranges if %s is silent", (silent) => {
  const scenario = scenarioOf(`duration: 10 min
nodes: { count: 4, groups: [{ who: [${silent}], sensor: none }] }
topology: complete
sensor:
  kind: quantities
  quantities: [{ name: t, range: [0, 100] }, { name: h, range: [0, 100] }]
  machine: { every: 30 s, fault: { every: 20 min, lasts: 3 min } }
protocols: [send-all]`);
  expect(run(scenario, () => "").result.protocols["send-all"].metrics.nrmse).toBeGreaterThan(0);
  expect(measureRanges(build(scenario, () => ""))).toHaveLength(2);
});
