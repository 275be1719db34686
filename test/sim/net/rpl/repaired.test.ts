/** `routing: repaired`: precomputed routes, which RPL repairs once they break. */
import * as fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import { RepairPeriod } from "../../../../sim/net/rpl/repair-period.ts";
import { Rpl } from "../../../../sim/net/rpl/rpl.ts";
import type { World } from "../../../../sim/world.ts";
import { run } from "../../../../src/run/run.ts";
import { routingTree } from "../../../../src/run/site/relay-loss.ts";
import { SITES, siteOf } from "../../../support/faulted-sites.ts";
import { assertProperty, checkProperty, reach } from "../../../support/properties.ts";
import { derivedScenarioOf, runDerived, scenarioOf } from "../../../support/scenarios.ts";

const BURSTS = "channel.loss={ kind: gilbert-elliott, rate: 20 %, burst: 30 s }";
const only = ({ protocols }) => Object.values(protocols)[0];

afterEach(() => {
  vi.restoreAllMocks();
});

describe("while nothing breaks", () => {
  const harmless = [
    "[]",
    "[{ kind: added, who: node-2, at: 10 min }]",
    "[{ kind: delayed, at: 5 min, by: 1 s, share: 50 % }, { kind: clock, pick: 1, at: 9 min, ahead: 1 s }]",
  ];
  const equality = (radio) =>
    fc.property(siteOf(radio), fc.boolean(), fc.constantFrom(...harmless), (site, isBursty, faults) => {
      const set = ["duration=30 min", "sensor.every=1 min", `faults=${faults}`, ...(isBursty ? [BURSTS] : [])];
      const [byDefault, known] = [set, [...set, "routing=known"]].map((own) => only(runDerived(site, own)));
      reach("links lose bursts", isBursty);
      expect([byDefault.digest, byDefault.metrics]).toEqual([known.digest, known.metrics]);
    });

  it.each(Object.keys(SITES))("the default has the digest and metrics of known routes, with %s", (radio) =>
    assertProperty(["links lose bursts"], equality(radio), { numRuns: 6, unbiased: true }),
  );

  it("a repair that begins without a break violates that", async () => {
    const { nodeUp } = Rpl.prototype;
    vi.spyOn(Rpl.prototype, "nodeUp").mockImplementation(function (node) {
      this.repair?.broke(node);
      nodeUp.call(this, node);
    });
    expect((await checkProperty(equality("sleepy-leaf"), { numRuns: 6, endOnFailure: true })).failed).toBe(true);
  });

  it("so do 2,000 nodes on bursty links", () => {
    const site = `duration: 5 min\nwarmup: 1 min\n${SITES.lpl(2000, ", gateways: 4").site}
sensor: { kind: vibration, every: 5 min }\nprotocols: [send-all]`;
    const [byDefault, known] = [[BURSTS], [BURSTS, "routing=known"]].map((set) => only(runDerived(site, set)));
    expect([byDefault.routing, byDefault.digest]).toEqual(["repaired", known.digest]);
    expect(known.metrics.deliveries).toBeGreaterThan(0);
  });
});

/** The world at the end of a run. */
function worldAfter(site, set) {
  let world: World;
  const scenario = derivedScenarioOf(site, [
    "protocols={ p: { kind: send-all, route: tree } }",
    "sensor.every=1 min",
    ...set,
  ]);
  run(scenario, () => "", {
    observe: () => ({ begin: (own) => (world = own), warmupEnds() {}, sliceEnds() {}, end() {}, firstDelivery() {} }),
  });
  return world;
}
const parentsOf = ({ spec, network }) => spec.nodes.map((_, node) => network.nextHopToGateway(node) ?? -1);
const MESHES = ["lpl", "tsch", "sleepy-leaf", "csl", "wifi-mesh"];

