/** Numbers the cells of a sweep, and finds cells without forming the product of the axes. */

import { sumBy } from "../../../models/base/sums.ts";
import type { SweptAxis } from "../../scenario/sweep/axis.ts";
import { compileExclusions, type Exclusion, pathsIn } from "./exclusion.ts";

/** The most combinations that are worked through one by one: to plan them, to test them against `except`, or to list them. */
export const MAXIMUM_CELLS = 1_000_000;

/** A cell as the index of its step on each axis. */
export type Steps = readonly number[];

/** The indices of the axes that conditions read. */
export function testedAxes(axes: readonly SweptAxis[], except: readonly Exclusion[]): readonly number[] {
  const tested = new Set(except.flatMap(pathsIn));
  return [...axes.keys()].filter((axis) => axes[axis].paths.some((path) => tested.has(path)));
}

/** The number of combinations of some axes, without exclusions. */
export function countCombinations(axes: readonly SweptAxis[], chosen: readonly number[] = [...axes.keys()]): number {
  return chosen.reduce((product, axis) => product * axes[axis].steps.length, 1);
}

/**
 * Cells are numbered from 0 with the last axis changing fastest; excluded combinations get no number. Only the combinations of the axes
 * that `except` reads are listed. Each is held as a *code*: its steps as the digits of a mixed-radix number.
 */
export class CellGrid {
  readonly count: number;
  readonly #sizes: readonly number[];
  readonly #tested: readonly number[];
  /** By axis: the combinations of the tested axes after it, and of the other axes after it. */
  readonly #testedAfter: readonly number[];
  readonly #freeAfter: readonly number[];
  /** The codes that no condition excludes, ascending. */
  readonly #allowed: number[] = [];
  readonly #codeCount: number;

  constructor(axes: readonly SweptAxis[], except: readonly Exclusion[] = []) {
    const tested = testedAxes(axes, except);
    const free = [...axes.keys()].filter((axis) => !tested.includes(axis));
    const after = (some: readonly number[]) =>
      axes.map((_, axis) =>
        countCombinations(
          axes,
          some.filter((other) => other > axis),
        ),
      );
    this.#sizes = axes.map(({ steps }) => steps.length);
    this.#tested = tested;
    this.#testedAfter = after(tested);
    this.#freeAfter = after(free);
    this.#codeCount = countCombinations(axes, tested);
    const isExcluded = compileExclusions(axes, except);
    const steps = axes.map(() => 0);
    for (let code = 0; code < this.#codeCount; code++) {
      for (const axis of tested) steps[axis] = this.#digit(code, axis);
      if (!isExcluded(steps)) this.#allowed.push(code);
    }
    this.count = this.#allowed.length * countCombinations(axes, free);
  }

  /** The steps of the cell with this number. */
  stepsAt(index: number): Steps {
    let rest = index;
    let low = 0;
    let span = this.#codeCount;
    return this.#sizes.map((_, axis) => {
      const free = this.#freeAfter[axis];
      if (!this.#tested.includes(axis)) {
        const cellsPerStep = free * this.#allowedWithin(low, span);
        const step = Math.floor(rest / cellsPerStep);
        rest -= step * cellsPerStep;
        return step;
      }
      const step = this.#digit(this.#allowed[this.#rank(low) + Math.floor(rest / free)], axis);
      span = this.#testedAfter[axis];
      rest -= free * this.#allowedWithin(low, step * span);
      low += step * span;
      return step;
    });
  }

  /** For each group of axes, the numbers of the cells in which a combination of its steps first occurs; ascending and distinct. */
  firstCells(groups: readonly (readonly number[])[]): Float64Array {
    const indices = new Set<number>();
    for (const group of this.count === 0 ? [] : groups) {
      const free = group.filter((axis) => !this.#tested.includes(axis));
      for (const code of this.#firstCodes(group)) {
        const steps = this.#sizes.map((_, axis) => (this.#tested.includes(axis) ? this.#digit(code, axis) : 0));
        do indices.add(this.#indexOf(steps));
        while (this.#advance(steps, free));
      }
    }
    return Float64Array.from(indices).sort();
  }

  /** The first allowed code for each combination of a group's tested axes. */
  #firstCodes(group: readonly number[]): Iterable<number> {
    const tested = group.filter((axis) => this.#tested.includes(axis));
    if (tested.length === 0) return [this.#allowed[0]];
    const first = new Map<number, number>();
    for (const code of this.#allowed) {
      const key = sumBy(tested, (axis) => this.#digit(code, axis) * this.#testedAfter[axis]);
      if (!first.has(key)) first.set(key, code);
    }
    return first.values();
  }

  /** Counts the cells that differ first on each axis, by a lower step. */
  #indexOf(steps: Steps): number {
    let index = 0;
    let low = 0;
    let span = this.#codeCount;
    for (const [axis, step] of steps.entries()) {
      if (this.#tested.includes(axis)) {
        span = this.#testedAfter[axis];
        index += this.#freeAfter[axis] * this.#allowedWithin(low, step * span);
        low += step * span;
      } else index += step * this.#freeAfter[axis] * this.#allowedWithin(low, span);
    }
    return index;
  }

  /** Advances some axes like an odometer; returns false after their last combination. */
  #advance(steps: number[], axes: readonly number[]): boolean {
    for (const axis of axes) {
      if (++steps[axis] < this.#sizes[axis]) return true;
      steps[axis] = 0;
    }
    return false;
  }

  #digit(code: number, axis: number): number {
    return Math.floor(code / this.#testedAfter[axis]) % this.#sizes[axis];
  }

  #allowedWithin(low: number, span: number): number {
    return this.#rank(low + span) - this.#rank(low);
  }

  /** The number of allowed codes below this one. */
  #rank(code: number): number {
    let low = 0;
    let high = this.#allowed.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#allowed[middle] < code) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
