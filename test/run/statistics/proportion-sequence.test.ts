// Anytime-valid bounds on the share of seeds (`worlds`) in which a condition `holds`, with an error of 5 % on each side.
import * as fc from "fast-check";
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { proportionBounds } from "../../../src/run/statistics/proportion-sequence.ts";

const errors = { low: 0.05, high: 0.05 };
const bounds = (successes: number, { of: seeds }) => proportionBounds({ holds: successes, worlds: seeds }, errors);

describe("the confidence sequence for a proportion of seeds", () => {
  it("has a lower bound of 90 % after 32 successes, and an upper bound below 90 % after three failures", () => {
    expect(bounds(31, { of: 31 }).low).toBeLessThan(0.9);
    expect(bounds(32, { of: 32 }).low).toBeGreaterThanOrEqual(0.9);
    expect(bounds(0, { of: 2 }).high).toBeGreaterThanOrEqual(0.9);
    expect(bounds(0, { of: 3 }).high).toBeLessThan(0.9);
    expect(bounds(0, { of: 0 })).toEqual({ low: 0, high: 1 });
  });

  it.each([
    { holds: 0, low: 0, high: expect.closeTo(0.562904299, 8) },
    { holds: 7, low: expect.closeTo(0.216115215, 8), high: expect.closeTo(0.986744891, 8) },
    { holds: 10, low: expect.closeTo(0.719679475, 8), high: 1 },
  ])("ends where the likelihood ratio reaches 1 / α, for $holds successes in 10 seeds", ({ holds, low, high }) => {
    // The roots of q^holds (1 − q)^misses = α × the marginal likelihood, found with SciPy.
    expect(proportionBounds({ holds, worlds: 10 }, { low: 0.05, high: 0.01 })).toEqual({ low, high });
  });

  it("contains the observed proportion, and narrows with more seeds", async () => {
    await fc.assert(
      fc.property(fc.nat(60), fc.nat(60), (successes, misses) => {
        const seeds = successes + misses;
        if (seeds === 0) return;
        const { low, high } = bounds(successes, { of: seeds });
        expect(low).toBeLessThanOrEqual(successes / seeds);
        expect(high).toBeGreaterThanOrEqual(successes / seeds);
        const more = bounds(20 * successes, { of: 20 * seeds });
        expect(more.high - more.low).toBeLessThan(high - low);
      }),
    );
  });

  /** The share of 2000 studies in which a rule errs at least once when it is evaluated after each of 100 seeds. */
  function errorRate(share: number, errs: (successes: number, seeds: number) => boolean): number {
    const draw = seedrandom("shares");
    let studies = 0;
    for (let study = 0; study < 2000; study++) {
      let successes = 0;
      for (let seeds = 1; seeds <= 100; seeds++) {
        if (draw() < share) successes++;
        if (!errs(successes, seeds)) continue;
        studies++;
        break;
      }
    }
    return studies / 2000;
  }

  it("keeps its error rate under repeated looks, unlike the Wald interval", () => {
    const known = new Map<string, ReturnType<typeof bounds>>();
    const isOutside = (share: number) => (successes: number, seeds: number) => {
      const key = `${successes}/${seeds}`;
      if (!known.has(key)) known.set(key, bounds(successes, { of: seeds }));
      const { low, high } = known.get(key)!;
      return low > share || high < share;
    };
    for (const share of [0.5, 0.9]) expect(errorRate(share, isOutside(share))).toBeLessThan(0.05);
    const isOutsideWald = (successes: number, seeds: number) => {
      const seen = successes / seeds;
      return seeds >= 10 && Math.abs(seen - 0.9) > 1.96 * Math.sqrt((seen * (1 - seen)) / seeds);
    };
    expect(errorRate(0.9, isOutsideWald)).toBeGreaterThan(0.1);
  });
});
