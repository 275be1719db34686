// Network lifetime in days: until the first node (`firstDead`), a tenth (`tenthDead`) and half (`median`) of the nodes have died.
// The lifetime of a node that survives the run is projected from its mean current. Charges are in coulombs.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { World } from "../../../sim/world.ts";
import { type LifetimeInput, networkLifetimeDays } from "../../../src/run/energy/battery-lifetime.ts";
import { RunRecord } from "../../../src/run/recorders/run-record.ts";
import { observedMetrics } from "../../support/observed-metrics.ts";
import { silent } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const DAY_US = 86_400e6;
const battery = createLinearBattery(864);

/** A node that died after `days`. */
const diedAfter = (days: number, bootUs = 0): LifetimeInput => ({
  battery,
  diedUs: bootUs + days * DAY_US,
  bootUs,
  aliveUs: days * DAY_US,
  drawnC: 864,
});
/** A node observed for one day, at a current that would drain its 864 C in `days`. */
const projectedToLast = (days: number, bootUs = 0): LifetimeInput => ({
  battery,
  diedUs: Number.POSITIVE_INFINITY,
  bootUs,
  aliveUs: DAY_US,
  drawnC: 864 / days,
});

describe("network lifetime", () => {
  it("is the time until the first node, 10 % and 50 % of the nodes have died", () => {
    // 1 to 100, shuffled.
    const days = Array.from({ length: 100 }, (_, i) => ((i * 37) % 100) + 1);
    expect(networkLifetimeDays(days.map((life) => diedAfter(life)))).toEqual({
      firstDead: 1,
      tenthDead: 10,
      median: 50,
      projected: false,
      atShelfLife: false,
    });
    // Ranks round up: 10 % of eleven nodes is two, 10 % of five is one, and 50 % of five is three.
    expect(networkLifetimeDays([11, 2, 3, 4, 5, 6, 7, 8, 9, 10, 1].map((life) => diedAfter(life)))).toMatchObject({
      tenthDead: 2,
      median: 6,
    });
    expect(networkLifetimeDays([5, 3, 1, 4, 2].map((life) => diedAfter(life)))).toMatchObject({
      firstDead: 1,
      tenthDead: 1,
      median: 3,
    });
  });

  it("is projected for surviving nodes, and flagged only if one of the three figures is a projection", () => {
    expect(networkLifetimeDays([projectedToLast(40), projectedToLast(20), projectedToLast(30)])).toEqual({
      firstDead: 20,
      tenthDead: 20,
      median: 30,
      projected: true,
      atShelfLife: false,
    });
    expect(networkLifetimeDays([diedAfter(0.5), diedAfter(0.75), projectedToLast(30)])).toMatchObject({
      median: 0.75,
      projected: false,
    });
    expect(networkLifetimeDays([diedAfter(0.5), projectedToLast(20), projectedToLast(30)])).toMatchObject({
      firstDead: 0.5,
      median: 20,
      projected: true,
    });
    expect(networkLifetimeDays([])).toBeNull();
  });

  it("counts from each node's boot, and is never less than the observed time alive", () => {
    expect(networkLifetimeDays([diedAfter(2, DAY_US)])!.firstDead).toBe(2);
    expect(networkLifetimeDays([projectedToLast(0.5)])!.firstDead).toBe(1);
    expect(networkLifetimeDays([{ ...projectedToLast(1), drawnC: 0 }])!.firstDead).toBe(Number.POSITIVE_INFINITY);
  });

  it("is capped at the shelf life, and flagged if so", () => {
    const ageing = createLinearBattery(864, { leakA: 0, shelfLifeS: 25 * 86_400 });
    const nodes = [projectedToLast(40), projectedToLast(20), projectedToLast(30)].map((source) => ({
      ...source,
      battery: ageing,
    }));
    expect(networkLifetimeDays(nodes)).toEqual({
      firstDead: 20,
      tenthDead: 20,
      median: 25,
      projected: true,
      atShelfLife: true,
    });
    expect(networkLifetimeDays([nodes[1]])).toMatchObject({ median: 20, atShelfLife: false });
    expect(networkLifetimeDays([{ ...nodes[1], drawnC: 0 }])).toMatchObject({ median: 25, atShelfLife: true });
    expect(networkLifetimeDays([{ ...diedAfter(26), battery: ageing }])).toMatchObject({
      median: 26,
      atShelfLife: false,
    });
  });

  it("includes self-discharge", () => {
    // The leak equals the load, which halves the 20 days.
    const leaking = createLinearBattery(864, { leakA: 864 / (20 * 86_400), shelfLifeS: 1e9 });
    expect(networkLifetimeDays([{ ...projectedToLast(20), battery: leaking }])!.median).toBeCloseTo(10, 9);
  });

  it("equals capacity ÷ current for always-listening nodes, whether observed or projected", async () => {
    const { receiveA } = boardCatalogue.nrf52840.radios.ieee802154;
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 10, max: 300 }), { minLength: 1, maxLength: 12 }),
        fc.integer({ min: 5, max: 100 }).map((seconds) => seconds + 0.5), // never exactly the time of a death
        (livesS, durationS) => {
          // A gateway and one node per lifetime, which only listen: no samples, no frames and no subscribers (−1).
          const plain = worldOf({ ...PLAIN, nodes: livesS.length + 1, samples: 0 });
          const nodes = plain.nodes.map((node, i) =>
            i === 0 ? node : { ...node, battery: createLinearBattery(livesS[i - 1] * receiveA) },
          );
          const spec = { ...plain, nodes, durationUs: durationS * 1e6 };
          const members = new Int32Array(nodes.length).fill(-1);
          const record = new RunRecord({ nodes: nodes, subscribers: members });
          const world = new World(spec, silent(0), [record]);
          world.run();
          const { lifeDays: life, deaths } = observedMetrics(world, record, members);
          const sorted = livesS.toSorted((a, b) => a - b);
          const quantileDays = (share: number) => sorted[Math.ceil(share * livesS.length) - 1] / 86_400;
          expect(deaths).toBe(livesS.filter((one) => one < durationS).length);
          expect(life!.firstDead).toBeCloseTo(sorted[0] / 86_400, 10);
          expect(life!.tenthDead).toBeCloseTo(quantileDays(0.1), 10);
          expect(life!.median).toBeCloseTo(quantileDays(0.5), 10);
        },
      ),
      { numRuns: 30 },
    );
  });
});
