import { describe, expect, it } from "vitest";
import { cosineDistance } from "../../../../../models/base/cosine-distance.ts";
import { LetterGrams } from "../../../../../models/encoder/letter-grams.ts";
import { quantiseByDeviation, quantiseByQuantile, quantiseToInt8 } from "../../../../../models/encoder/quantise.ts";
import { ProjectedEncoder } from "../../../../../src/addons/text/models/encoder/random-projection.ts";

describe("a projection", () => {
  const plain = new LetterGrams(128);
  const projected = new ProjectedEncoder(plain, 2000);
  const texts = ["Bearing 3 is too hot", "Bearing 3 is hot", "Oil pump low"];

  it("preserves angles approximately, and their order under both ternary quantisers", async () => {
    const before = await plain.vectorsOf(texts);
    const after = await projected.vectorsOf(texts);
    expect(after[0]).toHaveLength(2000);
    const distance = ([a, b]: readonly Int8Array[]) => cosineDistance(a!, b!);
    for (const [one, other] of [
      [0, 1],
      [0, 2],
    ] as const) {
      const pairOf = (vectors: readonly Float32Array[]) => [vectors[one]!, vectors[other]!];
      const steps = (vectors: readonly Float32Array[]) => pairOf(vectors).map(quantiseToInt8);
      // Two standard deviations of a cosine are √(2 · 2 / 2000).
      expect(Math.abs(distance(steps(after)) - distance(steps(before)))).toBeLessThan(0.045);
    }
    for (const quantise of [
      (vector: Float32Array) => quantiseByDeviation(vector, 0.612),
      (vector: Float32Array) => quantiseByQuantile(vector, 0.459),
    ]) {
      const [a, b, c] = after.map(quantise);
      expect(distance([a!, b!])).toBeLessThan(distance([a!, c!]));
      const zeros = a!.filter((trit) => trit === 0).length / 2000;
      expect(zeros).toBeCloseTo(0.459, 1); // erf(0.612 / √2)
    }
  });

  it("adds operations for a third of its weights to the encoder's work", () => {
    const more = projected.workOf("hot").operations - plain.workOf("hot").operations;
    expect(more / (3 * 128 * 2000)).toBeCloseTo(1 / 3, 2);
  });
});
