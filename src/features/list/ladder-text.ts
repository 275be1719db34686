/** Describes a declared ladder in one phrase. */
import { LADDER_SCALES, type Ladder, type LadderValue } from "../../../models/base/ladder.ts";

const SERIES = {
  "power-levels": "the board's levels that the region allows, starting at the highest",
  "hop-limits": "the longest path and up to 8 more hops, starting at one more",
  "cca-thresholds": "the board's lowest threshold, and 5 and 10 dB if they are higher, starting at the lowest",
} as const;

/** "0.05 to 4 times the tolerance, starting at 1; spends error". `undefined` if it declares no values. */
export function formatLadder(ladder: Ladder): string | undefined {
  const { values, from, to, presets, start, times, per, spends, site = {}, when = {}, otherwise, source } = ladder;
  if (values === undefined && from === undefined && presets === undefined) return undefined;
  const scale = times === undefined ? "" : ` times ${LADDER_SCALES[times]}`;
  const isScaled = per === undefined && typeof (from ?? values?.[0]) === "number";
  const range =
    typeof values === "string"
      ? SERIES[values]
      : (presets?.map(formatPreset).join(", ") ?? (values === undefined ? `${from} to ${to}` : formatValues(values)));
  const first =
    presets === undefined ? `${formatValues([start ?? ""])}${isScaled ? "" : scale}` : `preset ${Number(start) + 1}`;
  const conditions = [
    ...Object.entries(site).map(([trait, is]) => (is ? trait : `not ${trait}`)),
    ...Object.entries(when).map(
      ([path, required]) => `${path} is ${required === null ? "left out" : [required].flat().join(" or ")}`,
    ),
  ];
  return [
    conditions.length === 0 ? "" : `if ${conditions.join(" and ")}: `,
    range,
    isScaled ? scale : "",
    values !== undefined && to !== undefined ? `, at most ${to}` : "",
    start === undefined ? "" : `, starting at ${first}`,
    spends === undefined ? "" : `, spending ${spends}`,
    otherwise === undefined ? "" : `; otherwise ${formatLadder(otherwise) ?? "nothing"}`,
    source === undefined ? "" : ` (source: ${source})`,
  ].join("");
}

/** More values are shown as a range. */
const MAX_LISTED = 8;

function formatValues(values: readonly LadderValue[]): string {
  if (values.length > MAX_LISTED) return `${values[0]} to ${values.at(-1)}`;
  return values.map((value) => (typeof value === "number" ? Number(value.toPrecision(6)) : value)).join(", ");
}

function formatPreset(preset: { readonly [path: string]: LadderValue }): string {
  const entries = Object.entries(preset).map(([path, value]) => `${path}: ${value}`);
  return entries.length === 0 ? "the defaults" : `{ ${entries.join(", ")} }`;
}
