/** Builds the parts of sentences that are not numbers. */

/** "a", "a and b", "a, b and c"; or with another word in place of "and". */
export function joinList(names: readonly string[], word = "and"): string {
  return names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} ${word} ${names.at(-1)}`;
}

/** "a", "a and b", "a, b, c and 3 more". */
export function formatNameList(names: readonly string[], maxNames = 3): string {
  const left = names.length - maxNames;
  return joinList(left > 1 ? [...names.slice(0, maxNames), `${left} more`] : names);
}

/** Capitalises the first letter. */
export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Makes a text match itself in a regular expression. */
export function escapeRegExp(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\/]/gu, String.raw`\$&`);
}
