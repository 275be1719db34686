/** Validates a scenario's `sweep` section and the command line's `--set` options, and turns them into axes. */

import type { ProblemLocation, ScenarioProblem } from "../problem.ts";
import { isSettings } from "../shape.ts";
import type { InvalidValue } from "../value-error.ts";
import { describeValue } from "../value-error.ts";
import type { Parameters, SweptAxis } from "./axis.ts";
import { countCells, indexAxisColumns } from "./cells.ts";
import { toComparisonKeys } from "./comparison-keys.ts";
import type { ConditionScope, Exclusion } from "./exclusion.ts";
import { readExclusion } from "./exclusion.ts";
import { applySetOptions } from "./set-options.ts";
import type { LocateSetting, SweptSetting, ZippedSettings } from "./swept-settings.ts";
import { checkSweptPath, ProblemCollector, readSweptValues } from "./swept-settings.ts";

const SWEEP_EXPECTED = "settings to vary, such as { protocols.resonance.threshold: [0.1, 0.2] }";
const TOGETHER_EXPECTED = "settings that move together, such as { nodes.count: [20, 50], duration: [6 h, 3 h] }";

/** An unparsed condition and its path in the file. */
interface RawCondition {
  readonly input: unknown;
  readonly path: readonly (string | number)[];
}

export interface SweepSection {
  readonly groups: readonly ZippedSettings[];
  readonly conditions: readonly RawCondition[];
}

/** Reads a scenario's `sweep` section: paths, `together` and `except`. */
function readSweepSection(sweep: unknown, locate: LocateSetting, report: ProblemCollector): SweepSection {
  if (!isSettings(sweep ?? {})) {
    report.add(locate(["sweep"], "value"), "sweep", { found: describeValue(sweep), expected: SWEEP_EXPECTED });
    return { groups: [], conditions: [] };
  }
  const entries = Object.entries((sweep ?? {}) as object);
  const groups = entries.flatMap(([key, input]): readonly ZippedSettings[] => {
    if (key === "except") return [];
    const context = { placeOf: locate, report };
    if (key !== "together") return [readSweptSetting(key, input, { ...context, outer: ["sweep"] })];
    return asEntries(input, ["sweep", key]).map(([settings, outer]) => readTogether(settings, { ...context, outer }));
  });
  const conditions = entries
    .filter(([key]) => key === "except")
    .flatMap(([key, input]) => asEntries(input, ["sweep", key]).map(([input, path]) => ({ input, path })));
  return { groups: groups.filter(({ length }) => length > 0), conditions };
}

type Path = readonly (string | number)[];

/** Accepts one entry or a list. */
function asEntries(input: unknown, path: Path): readonly (readonly [input: unknown, path: Path])[] {
  if (input === undefined || input === null) return [];
  return Array.isArray(input) ? input.map((entry, index) => [entry, [...path, index]]) : [[input, path]];
}

interface SectionContext {
  readonly outer: Path;
  readonly placeOf: LocateSetting;
  readonly report: ProblemCollector;
}

function readTogether(settings: unknown, context: SectionContext): ZippedSettings {
  const { outer, placeOf: locate, report } = context;
  if (isSettings(settings)) {
    return Object.entries(settings).flatMap(([path, input]) => readSweptSetting(path, input, context));
  }
  report.add(locate(outer, "value"), "sweep.together", {
    found: describeValue(settings),
    expected: TOGETHER_EXPECTED,
  });
  return [];
}

function readSweptSetting(
  path: string,
  input: unknown,
  { outer, placeOf: locate, report }: SectionContext,
): readonly SweptSetting[] {
  const refuse = (about: "key" | "value", error: InvalidValue): SweptSetting[] => {
    report.add(locate([...outer, path], about), `sweep.${path}`, { found: describeValue(input), ...error });
    return [];
  };
  const fault = checkSweptPath(path);
  if (fault !== undefined) return refuse("key", fault);
  const values = readSweptValues(input);
  return "expected" in values ? refuse("value", values) : [{ path, values, place: locate([...outer, path], "value") }];
}

export const MAXIMUM_AXES = 16;
export const MAXIMUM_CELLS = 1_000_000;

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
  | SweepDefinition
  | { readonly ok: false; readonly problems: readonly ScenarioProblem[] };

const DEFAULT_LOCATOR: LocateSetting = () => ({ file: "sweep", line: undefined, column: undefined });

/**
 * Reads a sweep's definition. The command line overrides the scenario: several values vary a setting, one value fixes it.
 * @param sweep the raw `sweep` section
 * @param set `path=value` texts
 */
