/** Shortens long labels so that they stay distinct. Vega would cut off their ends, where variants usually differ. */
import { displayWidth, truncate } from "../terminal-text.ts";

/** The labels within a number of characters. One that would then equal another stays whole. */
export function shortenLabels(labels: readonly string[], length: number): readonly string[] {
  const cut = (label: string, head: number, from: number) =>
    displayWidth(label) <= length
      ? label
      : truncate(`${[...label].slice(0, head).join("")}…${[...label].slice(from).join("")}`, length);
  const twinsOf = (short: readonly string[], i: number) =>
    labels.filter((other, j) => short[j] === short[i] && other !== labels[i]);
  const half = Math.floor(length / 2);
  const quarter = Math.floor(length / 4);
  const ends = labels.map((label) => cut(label, half, half + 1 - length));
  const differences = labels.map((label, i) => {
    const shared = twinsOf(ends, i).map((twin) => sharedLength([...label], [...twin]));
    return shared.length === 0 ? ends[i] : cut(label, quarter, Math.min(...shared) - quarter);
  });
  return differences.map((short, i) => (twinsOf(differences, i).length === 0 ? short : labels[i]));
}

function sharedLength(words: readonly string[], other: readonly string[]): number {
  const at = words.findIndex((word, i) => word !== other[i]);
  return at < 0 ? words.length : at;
}

/** The lengths among which a chart chooses. Our choice: for a phone, a paper's column, a legend and a screen. */
const LENGTHS = [22, 34, 48, 72];
/** The mean width of a character of a chart's 11 px text. */
const CHARACTER_PX = 6.5;

/**
 * Returns a Vega expression for the longest form of a label that fits.
 * @param label an expression for one of `labels`
 * @param widthPx an expression for the room
 */
export function fittingLabel(labels: readonly string[], label: string, widthPx: string): string {
  const longest = Math.max(0, ...labels.map(displayWidth));
  const lengths = LENGTHS.filter((length) => length < longest);
  if (lengths.length === 0) return label;
  const fits = (length: number | string) => `${CHARACTER_PX} * ${length} <= (${widthPx})`;
  // JSON's strings are valid literals of Vega's expressions, so the text stays text.
  const forms = lengths
    .map((length) => JSON.stringify(shortenLabels(labels, length)))
    .reduce((shorter, form, i) => `${fits(lengths[i])} ? ${form} : ${shorter}`);
  return `${fits(`length(${label})`)} ? ${label} : (${forms})[indexof(${JSON.stringify(labels)}, ${label})] || ${label}`;
}
