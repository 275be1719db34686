/** Parsers for areas, prices and batteries typed by the user. */
import { cells } from "../../models/battery/cells.ts";
import { parseQuantity } from "../scenario/quantity.ts";

/** Replaces decimal commas with points: "7,5 °C". The ambiguous "1,500 m" is left as it is, and rejected later. */
export function normalizeDecimalCommas(text: string): string {
  return text.replace(/(?<![\d.,])(\d+),(\d{1,2}|\d{4,})(?![\d.]|,\d)/gu, "$1.$2");
}

/** Parses "120 m x 80 m" or "120x80 m" into width and height in metres; `undefined` if invalid. */
export function parseArea(text: string): readonly [number, number] | undefined {
  const [width = "", height = "", ...rest] = normalizeDecimalCommas(text).split(/\s*[x×*]\s*/iu);
  const unit = /[a-z]+\s*$/iu.exec(height)?.[0] ?? "m";
  const sides = [width, height].map((side) => parseQuantity("length", /\d\s*$/u.test(side) ? `${side} ${unit}` : side));
  const [a, b] = sides.map((side) => (side.ok && side.value > 0 ? side.value : undefined));
  return rest.length > 0 || a === undefined || b === undefined ? undefined : [a, b];
}

/** Parses "3 €", "$3.50" or "4"; `undefined` if invalid. The currency is as typed, and may be empty. */
export function parseMoney(text: string): { readonly amount: number; readonly currency: string } | undefined {
  const match = /^\s*([^\d\s.,-]{0,4})\s*(\d+(?:[.,]\d{1,2})?)\s*([^\d\s.,-]{0,4})\s*$/u.exec(text);
  if (match === null || (match[1] !== "" && match[3] !== "")) return undefined;
  return { amount: Number(match[2].replace(",", ".")), currency: match[1] || match[3] };
}

export const BATTERY_EXPECTED = `a charge such as 2000 mAh, an energy such as 6 Wh, or a cell: ${Object.keys(cells).join(", ")}`;

/** Alternative spellings of catalogue cells, as match keys; $1 is the count or capacity. */
const SPELLINGS: readonly (readonly [spelling: RegExp, cell: string])[] = [
  [/^([234])x?(?:alkaline)?(?:aas?|lr6)(?:alkaline)?$/u, "$1-aa-alkaline"],
  [/^([234])x?(?:lithium)?(?:aas?|l91|fr6)(?:lithium)?$/u, "$1-aa-lithium"],
  [/^18650$/u, "li-ion-18650"],
  [/^lipo(\d+)mah$|^(\d+)mahlipo$/u, "lipo-$1$2"],
];
const NUMBERS: { readonly [word: string]: string } = { two: "2", three: "3", four: "4" };

/** Parses a capacity ("2000 mAh", "6 Wh") or a cell name ("cr2032") into scenario form; `undefined` if invalid. */
export function parseBattery(text: string): string | undefined {
  const key = toMatchKey(text.toLowerCase().replace(/\b(?:two|three|four)\b/u, (word) => NUMBERS[word]));
  const spelling = SPELLINGS.find(([spelling]) => spelling.test(key));
  const cellKey = spelling === undefined ? key : toMatchKey(key.replace(...spelling));
  const cell = Object.keys(cells).find((name) => toMatchKey(name) === cellKey);
  if (cell !== undefined) return cell;
  const capacity = normalizeDecimalCommas(text);
  return parseQuantity("charge", capacity).ok || parseQuantity("energy", capacity).ok ? capacity : undefined;
}

/** Reduces a name to lower-case letters and digits, for comparison. */
export function toMatchKey(text: string): string {
  return text.toLowerCase().replace(/[^a-z0-9]/gu, "");
}
