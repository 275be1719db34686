/** Validates a scenario's `sweep` section and the command line's `--set` options, and turns them into axes. */
import type { Fault } from "../fault.ts";
import type { Place, ScenarioProblem } from "../problem.ts";
import { assign } from "./assignments.ts";
import type { Parameters, SweptAxis } from "./axis.ts";
import { columnsOf, countCells } from "./cells.ts";
import { type Exclusion, type Known, readExclusion } from "./exclusion.ts";
import { readFilePart, type WrittenCondition } from "./file-part.ts";
import { keysOf } from "./keys.ts";
import { type PlaceOf, Report } from "./report.ts";
import type { Group } from "./varied.ts";

export const MAXIMUM_AXES = 16;
export const MAXIMUM_CELLS = 1_000_000;

export interface ReadSweep {
  readonly ok: true;
  /** Each has at least two steps. In file order, then command-line order. */
  readonly axes: readonly SweptAxis[];
  readonly except: readonly Exclusion[];
  /** Settings with a single value, which apply to every cell. */
  readonly fixed: Parameters;
  /** Source location of each setting's values. */
  readonly places: { readonly [path: string]: Place };
  /** Notes on duplicate values and ineffective conditions. */
  readonly notes: readonly string[];
}

export type SweepResult = ReadSweep | { readonly ok: false; readonly problems: readonly ScenarioProblem[] };

const IN_SWEEP: PlaceOf = () => ({ file: "sweep", line: undefined, column: undefined });

/**
 * Reads a sweep's definition. The command line overrides the scenario: several values vary a setting, one value fixes it.
 * @param sweep the raw `sweep` section
 * @param set `path=value` texts
 */
export function readSweep(sweep: unknown, set: readonly string[] = [], placeOf: PlaceOf = IN_SWEEP): SweepResult {
  const report = new Report();
  const file = readFilePart(sweep, placeOf, report);
  const assigned = assign(file.groups, set, report);
  const { axes, fixed, notes } = axesOf(assigned.groups, report);
  const known = { swept: axes.flatMap(({ paths }) => paths), fixed: { ...assigned.fixed, ...fixed } };
  const conditions = report.problems.length === 0 ? file.conditions : []; // after an error they could name a dropped setting
  const except = exclusionsOf(conditions, { known, axes, placeOf, report });
  const size = sizeFault(axes);
  if (size !== undefined) report.add(placeOf(["sweep"], "key"), "sweep", size);
  else if (report.problems.length === 0 && countCells(axes, except) === 0) {
    const expected = "conditions that leave some combinations";
    report.add(placeOf(["sweep", "except"], "key"), "sweep.except", { found: "all of them excluded", expected });
  }
  if (report.problems.length > 0) return { ok: false, problems: report.problems };
  const places = Object.fromEntries(assigned.groups.flat().map(({ path, place }) => [path, place]));
  return { ok: true, axes, except, fixed, places, notes };
}

function axesOf(groups: readonly Group[], report: Report): Pick<ReadSweep, "axes" | "fixed" | "notes"> {
  const axes: SweptAxis[] = [];
  const fixed: { [path: string]: Parameters[string] } = {};
  const notes: string[] = [];
  const met = new Set<string>();
  for (const group of groups) {
    const { path, place } = group[0]!;
    const twice = group.find((one) => met.has(one.path));
    for (const one of group) met.add(one.path);
    const made =
      twice === undefined ? axisOf(group) : { found: `${twice.path} a second time`, expected: "each setting once" };
    if ("expected" in made) {
      report.add(place, path, made);
      continue;
    }
    const { axis, repeated } = made;
    if (repeated > 0) notes.push(`${axis.paths.join(" with ")}: values that are there twice count once.`);
    if (axis.steps.length > 1) axes.push(axis);
    else for (const [at, path] of axis.paths.entries()) fixed[path] = axis.steps[0]![at]!;
  }
  return { axes, fixed, notes };
}

interface Surroundings {
  readonly known: Known;
  readonly axes: readonly SweptAxis[];
  readonly placeOf: PlaceOf;
  readonly report: Report;
}

function exclusionsOf(
  conditions: readonly WrittenCondition[],
  { known, axes, placeOf, report }: Surroundings,
): Exclusion[] {
  const columns = columnsOf(axes);
  return conditions.flatMap(({ input, path }) => {
    const read = readExclusion(input, known, columns);
    if (!("expected" in read)) return [read];
    report.add(placeOf(path, "value"), "sweep.except", read);
    return [];
  });
}

function sizeFault(axes: readonly SweptAxis[]): Fault | undefined {
  if (axes.length > MAXIMUM_AXES) return { found: `${axes.length} axes`, expected: `at most ${MAXIMUM_AXES}` };
  const cells = countCells(axes);
  if (cells <= MAXIMUM_CELLS) return undefined;
  return {
    found: `${cells} combinations`,
    expected: `at most ${MAXIMUM_CELLS}`,
    hint: "take fewer values, or several sweeps",
  };
}

/** Paths, with their children, that are tuned parameters rather than factors. */
const CHOICE = /^(protocols|radio\.(listening|leaves|preset|spreadingFactor|bandwidth|codingRate|txPower))(\.|\[|$)/u;

/** An axis and the number of duplicate steps removed, or an error. */
type GroupAxis = { readonly axis: SweptAxis; readonly repeated: number } | Fault;

/** Zips a group's settings into one axis. */
function axisOf(group: Group): GroupAxis {
  const [first, ...others] = group as readonly [Group[number], ...Group];
  const other = others.find(({ values }) => values.length !== first.values.length);
  if (other !== undefined) {
    const found = `${first.values.length} values of ${first.path} and ${other.values.length} of ${other.path}`;
    return { found, expected: "as many values for each of the settings that move together" };
  }
  const columns = group.map(({ values }) => keysOf(values));
  const seen = new Set<string>();
  const steps = first.values.flatMap((_, step) => {
    const key = JSON.stringify(columns.map((keys) => keys[step]));
    if (seen.has(key)) return [];
    seen.add(key);
    return [group.map(({ values }) => values[step]!)];
  });
  const paths = group.map(({ path }) => path);
  const axis = { paths, steps, isChoice: paths.every((path) => CHOICE.test(path)) };
  return { axis, repeated: first.values.length - steps.length };
}
