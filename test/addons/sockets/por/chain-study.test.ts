import { describe, expect, it } from "vitest";
import { studyChains } from "../../../../src/addons/sockets/por/chain-study.ts";

describe("a study of chains", () => {
  it("finds the mean squares of random walks at the ends: σ² t", () => {
    const { noiseLevel, first, halfway, last } = studyChains({ chainLength: 8, chains: 400, iterations: 100 });
    for (const [figures, iterations] of [[first, 1] as const, [halfway, 50] as const, [last, 100] as const]) {
      const expected = noiseLevel ** 2 * iterations;
      expect(figures.endsMovedSquared.low).toBeLessThan(expected);
      expect(figures.endsMovedSquared.high).toBeGreaterThan(expected);
      // Twice the noise would be seen.
      expect(figures.endsMovedSquared.high).toBeLessThan(4 * expected);
    }
  });

  it("sees a chain without noise settle, and one without locking get rougher", () => {
    const still = studyChains({ noiseLevel: 0, chains: 20 });
    expect(still.last.endsMovedSquared.mean).toBe(0);
    expect(still.last.phaseDrift.high).toBeLessThan(still.halfway.phaseDrift.low);
    expect(studyChains({ lockStrength: 0, chains: 50 }).growth.stability.high).toBeLessThan(0);
  });

  it("draws the same chains from the same seed only", () => {
    const asked = { chains: 10, iterations: 3 };
    expect(studyChains(asked)).toEqual(studyChains(asked));
    expect(studyChains({ ...asked, seed: "other" }).last).not.toEqual(studyChains(asked).last);
  });

  it.each([
    [{ chainLength: 2 }, "A chain of 2 values has no interior."],
    [{ noiseLevel: -1 }, "Noise of -1 "],
    [{ lockStrength: 1.5 }, "With a lock strength of 1.5,"],
    [{ iterations: 2.5 }, "2.5 iterations "],
    [{ chains: 3 }, "3 chains are too few for an estimate."],
    [{ chains: 1e9 }, "take too long"],
  ])("refuses %o", (asked, sentence) => {
    expect(() => studyChains(asked)).toThrow(sentence);
  });
});
