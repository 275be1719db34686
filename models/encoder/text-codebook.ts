/** Codebook of a scenario's texts: one precomputed codeword per text index. */
import { cosineDistance } from "../base/cosine-distance.ts";
import { type Codeword, type DecodedState, type Encoder, exactVector } from "../base/encoder.ts";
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
  readonly form: Form;
  readonly hasSteps: boolean;
  // The encoder's functions are properties and not methods, so that copies of it keep them.
  readonly quantise: (vector: ArrayLike<number>) => Codeword;
  readonly recogniseFloats: Encoder["recogniseFloats"];
  readonly inSteps: Encoder["inSteps"];
  readonly meanWorkOf: Encoder["meanWorkOf"];
  readonly #codewords: readonly Codeword[];
  /** Fast path for exact matches, the usual case. The first decoding builds it, since protocols that send the text need none. */
  #indexByComponents: ReadonlyMap<string, number> | undefined;

  /**
   * @param vectors each text's vector before quantisation, by text index; only a list is kept for `inSteps`
   * @param form default: ternary
   * @param works cost of encoding each text, or one cost for all
   * @param language the only language that the encoder supports, if specified
   * @param backend the back end that computed the vectors, for neural encoders
   */
  constructor(
    vectors: Iterable<ArrayLike<number>>,
    form: Form | undefined,
    works: readonly Work[],
    language?: string,
    backend?: Backend,
  ) {
    this.form = form ?? "ternary";
    this.quantise = FORMS[this.form];
    this.recogniseFloats = form === "float" ? (vector) => this.#recogniseFloats(vector) : undefined;
    this.backend = backend;
    this.language = language;
    this.#codewords = Array.from(vectors, this.quantise);
    this.dimensions = this.#codewords[0].components.length;
    this.hasSteps = this.#codewords.some(({ components }) => hasSteps(components));
    if (!this.hasSteps && Array.isArray(vectors))
      this.inSteps = ({ components }) => FORMS.steps(vectors[this.decode(components)] ?? components);
    const comparison = comparisonWork(this.dimensions);
    this.work = meanWork(works, works.keys(), comparison)!;
    if (works.length > 1) this.meanWorkOf = (texts) => meanWork(works, texts, comparison) ?? this.work;
  }

  encode(text: number): Codeword {
    return this.#codewords[text];
  }

  distance(a: Codeword, b: Codeword): number {
    return a === b ? 0 : cosineDistance(exactVector(a), exactVector(b));
  }

  /** Returns the index of the nearest text (the first on ties). */
  decode(components: Int8Array | Float32Array): number {
    if (components.length !== this.dimensions) return Number.NaN;
    this.#indexByComponents ??= indexByComponents(this.#codewords);
    return this.#indexByComponents.get(componentsKey(components)) ?? this.#nearest(components);
  }

  recognise(components: Int8Array): Codeword {
    return this.#codewords[this.decode(components)] ?? { components };
  }

  /** Always NaN: semantic distance has no unit. */
  distanceInSensorUnits(): number {
    return Number.NaN;
  }

  #recogniseFloats(vector: ArrayLike<number>): DecodedState {
    const value = this.decode(Float32Array.from(vector));
    return { state: this.#codewords[value] ?? this.quantise(vector), value };
  }

  #nearest(components: Int8Array | Float32Array): number {
    let nearest = Number.NaN;
    let minDistance = ORTHOGONAL_DISTANCE;
    this.#codewords.forEach((codeword, index) => {
      const distance = cosineDistance(exactVector(codeword), components);
      if (distance >= minDistance) return;
      minDistance = distance;
      nearest = index;
    });
    return nearest;
  }
}

function hasSteps(components: Int8Array): boolean {
  for (let i = 0; i < components.length; i++) if (Math.abs(components[i]) > 1) return true;
  return false;
}

/** The first text of each codeword, by the key of its components. */
function indexByComponents(codewords: readonly Codeword[]): ReadonlyMap<string, number> {
  const indices = new Map<string, number>();
  codewords.forEach((codeword, index) => {
    const key = componentsKey(exactVector(codeword));
    if (!indices.has(key)) indices.set(key, index);
  });
  return indices;
}

/** This many bytes fit into the arguments of a call on any engine. */
const KEY_CHUNK_BYTES = 8192;

/** Map key with one character per byte. A string that grew by single characters would keep an object for each. */
function componentsKey({ buffer, byteOffset, byteLength }: Int8Array | Float32Array): string {
  const bytes = new Uint8Array(buffer, byteOffset, byteLength);
  let key = "";
  for (let at = 0; at < byteLength; at += KEY_CHUNK_BYTES)
    key += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + KEY_CHUNK_BYTES));
  return key;
}

/** The mean cost of encoding and comparing these texts; `undefined` for none. */
function meanWork(works: readonly Work[], texts: Iterable<number>, comparison: Work): Work | undefined {
  let count = 0;
  let operations = 0;
  let bytes = 0;
  let modelBytes = 0;
  for (const text of texts) {
    const work = works[text];
    count++;
    operations += work.operations;
    bytes += work.bytes;
    modelBytes += work.modelBytes ?? 0;
  }
  if (count === 0) return undefined;
  return {
    ...works[0],
    operations: Math.round(operations / count + comparison.operations),
    bytes: Math.round(bytes / count + comparison.bytes),
    modelBytes: Math.round(modelBytes / count),
    forAccelerator: true,
  };
}

/** A vector's codeword, for each value of the `form` setting. */
const FORMS = {
  ternary: (vector) => ({ components: quantiseByDeviation(vector, 0.3) }),
  sparse: (vector) => ({ components: quantiseByQuantile(vector, 0.7) }),
  binary: (vector) => ({ components: quantiseToBinary(vector) }),
  steps: (vector) => ({ components: quantiseToInt8(vector) }),
  float: (vector) => ({ components: quantiseToInt8(vector), floats: Float32Array.from(vector) }),
} satisfies Record<string, (vector: ArrayLike<number>) => Codeword>;

export type Form = keyof typeof FORMS;

export const form = choice(Object.keys(FORMS) as Form[], {
  optional: true,
  doc: "The components that the filter compares: −1, 0 and 1 (ternary; sparse has 70 % zeros), −1 and 1 (binary), 255 steps, or the encoder's own floats. The protocol's vector must carry them: trit5, binary, i8 or float32. Default: float with `vector: float32`, steps in a protocol that aligns a list of encoders, otherwise ternary.",
  source: "SEP Level 1: ternary, 0 within 0.3 standard deviations",
});
