/** The cells of a sweep: its combinations of swept values. */
import type { Parameters, SweptAxis } from "../../scenario/sweep/axis.ts";
import { formatAssignment } from "../../scenario/sweep/format-value.ts";
import { CellGrid } from "./cell-grid.ts";
import type { Exclusion } from "./exclusion.ts";

/** One combination of swept values. */
export interface Cell {
  /** 0-based index among the cells that are not excluded. */
  readonly index: number;
  readonly parameters: Parameters;
}

/** Yields the first cell with each combination of the steps of a group of axes, for all groups, in the order of the cells. */
export function* firstCells(
  axes: readonly SweptAxis[],
  except: readonly Exclusion[],
  groups: readonly (readonly number[])[],
): Generator<Cell, void, void> {
  const grid = new CellGrid(axes, except);
  for (const index of grid.firstCells(groups)) yield { index, parameters: parametersAt(axes, grid.stepsAt(index)) };
}

/** The first cell; `undefined` if all are excluded. Without axes there is one empty cell. */
export function firstCell(axes: readonly SweptAxis[], except: readonly Exclusion[]): Cell | undefined {
  const [cell] = firstCells(axes, except, [[]]);
  return cell;
}

/** Yields the first cell in which each swept value occurs. */
export function sampleCells(axes: readonly SweptAxis[], except: readonly Exclusion[]): Generator<Cell, void, void> {
  return firstCells(axes, except, [[], ...axes.map((_, axis) => [axis])]);
}

/** Counts the cells. */
export function countCells(axes: readonly SweptAxis[], except: readonly Exclusion[] = []): number {
  return new CellGrid(axes, except).count;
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

/** The swept values at a step index on each axis. */
export function parametersAt(axes: readonly SweptAxis[], steps: readonly number[]): Parameters {
  const parameters: { [path: string]: Parameters[string] } = {};
  for (const [axis, { paths, steps: values }] of axes.entries()) {
    const step = values[steps[axis]];
    for (const [at, path] of paths.entries()) parameters[path] = step[at]!;
  }
  return parameters;
}

/** Applies changes to a cell's values. A changed section replaces the values inside it too. */
export function withChanges(parameters: Parameters, changes: Parameters): Parameters {
  const isInside = (path: string) =>
    Object.keys(changes).some((outer) => [".", "["].some((next) => path.startsWith(outer + next)));
  return { ...Object.fromEntries(Object.entries(parameters).filter(([path]) => !isInside(path))), ...changes };
}

/** Returns one axis for each setting of some cells that form no grid. */
export function listAxes(cells: readonly Pick<Cell, "parameters">[], isChoice: boolean): SweptAxis[] {
  const byPath = Map.groupBy(
    cells.flatMap(({ parameters }) => Object.entries(parameters)),
    ([path]) => path,
  );
  return sortOuterFirst([...byPath.keys()].sort()).map((path) => {
    const values = new Set(byPath.get(path)!.map(([, value]) => value));
    return { paths: [path], steps: Array.from(values, (value) => [value]), isChoice };
  });
}
