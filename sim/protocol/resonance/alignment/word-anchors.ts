/** Anchors for text models: sentences of random words, which every node draws from a shared seed and encodes with its own model. */
import { streamKey, uniformBelow } from "../../../../models/base/random.ts";

/** Our choice: about the length of a status message. */
export const WORDS_PER_ANCHOR = 8;

/** Draws sentences. A smaller set is the start of a larger one, so both use the same cached vectors. */
export function drawSentences(words: readonly string[], seed: number, count: number): string[] {
  const key = streamKey(`anchors/${seed}`, "encoder");
  const wordAt = (ordinal: number) => words[uniformBelow(key, ordinal, words.length)];
  return Array.from({ length: count }, (_, row) =>
    Array.from({ length: WORDS_PER_ANCHOR }, (_, at) => wordAt(row * WORDS_PER_ANCHOR + at)).join(" "),
  );
}
