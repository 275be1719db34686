/** Reads and checks swept settings, for both `sweep` and `--set`. */

import { readOverrides } from "../../scenario/overrides.ts";
import { type ProblemLocation, problemAt, type ScenarioProblem } from "../../scenario/problem.ts";
import { isSettings } from "../../scenario/shape.ts";
import type { SweptValue } from "../../scenario/sweep/axis.ts";
import { toSweptValue } from "../../scenario/sweep/format-value.ts";
import { describeValue, type InvalidValue, type SettingPath } from "../../scenario/value-error.ts";
import { MAXIMUM_VALUES, RANGE_EXPECTED, readRange } from "./range.ts";

/** A swept setting with its values and their source location. */
export interface SweptSetting {
  readonly path: string;
  readonly values: readonly SweptValue[];
  readonly location: ProblemLocation;
}

/** Settings that vary together; usually one. */
export type ZippedSettings = readonly SweptSetting[];

/** Reads a range, or a list of values and ranges. A nested list or mapping is one value. */
export function readSweptValues(input: unknown): readonly SweptValue[] | InvalidValue {
  if (isSettings(input)) {
    const [name = "count"] = Object.keys(input);
    return { expected: "a list of values, or a range", hint: `join names with dots, as in nodes.${name}: [20, 50]` };
  }
  const values: SweptValue[] = [];
  for (const item of Array.isArray(input) ? input : [input]) {
    const range = typeof item === "string" ? readRange(item) : undefined;
    if (range?.ok === false) return { found: describeValue(item), ...range };
    for (const value of range?.values ?? [toSweptValue(item)]) values.push(value);
  }
  if (values.length > 0 && values.length <= MAXIMUM_VALUES) return values;
  return { expected: `from 1 to ${MAXIMUM_VALUES} values: a list, or ${RANGE_EXPECTED}` };
}

/**
 * Returns an error if a path cannot be swept.
 * @param expected what the error asks for in place of a setting of the whole study
 */
export function checkSweptPath(path: string, expected = "network or protocol settings"): InvalidValue | undefined {
  const [problem] = readOverrides([`${path}=0`], undefined).problems;
  if (problem !== undefined) return { found: problem.found, expected: problem.expected };
  if (path === "seed") return { found: "seeds", expected, hint: "name seeds by repeat: { seeds: [hall-1, hall-2] }" };
  return isStudyLevelPath(path) ? { found: path, expected } : undefined;
}

/** Whether a path belongs to the study as a whole, and so cannot differ between runs. */
export function isStudyLevelPath(path: string): boolean {
  return /^(title|description|show|expect|check|verdict|references|sweep|find|repeat|tuned?)\b/u.test(path);
}

/** Returns the source location of a setting's key or value. */
export type LocateSetting = (path: SettingPath, about: "key" | "value") => ProblemLocation;

/** Collects the problems found while reading a sweep. */
export class ProblemCollector {
  readonly problems: ScenarioProblem[] = [];

  /** @param path the formatted setting path */
  add(location: ProblemLocation, path: string, error: InvalidValue): void {
    this.problems.push(problemAt(location, [path], error, "nothing"));
  }
}
