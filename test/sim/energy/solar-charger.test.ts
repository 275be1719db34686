import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createKibam } from "../../../models/battery/kibam.ts";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { Panel } from "../../../models/solar/panel.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { createSolarCharger } from "../../../sim/energy/solar-charger.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { flooder, silent } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../../support/worlds.ts";

const { receiveA } = boardCatalogue.nrf52840.radios.ieee802154;
const S = 1_000_000;

/** A panel with a day of `steps` steps, dark in the first half and bright in the second. */
function panelOf(brightA: number, steps: number, stepUs = S, restart = 0.2): Panel {
  return { stepUs, restart, currentA: (step) => (step % steps >= steps / 2 ? brightA : 0) };
}

/** Gives every node except the gateway a battery and a panel. */
function withSolar(spec: WorldSpec, capacityC: number, panel: Panel, isKibam = false, leakA = 0): WorldSpec {
  const ageing = { leakA, shelfLifeS: 1e9 };
  const cell = { capacityC, availableFraction: 0.6, recoveryPerS: 0.05 };
  const battery = isKibam ? createKibam(cell, ageing, true) : createLinearBattery(capacityC, ageing);
  return { ...spec, nodes: spec.nodes.map((node) => (node.isGateway ? node : { ...node, battery, panel })) };
}

function simulate(spec: WorldSpec, protocol = flooder(50)): World {
  const world = new World(spec, protocol);
  world.run();
  return world;
}

const solarSetup = fc.record({
  brightA: fc.constantFrom(0, receiveA / 2, 2 * receiveA, 0.05),
  steps: fc.constantFrom(2, 10, 30),
  stepUs: fc.constantFrom(S, 300_000),
  capacityC: fc.constantFrom(0.01, 0.05, 0.2),
  isKibam: fc.boolean(),
});

describe("a solar-charged battery", () => {
  it("conserves charge: initial + harvested − drawn = remaining", async () => {
    let outages = 0;
    await fc.assert(
      fc.property(worldRecipe, solarSetup, (recipe, { brightA, steps, stepUs, capacityC, isKibam }) => {
        const spec = withSolar(worldOf(recipe), capacityC, panelOf(brightA, steps, stepUs), isKibam);
        const world = simulate({ ...spec, durationUs: 90 * S });
        world.spec.nodes.forEach(({ battery, bootUs }, node) => {
          if (battery === undefined) return;
          const of = world.power.outagesOf(node);
          outages += of.length;
          const drawnC = world.chargeC(node, world.kernel.nowUs);
          const harvestedC = world.depletion.harvestedC(node);
          const leftC = world.depletion.remainingC(node)!;
          // In KiBaM, the bound well still holds charge when the available well is empty.
          const isDown = of.at(-1)?.toUs === Number.POSITIVE_INFINITY;
          if (!(isKibam && isDown))
            expect(Math.abs(capacityC + harvestedC - drawnC - leftC)).toBeLessThan(1e-7 * (1 + of.length));
          expect(leftC).toBeLessThanOrEqual(capacityC * (1 + 1e-9));
          const downUs = world.power.downtimeUs(node, world.kernel.nowUs);
          expect(world.ledger.residency(node, POWER_STATE.sleep, world.kernel.nowUs)).toBe(90 * S - bootUs - downUs);
        });
      }),
      { numRuns: 60 },
    );
    expect(outages).toBeGreaterThan(50);
  });

  it("fails the charge balance if the harvest is omitted", () => {
    const world = simulate(
      withSolar({ ...worldOf(PLAIN), durationUs: 60 * S }, 0.2, panelOf(2 * receiveA, 10)),
      silent(0),
    );
    expect(world.depletion.harvestedC(1)).toBeGreaterThan(0.1);
    const withoutSunC = 0.2 - world.chargeC(1, world.kernel.nowUs) - world.depletion.remainingC(1)!;
    expect(Math.abs(withoutSunC)).toBeGreaterThan(0.1);
  });

  it("gives the same run whether or not its state is queried", () => {
    const spec = withSolar({ ...worldOf({ ...PLAIN, samples: 40 }), durationUs: 60 * S }, 0.02, panelOf(0.03, 10));
    const watched = new World(spec, flooder(50));
    for (let s = 1; s <= 60; s++) {
      watched.runUntil(s * S);
      watched.depletion.harvestedC(1);
      watched.depletion.remainingC(1);
    }
    watched.run();
    const once = simulate(spec);
    expect(watched.digest.total()).toBe(once.digest.total());
    expect(simulate({ ...spec, takesShortcuts: false }).digest.total()).toBe(once.digest.total());
    expect(watched.power.outagesOf(1)).toEqual(once.power.outagesOf(1));
    expect(once.power.outagesOf(1).length).toBeGreaterThan(2);
  });
});

