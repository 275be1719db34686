/** Validates a scenario's `sweep` and `find` sections and the command line's `--set` options, and turns them into axes. */

import { sumBy } from "../../../models/base/sums.ts";
import { SWEEP_EXPECTED } from "../../scenario/decode.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import type { ProblemLocation, ScenarioProblem } from "../../scenario/problem.ts";
import { isSettings } from "../../scenario/shape.ts";
import type { Parameters, SweptAxis } from "../../scenario/sweep/axis.ts";
import { describeValue, type InvalidValue, type SettingPath } from "../../scenario/value-error.ts";
import { VARIANTS } from "../variants.ts";
import { countCombinations, MAXIMUM_CELLS, testedAxes } from "./cell-grid.ts";
import { countCells } from "./cells.ts";
import { classifyAxis } from "./classify-axis.ts";
import { toComparisonKeys } from "./comparison-keys.ts";
import { type Exclusion, indexAxisColumns, readExclusion } from "./exclusion.ts";
import { readFind } from "./find.ts";
import { assignAxes, axisGroups } from "./protocol-axes.ts";
import { readVariants, type VariantAxis } from "./read-variants.ts";
import { applySetOptions } from "./set-options.ts";
import {
  checkSweptPath,
  type LocateSetting,
  ProblemCollector,
  readSweptValues,
  type ZippedSettings,
} from "./swept-settings.ts";

const TOGETHER_EXPECTED = "settings varied together, such as { nodes.count: [20, 50], duration: [6 h, 3 h] }";

/** A raw value and its path in the file. */
type Entry = readonly [input: unknown, path: SettingPath];

/** Accepts one entry or a list. */
function asEntries(input: unknown, path: SettingPath): readonly Entry[] {
  if (input === undefined || input === null) return [];
  return Array.isArray(input) ? input.map((entry, index) => [entry, [...path, index]]) : [[input, path]];
}

/** Reads the swept settings of a scenario's `sweep` section, including those under `together`. */
function readGroups(
  sweep: unknown,
  variants: readonly VariantAxis[],
  locate: LocateSetting,
  report: ProblemCollector,
): readonly ZippedSettings[] {
  if (!isSettings(sweep)) {
    report.add(locate(["sweep"], "value"), "sweep", { found: describeValue(sweep), expected: SWEEP_EXPECTED });
    return [];
  }
  const readSetting = (path: string, input: unknown, outer: SettingPath): ZippedSettings => {
    const pathError = checkSweptPath(path);
    const values = pathError ?? readSweptValues(input);
    const location = locate([...outer, path], pathError === undefined ? "value" : "key");
    if (!("expected" in values)) return [{ path, values, location }];
    report.add(location, `sweep.${path}`, { found: describeValue(input), ...values });
    return [];
  };
  const readTogether = ([settings, outer]: Entry): ZippedSettings => {
    if (isSettings(settings))
      return Object.entries(settings).flatMap(([path, input]) => readSetting(path, input, outer));
    const error = { found: describeValue(settings), expected: TOGETHER_EXPECTED };
    report.add(locate(outer, "value"), "sweep.together", error);
    return [];
  };
  const groups = Object.entries(sweep).flatMap(([key, input]) => {
    if (key === "except") return [];
    if (key === VARIANTS) return variants.map((axis): ZippedSettings => [axis]);
    return key === "together"
      ? asEntries(input, ["sweep", key]).map(readTogether)
      : [readSetting(key, input, ["sweep"])];
  });
  // The names of variants may be listed too, as under `together`.
  const isListed = ([setting]: ZippedSettings) =>
    variants.some((axis) => axis === setting) &&
    groups.flat().some((other) => other !== setting && other.path === setting.path);
  return groups.filter((group) => group.length > 0 && !isListed(group));
}

export const MAXIMUM_AXES = 16;
/** Cell numbers must stay exact, even if a sensitivity analysis repeats the grid. */
const MAXIMUM_CELL_NUMBERS = 1e12;

export interface SweepDefinition {
  readonly ok: true;
  /** Each has at least two steps. In file order, then command-line order. */
  readonly axes: readonly SweptAxis[];
  readonly except: readonly Exclusion[];
  /** Settings with a single value, which apply to every cell. */
  readonly fixed: Parameters;
  /** Source location of each setting's values. */
  readonly locations: { readonly [path: string]: ProblemLocation };
  /** Notes on duplicate values and ineffective conditions. */
  readonly notes: readonly string[];
}

export type SweepDefinitionResult =
  SweepDefinition | { readonly ok: false; readonly problems: readonly ScenarioProblem[] };

const DEFAULT_LOCATOR: LocateSetting = () => ({ file: "sweep", line: undefined, column: undefined });

/**
 * Reads a sweep's definition. The command line overrides the scenario: several values vary a setting, one value fixes it.
 * @param sweep the raw `sweep` section
 * @param set `path=value` texts
 * @param find the raw `find` section; its axis comes last, and has only its two ends
 * @param written the raw scenario, which the sweep's variants change
 */
