/** Table of the texts that a text sensor's sample values refer to. */
import { sumBy } from "./sums.ts";

/** A labelled text from which models learn. */
export interface TrainingExample {
  /** Index in the table. */
  readonly text: number;
  /** Index of the responsible specialist. */
  readonly topic: number;
  /** Index of the correct answer, across all topics. */
  readonly answer: number;
}

/** Distinct texts. A sample with value n stands for the text at index n. */
export class TextTable {
  readonly texts: readonly string[];
  /** Mean length in UTF-8. */
  readonly meanBytes: number;
  /** Indices of the texts with a relevant priority; `undefined` if the source has no priorities. */
  readonly urgent: ReadonlySet<number> | undefined;
  /** Training examples, if any. */
  readonly lessons: readonly TrainingExample[] | undefined;
  readonly #prefixes: readonly string[] | undefined;
  #templates: readonly number[] | undefined;
  #indices: ReadonlyMap<string, number> | undefined;

  /**
   * @param texts distinct and without lone surrogates, which UTF-8 cannot encode
   * @param prefixes the state with which each text begins, such as "cleared: ", or ""
   */
  constructor(
    texts: readonly string[],
    urgent?: ReadonlySet<number>,
    examples?: readonly TrainingExample[],
    prefixes?: readonly string[],
  ) {
    this.#prefixes = prefixes;
    this.texts = texts;
    this.urgent = urgent;
    this.lessons = examples;
    const utf8 = new TextEncoder();
    this.meanBytes = sumBy(texts, (text) => utf8.encode(text).length) / texts.length;
  }

  /** @throws RangeError if the index is out of range */
  textOf(index: number): string {
    const text = this.texts[index];
    if (text === undefined) throw new RangeError(`Text index ${index} is out of range (${this.texts.length} texts).`);
    return text;
  }

  /** `undefined` if the text is not in the table. */
  numberOf(text: string): number | undefined {
    this.#indices ??= new Map(this.texts.map((text, index) => [text, index]));
    return this.#indices.get(text);
  }

  /** A text as its log has it, without the state that may precede it. */
  withoutState(index: number): string {
    return this.texts[index].slice(this.#prefixes?.[index].length);
  }

  /** Applies a mask to each text. A state is kept, even if it is a number. */
  masked(mask: (text: string) => string): readonly string[] {
    return this.texts.map((_, index) => (this.#prefixes?.[index] ?? "") + mask(this.withoutState(index)));
  }

  /** An index that the texts of one state share which differ only in words with digits, and in their signs. */
  templateOf(index: number): number {
    if (this.#templates === undefined) {
      const masked = this.masked((text) => maskDigits(text.replace(SIGN, "")));
      const indices = new Map(masked.map((maskedText, at) => [maskedText, at]));
      this.#templates = masked.map((maskedText) => indices.get(maskedText)!);
    }
    return this.#templates[index];
  }
}

/** The sign of a number, as opposed to a hyphen within a name. */
const SIGN = /(?<![\p{L}\p{N}_-])[+\u2212-](?=\p{Nd})/gu;

const MAX_QUOTED_LENGTH = 80;

/** Reduces a text to one line without control or format characters. */
export function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, " ").trim();
}

/** Quotes a text on one line, truncating it if long. */
export function quotedText(text: string): string {
  const shown = oneLine(text);
  const characters = [...shown];
  return `“${characters.length > MAX_QUOTED_LENGTH ? `${characters.slice(0, MAX_QUOTED_LENGTH - 1).join("")}…` : shown}”`;
}

/** Replaces each word that contains a digit with `#`, since a log's identifiers and addresses vary like its readings. */
export function maskDigits(text: string): string {
  // Only ASCII letters join a word, since some scripts write a whole sentence without spaces.
  return text.replace(/[\w\p{Nd}]+/gu, (word) => (/\p{Nd}/u.test(word) ? "#" : word));
}