describe("a node whose battery is empty", () => {
  const brightA = 2 * receiveA;
  // Dark for 10 s, bright for 10 s; the charge lasts for 4 s.
  const spec = withSolar({ ...worldOf(PLAIN), durationUs: 40 * S }, 4 * receiveA, panelOf(brightA, 20));

  it("is down from depletion until it has recharged to the restart threshold, and does not count as dead", () => {
    const world = simulate(spec, silent(0));
    // 20 % of the charge is 0.8 s of listening: half a second of sun, and the step that it falls into ends at 11 s.
    expect(world.power.outagesOf(1)).toEqual([
      { fromUs: 4 * S, toUs: 11 * S, reason: "empty" },
      { fromUs: 24 * S, toUs: 31 * S, reason: "empty" },
    ]);
    expect(world.diedUs[1]).toBe(Number.POSITIVE_INFINITY);
  });

  it("reboots after each recharge, and observers are notified", () => {
    const events: (readonly [what: string, s: number])[] = [];
    const world = new World(spec, silent(0), [
      { booted: (node, atUs) => node === 1 && events.push(["up", atUs / S]) },
      { died: (node, atUs) => node === 1 && events.push(["down", atUs / S]) },
    ]);
    world.run();
    expect(events).toEqual([
      ["up", 0],
      ["down", 4],
      ["up", 11],
      ["down", 24],
      ["up", 31],
    ]);
  });

  it("stays down if self-discharge exceeds the harvest", () => {
    // The panel gives 0.1 mA at most; the linear battery leaks 1 mA.
    const dim = withSolar({ ...worldOf(PLAIN), durationUs: 40 * S }, 4 * receiveA, panelOf(1e-4, 20), false, 1e-3);
    const [outage, another] = simulate(dim, silent(0)).power.outagesOf(1);
    expect(outage.toUs).toBe(Number.POSITIVE_INFINITY);
    expect(another).toBeUndefined();
  });
});

describe("a charger whose panel gives 1 A and 5 A in turn, for 10 s each", () => {
  const panel: Panel = { stepUs: 10 * S, restart: 0.25, currentA: (step) => (step % 2 === 0 ? 1 : 5) };
  const battery = createLinearBattery(100);

  it("reports the harvest and the lowest charge of each load", () => {
    const charger = createSolarCharger({ battery, panel })!;
    const state = Float64Array.of(100);
    const draw = (fromS: number, durationS: number, currentA: number) => ({
      harvestedC: charger.draw(state, 0, { currentA, durationS }, fromS * S),
      lowestC: charger.lowestC,
      leftC: state[0],
    });
    // The battery loses 12 C by 10 s, is full again at 16 s, and loses 4 C from 20 s.
    expect(draw(4, 18, 3)).toEqual({ harvestedC: 50, lowestC: 88, leftC: 96 });
    expect(draw(22, 2, 1)).toEqual({ harvestedC: 2, lowestC: Number.POSITIVE_INFINITY, leftC: 96 });
  });

  it("allows a restart from exactly the panel's threshold", () => {
    const charger = createSolarCharger({ battery, panel })!;
    expect([24.9, 25].map((leftC) => charger.canRestart(Float64Array.of(leftC), 0))).toEqual([false, true]);
  });

  it("needs both a battery and a panel", () => {
    expect(createSolarCharger({ battery })).toBeUndefined();
    expect(createSolarCharger({ battery: undefined, panel })).toBeUndefined();
  });
});
