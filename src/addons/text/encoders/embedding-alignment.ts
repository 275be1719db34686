/**
 * Measures how well one text encoder's vectors map into another's space.
 * The spaces are aligned by the centred, scaled rotation that nodes use, on half of the pairs and tested on the other half. The split is random
 * because files may be ordered. The published error below 1e-5 holds for a space and a rotated copy of it.
 */
import { type RngKey, streamKey, uniform } from "../../../../models/base/random.ts";
import { centroid } from "../../../../sim/protocol/resonance/alignment/procrustes.ts";
import { fitCentredMap, toUnitVector, unitRows } from "../../../../sim/protocol/resonance/alignment/vector-map.ts";
import type { AlignmentResult } from "./encoder-results.ts";
import { correlation, correlationInterval } from "./filter-error-rates.ts";
import { type TextPair, uniqueTexts } from "./text-pair.ts";
import { embeddingDistance } from "./vector-formats.ts";

/** An encoder's vectors, by text. */
export interface EmbeddingSpace {
  readonly name: string;
  readonly dimensions: number;
  readonly vectors: ReadonlyMap<string, Float32Array>;
}

/** Fewer anchors than this, or than two for each dimension of a small space, say little about the encoders. Our choice. */
const MIN_ANCHORS = 200;

/** The comparison is quadratic in the texts. Our choice; more pairs change the result by less than the sampling error. */
const MAX_PAIRS = 2000;

/** Aligns two embedding spaces and tests the fit; `undefined` if there are too few texts. */
export function alignSpaces(
  from: EmbeddingSpace,
  to: EmbeddingSpace,
  all: readonly TextPair[],
  seed = "alignment",
): AlignmentResult | undefined {
  const pairs = shuffleByKey(all, streamKey(seed, "encoder")).slice(0, MAX_PAIRS);
  const half = Math.ceil(pairs.length / 2);
  const anchors = uniqueTexts(pairs.slice(0, half));
  const testPairs = pairs.slice(half).filter(({ first, second }) => !anchors.has(first) && !anchors.has(second));
  if (anchors.size < Math.min(MIN_ANCHORS, 2 * from.dimensions, 2 * to.dimensions) || testPairs.length === 0)
    return undefined;
  const anchorTexts = [...anchors];
  const texts = [...uniqueTexts(testPairs)];
  const [fromAnchors, toAnchors] = [from, to].map(({ dimensions, vectors }) =>
    unitRows(anchors.size, dimensions, (row) => vectors.get(anchorTexts[row])!),
  );
  const { forward } = fitCentredMap("procrustes", fromAnchors, toAnchors);
  const aligned = new Map(texts.map((text) => [text, forward(from.vectors.get(text)!)]));
  const target = new Map(texts.map((text) => [text, toUnitVector(to.vectors.get(text)!)]));
  const scores = testPairs.map(({ score }) => score);
  const similarities = (vectors: Vectors) =>
    testPairs.map(({ first, second }) => 1 - embeddingDistance(vectors.get(first)!, target.get(second)!));
  const r = correlation(scores, similarities(aligned));
  return {
    from: from.name,
    to: to.name,
    anchors: anchors.size,
    residual: relativeError(aligned, target, centroid(toAnchors)),
    pairs: testPairs.length,
    correlation: r,
    correlationInterval: correlationInterval(r, testPairs.length),
    correlationWithin: correlation(scores, similarities(target)),
    recognised: texts.filter((text) => nearest(aligned.get(text)!, texts, target) === text).length / texts.length,
    texts: texts.length,
  };
}

/** Returns a shuffled copy, deterministic for a key. */
export function shuffleByKey<T>(list: readonly T[], key: RngKey): readonly T[] {
  const drawn = list.map((item, i) => ({ item, draw: uniform(key, i) }));
  return drawn.sort((a, b) => a.draw - b.draw).map(({ item }) => item);
}

type Vectors = ReadonlyMap<string, Float64Array>;

/** The RMS error of the aligned vectors, relative to the targets' RMS distance from a centre. */
function relativeError(aligned: Vectors, target: Vectors, centre: Float64Array): number {
  let error = 0;
  let spread = 0;
  for (const [text, expected] of target)
    for (const [i, found] of aligned.get(text)!.entries()) {
      error += (found - expected[i]) * (found - expected[i]);
      spread += (centre[i] - expected[i]) * (centre[i] - expected[i]);
    }
  return Math.sqrt(error / (spread || 1));
}

/** The test text with the nearest vector. */
function nearest(vector: Float64Array, texts: readonly string[], vectors: Vectors): string | undefined {
  let best = undefined as string | undefined;
  let minDistance = Number.POSITIVE_INFINITY;
  for (const text of texts) {
    const distance = embeddingDistance(vector, vectors.get(text)!);
    if (distance < minDistance) [best, minDistance] = [text, distance];
  }
  return best;
}
