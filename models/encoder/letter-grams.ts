/**
 * Letter-trigram encoder (random indexing): a text is the sum of one sparse random vector per trigram, at a few operations per letter.
 * A trigram's hash selects {@link ENTRIES} signed components. Texts with common trigrams get similar vectors, regardless of meaning.
 * Sources: P. Kanerva, J. Kristoferson, A. Holst, "Random indexing of text samples for latent semantic analysis", CogSci 2000; A. Joshi, J.
 * Halseth, P. Kanerva, "Language geometry using random indexing", QI 2016.
 */
import type { Work } from "../base/work.ts";
import { WorkCounter } from "./kernels/counted-kernels.ts";
import type { MeaningEncoder } from "./text-encoder.ts";

const GRAM_LENGTH = 3;
const ENTRIES = 2;

/** Hash bits per entry: 15 select the component, one the sign. */
const BITS_PER_ENTRY = 16;
const DIMENSIONS_MAX = 1 << (BITS_PER_ENTRY - 1);

/** A component has two bytes, a letter one. */
const COMPONENT_BYTES = 2;

export class LetterGrams implements MeaningEncoder {
  readonly name = "letter-grams";
  readonly dimensions: number;

  /** @throws RangeError unless there are 1 to 32,768 dimensions */
  constructor(dimensions: number) {
    if (!(Number.isInteger(dimensions) && dimensions >= 1 && dimensions <= DIMENSIONS_MAX))
      throw new RangeError(`Letter vectors must have 1 to ${DIMENSIONS_MAX} dimensions, not ${dimensions}.`);
    this.dimensions = dimensions;
  }

  async vectorsOf(texts: readonly string[]): Promise<readonly Float32Array[]> {
    return texts.map((text) => this.vectorOf(text));
  }

  /** Encodes one text; all zeros if it has no letters. */
  vectorOf(text: string, counter = new WorkCounter()): Float32Array {
    const vector = new Float32Array(this.dimensions);
    const letters = normalisedCodePoints(text);
    for (let first = 0; first + GRAM_LENGTH <= letters.length; first++) {
      counter.bytes++; // only the trigram's newest letter is loaded
      this.#add(hashTrigram(letters, first, counter), vector, counter);
    }
    return vector;
  }

  workOf(text: string): Work {
    const counter = new WorkCounter();
    this.vectorOf(text, counter);
    return counter.work;
  }

  #add(hash: number, vector: Float32Array, counter: WorkCounter): void {
    for (let entry = 0; entry < ENTRIES; entry++) {
      const bits = (hash >>> (entry * BITS_PER_ENTRY)) & 0xffff;
      const sign = (bits & 1) === 0 ? 1 : -1;
      vector[((bits >>> 1) * this.dimensions) >>> (BITS_PER_ENTRY - 1)] += sign;
      // Two to extract the entry, two for the sign, three for the index, one to add.
      counter.operations += 8;
      counter.bytes += 2 * COMPONENT_BYTES;
    }
  }
}

/** Code points in lower case and NFC, with a single space between words and at both ends. */
function normalisedCodePoints(text: string): readonly number[] {
  const words = text
    .normalize("NFC")
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== "");
  const codePoints: number[] = [];
  if (words.length > 0) for (const letter of ` ${words.join(" ")} `) codePoints.push(letter.codePointAt(0)!);
  return codePoints;
}

/** FNV-1a (http://www.isthe.com/chongo/tech/comp/fnv/) followed by MurmurHash3's finaliser, since FNV's high bits mix poorly. */
function hashTrigram(letters: readonly number[], first: number, counter: WorkCounter): number {
  let hash = 0x811c9dc5;
  for (let i = first; i < first + GRAM_LENGTH; i++) {
    hash = Math.imul(hash ^ letters[i], 0x01000193);
    counter.operations += 2;
  }
  counter.operations += 8; // for the next three lines
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
