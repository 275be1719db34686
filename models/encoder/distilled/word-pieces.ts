/**
 * Splits a text into word pieces, as BERT's uncased tokeniser does: each word is covered from its start by the longest known pieces.
 * Unlike there, an unknown character does not erase its word, since a small table lacks most symbols.
 * A node would run this code, so it counts its operations.
 */
import { WorkCounter } from "../kernels/counted-kernels.ts";

/** The piece for a character that no other piece covers, and for an overlong word. */
export const UNKNOWN_PIECE = "[UNK]";
/** This prefix marks a piece that continues a word. */
const CONTINUATION = "##";
/** A longer word is unknown, as with `max_input_chars_per_word` in MiniLM's tokenizer.json. */
const MAX_WORD_LENGTH = 100;

/** Each punctuation mark, ASCII symbol and Chinese character is a word of its own. */
const WORD = /[\p{P}\p{sc=Han}$+<=>^`|~]|[^\s\p{P}\p{sc=Han}$+<=>^`|~]+/gu;
/** Accents, and control characters other than white space, are left out. */
const IGNORED = /(?![\t\n\r])[\p{Mn}\p{Cc}\p{Cf}\uFFFD]/gu;

/** A node classifies each letter, lowers it, and adds it to a hash with two operations. Our estimate. */
const OPERATIONS_PER_LETTER = 4;
/** A step of a binary search adds, shifts and compares. */
const OPERATIONS_PER_PROBE = 3;
/** A node keeps a sorted 32-bit hash of each piece in place of its letters. */
export const PIECE_HASH_BYTES = 4;

/** The words of a text, without capitals and accents. Texts with equal words get equal vectors. */
export function splitWords(text: string): readonly string[] {
  return text.replaceAll("Σ", "σ").toLowerCase().normalize("NFD").replace(IGNORED, "").match(WORD) ?? [];
}

/** The letters of a piece; `undefined` for a token that no text gives, such as `[CLS]` or one with capitals. */
export function lettersOf(piece: string): string | undefined {
  const letters = piece.startsWith(CONTINUATION) ? piece.slice(CONTINUATION.length) : piece;
  return splitWords(letters)[0] === letters ? letters : undefined;
}

/** A vocabulary of word pieces. */
export class WordPieces {
  readonly #indices: ReadonlyMap<string, number>;
  readonly #maxLength: number;
  readonly #probes: number;
  readonly #erasesWords: boolean;

  /**
   * @param pieces includes {@link UNKNOWN_PIECE}
   * @param erasesWords whether an unknown character makes its whole word unknown, as in BERT and in model files of version 1
   */
  constructor(pieces: readonly string[], erasesWords = false) {
    this.#erasesWords = erasesWords;
    this.#indices = new Map(pieces.map((piece, index) => [piece, index]));
    this.#maxLength = pieces.reduce((longest, { length }) => Math.max(longest, length), 0);
    this.#probes = 32 - Math.clz32(pieces.length);
  }

  /** Returns the indices of a text's pieces, in order. */
  split(text: string, counter = new WorkCounter()): number[] {
    counter.operations += OPERATIONS_PER_LETTER * text.length;
    counter.bytes += text.length;
    return splitWords(text).flatMap((word) => this.#cover(word, counter) ?? this.#indices.get(UNKNOWN_PIECE)!);
  }

  /** Whether the pieces cover every character of a word that {@link splitWords} gave. */
  spells(word: string): boolean {
    return this.#cover(word, new WorkCounter())?.includes(this.#indices.get(UNKNOWN_PIECE)!) === false;
  }

  #cover(word: string, counter: WorkCounter): number[] | undefined {
    if (word.length > MAX_WORD_LENGTH) return undefined;
    const found: number[] = [];
    for (let start = 0, end = Math.min(word.length, this.#maxLength); start < word.length;) {
      if (end === start) {
        if (this.#erasesWords) return undefined;
        found.push(this.#indices.get(UNKNOWN_PIECE)!);
        start += String.fromCodePoint(word.codePointAt(start)!).length;
        end = Math.min(word.length, start + this.#maxLength);
        continue;
      }
      counter.operations += OPERATIONS_PER_PROBE * this.#probes;
      counter.bytes += PIECE_HASH_BYTES * this.#probes;
      const index = this.#indices.get((start === 0 ? "" : CONTINUATION) + word.slice(start, end));
      if (index === undefined) end--;
      else {
        found.push(index);
        [start, end] = [end, Math.min(word.length, end + this.#maxLength)];
      }
    }
    return found;
  }
}
