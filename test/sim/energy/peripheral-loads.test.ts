// Peripherals (`parts`) draw a steady current, and a further one for a while at each sample. Node 0 is the gateway and has none.
// By default there is one other node, which samples once a second, always listens and never sends (`silent`).
// KiBaM is the kinetic battery model, with an available and a bound well of charge. The digest is a hash of the run's events.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createKibam } from "../../../models/battery/kibam.ts";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { PeripheralDraw } from "../../../models/part/peripheral.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import type { Panel } from "../../../models/solar/panel.ts";
import { type NodePeripherals, PeripheralLoads } from "../../../sim/energy/peripheral-loads.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { flooder, silent } from "../../support/toy-protocols.ts";
import { PLAIN, type WorldRecipe, worldOf } from "../../support/worlds.ts";

const { receiveA } = boardCatalogue.nrf52840.radios.ieee802154;
const S = 1_000_000;

function networkWithParts(
  recipe: Partial<WorldRecipe>,
  parts: readonly PeripheralDraw[],
  nodeChanges: Partial<WorldSpec["nodes"][0]> = {},
) {
  const spec = worldOf({ ...PLAIN, ...recipe });
  return { ...spec, nodes: spec.nodes.map((node) => (node.isGateway ? node : { ...node, parts, ...nodeChanges })) };
}

function simulate(spec: WorldSpec, protocol = silent(0)): World {
  const world = new World(spec, protocol);
  world.run();
  return world;
}

const anyParts = fc.array(
  fc.record({
    steadyA: fc.constantFrom(0, 1e-6, 0.015),
    sample: fc.constantFrom(
      undefined,
      { currentA: 0.005, lastsUs: 300_000 },
      { currentA: 0.1, lastsUs: 500_000 },
      { currentA: 0.002, lastsUs: 1 },
    ),
  }),
  { maxLength: 3 },
) as fc.Arbitrary<readonly PeripheralDraw[]>;

/** Time of death of an always-listening node, from a load-by-load sum, µs. */
function referenceDeathUs(parts: readonly PeripheralDraw[], capacityC: number, periodUs: number): number {
  const ends = parts.flatMap(({ sample }) => (sample === undefined ? [] : [sample.lastsUs]));
  const steps = [...new Set([0, ...ends, periodUs])].sort((a, b) => a - b);
  let leftC = capacityC;
  for (let sampleUs = 0; ; sampleUs += periodUs) {
    for (let i = 0; i + 1 < steps.length; i++) {
      const [from, to] = [steps[i], steps[i + 1]];
      let currentA = receiveA;
      for (const { steadyA, sample } of parts)
        currentA += steadyA + (sample !== undefined && sample.lastsUs > from ? sample.currentA : 0);
      const drawnC = (currentA * (to - from)) / S;
      if (drawnC >= leftC) return sampleUs + from + (leftC / currentA) * S;
      leftC -= drawnC;
    }
  }
}