export function readSweep(
  sweep: unknown,
  set: readonly string[] = [],
  locate: LocateSetting = DEFAULT_LOCATOR,
  find?: unknown,
  written: FreeSettings = {},
): SweepDefinitionResult {
  const report = new ProblemCollector();
  const variants = readVariants({ ...written, sweep }, locate, report);
  const assigned = applySetOptions(readGroups(sweep ?? {}, variants, locate, report), set, report);
  const { axes, fixed, notes } = buildAxes(assigned.groups, variants, report);
  const settings = assigned.groups.flat();
  const sought = readFind(
    find,
    [...settings.map(({ path }) => path), ...axes.flatMap(({ changes = [] }) => changes)],
    locate,
    report,
  );
  if (sought !== undefined && sought.path in assigned.fixed)
    notes.push(`--set fixes ${sought.path}, so find does not vary it.`);
  else if (sought !== undefined) {
    settings.push(sought);
    axes.push({
      paths: [sought.path],
      steps: sought.values.map((value) => [value]),
      isChoice: false,
      isBisected: true,
      filters: [],
    });
  }
  const scope = { swept: axes.flatMap(({ paths }) => paths), fixed: { ...assigned.fixed, ...fixed } };
  // After an error, conditions could name a dropped setting.
  const conditions = report.problems.length === 0 && isSettings(sweep) ? sweep.except : undefined;
  const columns = indexAxisColumns(axes);
  const except = asEntries(conditions, ["sweep", "except"]).flatMap(([input, path]) => {
    const exclusion = readExclusion(input, scope, columns);
    if (!("expected" in exclusion)) return [exclusion];
    report.add(locate(path, "value"), "sweep.except", exclusion);
    return [];
  });
  const sizeError = checkSize(axes, except);
  if (sizeError !== undefined) report.add(locate(["sweep"], "key"), "sweep", sizeError);
  else if (report.problems.length === 0 && countCells(axes, except) === 0) {
    const expected = "conditions that keep some combinations";
    report.add(locate(["sweep", "except"], "key"), "sweep.except", { found: "all of them excluded", expected });
  }
  if (report.problems.length > 0) return { ok: false, problems: report.problems };
  const locations = Object.fromEntries(settings.map(({ path, location }) => [path, location]));
  return { ok: true, axes, except, fixed, locations, notes };
}

function buildAxes(groups: readonly ZippedSettings[], variants: readonly VariantAxis[], report: ProblemCollector) {
  const axes: SweptAxis[] = [];
  const fixed: { [path: string]: Parameters[string] } = {};
  const notes: string[] = [];
  const seenPaths = new Set<string>();
  const changedBefore: string[] = [];
  for (const group of groups) {
    const { path, location } = group[0];
    const named = variants.filter((axis) => group.some((setting) => setting.path === axis.path));
    const changes = named.flatMap((axis) => axis.changes);
    const paths = [...new Set([...group.map((setting) => setting.path), ...changes])];
    // A swept section would replace what a variant sets inside it.
    const duplicate =
      paths.find((own) => seenPaths.has(own) || changedBefore.some((changed) => isWithin(changed, own))) ??
      changes.find((changed) => [...seenPaths].some((outer) => isWithin(changed, outer)));
    for (const own of paths) seenPaths.add(own);
    changedBefore.push(...changes);
    const built =
      duplicate === undefined
        ? buildAxis(group, named.length > 0 ? changes : undefined)
        : { found: `${duplicate} a second time`, expected: "each setting once" };
    if ("expected" in built) {
      report.add(location, path, built);
      continue;
    }
    const { axis, repeated } = built;
    if (repeated > 0) notes.push(`${axis.paths.join(" with ")}: duplicate values count once.`);
    if (axis.steps.length > 1) axes.push(axis);
    else for (const [at, path] of axis.paths.entries()) fixed[path] = axis.steps[0][at]!;
  }
  return { axes, fixed, notes };
}

function checkSize(axes: readonly SweptAxis[], except: readonly Exclusion[]): InvalidValue | undefined {
  if (axes.length > MAXIMUM_AXES) return { found: `${axes.length} axes`, expected: `at most ${MAXIMUM_AXES}` };
  const all = countCombinations(axes);
  const planned = sumBy(axisGroups(assignAxes(axes, except)), (group) => countCombinations(axes, group));
  const sizes = [
    [Math.min(all, planned), "combinations", MAXIMUM_CELLS],
    [countCombinations(axes, testedAxes(axes, except)), "combinations of the settings in except", MAXIMUM_CELLS],
    [all, "combinations of all protocols' settings", MAXIMUM_CELL_NUMBERS],
  ] as const;
  const [count, noun, limit] = sizes.find(([size, , most]) => size > most) ?? [];
  if (count === undefined) return undefined;
  return { found: `${count} ${noun}`, expected: `at most ${limit}`, hint: "use fewer values, or several sweeps" };
}

/** An axis and the number of duplicate steps removed, or an error. */
type GroupAxis = { readonly axis: SweptAxis; readonly repeated: number } | InvalidValue;

/** Zips a group's settings into one axis. @param changes those of the variants that it names */
function buildAxis(group: ZippedSettings, changes: readonly string[] | undefined): GroupAxis {
  const [first, ...others] = group as readonly [ZippedSettings[number], ...ZippedSettings];
  const other = others.find(({ values }) => values.length !== first.values.length);
  if (other !== undefined) {
    const found = `${first.values.length} values of ${first.path} and ${other.values.length} of ${other.path}`;
    return { found, expected: "the same number of values for all settings varied together" };
  }
  const columns = group.map(({ values }) => toComparisonKeys(values));
  const seen = new Set<string>();
  const steps = first.values.flatMap((_, step) => {
    const key = JSON.stringify(columns.map((keys) => keys[step]));
    if (seen.has(key)) return [];
    seen.add(key);
    return [group.map(({ values }) => values[step]!)];
  });
  const paths = group.map(({ path }) => path);
  const axis = classifyAxis({ paths, steps, ...(changes && { changes }) });
  return { axis, repeated: first.values.length - steps.length };
}
