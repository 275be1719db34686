/** Reads `repeat` and derives a study's seeds. */

import { isSettings } from "../shape.ts";
import { describeValue, type InvalidValue } from "../value-error.ts";

export const MAXIMUM_SEEDS = 100_000;

export type Repeat = { readonly count: number } | { readonly seeds: readonly string[] };

const EXPECTED = "seeds: 10, or the seeds themselves: seeds: [hall-1, hall-2]";

/** Reads `repeat: { seeds: 10 }` or `{ seeds: [hall-1, hall-2] }`. Default: one seed. */
export function readRepeat(repeat: unknown): Repeat | InvalidValue {
  if (repeat === undefined) return { count: 1 };
  if (!isSettings(repeat)) return { found: describeValue(repeat), expected: EXPECTED };
  const { seeds, ...others } = repeat;
  const [other] = Object.keys(others);
  if (other !== undefined) return { found: `an unknown key ${other}`, expected: EXPECTED };
  if (typeof seeds === "number" && Number.isInteger(seeds) && seeds >= 1 && seeds <= MAXIMUM_SEEDS)
    return { count: seeds };
  if (typeof seeds === "number")
    return { expected: `a whole number of seeds from 1 to ${MAXIMUM_SEEDS}`, found: describeValue(seeds) };
  const isList = Array.isArray(seeds) && seeds.length > 0 && seeds.length <= MAXIMUM_SEEDS && seeds.every(isSeed);
  return isList ? { seeds: [...new Set(seeds.map(String))] } : { found: describeValue(seeds), expected: EXPECTED };
}

function isSeed(value: unknown): boolean {
  return (typeof value === "string" && value !== "") || (typeof value === "number" && Number.isFinite(value));
}

/**
 * Returns distinct seeds: those listed or the scenario's own, then derived ones such as "hall-1/2". A larger count extends the same list.
 * @param count overrides the count in `repeat`
 */
export function expandSeeds(repeat: Repeat, seed: string, count?: number): readonly string[] {
  const listed = "seeds" in repeat ? repeat.seeds : [seed];
  const total = count ?? ("seeds" in repeat ? repeat.seeds.length : repeat.count);
  const seeds = new Set(listed.slice(0, total));
  for (let number = 2; seeds.size < total; number++) seeds.add(`${listed[0]}/${number}`);
  return [...seeds];
}
