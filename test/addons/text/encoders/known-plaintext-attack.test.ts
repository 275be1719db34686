/**
 * Nodes hide their text vectors with a secret rotation. An eavesdropper who knows the texts of a few vectors tries to identify the rest.
 * `travels` is the part of a vector that is sent; `named` has, per number of `known` texts, the `share` of the other `texts` identified.
 */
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

describe("a known-plaintext attack on rotated vectors", () => {
  const results = measureRotationLeakage({ name: "random", dimensions: DIMENSIONS, vectors }, pairs);
  const resultFor = (travels: string) => results.find((one) => one.travels === travels)!;

  it("identifies all other texts from a few known ones, because a rotation preserves angles", () => {
    const { named, correlation } = resultFor("the whole vector");
    expect(named).toMatchObject([
      { known: 3, share: 1, texts: 77 },
      { known: 10, share: 1, texts: 70 },
      { known: 30, share: 1, texts: 50 },
    ]);
    expect(correlation).toBeGreaterThan(0.95);
  });

  it("needs more known texts if only signs, a part or a noisy copy of the vector is sent", () => {
    for (const travels of ["its signs", "an eighth of it", "with noise as strong"]) {
      const shares = resultFor(travels).named.map(({ share }) => share);
      expect(shares[0]).toBeLessThan(0.5);
      expect(shares.at(-1)).toBeGreaterThan(shares[0]!);
    }
  });
});