describe("peripheral loads", () => {
  it("deplete a battery at the time given by a load-by-load sum", async () => {
    await fc.assert(
      fc.property(
        anyParts,
        fc.double({ min: 0.001, max: 2, noNaN: true }),
        fc.constantFrom(500_000, S),
        (parts, capacityC, periodUs) => {
          const spec = networkWithParts({ samples: 2000, periodUs }, parts, {
            battery: createLinearBattery(capacityC),
          });
          const world = simulate({ ...spec, durationUs: 1000 * S });
          expect(Math.abs(world.diedUs[1] - referenceDeathUs(parts, capacityC, periodUs))).toBeLessThanOrEqual(2);
        },
      ),
      { numRuns: 60 },
    );
    // Negative control: a node that is simulated without its peripherals outlives the reference.
    const bare = simulate(networkWithParts({ samples: 2000 }, [], { battery: createLinearBattery(0.5) }));
    expect(bare.diedUs[1]).toBeLessThan(2000 * S);
    expect(bare.diedUs[1]).toBeGreaterThan(2 * referenceDeathUs([{ steadyA: 0.015 }], 0.5, S));
  });

  it("deplete a KiBaM battery equally with aggregated and per-sample events, within a fraction of one sample's charge", () => {
    const wells = { capacityC: 200, availableFraction: 0.6, recoveryPerS: 0.001 };
    const isRechargeable = true;
    const battery = createKibam(wells, { leakA: 0, shelfLifeS: 1e9 }, isRechargeable);
    const parts = [{ steadyA: 1e-4, sample: { currentA: 0.05, lastsUs: 30 * S } }];
    const spec = networkWithParts({ samples: 200, periodUs: 60 * S }, parts, { battery });
    const [aggregatedC, perSampleC] = [false, true].map((isTracked) => {
      const world = new World(spec, silent(0));
      if (isTracked) world.sampling.disableLookahead(1);
      world.run();
      expect(world.diedUs[1]).toBeLessThan(spec.durationUs);
      return world.chargeC(1, world.diedUs[1]);
    });
    // The node dies with some of its 200 C left in the bound well. One sample draws 0.05 A for 30 s.
    expect(perSampleC).toBeLessThan(190);
    expect(Math.abs(aggregatedC - perSampleC)).toBeLessThan((1 - 0.6) * 0.05 * 30);
  });

  it("draw a steady current while the node is up, plus a charge per sample", () => {
    const parts = [{ steadyA: 1e-4 }, { steadyA: 0, sample: { currentA: 5e-3, lastsUs: 300_000 } }];
    const spec = networkWithParts({ samples: 10 }, parts);
    const world = new World(spec, silent(0));
    world.runUntil(2_100_000);
    // Two samples are over, and the third is 0.1 s old.
    expect(world.partsChargeC(1)).toBeCloseTo(1e-4 * 2.1 + 5e-3 * (0.3 + 0.3 + 0.1), 12);
    world.run();
    // Ten samples of 0.3 s each.
    expect(world.partsChargeC(1)).toBeCloseTo((1e-4 * spec.durationUs) / S + 5e-3 * 3, 12);
    expect(world.partsChargeC(0)).toBe(0);
  });

  it("change neither the traffic nor the other energy consumption", () => {
    const recipe = { samples: 30, nodes: 4, loss: 0.2 };
    const parts = [{ steadyA: 0.01, sample: { currentA: 5e-3, lastsUs: S } }];
    const floodsHalfTheSamples = flooder(50);
    const without = simulate(networkWithParts(recipe, []), floodsHalfTheSamples);
    const withParts = simulate(networkWithParts(recipe, parts), floodsHalfTheSamples);
    expect(withParts.digest.total()).toEqual(without.digest.total());
    const nowUs = without.kernel.nowUs;
    expect(withParts.chargeC(1, nowUs) - withParts.partsChargeC(1)).toBeCloseTo(without.chargeC(1, nowUs), 12);
    expect(withParts.chargeC(1, nowUs)).toBeGreaterThan(without.chargeC(1, nowUs) + 0.1);
  });

  it("conserve charge with solar harvesting across outages and reboots", () => {
    const panel: Panel = { stepUs: S, restart: 0.2, currentA: (step) => (step % 10 >= 5 ? 0.05 : 0) };
    const parts = [{ steadyA: 0.005, sample: { currentA: 0.02, lastsUs: 300_000 } }];
    const battery = createLinearBattery(0.05);
    const world = simulate({ ...networkWithParts({ samples: 80 }, parts, { battery, panel }), durationUs: 90 * S });
    const { depletion, power } = world;
    expect(power.outagesOf(1).length).toBeGreaterThan(3);
    const balanceC = (drawnC: number) => 0.05 + depletion.harvestedC(1) - drawnC - depletion.remainingC(1)!;
    const drawnC = world.chargeC(1, world.kernel.nowUs);
    expect(Math.abs(balanceC(drawnC))).toBeLessThan(1e-6);
    // Negative control: the balance fails without the peripherals.
    expect(Math.abs(balanceC(drawnC - world.partsChargeC(1)))).toBeGreaterThan(0.1);
  });
});

