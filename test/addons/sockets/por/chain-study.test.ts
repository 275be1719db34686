/**
 * A Proof-of-Resonance chain is a line of values. Each iteration adds noise, then moves the interior values towards their local mean
 * ("locking"). `low` and `high` bound a confidence interval over many chains.
 */
import { describe, expect, it } from "vitest";
import { studyChains } from "../../../../src/addons/sockets/por/chain-study.ts";

describe("a study of chains", () => {
  it("measures a mean square displacement of σ² t at the ends, as for a random walk", () => {
    const { noiseLevel, first, halfway, last } = studyChains({ chainLength: 8, chains: 400, iterations: 100 });
    for (const [figures, iterations] of [[first, 1] as const, [halfway, 50] as const, [last, 100] as const]) {
      const expected = noiseLevel ** 2 * iterations;
      expect(figures.endsMovedSquared.low).toBeLessThan(expected);
      expect(figures.endsMovedSquared.high).toBeGreaterThan(expected);
      // The interval excludes twice the noise level.
      expect(figures.endsMovedSquared.high).toBeLessThan(4 * expected);
    }
  });

  it("shows that a chain settles without noise, and gets rougher without locking", () => {
    const still = studyChains({ noiseLevel: 0, chains: 20 });
    expect(still.last.endsMovedSquared.mean).toBe(0);
    expect(still.last.phaseDrift.high).toBeLessThan(still.halfway.phaseDrift.low);
    expect(studyChains({ lockStrength: 0, chains: 50 }).growth.stability.high).toBeLessThan(0);
  });

  it("is reproducible for one seed, and differs for another", () => {
    const options = { chains: 10, iterations: 3 };
    expect(studyChains(options)).toEqual(studyChains(options));
    expect(studyChains({ ...options, seed: "other" }).last).not.toEqual(studyChains(options).last);
  });

  it.each([
    [{ chainLength: 2 }, "chain of 2"],
    [{ noiseLevel: -1 }, "Noise of -1 "],
    [{ lockStrength: 1.5 }, "strength of 1.5"],
    [{ iterations: 2.5 }, "2.5 iterations "],
    [{ chains: 3 }, "3 chains"],
    [{ chains: 1e9 }, "take too long"],
  ])("refuses %o", (options, message) => {
    expect(() => studyChains(options)).toThrow(message);
  });
});
