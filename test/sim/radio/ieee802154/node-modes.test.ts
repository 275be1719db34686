// Which nodes relay beside sleeping leaves, and which links the CCA threshold of low-power listening limits.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { buildRoutes } from "../../../../sim/net/routes.ts";
import { buildWorld } from "../../../../src/run/setup/world.ts";
import { checkProperty } from "../../../support/properties.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

const SITE = `
title: An office
duration: 10 min
outOfRange: simulate
nodes: { count: 12, placement: { kind: grid, spacing: 30 m } }
radio: { kind: ieee802154, listening: lpl, leaves: sleepy-leaf }
channel: { environment: office }
sensor: { kind: vibration, every: 1 min }
protocols: [send-all]
`;
const ASLEEP = "radio={ kind: ieee802154, listening: sleepy-leaf }";

function siteOf(...set) {
  const { world, medium } = buildWorld(scenarioOf(SITE, set), () => "");
  const reachability = medium.reachability();
  const sensors = [...world.nodes.keys()].filter((node) => !world.nodes[node].isGateway);
  const gateway = world.nodes.findIndex(({ isGateway }) => isGateway);
  return {
    sensors,
    gateway,
    relays: sensors.filter((node) => medium.hearsBroadcasts(node)),
    routes: buildRoutes(world.nodes, reachability),
    /** The nodes with a good link to the gateway. */
    near: reachability.graph.neighbours[gateway].filter((node) => !world.medium.rows.usesWeakLinks?.[node]),
  };
}

describe("beside sleeping leaves", () => {
  const sites = fc
    .tuple(fc.nat(), fc.integer({ min: 10, max: 70 }), fc.integer({ min: 1, max: 16 }))
    .map(([seed, spacing, count]) => [`seed=${seed}`, `nodes.placement.spacing=${spacing} m`, `nodes.count=${count}`]);
  const servesFarNodes = (...more) =>
    fc.property(sites, (set) => {
      const { sensors, relays, routes } = siteOf(...set, ...more);
      const { near } = siteOf(...set, ASLEEP);
      const far = sensors.filter((node) => !near.includes(node));
      return relays.every((relay) => far.some((node) => node !== relay && routes.leadsThrough(node, relay)));
    });

  it("each relay serves a node that cannot poll the gateway", async () => {
    await fc.assert(servesFarNodes(), { numRuns: 30 });
  });

  it("that fails if all nodes relay", async () => {
    expect(
      (await checkProperty(servesFarNodes("nodes.relays=[node-1]"), { numRuns: 30, endOnFailure: true })).failed,
    ).toBe(true);
  });

  it("no route leads through a leaf", async () => {
    await fc.assert(
      fc.property(sites, (set) => {
        const { sensors, gateway, relays, routes } = siteOf(...set);
        return sensors.every((node) => [gateway, undefined, ...relays].includes(routes.nextHopToGateway(node)));
      }),
      { numRuns: 30 },
    );
  });
});

describe("a link between the sensitivity and the CCA threshold", () => {
  // The far node receives the gateway at −95 dBm, and the near one at −86 dBm.
  const LINE = [
    "channel={ pathLoss: { exponent: 3 } }",
    "nodes={ count: 2, placement: { kind: line, spacing: 34 m, gateway: end } }",
  ];
  const metricsOf = (...set) => runText(SITE, [...LINE, ...set]).protocols["send-all"].metrics;

  it("serves a polling leaf, which then needs no relay", () => {
    expect(siteOf(...LINE).relays).toEqual([]);
    expect(metricsOf()).toMatchObject({ deliveryRatio: 1, routeHops: { max: 1 } });
    expect(metricsOf().lifeDays).toEqual(metricsOf(ASLEEP).lifeDays);
  });

  it("does not serve a low-power listener", () => {
    expect(metricsOf("radio={ kind: ieee802154, listening: lpl }").routeHops.max).toBe(2);
  });

  it("serves leaves beside an empty list of relays", () => {
    expect(metricsOf("nodes.relays=[]")).toMatchObject({ deliveryRatio: 1, routeHops: { max: 1 } });
  });
});

describe("with `listening: sleepy-leaf`", () => {
  it("no node relays, even where a relay would save retries", () => {
    const lossy = ["nodes={ count: 2, placement: { kind: line, spacing: 57 m, gateway: end } }", "outOfRange=refuse"];
    const set = [...lossy, "channel={ pathLoss: { exponent: 3 }, fading: rayleigh }", "radio.txPower=4 dBm"];
    const hopsOf = (listening) =>
      runText(SITE, [`radio={ kind: ieee802154, listening: ${listening} }`, ...set]).protocols["send-all"].metrics
        .routeHops.max;
    expect([hopsOf("always-on"), hopsOf("sleepy-leaf")]).toEqual([2, 1]);
  });

  it("mains-powered nodes still relay", () => {
    const set = [ASLEEP, "nodes={ count: 2, mains: relays, placement: { kind: line, spacing: 70 m, gateway: end } }"];
    const { metrics } = runText(SITE, [...set, "channel={ pathLoss: { exponent: 3 } }"]).protocols["send-all"];
    expect(metrics).toMatchObject({ deliveryRatio: 1, routeHops: { max: 2 } });
  });
});
