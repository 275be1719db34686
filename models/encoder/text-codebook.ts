/** Codebook of a scenario's texts: one precomputed codeword per text index. */
import { cosineDistance } from "../base/cosine-distance.ts";
import type { Codeword, Encoder } from "../base/encoder.ts";
import { choice } from "../base/parameters.ts";
import type { Work } from "../base/work.ts";
import { comparisonWork } from "./kernels/counted-kernels.ts";
import { quantiseByDeviation, quantiseByQuantile, quantiseToBinary, quantiseToInt8 } from "./quantise.ts";
import type { Backend } from "./text-encoder.ts";

/** A vector at least this far from every codeword matches no text. */
const ORTHOGONAL_DISTANCE = 1;

export class TextCodebook implements Encoder {
  readonly dimensions: number;
  readonly work: Work;
  readonly language: string | undefined;
  readonly backend: Backend | undefined;
  readonly hasSteps: boolean;
  /** Not a method, so that copies of the encoder keep it. */
  readonly quantise: (vector: ArrayLike<number>) => Codeword;
  readonly #codewords: readonly Codeword[];
  /** Fast path for exact matches, the usual case; holds the first text with these components. */
  readonly #indexByComponents = new Map<string, number>();

  /**
   * @param vectors each text's vector before quantisation, by text index
   * @param works cost of encoding each text; a run charges the mean, since all of a node's samples have the same cost
   * @param language the only language that the encoder supports, if specified
   * @param backend the back end that computed the vectors, for neural encoders
   */
  constructor(
    vectors: Iterable<ArrayLike<number>>,
    form: Form,
    works: readonly Work[],
    language?: string,
    backend?: Backend,
  ) {
    const components = Array.from(vectors, (vector) => FORMS[form](vector));
    this.quantise = (vector) => ({ components: FORMS[form](vector) });
    this.backend = backend;
    this.language = language;
    this.dimensions = components[0].length;
    this.hasSteps = components.some((vector) => vector.some((one) => Math.abs(one) > 1));
    this.#codewords = components.map((one) => ({ components: one }));
    components.forEach((one, index) => {
      const key = componentsKey(one);
      if (!this.#indexByComponents.has(key)) this.#indexByComponents.set(key, index);
    });
    this.work = meanWork(works, comparisonWork(this.dimensions));
  }

  encode(text: number): Codeword {
    return this.#codewords[text];
  }

  distance(a: Codeword, b: Codeword): number {
    return a === b ? 0 : cosineDistance(a.components, b.components);
  }

  /** Returns the index of the nearest text (the first on ties). */
  decode(components: Int8Array): number {
    if (components.length !== this.dimensions) return Number.NaN;
    return this.#indexByComponents.get(componentsKey(components)) ?? this.#nearest(components);
  }

  recognise(components: Int8Array): Codeword {
    return this.#codewords[this.decode(components)] ?? { components };
  }

  /** Always NaN: semantic distance has no unit. */
  distanceInSensorUnits(): number {
    return Number.NaN;
  }

  #nearest(components: Int8Array): number {
    let nearest = Number.NaN;
    let minDistance = ORTHOGONAL_DISTANCE;
    this.#codewords.forEach((codeword, index) => {
      const distance = cosineDistance(codeword.components, components);
      if (distance >= minDistance) return;
      minDistance = distance;
      nearest = index;
    });
    return nearest;
  }
}

/** Map key with one character per component. */
function componentsKey(components: Int8Array): string {
  let key = "";
  for (const component of components) key += String.fromCharCode(component + 128);
  return key;
}

function meanWork(works: readonly Work[], comparison: Work): Work {
  const mean = (select: (work: Work) => number) =>
    Math.round(works.reduce((sum, work) => sum + select(work), 0) / works.length + select(comparison));
  return {
    ...works[0],
    operations: mean((work) => work.operations),
    bytes: mean((work) => work.bytes),
    modelBytes: mean((work) => work.modelBytes ?? 0),
    forAccelerator: true,
  };
}

/** Quantisation for each value of the `form` setting. */
export const FORMS = {
  ternary: (vector: ArrayLike<number>) => quantiseByDeviation(vector, 0.3),
  sparse: (vector: ArrayLike<number>) => quantiseByQuantile(vector, 0.7),
  binary: quantiseToBinary,
  steps: quantiseToInt8,
};

export type Form = keyof typeof FORMS;

export const form = choice(Object.keys(FORMS) as Form[], {
  default: "ternary",
  doc: "Quantisation of components: −1, 0 and 1 (ternary; sparse has 70 % zeros), −1 and 1 (binary), or 255 steps. The protocol's vector must carry it: trit5, binary or i8.",
  source: "SEP Level 1: ternary, 0 within 0.3 standard deviations",
});
