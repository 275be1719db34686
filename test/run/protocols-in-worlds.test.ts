import { setImmediate } from "node:timers/promises";
import fc from "fast-check";
import { describe, expect, it, test } from "vitest";
import type { Protocol } from "../../sim/host.ts";
import { World } from "../../sim/world.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { alive } from "../bench/measure.ts";
import { violationsOf } from "../support/invariants.ts";
import { PROTOCOLS } from "../support/protocols.ts";
import { toyProtocol } from "../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../support/worlds.ts";

const RUNS = { numRuns: 15 };

function chains(spec: WorldSpec, protocol: Protocol, noted = new Set<string>()): string[] {
  const world = new World(spec, protocol, [{ noted: (_node, fact) => noted.add(fact) }]);
  world.run();
  return spec.nodes.map((_, node) => world.digest.nodeDigest(node));
}

describe.each(Object.entries(PROTOCOLS))("%s, in any small world", (name, protocol) => {
  const { facts } = Object.entries(builtInCatalogues.protocols).find(([kind]) => kind === name.split(",")[0])![1];

  it("delivers only what was sent, once; does the same next to a stranger and with every sample an event; notes what it declares", () => {
    const noted = new Set<string>();
    fc.assert(
      fc.property(worldRecipe, (recipe) => {
        const spec = worldOf(recipe);
        const checked: World[] = [];
        expect(violationsOf(spec, protocol, (world) => checked.push(world))).toEqual([]);
        const first = spec.nodes.map((_, node) => checked[0].digest.nodeDigest(node));
        // Neither could be the same where not even the same world does the same again.
        expect(chains(worldOf(recipe, true), protocol).slice(0, recipe.nodes)).toEqual(first);
        expect(chains({ ...spec, everySampleIsAnEvent: true }, protocol, noted)).toEqual(first);
      }),
      RUNS,
    );
    expect(Object.keys(facts)).toEqual(expect.arrayContaining([...noted]));
  });
});

test("whatever protocols use again lets go of a world that is over", async () => {
  const lived = (protocol: Protocol) => {
    const world = new World(worldOf({ ...PLAIN, nodes: 5, samples: 20, chords: [[0, 3]] }), protocol);
    world.run();
    return new WeakRef(world);
  };
  const worlds = Object.entries(PROTOCOLS).map(([name, protocol]) => ({ name, world: lived(protocol) }));
  await setImmediate(); // until then whoever made a weak reference holds it
  alive();
  expect(worlds.filter(({ world }) => world.deref() !== undefined).map(({ name }) => name)).toEqual([]);
});

describe("evaluating silence in bulk", () => {
  it("is told from a node whose scan changes it", () => {
    let scans = 0;
    const moody = toyProtocol((host) => ({
      scanSamples: (_block, from, to) => (++scans % 3 === 0 ? from : to),
      onSample: (block, index) => host.broadcast(Uint8Array.of(block.firstOrdinal + index), 0),
    }));
    const recipe = { ...fc.sample(worldRecipe, { seed: 3, numRuns: 1 })[0], samples: 40, capacityC: 7200 };
    const spec = worldOf(recipe);
    scans = 0;
    const inBulk = chains(spec, moody);
    scans = 0;
    expect(chains({ ...spec, everySampleIsAnEvent: true }, moody)).not.toEqual(inBulk);
  });
});
