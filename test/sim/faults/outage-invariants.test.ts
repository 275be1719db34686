// Invariants of small random networks with one to six random node outages, for every protocol. `worldRecipe` draws a network of abstract
// links, and `radioRecipe` one of IEEE 802.15.4 radios; `withWindows` makes its leaves use CSL. `violationsOf` runs a protocol and lists
// what the simulator's invariant checks find, such as a duplicate delivery or charge that is unaccounted for.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Protocol } from "../../../sim/host.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { outages, withOutages } from "../../support/drawn-faults.ts";
import { violationsOf } from "../../support/invariants.ts";
import { FAST, loraWorld } from "../../support/lora-worlds.ts";
import { PROTOCOLS } from "../../support/protocols.ts";
import { radioRecipe, radioWorldOf, withWindows } from "../../support/radio-worlds.ts";
import { hoarder } from "../../support/toy-protocols.ts";
import { PLAIN, type WorldRecipe, worldOf, worldRecipe } from "../../support/worlds.ts";

const RUNS = { numRuns: 6 };
/** Exempt from the growth check: its encryption keeps state for each of a session's up to 1,000 streams (session.ts). */
const GROWS_FOR_LONG = "latent-stream, sealed";
/** One protocol of each kind, since duty cycling is independent of the protocol. */
const OVER_RADIO = ["resonance, own", "resonance, tree", "resonance-por", "mqtt-sn", "coap, confirmable"];

/** The recipe's nodes with LoRa radios, each in range of the next two on either side. */
function loraWorldOf(recipe: WorldRecipe, spreadingFactor: number, retries: number | undefined): WorldSpec {
  const { durationUs, nodes } = worldOf({ ...recipe, periodUs: recipe.periodUs * 10 });
  const changes = { modulation: { ...FAST, spreadingFactor }, ...(retries !== undefined && { retries }) };
  const snrDb = (from: number, to: number) => (Math.abs(from - to) < 3 ? 10 : undefined);
  const spec = loraWorld(recipe.nodes, snrDb, changes, durationUs);
  return { ...spec, seed: recipe.seed, nodes: nodes.map((node, i) => ({ ...node, board: spec.nodes[i].board })) };
}

describe.each(Object.entries(PROTOCOLS))("%s with node outages", (name, protocol) => {
  it("keeps the delivery and energy invariants", async () => {
    await fc.assert(
      fc.property(worldRecipe, outages, (recipe, drawnOutages) => {
        expect(violationsOf(withOutages(worldOf(recipe), drawnOutages), protocol)).toEqual([]);
      }),
      RUNS,
    );
  });

  it("keeps the invariants over LoRa", async () => {
    await fc.assert(
      fc.property(
        worldRecipe,
        outages,
        fc.constantFrom(7, 11),
        fc.constantFrom(undefined, 2),
        (recipe, drawnOutages, spreadingFactor, retries) => {
          expect(
            violationsOf(withOutages(loraWorldOf(recipe, spreadingFactor, retries), drawnOutages), protocol),
          ).toEqual([]);
        },
      ),
      RUNS,
    );
  });

  it("keeps the invariants with RPL", async () => {
    await fc.assert(
      fc.property(worldRecipe, radioRecipe, outages, fc.boolean(), (links, radio, drawnOutages, isCsl) => {
        const leaves = radioWorldOf({ ...radio, listening: "always-on", sleepyLeaves: true });
        for (const spec of [worldOf(links), isCsl ? withWindows(leaves) : leaves])
          expect(violationsOf({ ...withOutages(spec, drawnOutages), routing: "rpl" }, protocol)).toEqual([]);
      }),
      RUNS,
    );
  });

  it.skipIf(name === GROWS_FOR_LONG)("keeps its state bounded", () => {
    expect(stateGrowth(protocol)).toBeLessThan(1.5);
  });
});

it.each(OVER_RADIO)("%s keeps the invariants in every MAC mode", async (name) => {
  await fc.assert(
    fc.property(radioRecipe, outages, fc.boolean(), (recipe, drawnOutages, isCsl) => {
      const spec = radioWorldOf(isCsl ? { ...recipe, listening: "always-on", sleepyLeaves: true } : recipe);
      expect(violationsOf(withOutages(isCsl ? withWindows(spec) : spec, drawnOutages), PROTOCOLS[name])).toEqual([]);
    }),
    RUNS,
  );
});

/** Ratio of the total state size at the end to that at half time, when caches are already full. */
function stateGrowth(protocol: Protocol): number {
  // `from` and `lasts` are fractions of the run.
  const spec = withOutages(worldOf({ ...PLAIN, nodes: 4, samples: 160, bitRate: 250_000, latencyUs: [1000, 9000] }), [
    { node: 0, from: 0.2, lasts: 0.02, keepsMemory: false },
    { node: 2, from: 0.3, lasts: 0.05, keepsMemory: true },
  ]);
  const world = new World(spec, protocol);
  const lengths = [0.5, 1].map((share) => {
    world.runUntil(Math.floor(spec.durationUs * share));
    return spec.nodes.reduce((sum, _, node) => sum + JSON.stringify(world.protocolNode(node)!.snapshot()).length, 0);
  });
  return lengths[1] / lengths[0];
}

it("the growth check detects a protocol with unbounded state", () => {
  expect(stateGrowth(hoarder)).toBeGreaterThan(1.5);
});
