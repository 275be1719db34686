import { describe, expect, it } from "vitest";
import { NEIGHBOUR_TIMEOUT_US } from "../../sim/net/heard-neighbours.ts";
import { VirtualHost } from "../../sim/node/virtual-host.ts";
import { World } from "../../sim/world.ts";
import { buildForked } from "../../src/run/checkpoint/fork.ts";
import { build } from "../../src/run/setup/build.ts";
import { violationsOf } from "../support/invariants.ts";
import { runShipped, runText, scenarioOf } from "../support/scenarios.ts";
import { setupErrorOf } from "./setup-errors.ts";

// Four relays 60 m apart, and a node that walks along them, mostly beyond any one's range.
const CORRIDOR = `title: corridor
duration: 30 min
nodes:
  count: 5
  placement: { kind: line, spacing: 60 m, gateway: end }
  mains: [node-1, node-2, node-3, node-4]
  mobility: { kind: random-waypoint, speed: 0.5 m/s }
  groups: [{ who: [node-5], name: walker }]
radio: ieee802154
traffic: { kind: periodic, every: 20 s, size: 20 B }
protocols: { udp: { kind: send-all } }
`;
const ALL_RELAY = ["nodes.mains=none", "duration=3 min"];
const resultOf = (...set: string[]) => runText(CORRIDOR, set).protocols.udp;
const builtOf = (...set: string[]) => build(scenarioOf(CORRIDOR, set), () => "");
const moversOf = (...set: string[]) => {
  const { nodes, movement } = builtOf("routing=rpl", ...set).world;
  return nodes.filter((_, node) => movement?.tracks[node]).map(({ name }) => name);
};

describe("the nodes that move", () => {
  it("exclude gateways and mains-powered nodes, unless a group names them", () => {
    expect(moversOf()).toEqual(["node-5"]);
    const groups =
      "nodes.groups=[{ who: [gateway, node-1], mobility: { kind: gauss-markov, speed: 3.6 km/h } }, { who: [node-5], mobility: none }]";
    expect(moversOf(groups)).toEqual(["node-1", "gateway"]);
  });

  it("can be the leaves of the placement, which then stay leaves", () => {
    const groups = "nodes.groups=[{ who: leaves, mobility: { kind: random-waypoint, speed: 1 m/s } }]";
    const { nodes, movement } = builtOf(
      "nodes.mains=none",
      "nodes.mobility=none",
      "nodes.placement.spacing=50 m",
      groups,
    ).world;
    expect(movement.tracks.map(Boolean)).toEqual(nodes.map(({ isLeaf }) => isLeaf === true));
  });

  it("are only those of its group for a track file, with a warning that names the others", () => {
    const tracks = [3, 4]
      .map((n) => `$node_(${n}) set X_ 0\n$node_(${n}) set Y_ 0\n$ns_ at 0 "$node_(${n}) setdest 10 0 1"\n`)
      .join("");
    const set = ["nodes.mobility=", "nodes.groups.0.mobility={ kind: file, path: tracks.tcl }"];
    const { world, diagnostics } = build(scenarioOf(CORRIDOR, set), () => tracks);
    expect(world.movement.tracks.map(Boolean)).toEqual([false, false, false, false, true, false]);
    expect(diagnostics.filter(({ values }) => values.nodes?.includes("node-4"))).toHaveLength(1);
  });

  it("are the exact share, and include those of a smaller share", () => {
    const [few, many] = [20, 60].map((share) =>
      moversOf(...ALL_RELAY, "nodes.count=20", `nodes.mobility.share=${share} %`),
    );
    expect([few.length, many.length]).toEqual([4, 12]);
    expect(many).toEqual(expect.arrayContaining(few));
  });

  it("leave the digest as it is without mobility if there are none", () => {
    const digestOf = (set: string) => resultOf("duration=2 min", set).digest;
    expect(digestOf("nodes.mobility.share=0 %")).toEqual(digestOf("nodes.mobility="));
    expect(digestOf("nodes.mobility.share=100 %")).not.toEqual(digestOf("nodes.mobility="));
  });
});

