import { describe, expect, it } from "vitest";
import { normals, streamKey } from "../../../../models/base/random.ts";
import { randomRotation, rotateVector } from "../../../../sim/protocol/resonance/alignment/rotation.ts";
import { alignSpaces, type EmbeddingSpace } from "../../../../src/addons/text/encoders/embedding-alignment.ts";

const DIMENSIONS = 8;
const key = streamKey("alignment of encoders", "encoder");
const texts = Array.from({ length: 120 }, (_, i) => `text ${i}`);
/** Every second text is a noisy copy of the one before it. */
const pairs = texts.flatMap((first, i) => (i % 2 === 0 ? [{ first, second: texts[i + 1]!, score: (i / 2) % 6 }] : []));

function spaceOf(name: string, vectorOf: (i: number) => ArrayLike<number>): EmbeddingSpace {
  return {
    name,
    dimensions: DIMENSIONS,
    vectors: new Map(texts.map((text, i) => [text, Float32Array.from(vectorOf(i))])),
  };
}

const drawn = (i: number) => normals(key, i * DIMENSIONS, DIMENSIONS);
const one = spaceOf("one", (i) => {
  const likeness = ((i >> 1) % 6) / 6;
  return drawn(i).map((noise, at) => (i % 2 === 0 ? noise : likeness * drawn(i - 1)[at]! + (1 - likeness) * noise));
});

describe("alignment of two embedding spaces", () => {
  it("is exact for a rotated copy", () => {
    const rotation = randomRotation(key, DIMENSIONS);
    const rotated = spaceOf("rotated", (i) => rotateVector(one.vectors.get(texts[i]!)!, rotation));
    const found = alignSpaces(rotated, one, pairs)!;
    expect(found.residual).toBeLessThan(1e-6);
    expect(found.recognised).toBe(1);
    expect(found.correlation).toBeCloseTo(found.correlationWithin, 5);
    expect(found.correlationWithin).toBeGreaterThan(0.6);
    expect(found).toMatchObject({ from: "rotated", to: "one", anchors: 60, pairs: 30, texts: 60 });
  });

  it("is no better than chance for independent spaces", () => {
    const other = spaceOf("other", (i) => drawn(1000 + i));
    const found = alignSpaces(other, one, pairs)!;
    expect(found.residual).toBeGreaterThan(0.9);
    expect(found.recognised).toBeLessThan(0.15);
    expect(found.correlationInterval.low).toBeLessThan(0.1);
  });

  it("is evaluated on similar and dissimilar pairs, even if they alternate", () => {
    const [like, unlike] = [pairs.filter(({ score }) => score > 2), pairs.filter(({ score }) => score <= 2)];
    const inTurn = like.flatMap((pair, i) => [pair, unlike[i]!]);
    expect(alignSpaces(one, one, inTurn)!.correlationWithin).toBeGreaterThan(0.6);
  });

  it("is undefined with too few texts", () => {
    expect(alignSpaces(one, one, pairs.slice(0, 10))).toBeUndefined();
  });
});