describe("after a relay's loss", () => {
  const healing = (radio, ...set) =>
    fc.property(siteOf(radio, { min: 20, max: 30 }), fc.constantFrom("down", "partition"), (site, kind) => {
      const faults = `faults=[{ kind: ${kind}, who: main-relay, at: 20 min }]`;
      const world = worldAfter(site, ["duration=1 h", faults, ...set]);
      const [fault] = world.spec.faults ?? [];
      if (fault === undefined) return;
      const lost = fault.node ?? fault.nodes[0];
      const tree = routingTree(world.spec);
      const parents = parentsOf(world);
      const reaches = (node) =>
        node >= 0 && node !== lost && (world.spec.nodes[node].isGateway || reaches(parents[node]));
      // MRHOF uses no poor link, so only a good detour counts.
      const detours = tree.without(lost);
      const { meanLoss } = world.medium.reachability();
      const isGood = (node) =>
        world.spec.nodes[node].isGateway ||
        (detours[node] >= 0 && meanLoss(node, detours[node]) < 0.3 && isGood(detours[node]));
      const canSearch = (node) => !world.medium.sleepsUnasked?.(node);
      const orphans = [...parents.keys()].filter(
        (node) => tree.parents[node] === lost && isGood(node) && canSearch(node),
      );
      reach("a child has a detour", orphans.length > 0);
      expect(orphans.filter((node) => !reaches(node))).toEqual([]);
    });

  it.each(MESHES)("each child with a good detour reaches a gateway again, with %s", (radio) =>
    assertProperty(["a child has a detour"], healing(radio), { numRuns: 3, unbiased: true, endOnFailure: true }),
  );

  it("known routes violate that", async () => {
    expect((await checkProperty(healing("lpl", "routing=known"), { numRuns: 3, endOnFailure: true })).failed).toBe(
      true,
    );
  });

  it.each(["repaired", "rpl"])("a sleeping ESP-NOW sender finds the other gateway, with routing: %s", (routing) => {
    const site = `duration: 30 min
nodes: { count: 4, gateways: 2, mains: [node-1], placement: { kind: grid, spacing: 20 m } }
channel: { environment: ideal }
radio: { kind: wifi, link: esp-now, sleep: deep }
sensor: { kind: vibration }
faults: [{ who: gateways, pick: 1, at: 10 min }]`;
    const world = worldAfter(site, [`routing=${routing}`]);
    const lost = world.spec.faults[0].node;
    expect([...routingTree(world.spec).parents.slice(1)]).toContain(lost);
    expect(parentsOf(world)).not.toContain(lost);
  });

  it("fixed relays are repaired also where leaves move", () => {
    const site = `duration: 1 h
nodes: { count: 20, mains: [${Array.from({ length: 18 }, (_, i) => `node-${i + 1}`)}], placement: { kind: grid, spacing: 60 m }, mobility: { kind: random-waypoint, speed: 1 m/s } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: vibration }
faults: [{ who: main-relay, at: 20 min }]`;
    const orphansWith = (...set) => {
      const world = worldAfter(site, set);
      return parentsOf(world).filter(
        (parent, node) => parent === world.spec.faults[0].node && !world.spec.nodes[node].isLeaf,
      );
    };
    expect(orphansWith()).toEqual([]);
    expect(orphansWith("routing=known")).not.toEqual([]);
  });
});

describe("two hours after a temporary fault", () => {
  const restoration = (radio) =>
    fc.property(siteOf(radio, { min: 20, max: 30 }), fc.constantFrom("down", "partition"), (site, kind) => {
      const faults = `faults=[{ kind: ${kind}, who: main-relay, at: 10 min, for: 20 min }]`;
      const world = worldAfter(site, ["duration=270 min", "warmup=5 min", faults]);
      reach("RPL has run", world.rplCounters !== undefined);
      expect(parentsOf(world)).toEqual([...routingTree(world.spec).parents]);
      expect(world.linkLayer.routing).toBeUndefined();
    });

  it.each(MESHES)("the precomputed routes hold again, and RPL is off, with %s", (radio) =>
    assertProperty(["RPL has run"], restoration(radio), { numRuns: 2, unbiased: true, endOnFailure: true }),
  );

  it("a repair that never ends violates that", async () => {
    vi.spyOn(RepairPeriod.prototype, "check").mockReturnValue(undefined);
    expect((await checkProperty(restoration("lpl"), { numRuns: 2, endOnFailure: true })).failed).toBe(true);
  });
});

describe("the default", () => {
  const MOVING = `duration: 10 min
nodes: { count: 4, placement: { kind: random, width: 50 m, height: 50 m }, mobility: { kind: gauss-markov, speed: 1 m/s } }
channel: { environment: ideal }
radio: { listening: lpl }
sensor: { kind: vibration }
protocols: [mqtt-sn]`;

  it("gives moving relays RPL with the timers that the manual states", () => {
    const timers =
      "rpl={ minInterval: 16384 ms, doublings: 10, redundancy: 1, probeInterval: 512 s, disInterval: 128 s, routeLifetime: 254 min }";
    const [byDefault, stated] = [[], ["routing=rpl", timers]].map((set) => only(runDerived(MOVING, set)));
    expect(byDefault).toMatchObject({ routing: "rpl", digest: stated.digest });
  });

  it("is known in a stored scenario that lacks the setting", () => {
    expect([scenarioOf, derivedScenarioOf].map((load) => load(MOVING).settings.routing)).toEqual(["known", "repaired"]);
  });
});