describe("routes among moving nodes", () => {
  it.each(["sleepy-leaf", "csl", "lpl", "always-on"])(
    "lead from a %s leaf over new parents, which cost messages",
    (mode) => {
      const { parentChanges, disMessages, groups } = resultOf(`radio={ kind: ieee802154, leaves: ${mode} }`).metrics;
      expect(parentChanges).toBeGreaterThan(0);
      expect(disMessages).toBeGreaterThan(0);
      expect(groups.walker.deliveryRatio).toBeGreaterThan(0.85);
    },
  );

  it.each([
    { set: ALL_RELAY, path: "routing" },
    { set: ["nodes.mobility.speed=[0 m/s, 1 m/s]"], path: "nodes.mobility.speed" },
    { set: ["nodes.mobility.width=0 m"], path: "nodes.mobility.width" },
  ])("are refused at $path", ({ set, path }) => {
    expect(setupErrorOf(() => builtOf(...set)).path.join(".")).toBe(path);
  });

  it("avoid a standing relay until it is added, as they do without mobility", () => {
    const parentsOf = (...set: string[]) => {
      const built = builtOf("nodes.placement.spacing=40 m", ...set);
      const world = new World(built.world, built.protocols[0].protocol);
      return [30e6, 90e6].map((atUs) => {
        world.runUntil(atUs);
        return world.network.nextHopToGateway(3);
      });
    };
    const [relay] = parentsOf();
    const added = `faults=[{ kind: added, who: [node-${relay + 1}], at: 60 s }]`;
    expect(parentsOf(added).map((parent) => parent === relay)).toEqual([false, true]);
    expect(parentsOf(added)).toEqual(parentsOf(added, "nodes.mobility="));
  });

  it("cost a flood nothing", () => {
    const flood = [...ALL_RELAY, "protocols.udp.route=flood"];
    expect(resultOf(...flood, "routing=rpl").digest).toEqual(resultOf(...flood).digest);
    expect(resultOf(...ALL_RELAY, "routing=rpl").metrics.dioMessages).toBeGreaterThan(0);
  });

  it("are maintained only for MQTT in the shipped study", () => {
    const { protocols } = runShipped("studies/mobility", ["duration=5 min", "warmup=4 min", "nodes.count=5"]);
    expect(Object.values(protocols).map(({ metrics }) => metrics.dioMessages > 0)).toEqual([true, false]);
  });

  it("keep the invariants with fading and a reboot", () => {
    const faults = "faults=[{ kind: down, who: [node-1], at: 50 s, for: 20 s }]";
    const { world, protocols } = builtOf(
      ...ALL_RELAY,
      "routing=rpl",
      "channel.environment=office",
      "nodes.mobility.speed=9 m/s",
      faults,
    );
    expect(violationsOf(world, protocols[0].protocol)).toEqual([]);
  });
});

it("a fork with another seed repeats the run up to its time, and keeps the tracks", () => {
  const set = [...ALL_RELAY, "routing=rpl", "digestWindow=1 min"];
  const fork = { atUs: 120e6, scenario: scenarioOf(CORRIDOR, [...set, "seed=other"]) };
  const [plain, forked] = [[], [fork]].map((forks) => {
    const built = buildForked(scenarioOf(CORRIDOR, set), () => "", forks);
    const world = new World(built.world, built.protocols[0].protocol, [], built.protocols[0].changes);
    world.run();
    return { windows: [0, 1, 2].map((i) => world.digest.windowDigest(i)), end: new VirtualHost(world, 0).position() };
  });
  expect(forked.windows.map((digest, i) => digest === plain.windows[i])).toEqual([true, true, false]);
  expect(forked.end).toEqual(plain.end);
});

describe("a moving node's host", () => {
  const start = (...set: string[]) => {
    const built = builtOf(
      ...ALL_RELAY,
      "duration=5 min",
      "protocols.udp.route=flood",
      "nodes.placement.spacing=5 m",
      ...set,
    );
    const world = new World(built.world, built.protocols[0].protocol);
    return { world, host: new VirtualHost(world, 0) };
  };

  it("lists a neighbour only after receiving it, and until it has been silent for the timeout", () => {
    const { world, host } = start("faults=[{ kind: down, who: [node-2], at: 60 s }]");
    expect([host.neighbours(), host.signalStrengthDbm(1)]).toEqual([[], undefined]);
    world.runUntil(90e6);
    expect(host.neighbours()).toEqual([1, 2, 3, 4, 5]);
    world.runUntil(61e6 + NEIGHBOUR_TIMEOUT_US);
    expect(host.neighbours()).toEqual([2, 3, 4, 5]);
  });

  it("gives the current position", () => {
    const { world, host } = start();
    const before = host.position();
    world.runUntil(10_000);
    expect(Math.abs(host.position().x - before.x)).toBeCloseTo(0.005, 9);
  });
});
