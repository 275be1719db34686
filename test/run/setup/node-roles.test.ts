/** Nodes on the mains: who they are, that they alone relay, and that no figure of batteries counts them. */

import { describe, expect, it } from "vitest";
import type { Observer } from "../../../sim/observer.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { setupErrorOf } from "../setup-errors.ts";

/** node-1, node-2, the gateway, node-3, node-4: the outer ones need the inner ones. */
const LINKS = "topology: { kind: line }";
const FIELD = `channel: { pathLoss: { kind: log-distance, exponent: 3, referenceLoss: 46.6777 dB } }`;
const RADIO = `radio: ieee802154\n${FIELD}`;
const LINE = "placement: { kind: line, spacing: 50 m }, ";

interface Plant {
  readonly nodes?: string;
  readonly network?: string;
  readonly audience?: string;
  readonly protocols?: string;
}

const scenario = ({ nodes = "", network = LINKS, audience = "sink", protocols = "{ send-all: }" }: Plant) =>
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
const built = (plant: Plant) => build(scenario(plant), () => "");
const powered = (plant: Plant) =>
  built(plant)
    .world.nodes.filter(({ battery }) => battery === undefined)
    .map(({ name }) => name);

describe("nodes.mains", () => {
  it.each([
    ["none", ["gateway"]],
    ["relays", ["node-2", "gateway", "node-3"]],
    ["[node-2, node-3, node-4]", ["node-2", "gateway", "node-3", "node-4"]],
  ])("%s: these have no battery", (mains, names) => {
    expect(powered({ nodes: `mains: ${mains}` })).toEqual(names);
  });

  it("changes nothing where it is none", () => {
    const digest = (nodes: string) => run(scenario({ nodes }), () => "").result.protocols["send-all"].digest;
    expect(digest("mains: none")).toBe(digest(""));
    // Over links nobody listens, and batteries last.
    expect(digest("bootSpread: 0 s, mains: relays")).toBe(digest("bootSpread: 0 s"));
  });

  it("has relays up before their leaves", () => {
    const booted = built({ nodes: "mains: relays" }).world.nodes.map(({ isLeaf = false, bootUs }) => [
      isLeaf,
      bootUs > 0,
    ]);
    for (const [isLeaf, isLater] of booted) expect(isLater).toBe(isLeaf);
    expect(new Set(booted.map(String)).size).toBe(2);
  });

  it("says how many there are, and whose figures are shown", () => {
    const said = (mains: string) => built({ nodes: `mains: ${mains}` }).assumptions.join("\n");
    expect(said("relays")).toContain("2 of 4 nodes are mains-powered, those through which others reach a gateway");
    expect(said("[node-2, node-3, node-4]")).toMatch(/^3 of 4 nodes .*scenario \(nodes\.mains\)/m);
    expect(said("none")).not.toContain("nodes.mains");
    const near = built({ nodes: `${LINE.replace("50 m", "5 m")}mains: relays`, network: RADIO }).assumptions.join("\n");
    expect(near).toContain("None of the 4 nodes needs mains power");
  });

  it("names nodes that exist, and enough of them to reach a gateway", () => {
    expect(() => built({ nodes: "mains: [node-2, nod-3]" })).toThrow('nodes.mains.1: found no node "nod-3"');
    expect(built({ nodes: "mains: [node-2]" }).warnings.join()).toMatch(
      /1 of 4 nodes [^.]*\(node-4\)[^.]* nodes\.mains/,
    );
    expect(() => built({ nodes: "mains: [node-1]" })).toThrow("2 of 4 nodes out of reach");
    expect(setupErrorOf(() => built({ nodes: "mains: relays", audience: "all" }))).toMatchObject({
      path: ["nodes", "mains"],
      hint: expect.stringContaining("gateways: 1"),
    });
  });
});

