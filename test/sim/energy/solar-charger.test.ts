import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createKibam } from "../../../models/battery/kibam.ts";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { Panel } from "../../../models/solar/panel.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { flooder, silent } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../../support/worlds.ts";

const { receiveA } = boardCatalogue.nrf52840.radios.ieee802154;
const S = 1_000_000;

/** The sun of a planet whose days take so many steps, half of them bright. */
function panelOf(brightA: number, steps: number, stepUs = S, restart = 0.2): Panel {
  return { stepUs, restart, currentA: (step) => (step % steps >= steps / 2 ? brightA : 0) };
}

/** A world whose nodes but the gateway have such a battery and panel. */
function sunny(spec: WorldSpec, capacityC: number, panel: Panel, isKibam = false, leakA = 0): WorldSpec {
  const ageing = { leakA, shelfLifeS: 1e9 };
  const cell = { capacityC, availableFraction: 0.6, recoveryPerS: 0.05 };
  const battery = isKibam ? createKibam(cell, ageing, true) : createLinearBattery(capacityC, ageing);
  return { ...spec, nodes: spec.nodes.map((node) => (node.isGateway ? node : { ...node, battery, panel })) };
}

function ran(spec: WorldSpec, protocol = flooder(50)): World {
  const world = new World(spec, protocol);
  world.run();
  return world;
}

const sky = fc.record({
  brightA: fc.constantFrom(0, receiveA / 2, 2 * receiveA, 0.05),
  steps: fc.constantFrom(2, 10, 30),
  stepUs: fc.constantFrom(S, 300_000),
  capacityC: fc.constantFrom(0.01, 0.05, 0.2),
  isKibam: fc.boolean(),
});

describe("a battery in the sun", () => {
  it("holds what it held and was given, less what was drawn: to what flows in a µs at each end", () => {
    let outages = 0;
    fc.assert(
      fc.property(worldRecipe, sky, (recipe, { brightA, steps, stepUs, capacityC, isKibam }) => {
        const spec = sunny(worldOf(recipe), capacityC, panelOf(brightA, steps, stepUs), isKibam);
        const world = ran({ ...spec, durationUs: 90 * S });
        world.spec.nodes.forEach(({ battery, bootUs }, node) => {
          if (battery === undefined) return;
          const of = world.depletion.outages.of(node);
          outages += of.length;
          const drawnC = world.chargeC(node, world.kernel.nowUs);
          const givenC = world.depletion.harvestedC(node);
          const leftC = world.depletion.remainingC(node)!;
          // Of two wells, the bound one still holds charge when the other is empty.
          const isDown = of.at(-1)?.toUs === Number.POSITIVE_INFINITY;
          if (!(isKibam && isDown))
            expect(Math.abs(capacityC + givenC - drawnC - leftC)).toBeLessThan(1e-7 * (1 + of.length));
          expect(leftC).toBeLessThanOrEqual(capacityC * (1 + 1e-9));
          const downUs = world.depletion.outages.downtimeUs(node, world.kernel.nowUs);
          expect(world.ledger.residency(node, POWER_STATE.sleep, world.kernel.nowUs)).toBe(90 * S - bootUs - downUs);
        });
      }),
      { numRuns: 60 },
    );
    expect(outages).toBeGreaterThan(50);
  });

  it("would not balance, were the sun left out", () => {
    const world = ran(sunny({ ...worldOf(PLAIN), durationUs: 60 * S }, 0.2, panelOf(2 * receiveA, 10)), silent(0));
    expect(world.depletion.harvestedC(1)).toBeGreaterThan(0.1);
    const withoutSunC = 0.2 - world.chargeC(1, world.kernel.nowUs) - world.depletion.remainingC(1)!;
    expect(Math.abs(withoutSunC)).toBeGreaterThan(0.1);
  });

  it("is asked without being changed: the run is the same, whoever looks at it", () => {
    const spec = sunny({ ...worldOf({ ...PLAIN, samples: 40 }), durationUs: 60 * S }, 0.02, panelOf(0.03, 10));
    const watched = new World(spec, flooder(50));
    for (let s = 1; s <= 60; s++) {
      watched.runUntil(s * S);
      watched.depletion.harvestedC(1);
      watched.depletion.remainingC(1);
    }
    watched.run();
    const once = ran(spec);
    expect(watched.digest.total()).toBe(once.digest.total());
    expect(ran({ ...spec, everySampleIsAnEvent: true }).digest.total()).toBe(once.digest.total());
    expect(watched.depletion.outages.of(1)).toEqual(once.depletion.outages.of(1));
    expect(once.depletion.outages.of(1).length).toBeGreaterThan(2);
  });
});

describe("a node whose battery is empty", () => {
  const brightA = 2 * receiveA;
  // Dark for 10 s, bright for 10 s; the charge lasts for 4 s.
  const spec = sunny({ ...worldOf(PLAIN), durationUs: 40 * S }, 4 * receiveA, panelOf(brightA, 20));

  it("is down from the computed instant until the sun has charged it to the threshold, and has not died", () => {
    const world = ran(spec, silent(0));
    // 20 % of the charge is 0.8 s of listening: half a second of sun, and the step that it falls into ends at 11 s.
    expect(world.depletion.outages.of(1)).toEqual([
      { fromUs: 4 * S, toUs: 11 * S, isEmpty: true },
      { fromUs: 24 * S, toUs: 31 * S, isEmpty: true },
    ]);
    expect(world.diedUs[1]).toBe(Number.POSITIVE_INFINITY);
  });

  it("boots afresh: it is told so, and takes part again", () => {
    const told: (readonly [what: string, s: number])[] = [];
    const world = new World(spec, silent(0), [
      { booted: (node, atUs) => node === 1 && told.push(["up", atUs / S]) },
      { died: (node, atUs) => node === 1 && told.push(["down", atUs / S]) },
    ]);
    world.run();
    expect(told).toEqual([
      ["up", 0],
      ["down", 4],
      ["up", 11],
      ["down", 24],
      ["up", 31],
    ]);
  });

  it("stays down where the sun gives less than the battery loses by itself", () => {
    const dim = sunny({ ...worldOf(PLAIN), durationUs: 40 * S }, 4 * receiveA, panelOf(1e-4, 20), false, 1e-3);
    const [outage, another] = ran(dim, silent(0)).depletion.outages.of(1);
    expect(outage.toUs).toBe(Number.POSITIVE_INFINITY);
    expect(another).toBeUndefined();
  });
});
