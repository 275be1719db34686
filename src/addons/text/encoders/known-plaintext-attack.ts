/**
 * Measures what an eavesdropper learns from embeddings that a device hides by a secret rotation before sending them to a cloud service.
 * Rotation preserves angles, which is why the cloud can compute on them. An eavesdropper with some known texts and their vectors can
 * therefore match an unknown vector's similarities to those against each candidate text's, without recovering the rotation (K. Liu, C.
 * Giannella, H. Kargupta, PKDD 2006).
 */

import { vectorAngle } from "../../../../models/base/maths.ts";
import { deriveKey, normals, streamKey } from "../../../../models/base/random.ts";
import { quantiseToBinary } from "../../../../models/encoder/quantise.ts";
import { randomRotation, rotateVector } from "../../../../sim/protocol/resonance/alignment/rotation.ts";
import { toUnitVector } from "../../../../sim/protocol/resonance/alignment/vector-map.ts";
import { wilsonInterval } from "../../../run/statistics/wilson-interval.ts";
import { type EmbeddingSpace, shuffleByKey } from "./embedding-alignment.ts";
import type { ObserverResult } from "./encoder-results.ts";
import { correlation } from "./filter-error-rates.ts";
import type { TextPair } from "./text-pair.ts";
import { embeddingDistance } from "./vector-formats.ts";

/** Numbers of known texts to try. Our choice; at least as many must remain to be identified. */
const KNOWN_TEXT_COUNTS = [3, 10, 30, 100];

type Vector = ArrayLike<number>;

/** Processing applied after the rotation. */
interface Obfuscation {
  readonly name: string;
  apply(rotated: Float64Array, noise: Float64Array): Vector;
  /** Expected cosine of two processed vectors, given the original cosine. Public: only the rotation is secret. */
  readonly expectedCosine: (cosine: number) => number;
}

const OBFUSCATIONS: readonly Obfuscation[] = [
  { name: "the whole vector", apply: (rotated) => rotated, expectedCosine: (cosine) => cosine },
  {
    name: "its signs",
    apply: quantiseToBinary,
    // Signs differ with the probability that a random plane separates the vectors: M. Goemans, D. Williamson, Journal of the ACM 42(6),
    // 1995.
    expectedCosine: (cosine) => 1 - (2 / Math.PI) * vectorAngle(cosine, Math.sqrt(Math.max(0, 1 - cosine * cosine))),
  },
  {
    name: "an eighth of it",
    apply: (rotated) => rotated.subarray(0, Math.ceil(rotated.length / 8)),
    expectedCosine: (cosine) => cosine,
  },
  {
    name: "with noise as strong",
    apply: (rotated, noise) => rotated.map((component, i) => component + noise[i]),
    // Both are longer by √2.
    expectedCosine: (cosine) => cosine / 2,
  },
];

/** Returns one result per obfuscation. The known texts are chosen at random. */
export function measureRotationLeakage(
  { name, dimensions, vectors }: EmbeddingSpace,
  pairs: readonly TextPair[],
): readonly ObserverResult[] {
  const key = streamKey("observer", "encoder");
  const rotation = randomRotation(deriveKey(key, "rotation"), dimensions);
  const texts = shuffleByKey([...vectors.keys()], deriveKey(key, "known"));
  const originals = texts.map((text) => toUnitVector(vectors.get(text)!));
  const noiseKey = deriveKey(key, "noise");
  const noise = originals.map((_, i) =>
    normals(noiseKey, i * dimensions, dimensions).map((noise) => noise / Math.sqrt(dimensions)),
  );
  const rotatedVectors = originals.map((vector) => rotateVector(vector, rotation));
  return OBFUSCATIONS.map((obfuscation) => {
    const observed = rotatedVectors.map((vector, i) => obfuscation.apply(vector, noise[i]));
    const observedByText = new Map(texts.map((text, i) => [text, observed[i]]));
    return {
      encoder: name,
      travels: obfuscation.name,
      named: KNOWN_TEXT_COUNTS.filter((known) => 2 * known <= texts.length).map((known) => ({
        known,
        ...identifyTexts(originals, observed, known, obfuscation),
      })),
      correlation: correlation(
        pairs.map(({ score }) => score),
        pairs.map(
          ({ first, second }) => 1 - embeddingDistance(observedByText.get(first)!, observedByText.get(second)!),
        ),
      ),
    };
  });
}

/** Identifies each remaining text by its similarity profile against the first `known` texts. */
function identifyTexts(
  originals: readonly Vector[],
  observed: readonly Vector[],
  known: number,
  { expectedCosine: cosineOf }: Obfuscation,
) {
  const profilesOf = (vectors: readonly Vector[]) =>
    vectors.slice(known).map((vector) => vectors.slice(0, known).map((other) => 1 - embeddingDistance(vector, other)));
  const expected = profilesOf(originals).map((profile) => profile.map(cosineOf));
  const profiles = profilesOf(observed);
  const identified = profiles.filter((profile, i) => nearest(profile, expected) === i).length;
  return {
    share: identified / profiles.length,
    interval: wilsonInterval([{ hits: identified, of: profiles.length }])!,
    texts: profiles.length,
  };
}

function nearest(profile: readonly number[], all: readonly (readonly number[])[]): number {
  let best = -1;
  let minSquare = Number.POSITIVE_INFINITY;
  all.forEach((other, i) => {
    const square = other.reduce((sum, similarity, k) => sum + (similarity - profile[k]) ** 2, 0);
    if (square < minSquare) [best, minSquare] = [i, square];
  });
  return best;
}