describe("nodes.relays", () => {
  /** What each node is: on the mains, on a battery and relaying, or a leaf. */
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

  it("tells who relays on a battery", () => {
    const said = (nodes: string) => built({ nodes }).assumptions.join("\n");
    expect(said("mains: [node-2], relays: [node-3]")).toContain("those of the other 3, of which 1 relay too");
    expect(said("relays: [node-2, node-3]")).toMatch(/^2 of 4 nodes .*\(nodes\.relays\)/m);
  });

  it("leads to a gateway, and names no node on the mains", () => {
    expect(() => built({ nodes: "mains: [node-2], relays: [node-2]" })).toThrow(
      "nodes.relays: found node-2, which is mains-powered",
    );
    expect(built({ nodes: "relays: [node-2]" }).warnings.join()).toContain(
      "(node-4), and what they send counts as not",
    );
    expect(() => built({ nodes: "relays: [node-1]" })).toThrow("nodes.relays: found 2 of 4 nodes out of reach");
  });

  it("listens as batteries do, beside others that always listen and leaves that sleep", () => {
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

describe("radios beside relays on the mains", () => {
  const radios = (radio: string, mains = "relays") => ({
    nodes: `${LINE}mains: ${mains}`,
    network: `radio: { kind: ieee802154${radio} }\n${FIELD}`,
  });
  const listening = (radio: string) => {
    const { nodes, medium } = built(radios(radio)).world;
    if (medium.kind !== "ieee802154") throw new Error("another radio");
    return nodes.map(({ name }, node) => `${name} ${medium.listening[node].kind}`).toSorted();
  };

  it("always listen on the mains, and sleep elsewhere unless the scenario says otherwise", () => {
    const [one, two] = ["node-2", "node-3"].map((name) => `${name} always-on`);
    expect(listening("")).toEqual(["gateway always-on", "node-1 sleepy-leaf", one, two, "node-4 sleepy-leaf"]);
    expect(listening(", leaves: csl")).toEqual(["gateway always-on", "node-1 csl", one, two, "node-4 csl"]);
    expect(listening(", leaves: always-on")).toContain("node-1 always-on");
    expect(listening(", leaves: { pollInterval: 30 s }")).toContain("node-1 sleepy-leaf");
  });

  it("warn of relays that always listen on batteries while others sleep", () => {
    const warned = (radio: string, mains: string) => built(radios(radio, mains)).warnings.join("\n");
    const thread = ", listening: always-on, leaves: csl";
    expect(warned(thread, "none")).toContain("Relays always listen here (2 of 4)");
    expect(warned(thread, "relays")).toBe("");
    expect(warned(", listening: always-on", "none")).toBe("");
    expect(warned(", ccaThreshold: 0 dB, listening: lpl, leaves: sleepy-leaf", "none")).toBe("");
  });

  it("are refused where they sleep on the mains, with the way out", () => {
    try {
      built(radios(", listening: csl"));
      expect.unreachable();
    } catch (error) {
      expect(error).toMatchObject({
        path: ["radio", "listening"],
        hint: "write `listening: always-on, leaves: csl`, which sets the MAC mode of all others",
      });
    }
    expect(() => built(radios(", listening: csl", "none"))).toThrow("found csl, but node-2");
  });
});

describe("a leaf beside relays on the mains", () => {
  /** Frames that each node sent, and messages that it published. */
  const sent = (plant: Plant) => {
    const frames = new Map<string, number>();
    const scene = scenario(plant);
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
    "{ meshtastic: { report: { interval: 1 min } } }",
    "{ meshcore: { repeaters: 100 %, to: channel, report: { interval: 1 min } } }",
  ])("passes nothing on in a flood, which it does on a battery among others: %s", (protocols) => {
    const own = (mains: string) => {
      const { frames } = sent({ nodes: `mains: ${mains}`, network: MESH, protocols });
      return { leaf: frames.get("node-1")!, relay: frames.get("node-2")! };
    };
    const plant = own("[node-2, node-3]");
    const batteries = own("none");
    expect(plant.leaf).toBeLessThan(plant.relay);
    expect(plant.leaf).toBeLessThan(batteries.leaf / 2);
  });

  it("alone counts in energy, lives and deaths", () => {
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
    const [some, none] = [drained("relays"), drained("none")];
    expect([some.deaths, none.deaths]).toEqual([2, 4]);
    expect(some.aliveS / none.aliveS).toBeCloseTo(0.5, 2);
    expect(some.energyJ / none.energyJ).toBeCloseTo(0.5, 2);
    expect(some.lifeDays!.median).toBeLessThan(0.1);
    // Those on the mains go on, and their time on the air counts.
    expect(some.airtimeS / none.airtimeS).toBeGreaterThan(1.3);
  });
});

describe("floods beside leaves that sleep", () => {
  const heard = (radio: string, audience: string, protocols: string) => {
    const scene = scenario({
      nodes: `${LINE}mains: relays, gateways: 1`,
      network: `radio: { kind: ieee802154${radio} }\n${FIELD}`,
      audience,
      protocols,
    });
    const { result } = run(scene, () => "");
    const [{ metrics }] = Object.values(result.protocols);
    return { share: metrics.deliveryRatio!, said: result.warnings.join("\n") };
  };

  it("are said not to reach them, with a way out that works", () => {
    const asleep = heard("", "all", "{ send-all: }");
    expect(asleep.said).toContain("send-all: 2 of 5 nodes subscribe to other nodes but sleep through floods");
    expect(asleep.share).toBeLessThan(0.7);
    const awake = heard(", leaves: lpl, ccaThreshold: 0 dB", "all", "{ send-all: }");
    expect(awake.said).not.toContain("sleep through");
    expect(awake.share).toBeGreaterThan(0.9);
  });

  it("matter to those who flood only, and where others than the gateway listen", () => {
    expect(heard("", "sink", "{ send-all: }").said).not.toContain("sleep through");
    expect(heard("", "all", "{ mqtt: }").said).not.toContain("sleep through");
  });
});

describe("MeshCore's repeaters beside nodes on the mains", () => {
  const MESH = "topology: { kind: line, medium: broadcast }";
  const told = (repeaters: string, mains: string) =>
    built({
      nodes: `mains: ${mains}`,
      network: MESH,
      protocols: `{ meshcore: { repeaters: ${repeaters}, to: channel } }`,
    }).warnings.join("\n");

  it("are drawn among those that relay, as many as the share of all nodes says", () => {
    expect(told("20 %", "none")).toContain("20 % of the nodes, chosen at random");
    // One of five nodes is one of three that relay, the gateway among them.
    expect(told("20 %", "[node-2, node-3]")).toContain("33.3 % of the nodes that relay, chosen at random");
    expect(told("60 %", "[node-2, node-3]")).toBe("");
  });

  it("are not leaves, whoever names them", () => {
    expect(told("[node-1, node-2]", "[node-2, node-3]")).toContain("node-1 is a leaf and repeats nothing");
    expect(told("[node-2]", "[node-2, node-3]")).toBe("");
  });
});