export function readSweep(
  sweep: unknown,
  set: readonly string[] = [],
  locate: LocateSetting = DEFAULT_LOCATOR,
): SweepDefinitionResult {
  const report = new ProblemCollector();
  const file = readSweepSection(sweep, locate, report);
  const assigned = applySetOptions(file.groups, set, report);
  const { axes, fixed, notes } = buildAxes(assigned.groups, report);
  const scope = { swept: axes.flatMap(({ paths }) => paths), fixed: { ...assigned.fixed, ...fixed } };
  const conditions = report.problems.length === 0 ? file.conditions : []; // after an error they could name a dropped setting
  const except = readExclusions(conditions, { scope, axes, placeOf: locate, report });
  const sizeError = checkSize(axes);
  if (sizeError !== undefined) report.add(locate(["sweep"], "key"), "sweep", sizeError);
  else if (report.problems.length === 0 && countCells(axes, except) === 0) {
    const expected = "conditions that keep some combinations";
    report.add(locate(["sweep", "except"], "key"), "sweep.except", { found: "all of them excluded", expected });
  }
  if (report.problems.length > 0) return { ok: false, problems: report.problems };
  const locations = Object.fromEntries(assigned.groups.flat().map(({ path, place: location }) => [path, location]));
  return { ok: true, axes, except, fixed, locations, notes };
}

function buildAxes(
  groups: readonly ZippedSettings[],
  report: ProblemCollector,
): Pick<SweepDefinition, "axes" | "fixed" | "notes"> {
  const axes: SweptAxis[] = [];
  const fixed: { [path: string]: Parameters[string] } = {};
  const notes: string[] = [];
  const seenPaths = new Set<string>();
  for (const group of groups) {
    const { path, place: location } = group[0]!;
    const duplicate = group.find((one) => seenPaths.has(one.path));
    for (const one of group) seenPaths.add(one.path);
    const built =
      duplicate === undefined
        ? buildAxis(group)
        : { found: `${duplicate.path} a second time`, expected: "each setting once" };
    if ("expected" in built) {
      report.add(location, path, built);
      continue;
    }
    const { axis, repeated } = built;
    if (repeated > 0) notes.push(`${axis.paths.join(" with ")}: values that are there twice count once.`);
    if (axis.steps.length > 1) axes.push(axis);
    else for (const [at, path] of axis.paths.entries()) fixed[path] = axis.steps[0]![at]!;
  }
  return { axes, fixed, notes };
}

interface ExclusionContext {
  readonly scope: ConditionScope;
  readonly axes: readonly SweptAxis[];
  readonly placeOf: LocateSetting;
  readonly report: ProblemCollector;
}

function readExclusions(
  conditions: readonly RawCondition[],
  { scope, axes, placeOf: locate, report }: ExclusionContext,
): Exclusion[] {
  const columns = indexAxisColumns(axes);
  return conditions.flatMap(({ input, path }) => {
    const exclusion = readExclusion(input, scope, columns);
    if (!("expected" in exclusion)) return [exclusion];
    report.add(locate(path, "value"), "sweep.except", exclusion);
    return [];
  });
}

function checkSize(axes: readonly SweptAxis[]): InvalidValue | undefined {
  if (axes.length > MAXIMUM_AXES) return { found: `${axes.length} axes`, expected: `at most ${MAXIMUM_AXES}` };
  const cells = countCells(axes);
  if (cells <= MAXIMUM_CELLS) return undefined;
  return {
    found: `${cells} combinations`,
    expected: `at most ${MAXIMUM_CELLS}`,
    hint: "use fewer values, or several sweeps",
  };
}

/** Paths, with their children, that are tuned parameters rather than factors. */
const TUNED_PARAMETER =
  /^(protocols|radio\.(listening|leaves|preset|spreadingFactor|bandwidth|codingRate|txPower))(\.|\[|$)/u;

/** An axis and the number of duplicate steps removed, or an error. */
type GroupAxis = { readonly axis: SweptAxis; readonly repeated: number } | InvalidValue;

/** Zips a group's settings into one axis. */
function buildAxis(group: ZippedSettings): GroupAxis {
  const [first, ...others] = group as readonly [ZippedSettings[number], ...ZippedSettings];
  const other = others.find(({ values }) => values.length !== first.values.length);
  if (other !== undefined) {
    const found = `${first.values.length} values of ${first.path} and ${other.values.length} of ${other.path}`;
    return { found, expected: "as many values for each of the settings that move together" };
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
  const axis = { paths, steps, isChoice: paths.every((path) => TUNED_PARAMETER.test(path)) };
  return { axis, repeated: first.values.length - steps.length };
}
