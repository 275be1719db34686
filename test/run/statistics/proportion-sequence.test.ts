// Anytime-valid bounds on the share of seeds (`worlds`) in which a condition `holds`, with an error of 5 % on each side.
import fc from "fast-check";
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { proportionBounds } from "../../../src/run/statistics/proportion-sequence.ts";

const errors = { low: 0.05, high: 0.05 };
const bounds = (holds: number, seeds: number) => proportionBounds({ holds, worlds: seeds }, errors);

describe("the confidence sequence for a proportion of seeds", () => {
  it("has a lower bound of 90 % after 32 successes, and an upper bound below 90 % after three failures", () => {
    expect([bounds(31, 31).low >= 0.9, bounds(32, 32).low >= 0.9]).toEqual([false, true]);
    expect([bounds(0, 2).high < 0.9, bounds(0, 3).high < 0.9]).toEqual([false, true]);
    expect(bounds(0, 0)).toEqual({ low: 0, high: 1 });
  });

  it("contains the observed proportion, and narrows with more seeds", () => {
    fc.assert(
      fc.property(fc.nat(60), fc.nat(60), (holds, misses) => {
        const worlds = holds + misses;
        if (worlds === 0) return;
        const { low, high } = bounds(holds, worlds);
        expect(low).toBeLessThanOrEqual(holds / worlds);
        expect(high).toBeGreaterThanOrEqual(holds / worlds);
        const more = bounds(20 * holds, 20 * worlds);
        expect(more.high - more.low).toBeLessThan(high - low);
      }),
    );
  });

  /** The share of 2000 studies in which a rule errs at least once when it is evaluated after each of 100 seeds. */
  function wrong(share: number, errs: (holds: number, worlds: number) => boolean): number {
    const draw = seedrandom("shares");
    let studies = 0;
    for (let study = 0; study < 2000; study++) {
      let holds = 0;
      for (let worlds = 1; worlds <= 100; worlds++) {
        if (draw() < share) holds++;
        if (!errs(holds, worlds)) continue;
        studies++;
        break;
      }
    }
    return studies / 2000;
  }

  it("keeps its error rate under repeated looks, unlike the Wald interval", () => {
    const known = new Map<string, ReturnType<typeof bounds>>();
    const isOutside = (share: number) => (holds: number, worlds: number) => {
      const key = `${holds}/${worlds}`;
      if (!known.has(key)) known.set(key, bounds(holds, worlds));
      const { low, high } = known.get(key)!;
      return low > share || high < share;
    };
    for (const share of [0.5, 0.9]) expect(wrong(share, isOutside(share))).toBeLessThan(0.05);
    const usual = (holds: number, worlds: number) => {
      const seen = holds / worlds;
      return worlds >= 10 && Math.abs(seen - 0.9) > 1.96 * Math.sqrt((seen * (1 - seen)) / worlds);
    };
    expect(wrong(0.9, usual)).toBeGreaterThan(0.1);
  });
});
