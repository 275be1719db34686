/** Applies a sweep's command-line options `--set path=v1,v2`, `--set path=1..5` and `--set path=value`. */
import { type Override, readOverrides } from "../overrides.ts";
import { pathInWords } from "../problem.ts";
import type { Parameters } from "./axis.ts";
import { readRange } from "./range.ts";
import type { Report } from "./report.ts";
import { type Group, isAboutStudy, pathFault, readValues } from "./varied.ts";
import { writtenOf } from "./written.ts";

/** The swept settings after applying the command line. */
export interface Assigned {
  readonly groups: readonly Group[];
  /** Settings with a single value. */
  readonly fixed: Parameters;
}

/** Several values replace a setting's swept values, even within a zipped group; a single value fixes the setting. */
export function assign(groups: readonly Group[], set: readonly string[], report: Report): Assigned {
  let varied = groups;
  const fixed = new Map<string, Parameters[string]>();
  for (const text of set) {
    const several = severalIn(text);
    if (several !== undefined) {
      varied = vary(varied, text, several, report);
      fixed.delete(pathInWords(several.path));
      continue;
    }
    const [override] = readOverrides([text], undefined).overrides;
    if (override === undefined) continue; // reported when the scenario is loaded
    const path = pathInWords(override.path);
    varied = varied.map((group) => group.filter((one) => one.path !== path)).filter(({ length }) => length > 0);
    if (!isAboutStudy(path)) fixed.set(path, writtenOf(override.value));
    refuseInside(varied, path, text, report);
  }
  return { groups: varied, fixed: Object.fromEntries(fixed) };
}

/** Returns the `--set` texts with a single value, which apply to the base scenario. */
export function singleValued(set: readonly string[]): readonly string[] {
  return set.filter((text) => severalIn(text) === undefined);
}

/** Parses the value as a YAML list, so that brackets, braces and quotes protect commas. A title may contain commas. */
function severalIn(text: string): Override | undefined {
  const equals = text.indexOf("=");
  if (equals < 0 || isAboutStudy(text.trim())) return undefined;
  const [override] = readOverrides([`${text.slice(0, equals)}=[${text.slice(equals + 1)}\n]`], undefined).overrides;
  if (!Array.isArray(override?.value)) return undefined;
  const [first, ...others] = override.value;
  const isRange = typeof first === "string" && readRange(first) !== undefined;
  return others.length > 0 || isRange ? override : undefined;
}

function vary(
  groups: readonly Group[],
  text: string,
  { path: steps, value }: Override,
  report: Report,
): readonly Group[] {
  const path = pathInWords(steps);
  const place = { file: `--set ${text}`, line: undefined, column: undefined };
  const values = readValues(value);
  const fault = pathFault(path) ?? ("expected" in values ? values : undefined);
  if (fault !== undefined) report.add(place, path, fault);
  if (fault !== undefined || "expected" in values) return groups;
  const varied = { path, values, place };
  if (!groups.some((group) => group.some((one) => one.path === path))) return [...groups, [varied]];
  return groups.map((group) => group.map((one) => (one.path === path ? varied : one)));
}

/** A fixed value inside a swept setting would be overwritten. */
function refuseInside(groups: readonly Group[], path: string, text: string, report: Report): void {
  const outer = groups.flat().find((one) => path.startsWith(`${one.path}.`) || path.startsWith(`${one.path}[`));
  if (outer === undefined) return;
  const expected = `a setting outside of ${outer.path}, which is varied as a whole`;
  const place = { file: `--set ${text}`, line: undefined, column: undefined };
  report.add(place, path, {
    found: "one of its settings",
    expected,
    hint: `write it into each value of ${outer.path}`,
  });
}
