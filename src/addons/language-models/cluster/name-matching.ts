/** Fuzzy matching of machine and model names: "2x Raspberry Pi 5s", "llama3:8b". */
import { closest } from "fastest-levenshtein";
import { didYouMean } from "../../../scenario/value-error.ts";

/** Unknown or invalid cluster input. The message gives the cause and the remedy. */
export class ClusterError extends Error {
  override readonly name = "ClusterError";
}

const ABBREVIATIONS: { readonly [word: string]: readonly string[] } = {
  rpi: ["raspberry", "pi"],
  raspi: ["raspberry", "pi"],
  raspberrypi: ["raspberry", "pi"],
  macmini: ["mac", "mini"],
  macstudio: ["mac", "studio"],
};

/** Splits a name into numbers and lower-case singular words. */
export function tokenizeName(name: string): readonly string[] {
  const pieces = name.toLowerCase().match(/\p{L}+|\d+/gu) ?? [];
  return pieces.flatMap((piece, index) => {
    if (piece === "s" && /^\d+$/u.test(pieces[index - 1] ?? "")) return []; // "Pi 5s"
    const singular = /^\p{L}+[^s]s$/u.test(piece) ? piece.slice(0, -1) : piece;
    return ABBREVIATIONS[singular] ?? [singular];
  });
}

const MAX_NEAR_MATCHES = 4;

/** Finds the ids whose names share the most words with the input, or else one with a similar spelling. */
export function findNearMatches(input: string, entries: readonly { id: string; name: string }[]): readonly string[] {
  const words = tokenizeName(input);
  const shared = ({ id, name }: (typeof entries)[number]) => {
    const entryWords = [id, name].flatMap(tokenizeName);
    return words.filter((word) => /\p{L}{2}/u.test(word) && entryWords.includes(word)).length;
  };
  const maxShared = Math.max(0, ...entries.map(shared));
  const bestEntries = entries.filter((entry) => shared(entry) === maxShared);
  if (maxShared > 0) return bestEntries.slice(0, MAX_NEAR_MATCHES).map(({ id }) => id);
  const ids = entries.map(({ id }) => id);
  const spelling = input.trim().toLowerCase().replaceAll(/\s+/gu, "-");
  if (didYouMean(spelling, ids) === undefined) return [];
  const completions = ids.filter((id) => id.startsWith(spelling));
  return completions.length === 1 ? completions : [closest(spelling, ids)];
}
