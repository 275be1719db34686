/** Enumerates a sweep's parameter combinations lazily, in constant memory. */
import type { Parameters, SweptAxis } from "./axis.ts";
import { type AxisColumns, compileComparison, type Exclusion, type StepPredicate } from "./exclusion.ts";
import { formatAssignment } from "./format-value.ts";

/** One combination of swept values. */
export interface Cell {
  /** 0-based index among the cells that are not excluded. */
  readonly index: number;
  readonly parameters: Parameters;
}

/** Yields all cells that are not excluded, the last axis changing fastest. Without axes there is one empty cell. */
export function* enumerateCells(
  axes: readonly SweptAxis[],
  except: readonly Exclusion[] = [],
): Generator<Cell, void, void> {
  let index = 0;
  for (const steps of combinations(axes, except)) yield { index: index++, parameters: parametersAt(axes, steps) };
}

/** Yields the first cell in which each swept value occurs. */
export function* sampleCells(axes: readonly SweptAxis[], except: readonly Exclusion[]): Generator<Cell, void, void> {
  const unseen = axes.map(({ steps }) => new Set(steps.keys()));
  let index = 0;
  for (const steps of combinations(axes, except)) {
    const isNew = index === 0 || unseen.some((set, axis) => set.has(steps[axis]!));
    for (const [axis, set] of unseen.entries()) set.delete(steps[axis]!);
    if (isNew) yield { index, parameters: parametersAt(axes, steps) };
    if (unseen.every(({ size }) => size === 0)) return;
    index++;
  }
}

/** Counts the cells. */
export function countCells(axes: readonly SweptAxis[], except: readonly Exclusion[] = []): number {
  if (except.length === 0) return axes.reduce((product, { steps }) => product * steps.length, 1);
  let count = 0;
  for (const _ of combinations(axes, except)) count++;
  return count;
}

/** Returns a cell's `--set` overrides, parents before children so that none is overwritten. */
export function cellOverrides(parameters: Parameters): readonly string[] {
  return sortOuterFirst(Object.keys(parameters)).map((path) => formatAssignment(path, parameters[path]!));
}

/** Sorts paths by depth. */
export function sortOuterFirst(paths: readonly string[]): readonly string[] {
  const depth = (path: string): number => path.split(/[.[]/u).length;
  return [...paths].sort((a, b) => depth(a) - depth(b));
}

/** Maps each swept path to its axis and values. */
export function indexAxisColumns(axes: readonly SweptAxis[]): AxisColumns {
  const columns = axes.flatMap(({ paths, steps }, axis) =>
    paths.map((path, at) => [path, { axis, values: steps.map((step) => step[at]!) }] as const),
  );
  return new Map(columns);
}

/** Returns a test for whether `except` excludes a cell. */
export function compileExclusions(axes: readonly SweptAxis[], except: readonly Exclusion[]): StepPredicate {
  const columns = indexAxisColumns(axes);
  const exclusions = except.map((all) => all.map((one) => compileComparison(one, columns)));
  return (steps) => exclusions.some((tests) => tests.every((test) => test(steps)));
}

/** Yields the step index on each axis, reusing one array. */
function* combinations(axes: readonly SweptAxis[], except: readonly Exclusion[]): Generator<readonly number[]> {
  const isExcluded = compileExclusions(axes, except);
  if (axes.some(({ steps }) => steps.length === 0)) return;
  const steps: number[] = axes.map(() => 0);
  do {
    if (!isExcluded(steps)) yield steps;
  } while (advance(steps, axes));
}

/** Advances like an odometer; returns false after the last combination. */
function advance(steps: number[], axes: readonly SweptAxis[]): boolean {
  for (let axis = axes.length - 1; axis >= 0; axis--) {
    steps[axis]!++;
    if (steps[axis]! < axes[axis]!.steps.length) return true;
    steps[axis] = 0;
  }
  return false;
}

/** The swept values at a step index on each axis. */
export function parametersAt(axes: readonly SweptAxis[], steps: readonly number[]): Parameters {
  const parameters: { [path: string]: Parameters[string] } = {};
  for (const [axis, { paths, steps: values }] of axes.entries()) {
    const step = values[steps[axis]!]!;
    for (const [at, path] of paths.entries()) parameters[path] = step[at]!;
  }
  return parameters;
}
