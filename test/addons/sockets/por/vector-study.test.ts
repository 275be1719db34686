/**
 * In each of k steps, two vectors move towards each other by a fraction α of their difference, as in Proof of Resonance. The study compares
 * related with unrelated pairs: `distanceLeft` is the share of their distance that remains, and `coherenceBefore` their initial similarity.
 */
import { describe, expect, it } from "vitest";
import { studyVectors } from "../../../../src/addons/sockets/por/vector-study.ts";

describe("a study of two vectors", () => {
  it("shortens the distance of related and unrelated ones by (1 − 2α)ᵏ", () => {
    const { related, unrelated } = studyVectors({ alpha: 0.2, steps: 4, pairs: 10 });
    for (const { distanceLeft } of [related, unrelated]) {
      expect(distanceLeft.lowest).toBeCloseTo(0.6 ** 4, 10);
      expect(distanceLeft.highest).toBeCloseTo(0.6 ** 4, 10);
    }
    expect(related.coherenceBefore.lowest).toBeGreaterThan(unrelated.coherenceBefore.highest);
  });

  it("compares a given pair with shuffled copies of itself", () => {
    const first = Array.from({ length: 50 }, (_, i) => i - 20);
    const { isGiven, dimensions, related, unrelated } = studyVectors({ pair: [first, first], steps: 1, pairs: 20 });
    expect({ isGiven, dimensions }).toEqual({ isGiven: true, dimensions: 50 });
    expect(related.coherenceBefore.lowest).toBeCloseTo(1, 12);
    expect(related.distanceLeft).toEqual({ lowest: 0, highest: 0 });
    expect(unrelated.coherenceBefore.highest).toBeLessThan(0.9);
  });

  it.each([
    [{ alpha: 1 }, "alpha of 1,"],
    [{ steps: 0 }, " 0 steps."],
    [{ pairs: 0.5 }, " 0.5 pairs."],
    [{ dimensions: 1 }, "of 1 components"],
    [{ pair: [[1, 2], [1]] as const }, "2 and 1 components"],
    [
      {
        pair: [
          [1, 2],
          [0, 0],
        ] as const,
      },
      "no direction",
    ],
  ])("refuses %o", (options, message) => {
    expect(() => studyVectors(options)).toThrow(message);
  });
});
