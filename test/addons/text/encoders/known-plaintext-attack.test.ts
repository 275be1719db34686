import { describe, expect, it } from "vitest";
import { normals, streamKey } from "../../../../models/base/random.ts";
import { measureRotationLeakage } from "../../../../src/addons/text/encoders/known-plaintext-attack.ts";

const DIMENSIONS = 64;
const key = streamKey("observer of encoders", "encoder");
const texts = Array.from({ length: 80 }, (_, i) => `text ${i}`);
const vectors = new Map(
  texts.map((text, i) => [text, Float32Array.from(normals(key, i * DIMENSIONS, DIMENSIONS))] as const),
);
/** Each text with itself, and with the next one. */
const pairs = texts.flatMap((first, i) => [
  { first, second: first, score: 5 },
  { first, second: texts[(i + 1) % texts.length]!, score: 0 },
]);

describe("an observer of turned vectors", () => {
  const results = measureRotationLeakage({ name: "random", dimensions: DIMENSIONS, vectors }, pairs);
  const of = (travels: string) => results.find((one) => one.travels === travels)!;

  it("names all others by a few known texts, since a rotation keeps all angles", () => {
    const { named, correlation } = of("the whole vector");
    expect(named.map(({ known, share, texts }) => [known, share, texts])).toEqual([
      [3, 1, 77],
      [10, 1, 70],
      [30, 1, 50],
    ]);
    expect(correlation).toBeGreaterThan(0.95);
  });

  it("needs more texts where less of a vector travels, or noise covers it", () => {
    for (const travels of ["its signs", "an eighth of it", "with noise as strong"]) {
      const shares = of(travels).named.map(({ share }) => share);
      expect(shares[0]).toBeLessThan(0.5);
      expect(shares.at(-1)).toBeGreaterThan(shares[0]!);
    }
  });
});