describe("the peripherals of a node that samples at 10 s, 20 s and 30 s", () => {
  const NEVER = Number.POSITIVE_INFINITY;
  const timesUs = [10 * S, 20 * S, 30 * S];
  const sensor = {
    count: 3,
    timeUs: (ordinal: number) => timesUs[ordinal],
    countBefore: (atUs: number) => timesUs.filter((timeUs) => timeUs < atUs).length,
  } as SensorSeries;
  const boot = { currentA: 5, lastsUs: 2 * S };
  const parts = [{ steadyA: 1 }, { steadyA: 0, sample: { currentA: 10, lastsUs: 4 * S } }];

  function poweredUp(node: NodePeripherals = { sensor, boot, parts }): PeripheralLoads {
    const loads = PeripheralLoads.of([node, { sensor }], (_node, atUs) => atUs)!;
    loads.powerUp(0, 0);
    return loads;
  }

  it.each([
    { atUs: 10 * S - 1, currentA: 1, steadyUs: 1 },
    { atUs: 10 * S, currentA: 16, steadyUs: 2 * S },
    { atUs: 12 * S - 1, currentA: 16, steadyUs: 1 },
    { atUs: 12 * S, currentA: 11, steadyUs: 2 * S },
    { atUs: 14 * S, currentA: 1, steadyUs: 6 * S },
    { atUs: 34 * S, currentA: 1, steadyUs: NEVER },
  ])("draw $currentA A at $atUs µs, for another $steadyUs µs", ({ atUs, currentA, steadyUs }) => {
    expect(poweredUp().currentA(0, atUs)).toBe(currentA);
    expect(poweredUp().steadyUs(0, atUs)).toBe(steadyUs);
  });

  it("draw at most all their currents together", () => {
    expect(poweredUp().largestCurrentA(0)).toBe(16);
  });

  it("count the boots from deep sleep apart, and no sample while the node is down", () => {
    const loads = poweredUp();
    const chargesAt = (atS: number) => ({ bootsC: loads.bootsC(0, atS * S), drawnC: loads.drawnC(0, atS * S) });
    expect(chargesAt(5)).toEqual({ bootsC: 0, drawnC: 5 });
    expect(chargesAt(11)).toEqual({ bootsC: 5, drawnC: 26 });
    loads.powerDown(0, 11 * S);
    // The steady 1 A follows the uptime, which never stops in this test.
    expect(chargesAt(21)).toEqual({ bootsC: 5, drawnC: 36 });
    loads.powerUp(0, 21 * S);
    expect(loads.currentA(0, 21 * S)).toBe(1);
    expect(chargesAt(40)).toEqual({ bootsC: 15, drawnC: 105 });
  });

  it("are tracked only if some node has a part or boots from deep sleep", () => {
    expect(PeripheralLoads.of([{ sensor }, { sensor, parts: [] }], () => 0)).toBeUndefined();
    expect(poweredUp({ sensor, boot }).drawnC(0, 40 * S)).toBe(30);
    expect(poweredUp({ sensor, parts }).bootsC(0, 40 * S)).toBe(0);
  });

  it.each([
    { lacking: "a sensor", node: { sensor: undefined, boot, parts } },
    { lacking: "a draw per sample", node: { sensor, parts: [{ steadyA: 1 }] } },
  ])("draw only their steady current without $lacking", ({ node }) => {
    const loads = poweredUp(node);
    expect(loads.steadyUs(0, 0)).toBe(NEVER);
    expect(loads.currentA(0, 10 * S)).toBe(1);
    expect(loads.drawnC(0, 40 * S)).toBe(40);
    expect(loads.bootsC(0, 40 * S)).toBe(0);
  });
});
