/** Reads and checks swept settings, for both `sweep` and `--set`. */
import { type Fault, inWords } from "../fault.ts";
import { readOverrides } from "../overrides.ts";
import type { Place } from "../problem.ts";
import { isSettings } from "../shape.ts";
import type { Written } from "./axis.ts";
import { MAXIMUM_VALUES, RANGE_EXPECTED, readRange } from "./range.ts";
import { writtenOf } from "./written.ts";

/** A swept setting with its values and their source location. */
export interface Varied {
  readonly path: string;
  readonly values: readonly Written[];
  readonly place: Place;
}

/** Settings that vary together; usually one. */
export type Group = readonly Varied[];

/** Reads a range, or a list of values and ranges. A nested list or mapping is one value. */
export function readValues(input: unknown): readonly Written[] | Fault {
  if (isSettings(input)) {
    const [name = "count"] = Object.keys(input);
    return { expected: "a list of values, or a range", hint: `join names by dots, as in nodes.${name}: [20, 50]` };
  }
  const values: Written[] = [];
  for (const item of Array.isArray(input) ? input : [input]) {
    const range = typeof item === "string" ? readRange(item) : undefined;
    if (range?.ok === false) return { found: inWords(item), ...range };
    for (const value of range?.values ?? [writtenOf(item)]) values.push(value);
  }
  if (values.length > 0 && values.length <= MAXIMUM_VALUES) return values;
  return { expected: `from 1 to ${MAXIMUM_VALUES} values: a list, or ${RANGE_EXPECTED}` };
}

/** Returns an error if a path cannot be swept. */
export function pathFault(path: string): Fault | undefined {
  const [problem] = readOverrides([`${path}=0`], undefined).problems;
  if (problem !== undefined) return { found: problem.found, expected: problem.expected };
  if (path === "seed") {
    return {
      found: "seeds",
      expected: "settings of the network or of a protocol",
      hint: "name seeds by repeat: { seeds: [hall-1, hall-2] }",
    };
  }
  return isAboutStudy(path) ? { found: path, expected: "settings of the network or of a protocol" } : undefined;
}

/** Whether a path belongs to the study as a whole, and so cannot differ between runs. */
export function isAboutStudy(path: string): boolean {
  return /^(title|description|expect|verdict|references|sweep|repeat)\b/u.test(path);
}
