// The part of each node's charge that is chance. A node's true charge is 1 C in each half, unless a test makes it busier.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { meanOf } from "../../../models/base/sums.ts";
import { Mt19937 } from "../../../models/sensor/mt19937.ts";
import { estimateChanceC, type HalfCharges } from "../../../src/run/energy/chance-charge.ts";
import { checkProperty } from "../../support/properties.ts";
import { runText } from "../../support/scenarios.ts";

type Estimator = typeof estimateChanceC;
const NOISE = 0.1;

function drawHalves(seed: number, loads: readonly number[]): HalfCharges[] {
  const random = new Mt19937(seed);
  // The sum of twelve uniform draws is nearly normal.
  const normal = () => Array.from({ length: 12 }, () => random.double53()).reduce((a, b) => a + b) - 6;
  return loads.map((load) => [load + NOISE * normal(), load + NOISE * normal()]);
}

function correctedC(estimate: Estimator, halves: readonly HalfCharges[]): number[] {
  const chanceC = estimate(halves);
  return halves.map(([firstC, secondC], node) => firstC + secondC - chanceC[node]);
}

const SEEDS = Array.from({ length: 40 }, (_, i) => i + 1);

/** The highest estimate of a site, divided by the highest true charge, less one; the mean over all seeds. */
function biasOf(estimate: Estimator, loads: readonly number[]): number {
  const highestC = SEEDS.map((seed) => Math.max(...correctedC(estimate, drawHalves(seed, loads))));
  return meanOf(highestC) / (2 * Math.max(...loads)) - 1;
}

const uncorrected: Estimator = (halves) => halves.map(() => 0);
const allToMean: Estimator = (halves) => {
  const totalsC = halves.map(([firstC, secondC]) => firstC + secondC);
  return totalsC.map((totalC) => totalC - meanOf(totalsC));
};

const EQUAL = Array(250).fill(1);
const ONE_BUSY = EQUAL.with(0, 3);
const GRADED = EQUAL.map((_, node) => 1 + node / 250);

describe("the highest corrected charge", () => {
  it("loses much of its bias among equal nodes, which it has without the correction", () => {
    expect(Math.abs(biasOf(estimateChanceC, EQUAL))).toBeLessThan(0.07);
    expect(biasOf(uncorrected, EQUAL)).toBeGreaterThan(0.14);
  });

  // Most of the spread is real here, so the correction is small.
  it("loses some of its bias among nodes with graded loads, and is not too low", () => {
    const bias = biasOf(estimateChanceC, GRADED);
    expect(bias).toBeGreaterThan(0);
    expect(bias).toBeLessThan(biasOf(uncorrected, GRADED));
  });

  it("stays that of one busy node among many quiet ones, unlike with a correction that levels all", () => {
    expect(Math.abs(biasOf(estimateChanceC, ONE_BUSY))).toBeLessThan(0.06);
    expect(biasOf(allToMean, ONE_BUSY)).toBeLessThan(-0.5);
  });
});

describe("the correction", () => {
  const sites = fc.record({
    seed: fc.nat(),
    loads: fc.array(fc.double({ min: 1, max: 1.5, noNaN: true }), { minLength: 4, maxLength: 60 }),
  });

  it("keeps a truly busier node first", async () => {
    const keepsFirst = (estimate: Estimator) =>
      fc.property(sites, ({ seed, loads }) => {
        const [busyC, ...othersC] = correctedC(estimate, drawHalves(seed, [3, ...loads]));
        return busyC > Math.max(...othersC) + 1;
      });
    await fc.assert(keepsFirst(estimateChanceC));
    expect((await checkProperty(keepsFirst(allToMean))).failed).toBe(true);
  });

  it("moves each node towards the mean, and never past it", async () => {
    await fc.assert(
      fc.property(sites, ({ seed, loads }) => {
        const halves = drawHalves(seed, loads);
        const deviationsC = allToMean(halves);
        for (const [node, chanceC] of estimateChanceC(halves).entries()) {
          expect(chanceC * deviationsC[node]).toBeGreaterThanOrEqual(0);
          expect(Math.abs(chanceC)).toBeLessThanOrEqual(Math.abs(deviationsC[node]) + 1e-12);
        }
      }),
    );
  });

  it.each<[string, HalfCharges[]]>([
    ["three nodes", drawHalves(1, [1, 1, 1])],
    ["nodes whose halves agree", GRADED.map((load) => [load, load])],
    ["nodes that all do more in the first half", GRADED.map((load) => [3 * load, load])],
    ["nodes that draw nothing", EQUAL.map(() => [0, 0])],
  ])("leaves %s as they are", (_, halves) => {
    for (const chanceC of estimateChanceC(halves)) expect(chanceC).toBeCloseTo(0, 9);
  });
});

it("a short run of equal nodes projects the first death near that of a long run", () => {
  const site = `
nodes: { count: 60, board: rak4631, placement: { kind: disc, radius: 50 m } }
radio: { kind: lora, preset: DR3, dutyCycle: none }
battery: { kind: linear, capacity: 200 mAh }
traffic: { kind: poisson, every: 10 min, size: 20 B }
protocols: [lorawan]
`;
  const [short, long] = ["4 h", "4 d"].map(
    (duration) => runText(site, [`duration=${duration}`]).protocols.lorawan.metrics,
  );
  // Each node sends about 24 messages, so the busiest of 60 sends about half as many more by chance.
  expect(short.lifeDays.firstDead / long.lifeDays.firstDead).toBeGreaterThan(0.8);
});
