/**
 * Measures what an eavesdropper learns from embeddings that a device hides by a secret rotation before sending them to a cloud service.
 * Rotation preserves angles, which is why the cloud can compute on them. An eavesdropper with some known texts and their vectors can
 * therefore match an unknown vector's similarities to those against each candidate text's, without recovering the rotation (K. Liu, C.
 * Giannella, H. Kargupta, PKDD 2006).
 */
import { quantise } from "../../../models/encoder/text/quantise.ts";
import { deriveKey, keyOf, normals } from "../../../sim/base/chance.ts";
import { angleOf } from "../../../sim/base/maths.ts";
import { randomRotation, rotated } from "../../../sim/protocol/resonance/alignment/random-rotation.ts";
import { shareInterval } from "../statistics/share.ts";
import { type Space, shuffled, unit } from "./alignment.ts";
import { distanceOf } from "./forms.ts";
import { correlation } from "./measure.ts";
import type { Pair } from "./pair.ts";
import type { ObserverResult } from "./result.ts";

/** Numbers of known texts to try. Our choice; at least as many must remain to be identified. */
const KNOWN = [3, 10, 30, 100];

type Vector = ArrayLike<number>;

/** Processing applied after the rotation. */
interface Disguise {
  readonly name: string;
  of(turned: Float64Array, noise: Float64Array): Vector;
  /** Expected cosine of two processed vectors, given the original cosine. Public: only the rotation is secret. */
  readonly cosineOf: (cosine: number) => number;
}

const DISGUISES: readonly Disguise[] = [
  { name: "the whole vector", of: (turned) => turned, cosineOf: (cosine) => cosine },
  {
    name: "its signs",
    of: (turned) => quantise(turned, { kind: "binary" }),
    // Signs differ with the probability that a random plane separates the vectors: M. Goemans, D. Williamson, Journal of the ACM 42(6),
    // 1995.
    cosineOf: (cosine) => 1 - (2 / Math.PI) * angleOf(cosine, Math.sqrt(Math.max(0, 1 - cosine * cosine))),
  },
  {
    name: "an eighth of it",
    of: (turned) => turned.subarray(0, Math.ceil(turned.length / 8)),
    cosineOf: (cosine) => cosine,
  },
  {
    name: "with noise as strong",
    of: (turned, noise) => turned.map((component, i) => component + noise[i]!),
    // Both are longer by √2.
    cosineOf: (cosine) => cosine / 2,
  },
];

/** Returns one result per obfuscation. The known texts are chosen at random. */
export function observed({ name, dimensions, vectors }: Space, pairs: readonly Pair[]): readonly ObserverResult[] {
  const key = keyOf("observer", "encoder");
  const rotation = randomRotation(deriveKey(key, "rotation"), dimensions);
  const texts = shuffled([...vectors.keys()], deriveKey(key, "known"));
  const own = texts.map((text) => unit(vectors.get(text)!));
  const noiseKey = deriveKey(key, "noise");
  const noise = own.map((_, i) =>
    normals(noiseKey, i * dimensions, dimensions).map((one) => one / Math.sqrt(dimensions)),
  );
  const turned = own.map((vector) => rotated(vector, rotation));
  return DISGUISES.map((disguise) => {
    const seen = turned.map((vector, i) => disguise.of(vector, noise[i]!));
    const bySeen = new Map(texts.map((text, i) => [text, seen[i]!]));
    return {
      encoder: name,
      travels: disguise.name,
      named: KNOWN.filter((known) => 2 * known <= texts.length).map((known) => ({
        known,
        ...namedBy(own, seen, known, disguise),
      })),
      correlation: correlation(
        pairs.map(({ score }) => score),
        pairs.map(({ first, second }) => 1 - distanceOf(bySeen.get(first)!, bySeen.get(second)!)),
      ),
    };
  });
}

/** Identifies each remaining text by its similarity profile against the first `known` texts. */
function namedBy(own: readonly Vector[], seen: readonly Vector[], known: number, { cosineOf }: Disguise) {
  const profilesOf = (vectors: readonly Vector[]) =>
    vectors.slice(known).map((one) => vectors.slice(0, known).map((other) => 1 - distanceOf(one, other)));
  const thought = profilesOf(own).map((profile) => profile.map(cosineOf));
  const found = profilesOf(seen);
  const named = found.filter((profile, i) => nearest(profile, thought) === i).length;
  return {
    share: named / found.length,
    interval: shareInterval([{ hits: named, of: found.length }])!,
    texts: found.length,
  };
}

function nearest(profile: readonly number[], all: readonly (readonly number[])[]): number {
  let [best, least] = [-1, Number.POSITIVE_INFINITY];
  all.forEach((other, i) => {
    const square = other.reduce((sum, likeness, k) => sum + (likeness - profile[k]!) ** 2, 0);
    if (square < least) [best, least] = [i, square];
  });
  return best;
}
