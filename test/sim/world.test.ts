// Invariants of small random networks: `worldRecipe` draws 2 to 7 nodes with link loss, batteries and clock drift, `worldOf` turns that
// into a specification, and a `World` simulates it. `flooder` floods each sample (uniform, 0 to 100) above a threshold.
// A digest is a hash of a run's events. `violationsOf` runs a protocol and lists what the simulator's invariant checks find.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { POWER_STATE, POWER_STATE_COUNT, type PowerState } from "../../sim/energy/ledger.ts";
import type { Protocol } from "../../sim/host.ts";
import type { Observer } from "../../sim/observer.ts";
import { World } from "../../sim/world.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";
import { broken, brokenObserver, violationsOf } from "../support/invariants.ts";
import { flooder } from "../support/toy-protocols.ts";
import { worldOf, worldRecipe } from "../support/worlds.ts";

const THRESHOLD = 60;
const CPU_OPERATIONS_PER_SAMPLE = 100_000;
const RUNS = { numRuns: 60 };

function run(spec: WorldSpec, protocol: Protocol, observers: readonly Observer[] = []): World {
  const world = new World(spec, protocol, observers);
  world.run();
  return world;
}

function expectEnergyConserved(spec: WorldSpec, world: World): void {
  spec.nodes.forEach((node, index) => {
    const endUs = Math.min(world.diedUs[index], world.kernel.nowUs);
    const aliveUs = Math.max(0, endUs - node.bootUs);
    const timeInUs = (state: PowerState) => world.ledger.residency(index, state, endUs);
    // The sleep current is a floor that is drawn throughout the uptime.
    expect(timeInUs(POWER_STATE.sleep)).toBe(aliveUs);
    expect(timeInUs(POWER_STATE.listen) + timeInUs(POWER_STATE.sample) + timeInUs(POWER_STATE.transmit)).toBe(aliveUs);
    for (let state = 0; state < POWER_STATE_COUNT; state++)
      expect(timeInUs(state as PowerState)).toBeGreaterThanOrEqual(0);
    if (node.battery !== undefined) {
      const drawnC = world.chargeC(index, endUs);
      expect(drawnC).toBeLessThanOrEqual(node.battery.capacityC + 1e-7);
      expect(Math.abs(drawnC + world.depletion.remainingC(index)! - node.battery.capacityC)).toBeLessThan(1e-7);
    }
  });
}

describe("every run", () => {
  it("delivers only what was sent, nothing twice, and time never runs backwards", async () => {
    await fc.assert(
      fc.property(worldRecipe, (recipe) => {
        expect(violationsOf(worldOf(recipe), flooder(THRESHOLD, CPU_OPERATIONS_PER_SAMPLE))).toEqual([]);
      }),
      RUNS,
    );
  });

  it("conserves energy: residencies add up to the uptime, and drawn plus remaining charge to the capacity", async () => {
    await fc.assert(
      fc.property(worldRecipe, (recipe) => {
        const spec = worldOf(recipe);
        expectEnergyConserved(spec, run(spec, flooder(THRESHOLD, CPU_OPERATIONS_PER_SAMPLE)));
      }),
      RUNS,
    );
  });

  it("has a reproducible digest that observers do not affect", async () => {
    await fc.assert(
      fc.property(worldRecipe, (recipe) => {
        const spec = worldOf(recipe);
        const counting: Observer = { frameOnAir: () => {}, delivered: () => {}, noted: () => {}, died: () => {} };
        const digests = [[], [], [counting], [counting, counting]].map((observers) => {
          const world = run(spec, flooder(THRESHOLD), observers);
          return [world.digest.total(), ...spec.nodes.map((_, node) => world.digest.nodeDigest(node))];
        });
        for (const digest of digests) expect(digest).toEqual(digests[0]);
      }),
      RUNS,
    );
  });

  it("keeps every node's digest when an isolated node is added", async () => {
    await fc.assert(
      fc.property(worldRecipe, (recipe) => {
        const alone = run(worldOf(recipe), flooder(THRESHOLD));
        const addsIsolatedNode = true;
        const joined = run(worldOf(recipe, addsIsolatedNode), flooder(THRESHOLD));
        for (let node = 0; node < recipe.nodes; node++)
          expect(joined.digest.nodeDigest(node)).toBe(alone.digest.nodeDigest(node));
      }),
      RUNS,
    );
  });

  it("has a different digest for a different seed if it involves randomness", async () => {
    const recipe = (await fc.sample(worldRecipe, { seed: 1, numRuns: 1 }))[0];
    const busy = { ...recipe, samples: 30, capacityC: 7200, loss: 0.2, bootSpreadUs: 1_000_000 };
    expect(run(worldOf({ ...busy, seed: "a" }), flooder(THRESHOLD)).digest.total()).not.toBe(
      run(worldOf({ ...busy, seed: "b" }), flooder(THRESHOLD)).digest.total(),
    );
  });
});

// Deliberately faulty protocols: `inventor` delivers a message that was never sent, and `repeater` delivers each one twice.
describe("the invariant checks", async () => {
  const spec = worldOf({
    ...(await fc.sample(worldRecipe, { seed: 2, numRuns: 1 }))[0],
    samples: 20,
    capacityC: 7200,
    loss: 0,
  });

  it("detect a spurious delivery, a duplicate delivery, and time running backwards", () => {
    expect(violationsOf(spec, broken.inventor).join()).toContain("never sent");
    expect(violationsOf(spec, broken.repeater).join()).toContain("twice");
    expect(brokenObserver()).toContain("backwards");
  });

  it("detect an observer that draws random numbers", () => {
    // `dicer` broadcasts random numbers, so a draw by anything else changes its frames.
    const drawingObserver = (world: () => World): Observer => ({ frameOnAir: (node) => world().draws.next(node) });
    const watched: World = new World(spec, broken.dicer, [drawingObserver(() => watched)]);
    watched.run();
    expect(watched.digest.total()).not.toBe(run(spec, broken.dicer).digest.total());
  });

  it("detect a ledger that loses time", () => {
    const world = run(spec, flooder(THRESHOLD));
    expectEnergyConserved(spec, world);
    // Takes 1 µs from the listening time of node 1.
    world.ledger.book(1, POWER_STATE.listen, -1);
    const uptimeUs = world.kernel.nowUs - spec.nodes[1].bootUs;
    expect(() => expectEnergyConserved(spec, world)).toThrow(
      expect.objectContaining({ actual: uptimeUs - 1, expected: uptimeUs }),
    );
  });
});
