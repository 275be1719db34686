/**
 * Battery model interface and ageing. A model is a pure function of its load history. Its state is a few numbers in an array owned by the
 * caller, so a snapshot is a copy and no per-battery object is needed.
 */

import type { Ageing } from "./ageing.ts";

/** A constant current over a duration. Callers reuse the object, because doubles passed as arguments would be boxed. */
export interface Load {
  currentA: number;
  durationS: number;
}

/**
 * A configured battery model. `states` and `at` locate one battery's state. The model adds self-discharge itself; loads cover only the
 * node's consumption.
 */
export interface BatteryModel extends Ageing {
  /** Nominal charge in C. */
  readonly capacityC: number;
  /** Worst-case usable fraction of the capacity, if the scenario specifies no cell type or temperature. */
  readonly leastShare: number;
  /** Length of one battery's state. */
  readonly stateNumbers: number;
  /** Writes the state of a full battery. */
  fill(states: Float64Array, at: number): void;
  /** Discharges the battery. An empty battery stays empty. */
  draw(states: Float64Array, at: number, load: Readonly<Load>): void;
  /**
   * Charges the battery, even an empty one.
   * @returns the charge accepted, C; less than current × time if the battery fills up
   */
  charge(states: Float64Array, at: number, source: Readonly<Load>): number;
  /** Seconds until the battery is empty under a constant current; `Infinity` if it never is. */
  secondsToEmpty(states: Float64Array, at: number, currentA: number): number;
  /** Charge still deliverable at a vanishing load, in C. */
  remainingC(states: Float64Array, at: number): number;
  /** Immediately available charge as a fraction of the capacity. */
  readyShare(states: Float64Array, at: number): number;
}

/**
 * {@link BatteryModel.leastShare} of a generic battery: that of a coin cell, the lowest in `cells.ts`. One node was measured to use 42 % of
 * its cell's rating (pokewithastick.net, battery life).
 */
export const WORST_CASE_USABLE_SHARE = 0.54;

/** Allocates the state of one full battery. */
export function createFullState(battery: BatteryModel): Float64Array {
  const state = new Float64Array(battery.stateNumbers);
  battery.fill(state, 0);
  return state;
}

/**
 * Validates a load.
 * @throws RangeError if the current or the duration is negative or NaN
 */
export function checkLoad(currentA: number, durationS: number): void {
  if (!(currentA >= 0)) throw new RangeError(`a battery cannot be loaded with ${currentA} A`);
  if (!(durationS >= 0)) throw new RangeError(`a battery cannot be loaded for ${durationS} s`);
}
