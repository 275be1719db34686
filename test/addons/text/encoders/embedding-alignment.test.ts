/**
 * `alignSpaces(from, to, pairs)` fits a rotation between two encoders' vectors on half of the text pairs (the anchors), and tests it on
 * the rest. `residual` is 0 for a perfect fit, and `recognised` is the share of texts that land nearest to their own vector.
 * `correlation` compares the pairs' similarity scores with similarity across both spaces, and `correlationWithin` within one.
 */
import { describe, expect, it } from "vitest";
import { normals, streamKey } from "../../../../models/base/random.ts";
import { randomRotation, rotateVector } from "../../../../sim/protocol/resonance/alignment/rotation.ts";
import { alignSpaces, type EmbeddingSpace } from "../../../../src/addons/text/encoders/embedding-alignment.ts";

const DIMENSIONS = 8;
const key = streamKey("alignment of encoders", "encoder");
const texts = Array.from({ length: 120 }, (_, i) => `text ${i}`);
/** Consecutive texts form 60 pairs, whose similarity scores cycle from 0 to 5. */
const pairs = texts.flatMap((first, i) => (i % 2 === 0 ? [{ first, second: texts[i + 1]!, score: (i / 2) % 6 }] : []));

function spaceOf(name: string, vectorOf: (i: number) => ArrayLike<number>): EmbeddingSpace {
  return {
    name,
    dimensions: DIMENSIONS,
    vectors: new Map(texts.map((text, i) => [text, Float32Array.from(vectorOf(i))])),
  };
}

const randomVector = (i: number) => normals(key, i * DIMENSIONS, DIMENSIONS);
/** The second text of a pair is a noisy copy of the first: the higher their score, the less noise. */
const original = spaceOf("original", (i) => {
  if (i % 2 === 0) return randomVector(i);
  const likeness = pairs[(i - 1) / 2]!.score / 6;
  const first = randomVector(i - 1);
  return randomVector(i).map((noise, at) => likeness * first[at]! + (1 - likeness) * noise);
});

describe("alignment of two embedding spaces", () => {
  it("is exact for a rotated copy", () => {
    const rotation = randomRotation(key, DIMENSIONS);
    const rotated = spaceOf("rotated", (i) => rotateVector(original.vectors.get(texts[i]!)!, rotation));
    const alignment = alignSpaces(rotated, original, pairs)!;
    expect(alignment.residual).toBeLessThan(1e-6);
    expect(alignment.recognised).toBe(1);
    expect(alignment.correlation).toBeCloseTo(alignment.correlationWithin, 5);
    expect(alignment.correlationWithin).toBeGreaterThan(0.6);
    expect(alignment).toMatchObject({ from: "rotated", to: "original", anchors: 60, pairs: 30, texts: 60 });
  });

  it("is no better than chance for independent spaces", () => {
    const other = spaceOf("other", (i) => randomVector(1000 + i));
    const alignment = alignSpaces(other, original, pairs)!;
    expect(alignment.residual).toBeGreaterThan(0.9);
    expect(alignment.recognised).toBeLessThan(0.15);
    expect(alignment.correlationInterval.low).toBeLessThan(0.1);
  });

  it("is evaluated on similar and dissimilar pairs, even if they alternate", () => {
    const [like, unlike] = [pairs.filter(({ score }) => score > 2), pairs.filter(({ score }) => score <= 2)];
    const inTurn = like.flatMap((pair, i) => [pair, unlike[i]!]);
    expect(alignSpaces(original, original, inTurn)!.correlationWithin).toBeGreaterThan(0.6);
  });

  it("is undefined with too few texts", () => {
    expect(alignSpaces(original, original, pairs.slice(0, 10))).toBeUndefined();
  });
});
