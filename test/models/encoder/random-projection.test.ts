import { describe, expect, it } from "vitest";
import { cosineDistance } from "../../../models/base/cosine-distance.ts";
import { LetterGrams } from "../../../models/encoder/letter-grams.ts";
import { quantiseByDeviation, quantiseByQuantile, quantiseToInt8 } from "../../../models/encoder/quantise.ts";
import { project } from "../../../models/encoder/random-projection.ts";

describe("a random projection of text vectors from 128 to 2000 dimensions", () => {
  const plain = new LetterGrams(128);
  const texts = ["Bearing 3 is too hot", "Bearing 3 is hot", "Oil pump low"];
  const projected = project(
    texts.map((text) => ({ vector: plain.vectorOf(text), work: plain.workOf(text) })),
    2000,
  );
  const vectors = projected.map(({ vector }) => vector);

  it("preserves cosine distances approximately", async () => {
    const before = (await plain.vectorsOf(texts)).map((vector) => quantiseToInt8(vector));
    const after = vectors.map((vector) => quantiseToInt8(vector));
    expect(after[0]).toHaveLength(2000);
    for (const other of [1, 2]) {
      const change = cosineDistance(after[0]!, after[other]!) - cosineDistance(before[0]!, before[other]!);
      // Two standard deviations of a projected cosine: 2 / √2000 = 0.045.
      expect(Math.abs(change)).toBeLessThan(0.045);
    }
  });

  // Of normally distributed components, a share of erf(0.612 / √2) = 0.459 lies within 0.612 standard deviations, and becomes zero.
  it.each([
    { by: "deviation", quantise: (vector: Float32Array) => quantiseByDeviation(vector, 0.612) },
    { by: "quantile", quantise: (vector: Float32Array) => quantiseByQuantile(vector, 0.459) },
  ])("preserves their order after ternary quantisation by $by", ({ quantise }) => {
    const [text, similar, unrelated] = vectors.map(quantise);
    expect(cosineDistance(text!, similar!)).toBeLessThan(cosineDistance(text!, unrelated!));
    const zeroShare = text!.filter((trit) => trit === 0).length / 2000;
    expect(zeroShare).toBeCloseTo(0.459, 1);
  });

  it("adds about one operation per weight to the encoder's work", () => {
    const addedOperations = projected[0].work.operations - plain.workOf(texts[0]).operations;
    const weights = 128 * 2000;
    expect(Math.abs(addedOperations / weights - 1)).toBeLessThan(0.015);
  });
});
