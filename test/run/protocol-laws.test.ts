// Properties that every built-in protocol (PROTOCOLS, keyed "kind, variant") must have in random networks of 2 to 7 nodes.
// `worldOf(recipe)` builds such a network, and a `World` simulates it. A node's digest is a hash of its activity. Normally a
// protocol skips suppressed samples in bulk (`scanSamples`); `takesShortcuts: false` hands them over one by one instead.
import { setImmediate } from "node:timers/promises";
import * as fc from "fast-check";
import { describe, expect, it, test } from "vitest";
import type { Protocol } from "../../sim/host.ts";
import { World } from "../../sim/world.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { alive as collectGarbage } from "../../src/tools/bench/measure.ts";
import { violationsOf } from "../support/invariants.ts";
import { PROTOCOLS } from "../support/protocols.ts";
import { toyProtocol } from "../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../support/worlds.ts";

const RUNS = { numRuns: 15 };

function nodeDigests(spec: WorldSpec, protocol: Protocol, noted = new Set<string>()): string[] {
  const world = new World(spec, protocol, [{ noted: (_node, fact) => noted.add(fact) }]);
  world.run();
  return spec.nodes.map((_, node) => world.digest.nodeDigest(node));
}

describe.each(Object.entries(PROTOCOLS))("%s, in any small network", (name, protocol) => {
  const { facts: declaredCounters } = builtInCatalogues.protocols[name.split(",")[0]];

  it("delivers only sent messages, once; is unaffected by an unrelated node or per-sample events; uses only declared counters", async () => {
    const noted = new Set<string>();
    await fc.assert(
      fc.property(worldRecipe, (recipe) => {
        const spec = worldOf(recipe);
        const checked: World[] = [];
        // The message invariants among these report a delivery that is repeated or was never sent.
        expect(violationsOf(spec, protocol, (world) => checked.push(world))).toEqual([]);
        const baseline = spec.nodes.map((_, node) => checked[0].digest.nodeDigest(node));
        // These two comparisons also cover repeatability: both fail if two identical runs differ.
        const addsUnconnectedNode = true;
        const withUnrelatedNode = worldOf(recipe, addsUnconnectedNode);
        expect(nodeDigests(withUnrelatedNode, protocol).slice(0, recipe.nodes)).toEqual(baseline);
        expect(nodeDigests({ ...spec, takesShortcuts: false }, protocol, noted)).toEqual(baseline);
      }),
      RUNS,
    );
    expect(Object.keys(declaredCounters)).toEqual(expect.arrayContaining([...noted]));
  });
});

test("no protocol keeps a reference to a finished World", async () => {
  const runToEnd = (protocol: Protocol) => {
    const world = new World(worldOf({ ...PLAIN, nodes: 5, samples: 20, chords: [[0, 3]] }), protocol);
    world.run();
    return new WeakRef(world);
  };
  const worlds = Object.entries(PROTOCOLS).map(([name, protocol]) => ({ name, world: runToEnd(protocol) }));
  await setImmediate(); // a WeakRef keeps its target alive until the current job ends
  collectGarbage();
  expect(worlds.filter(({ world }) => world.deref() !== undefined).map(({ name }) => name)).toEqual([]);
});

describe("bulk evaluation of suppressed samples", () => {
  it("differs from per-sample evaluation for a deliberately faulty protocol whose scanSamples has side effects", async () => {
    let scans = 0;
    const impure = toyProtocol((host) => ({
      scanSamples: (_block, from, to) => (++scans % 3 === 0 ? from : to),
      onSample: (block, index) => host.broadcast(Uint8Array.of(block.firstOrdinal + index), 0),
    }));
    const recipe = { ...(await fc.sample(worldRecipe, { seed: 3, numRuns: 1 }))[0], samples: 40, capacityC: 7200 };
    const spec = worldOf(recipe);
    scans = 0;
    const inBulk = nodeDigests(spec, impure);
    scans = 0;
    expect(nodeDigests({ ...spec, takesShortcuts: false }, impure)).not.toEqual(inBulk);
  });
});
