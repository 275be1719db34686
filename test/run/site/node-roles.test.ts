// Node roles: mains-powered nodes (`nodes.mains`), battery-powered relays (`nodes.relays`) and leaves, which relay nothing.
// The network is a line of four sensors with the gateway in the middle. A digest is a hash of all events of a run.

import { describe, expect, it } from "vitest";
import type { Observer } from "../../../sim/observer.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { thrownBy } from "../../input/support.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { ifKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { setupErrorOf } from "../setup-errors.ts";

/** node-1, node-2, the gateway, node-3, node-4: the outer ones need the inner ones. */
const LINKS = "topology: { kind: line }";
const REFUSING = `${LINKS}\noutOfRange: refuse`;
const FIELD = `channel: { pathLoss: { kind: log-distance, exponent: 3, referenceLoss: 46.6777 dB } }`;
const RADIO = `radio: ieee802154\n${FIELD}`;
const LINE = "placement: { kind: line, spacing: 50 m }, ";

interface Deployment {
  readonly nodes?: string;
  readonly network?: string;
  readonly audience?: string;
  readonly protocols?: string;
}

const scenario = ({ nodes = "", network = LINKS, audience = "sink", protocols = "{ send-all: }" }: Deployment) =>
  scenarioOf(`title: plant
duration: 10 min
nodes: { count: 4, ${nodes} }
${network}
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 1 min }
${protocols.includes("resonance") ? "encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }" : ""}
audience: ${audience}
protocols: ${protocols}
`);
const built = (deployment: Deployment) => build(scenario(deployment), () => "");
const mainsPoweredNodes = (deployment: Deployment) =>
  built(deployment)
    .world.nodes.filter(({ battery }) => battery === undefined)
    .map(({ name }) => name);

describe("nodes.mains", () => {
  it.each([
    ["none", ["gateway"]],
    ["relays", ["node-2", "gateway", "node-3"]],
    ["[node-2, node-3, node-4]", ["node-2", "gateway", "node-3", "node-4"]],
  ])("%s: these have no battery", (mains, names) => {
    expect(mainsPoweredNodes({ nodes: `mains: ${mains}` })).toEqual(names);
  });

  it("changes nothing if it is none", () => {
    const digest = (nodes: string) => run(scenario({ nodes }), () => "").result.protocols["send-all"].digest;
    expect(digest("mains: none")).toBe(digest(""));
    // Links have no MAC modes, and no battery runs out here.
    expect(digest("bootSpread: 0 s, mains: relays")).toBe(digest("bootSpread: 0 s"));
  });

  it("boots relays before their leaves", () => {
    const { nodes } = built({ nodes: "mains: relays" }).world;
    for (const { isLeaf = false, bootUs } of nodes) expect(bootUs > 0).toBe(isLeaf);
    expect(new Set(nodes.map(({ isLeaf = false }) => isLeaf))).toEqual(new Set([true, false]));
  });

  it("states the number of mains-powered nodes among the assumptions", () => {
    const stated = (mains: string) => built({ nodes: `mains: ${mains}` }).assumptions.join("\n");
    expect(stated("relays")).toMatch(/\b2 of 4 .*nodes\.mains/);
    expect(stated("[node-2, node-3, node-4]")).toMatch(/^3 of 4 nodes .*scenario \(nodes\.mains\)/m);
    expect(stated("none")).not.toContain("nodes.mains");
    const near = built({ nodes: `${LINE.replace("50 m", "5 m")}mains: relays`, network: RADIO }).assumptions.join("\n");
    expect(near).toMatch(/None\D+4 .*nodes\.mains/);
  });

  it("must name existing nodes, and enough of them to reach a gateway", () => {
    expect(thrownBy(() => built({ nodes: "mains: [node-2, nod-3]" }))).toMatchObject({
      path: ["nodes", "mains", 1],
      found: expect.stringContaining('no node "nod-3"'),
    });
    expect(built({ nodes: "mains: [node-2]" }).diagnostics).toMatchObject([
      { code: "unreachable-nodes", path: "nodes.mains", values: { nodes: ["node-4"], total: 4 } },
    ]);
    expect(() => built({ nodes: "mains: [node-1]", network: REFUSING })).toThrow("2 of 4 nodes");
    expect(setupErrorOf(() => built({ nodes: "mains: relays", audience: "all" }))).toMatchObject({
      path: ["nodes", "mains"],
      hint: expect.stringContaining("gateways: 1"),
    });
  });
});

describe("nodes.relays", () => {
  /** The role of each node: mains-powered, battery-powered relay, or leaf. */
  const roles = (nodes: string) =>
    Object.fromEntries(
      built({ nodes }).world.nodes.map(({ name, battery, isLeaf }) => [
        name,
        battery === undefined ? "mains" : isLeaf === true ? "leaf" : "battery",
      ]),
    );

  it.each([
    ["mains: [node-2], relays: [node-3]", ["leaf", "mains", "battery", "leaf"]],
    ["mains: relays, relays: [node-3]", ["leaf", "mains", "battery", "leaf"]],
    ["mains: [node-2], relays: all", ["battery", "mains", "battery", "battery"]],
    ["relays: [node-2, node-3]", ["leaf", "battery", "battery", "leaf"]],
    ["relays: all", ["battery", "battery", "battery", "battery"]],
  ])("%s", (nodes, [one, two, three, four]) => {
    expect(roles(nodes)).toEqual({ "node-1": one, "node-2": two, gateway: "mains", "node-3": three, "node-4": four });
  });

  it("states the number of battery-powered relays", () => {
    const stated = (nodes: string) => built({ nodes }).assumptions.join("\n");
    expect(stated("mains: [node-2], relays: [node-3]")).toMatch(/other 3\D* 1 relay/);
    expect(stated("relays: [node-2, node-3]")).toMatch(/^2 of 4 nodes .*\(nodes\.relays\)/m);
  });

  it("must connect nodes to a gateway, and must not name a mains-powered node", () => {
    expect(() => built({ nodes: "mains: [node-2], relays: [node-2]" })).toThrow(/^nodes\.relays: .*node-2.*mains/);
    expect(valuesOf(built({ nodes: "relays: [node-2]" }).diagnostics, "unreachable-nodes")).toMatchObject({
      nodes: ["node-4"],
    });
    expect(() => built({ nodes: "relays: [node-1]", network: REFUSING })).toThrow(/^nodes\.relays: .*2 of 4 nodes/);
  });

  it("use low-power listening, while mains-powered nodes are always on and leaves sleep", () => {
    const network = `radio: { kind: ieee802154, ccaThreshold: 0 dB }\n${FIELD}`;
    const { nodes, medium } = built({ nodes: `${LINE}mains: [node-2], relays: [node-3]`, network }).world;
    if (medium.kind !== "ieee802154") throw new Error("another radio");
    expect(Object.fromEntries(nodes.map(({ name }, node) => [name, medium.listening[node].kind]))).toEqual({
      "node-1": "sleepy-leaf",
      "node-2": "always-on",
      gateway: "always-on",
      "node-3": "lpl",
      "node-4": "sleepy-leaf",
    });
  });
});

describe("MAC modes with mains-powered relays", () => {
  const radios = (radio: string, mains = "relays") => ({
    nodes: `${LINE}mains: ${mains}`,
    network: `radio: { kind: ieee802154${radio} }\n${FIELD}`,
  });
  const listening = (radio: string) => {
    const { nodes, medium } = built(radios(radio)).world;
    if (medium.kind !== "ieee802154") throw new Error("another radio");
    return Object.fromEntries(nodes.map(({ name }, node) => [name, medium.listening[node].kind]));
  };

  it("are always-on for mains-powered nodes, and sleepy-leaf for others by default", () => {
    const onMains = { gateway: "always-on", "node-2": "always-on", "node-3": "always-on" };
    expect(listening("")).toEqual({ ...onMains, "node-1": "sleepy-leaf", "node-4": "sleepy-leaf" });
    expect(listening(", leaves: csl")).toEqual({ ...onMains, "node-1": "csl", "node-4": "csl" });
    expect(listening(", leaves: always-on")["node-1"]).toBe("always-on");
    expect(listening(", leaves: { pollInterval: 30 s }")["node-1"]).toBe("sleepy-leaf");
  });

  it("get a warning if battery-powered relays are always on while leaves sleep", () => {
    const warningsWith = (radio: string, { mains }) => built(radios(radio, mains)).diagnostics;
    const thread = ", listening: always-on, leaves: csl";
    expect(valuesOf(warningsWith(thread, { mains: "none" }), "relays-on-battery")).toMatchObject({
      listening: 2,
      total: 4,
    });
    expect(warningsWith(thread, { mains: "relays" })).toEqual([]);
    expect(warningsWith(", listening: always-on", { mains: "none" })).toEqual([]);
    expect(warningsWith(", ccaThreshold: 0 dB, listening: lpl, leaves: sleepy-leaf", { mains: "none" })).toMatchObject([
      { code: "cca-below-board" },
      { code: "relays-surveyed", level: "note" },
    ]);
  });

  it("are rejected if mains-powered relays would sleep, with a remedy", () => {
    expect(setupErrorOf(() => built(radios(", ccaThreshold: 0 dB, listening: lpl, leaves: csl")))).toMatchObject({
      path: ["radio", "listening"],
      hint: expect.stringContaining("`listening: always-on, leaves: csl`"),
    });
    // A leaf's mode cannot be meant for the relays.
    expect(listening(", listening: csl")).toEqual(listening(", leaves: csl"));
  });
});

describe("a leaf in a network with mains-powered relays", () => {
  /** The number of frames that each node sent, and the run's metrics. */
  const sent = (deployment: Deployment) => {
    const frames = new Map<string, number>();
    const scene = scenario(deployment);
    const names = build(scene, () => "").world.nodes.map(({ name }) => name);
    const observer: Observer = {
      frameOnAir: (node) => void frames.set(names[node], (frames.get(names[node]) ?? 0) + 1),
    };
    const { result } = run(scene, () => "", { observers: () => [observer] });
    return { frames, metrics: Object.values(result.protocols)[0].metrics };
  };
  const MESH = "topology: { kind: line, medium: broadcast }";

  it.each([
    "{ resonance: { threshold: 0.05, route: flood } }",
    "{ resonance: { threshold: 0.05, route: flood, forward: counter } }",
    "{ send-all: { route: flood } }",
    ...ifKind("meshtastic", "{ meshtastic: { report: { interval: 1 min } } }"),
    ...ifKind("meshcore", "{ meshcore: { repeaters: 100 %, to: channel, report: { interval: 1 min } } }"),
  ])("does not forward floods, unlike the same node in an all-battery network: %s", (protocols) => {
    const framesSent = (mains: string) => {
      const { frames } = sent({ nodes: `mains: ${mains}`, network: MESH, protocols });
      return { leaf: frames.get("node-1")!, relay: frames.get("node-2")! };
    };
    const deployment = framesSent("[node-2, node-3]");
    const batteries = framesSent("none");
    expect(deployment.leaf).toBeLessThan(deployment.relay);
    expect(deployment.leaf).toBeLessThan(batteries.leaf / 2);
  });

  it("counts towards energy, lifetime and deaths, while the relays do not", () => {
    const drained = (mains: string) =>
      run(
        scenarioOf(
          `title: drained
duration: 2 h
nodes: { count: 4, ${LINE}mains: ${mains} }
radio: { kind: ieee802154, listening: always-on, leaves: always-on }
${FIELD}
battery: { kind: linear, capacity: 5 mAh }
sensor: { kind: vibration, every: 1 min }
protocols: { send-all: }
`,
        ),
        () => "",
      ).result.protocols["send-all"].metrics;
    const [mainsRelays, allBatteries] = [drained("relays"), drained("none")];
    expect(mainsRelays.deaths).toBe(2);
    expect(allBatteries.deaths).toBe(4);
    expect(mainsRelays.aliveS / allBatteries.aliveS).toBeCloseTo(0.5, 2);
    expect(mainsRelays.energyJ / allBatteries.energyJ).toBeCloseTo(0.5, 2);
    expect(mainsRelays.lifeDays!.median).toBeLessThan(0.1);
    // Mains-powered nodes keep running, and their airtime counts.
    expect(mainsRelays.airtimeS / allBatteries.airtimeS).toBeGreaterThan(1.3);
  });
});

describe("floods with sleeping leaves", () => {
  const floodResult = ({ radio = "", audience, protocols }) => {
    const scene = scenario({
      nodes: `${LINE}mains: relays, gateways: 1`,
      network: `radio: { kind: ieee802154${radio} }\n${FIELD}`,
      audience,
      protocols,
    });
    const { result } = run(scene, () => "");
    const [{ metrics }] = Object.values(result.protocols);
    return { pdr: metrics.deliveryRatio!, warning: valuesOf(result.diagnostics, "deaf-subscribers") };
  };

  it("get a warning that they miss the leaves, with a remedy that works", () => {
    const asleep = floodResult({ audience: "all", protocols: "{ send-all: }" });
    expect(asleep.warning.nodes).toHaveLength(2);
    expect(asleep.pdr).toBeLessThan(0.7);
    const awake = floodResult({
      radio: ", leaves: lpl, ccaThreshold: 0 dB",
      audience: "all",
      protocols: "{ send-all: }",
    });
    expect(awake.warning).toBeUndefined();
    expect(awake.pdr).toBeGreaterThan(0.9);
  });

  it("get no warning if only the gateway subscribes, or if the protocol does not flood", () => {
    expect(floodResult({ audience: "sink", protocols: "{ send-all: }" }).warning).toBeUndefined();
    expect(floodResult({ audience: "all", protocols: "{ mqtt: }" }).warning).toBeUndefined();
  });
});
