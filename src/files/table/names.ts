/** Formats names from files for error messages, and suggests corrections. */
import { distance as editDistance } from "fastest-levenshtein";

const MOST_NAMES = 20;
const MOST_CHARACTERS = 40;

/** Quotes and truncates a text for a message, showing control characters as `·`. */
export function quoted(text: string): string {
  const shown = [...text.slice(0, MOST_CHARACTERS)].map((c) =>
    (c.codePointAt(0) ?? 0) < 32 || c === "\ufffd" ? "·" : c,
  );
  return `"${shown.join("")}${text.length > MOST_CHARACTERS ? "…" : ""}"`;
}

/** Formats names as a quoted, truncated list. */
export function listed(names: readonly string[]): string {
  const shown = names.slice(0, MOST_NAMES).map(quoted).join(", ");
  return names.length > MOST_NAMES ? `${shown} and ${names.length - MOST_NAMES} more` : shown;
}

/** Returns "Did you mean …?" if a name is close to the input, else `otherwise`. */
export function didYouMean(asked: string, names: readonly string[], otherwise: string): string {
  let best: string | undefined;
  let bestDistance = Math.max(2, Math.floor(asked.length / 3)) + 1;
  for (const name of names) {
    if (name.length > asked.length + bestDistance) continue;
    const distance = editDistance(asked.toLowerCase(), name.toLowerCase());
    if (distance < bestDistance && distance < name.length) {
      best = name;
      bestDistance = distance;
    }
  }
  return best === undefined ? otherwise : `Did you mean ${quoted(best)}?`;
}
