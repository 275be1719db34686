/** Applies a sweep's command-line options `--set path=v1,v2`, `--set path=1..5` and `--set path=value`. */
import { type Override, readOverrides } from "../../scenario/overrides.ts";
import { formatSettingPath, type ProblemLocation } from "../../scenario/problem.ts";
import type { Parameters } from "../../scenario/sweep/axis.ts";
import { toSweptValue } from "../../scenario/sweep/format-value.ts";
import { readRange } from "./range.ts";
import {
  checkSweptPath,
  isStudyLevelPath,
  type ProblemCollector,
  readSweptValues,
  type ZippedSettings,
} from "./swept-settings.ts";

/** Several values replace a setting's swept values, even within a zipped group; a single value fixes the setting. */
export function applySetOptions(groups: readonly ZippedSettings[], set: readonly string[], report: ProblemCollector) {
  let swept = groups;
  const fixed = new Map<string, Parameters[string]>();
  for (const text of set) {
    const multi = parseMultiValue(text);
    const location = { file: `--set ${text}`, line: undefined, column: undefined };
    if (multi !== undefined) {
      swept = addSweptSetting(swept, location, multi, report);
      fixed.delete(formatSettingPath(multi.path));
      continue;
    }
    const [override] = readOverrides([text], undefined).overrides;
    if (override === undefined) continue; // reported when the scenario is loaded
    const path = formatSettingPath(override.path);
    swept = swept.map((group) => group.filter((setting) => setting.path !== path)).filter(({ length }) => length > 0);
    if (!isStudyLevelPath(path)) fixed.set(path, toSweptValue(override.value));
    // A fixed value inside a swept setting would be overwritten.
    const outer = swept
      .flat()
      .find((setting) => path.startsWith(`${setting.path}.`) || path.startsWith(`${setting.path}[`));
    if (outer === undefined) continue;
    report.add(location, path, {
      found: "one of its settings",
      expected: `a setting outside of ${outer.path}, which is varied as a whole`,
      hint: `write it into each value of ${outer.path}`,
    });
  }
  return { groups: swept, fixed: Object.fromEntries(fixed) };
}

/** Returns the `--set` texts with a single value, which apply to the base scenario. */
export function singleValueOverrides(set: readonly string[]): readonly string[] {
  return set.filter((text) => parseMultiValue(text) === undefined);
}

/** Parses the value as a YAML list, so that brackets, braces and quotes protect commas. A title may contain commas. */
function parseMultiValue(text: string): Override | undefined {
  const equals = text.indexOf("=");
  if (equals < 0 || isStudyLevelPath(text.trim())) return undefined;
  const [override] = readOverrides([`${text.slice(0, equals)}=[${text.slice(equals + 1)}\n]`], undefined).overrides;
  if (!Array.isArray(override?.value)) return undefined;
  const [first, ...others] = override.value;
  const isRange = typeof first === "string" && readRange(first) !== undefined;
  return others.length > 0 || isRange ? override : undefined;
}

function addSweptSetting(
  groups: readonly ZippedSettings[],
  location: ProblemLocation,
  { path: steps, value }: Override,
  report: ProblemCollector,
): readonly ZippedSettings[] {
  const path = formatSettingPath(steps);
  const values = readSweptValues(value);
  const error = checkSweptPath(path) ?? ("expected" in values ? values : undefined);
  if (error !== undefined) report.add(location, path, error);
  if (error !== undefined || "expected" in values) return groups;
  const swept = { path, values, location };
  if (!groups.some((group) => group.some((setting) => setting.path === path))) return [...groups, [swept]];
  return groups.map((group) => group.map((setting) => (setting.path === path ? swept : setting)));
}
