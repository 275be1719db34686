/**
 * Several gateways: each serves its own network, and short addresses are local to that network. Nodes publish their samples by MQTT.
 * `worldOf` builds a line of nodes with extra links (`chords`), and `radioWorldOf` an IEEE 802.15.4 network; node 0 is a gateway.
 * `tallied` runs it, and lists the messages, as "origin/…", that were `sent` and that each node `got`.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import { Routes } from "../../../sim/net/routes.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { radioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { type Tally, tallied } from "../../support/tally.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";
import { protocol as mqtt } from "../protocol/baseline/mqtt/support.ts";

const SECOND_US = 1_000_000;

/** Turns some nodes into gateways, and extends the run to allow for retransmissions. */
function withGateways(spec: WorldSpec, gateways: readonly number[]): WorldSpec {
  const nodes = spec.nodes.map((node, index) =>
    gateways.includes(index) ? { ...node, isGateway: true, battery: undefined, sensor: undefined } : node,
  );
  return { ...spec, nodes, durationUs: spec.durationUs + 1800 * SECOND_US };
}

/** The messages that each gateway should receive according to the routes, and those that it received. */
function compare(spec: WorldSpec, gateways: readonly number[], tally: Tally) {
  const { graph, meanLoss } = createMedium(spec.medium).reachability();
  const routes = new Routes(graph, gateways, meanLoss);
  const homeOf = new Map(spec.nodes.map(({ name }, node) => [name, routes.gatewayOf(node)]));
  const messagesFor = (node: number) =>
    tally.sent.filter((message) => homeOf.get(message.split("/")[0]) === node).sort();
  return gateways.map((node) => ({ gateway: node, expected: messagesFor(node), got: [...tally.got[node]].sort() }));
}

describe("several gateways", () => {
  it("each receive exactly the samples of their own network, once, over lossy links", async () => {
    const recipe = fc.record({
      seed: fc.string({ maxLength: 4 }),
      nodes: fc.integer({ min: 3, max: 7 }),
      chords: fc.array(fc.tuple(fc.nat(6), fc.nat(6)), { maxLength: 4 }),
      shared: fc.boolean(),
      bootSpreadUs: fc.constantFrom(0, SECOND_US),
    });
    await fc.assert(
      fc.property(recipe, fc.nat(5), (network, pick) => {
        const gateways = [0, 1 + (pick % (network.nodes - 1))];
        const links = worldOf({ ...PLAIN, ...network, samples: 6, retries: 3 });
        if (links.medium.kind !== "links") throw new Error("links expected");
        const spec = withGateways({ ...links, medium: { ...links.medium, loss: createBernoulli(0.2) } }, gateways);
        const { tally } = tallied(spec, mqtt({ qos: 1 }));
        // Six samples from each node but the two gateways.
        expect(tally.sent).toHaveLength((network.nodes - 2) * 6);
        for (const { expected, got } of compare(spec, gateways, tally)) expect(got).toEqual(expected);
      }),
      { numRuns: 25 },
    );
  });

  it("each receive their own samples over radio, also with nodes of the other network in range", async () => {
    await fc.assert(
      fc.property(radioRecipe, (recipe) => {
        fc.pre(recipe.positions.length >= 2);
        const gateways = [0, 1];
        // No sleepy leaves, because they were chosen for a single gateway's tree.
        const radio = { ...recipe, sleepyLeaves: false, capacityC: 7200, periodUs: 5 * SECOND_US, queueFrames: 8 };
        const spec = withGateways(radioWorldOf(radio), gateways);
        const { tally } = tallied(spec, mqtt({ qos: 1, keepAlive: 60 * SECOND_US }));
        for (const { expected, got } of compare(spec, gateways, tally)) expect(got).toEqual(expected);
      }),
      { numRuns: 15 },
    );
  });

  it("the comparison detects all samples arriving at one gateway", () => {
    const gateways = [0, 3];
    const spec = withGateways(worldOf({ ...PLAIN, nodes: 4, samples: 3 }), gateways);
    const { tally } = tallied(spec, mqtt({ qos: 1 }));
    const [first, second] = compare(spec, gateways, tally);
    expect(first.expected).toHaveLength(3);
    expect(second.expected).toHaveLength(3);
    tally.got[0].push(...tally.got[3].splice(0));
    const [all, none] = compare(spec, gateways, tally);
    expect(all.got).toHaveLength(6);
    expect(none.got).toHaveLength(0);
    expect(all.got).not.toEqual(all.expected);
  });
});
