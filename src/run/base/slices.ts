/** Runs a `World` in time slices, so that a caller can show progress or stop. Slicing does not affect results. */
import type { World } from "../../../sim/world.ts";

/** Slices per run. */
export const SLICES = 200;

/** A callback at a simulation time. */
export interface TimedCallback {
  readonly atUs: number;
  /** Called after all earlier events. An exception ends the run. */
  readonly reached: (world: World) => void;
}

/**
 * Runs from the start to `untilUs`, yielding each slice's number, 1 … {@link SLICES}.
 * @param instants in time order
 */
export function* runInSlices(
  world: World,
  untilUs: number,
  instants: readonly TimedCallback[] = [],
): Generator<number, void> {
  let next = 0;
  for (let slice = 1; slice <= SLICES; slice++) {
    const endUs = Math.ceil((untilUs * slice) / SLICES);
    for (; next < instants.length && instants[next].atUs <= endUs; next++) {
      world.runUntil(instants[next].atUs);
      instants[next].reached(world);
    }
    world.runUntil(endUs);
    yield slice;
  }
}

/** Runs a generator to completion and returns its result. */
export function runToEnd<Step, End>(steps: Generator<Step, End>, onStep?: (step: Step) => void): End {
  let step = steps.next();
  for (; !step.done; step = steps.next()) onStep?.(step.value);
  return step.value;
}

/** Maps a generator's yielded values and keeps its return value. */
export function* mapYields<Step, Mapped, T>(
  steps: Generator<Step, T>,
  map: (step: Step) => Mapped,
): Generator<Mapped, T> {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    yield map(step.value);
  }
}
