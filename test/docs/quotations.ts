/** The rule for quoted output: a `text` block holds consecutive lines that the last command before it prints, unless that prints nothing. */

/** The code blocks of a page. `before` is the prose since the previous block, and `start` the offset of `text`. */
export function codeBlocks(page: string) {
  return Array.from(page.matchAll(/(.*?)^ *```([^\n]*)\n(.*?)^ *```/dgmsy), (match) => {
    const [, before, language, text] = match;
    return { before, language, text, start: match.indices[3][0] };
  });
}

/** Exempts a quotation, in words that the reader sees too. They must be in the line that introduces it. */
const VARIES = /This output varies.*\n+$/;

/**
 * Runs the lines of a page's `sh` blocks in order, and returns the page with its quotations up to date.
 * @throws if a quotation follows no command that is run
 */
export function renewQuotations(page: string, outputOf: (command: string) => string): string {
  let output: string | undefined;
  let renewed = "";
  let copiedUntil = 0;
  for (const { before, language, text, start } of codeBlocks(page)) {
    if (language === "sh") output = linesOf(text).map(outputOf).findLast(Boolean);
    if (language === "bash") output = undefined;
    if (language !== "text" || VARIES.test(before)) continue;
    if (!output) throw new Error(`Put an sh block that prints this before it, or write "This output varies":\n${text}`);
    renewed += page.slice(copiedUntil, start) + closestPassage(text, output);
    copiedUntil = start + text.length;
  }
  return renewed + page.slice(copiedUntil);
}

const linesOf = (text: string) => text.trimEnd().split("\n");

/** The consecutive lines of an output that are most like a quotation, or all of them if none shares a word with it. */
function closestPassage(quotation: string, output: string): string {
  if (quotation.trim() !== "" && `\n${output}`.includes(`\n${quotation}`)) return quotation;
  const lines = linesOf(output);
  const wordsByLine = lines.map(wordsOf);
  const quoted = wordsOf(quotation);
  let best = { similarity: 0, lines };
  for (let first = 0; first < lines.length; first++) {
    if (lines[first] === "") continue;
    const unmatched = Map.groupBy(quoted, (word) => word);
    let shared = 0;
    let total = quoted.length;
    for (let last = first; last < lines.length; last++) {
      for (const word of wordsByLine[last]) if (unmatched.get(word)?.pop() !== undefined) shared++;
      total += wordsByLine[last].length;
      // The Dice coefficient falls with both missing and extra words, so an excerpt keeps its extent.
      const similarity = (2 * shared) / total;
      if (similarity > best.similarity) best = { similarity, lines: lines.slice(first, last + 1) };
    }
  }
  return `${best.lines.join("\n")}\n`;
}

/** Each word, and again with figures masked, so that a row still resembles itself after all its figures have changed. */
function wordsOf(text: string): string[] {
  return (text.match(/[^\s,]+/g) ?? []).flatMap((word) => [word, /\d/.test(word) ? "#" : word]);
}
