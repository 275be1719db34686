/** Rate-of-change alarm for a piecewise constant signal. */

import type { RateLimits } from "./limit-alarm.ts";

/** A change of exactly the limit counts, although 20.4 − 20.1 is below 0.3 in floating point. */
const ROUNDING_FACTOR = 1 - 1e-9;

/** Shorter stacks are not pruned. */
const MIN_PRUNE_LENGTH = 32;

/** A past value and the time at which it ended. */
type HeldValue = {
  readonly value: number;
  readonly endedUs: number;
};

type RateState = {
  readonly falling: readonly HeldValue[];
  readonly rising: readonly HeldValue[];
  readonly held: number | null;
  readonly untilUs?: number;
};

/**
 * The signal f is in alarm at t if |f(t) − f(s)| ≥ change for some s in [t − within, t]. A value held until e counts up to, but not at, e +
 * within. History is kept in two monotonic stacks (falling and rising), since a value that a later one reaches or passes is irrelevant. A
 * step costs O(log n) for n values in the window. Once in alarm, it stays so while that holds for change − hysteresis.
 */
export class RateOfChangeAlarm {
  readonly #change: number;
  readonly #lastingChange: number;
  readonly #withinUs: number;
  readonly #falling: HeldValue[];
  readonly #rising: HeldValue[];
  #held: number;
  /** The end of the latest value's alarm. */
  #untilUs: number;

  /** @param state a {@link snapshot} to restore */
  constructor({ change, withinUs, hysteresis = 0 }: RateLimits, state?: unknown) {
    const saved = state as RateState | null | undefined;
    this.#change = change * ROUNDING_FACTOR;
    this.#lastingChange = (change - hysteresis) * ROUNDING_FACTOR;
    this.#withinUs = withinUs;
    this.#falling = [...(saved?.falling ?? [])];
    this.#rising = [...(saved?.rising ?? [])];
    this.#held = saved?.held ?? Number.NaN;
    this.#untilUs = saved?.untilUs ?? Number.NEGATIVE_INFINITY;
  }

  /** Records the value that holds from `atUs`, and returns the end of its alarm, or `-Infinity` if there is none. */
  alarmEndUs(atUs: number, value: number): number {
    const held = this.#held;
    this.#held = value;
    if (!Number.isNaN(held)) {
      this.#prune(this.#falling, atUs);
      this.#prune(this.#rising, atUs);
      pushMonotonic(this.#falling, { value: held, endedUs: atUs }, (before) => before <= held);
      pushMonotonic(this.#rising, { value: held, endedUs: atUs }, (before) => before >= held);
    }
    if (Number.isNaN(value)) return Number.NEGATIVE_INFINITY;
    const isAlarm = this.#untilUs >= atUs || this.#farUntilUs(value, this.#change, atUs) > atUs;
    this.#untilUs = isAlarm ? this.#farUntilUs(value, this.#lastingChange, atUs) : Number.NEGATIVE_INFINITY;
    return this.#untilUs;
  }

  /** Until when the window holds a value that is at least `change` away; `-Infinity` if it holds none. */
  #farUntilUs(value: number, change: number, atUs: number): number {
    const endedUs = Math.max(
      lastFarEndUs(this.#falling, (before) => before - value >= change),
      lastFarEndUs(this.#rising, (before) => value - before >= change),
    );
    const untilUs = endedUs + this.#withinUs;
    return untilUs > atUs ? untilUs : Number.NEGATIVE_INFINITY;
  }

  /** The history as plain data. */
  snapshot(): RateState {
    const held = Number.isNaN(this.#held) ? null : this.#held;
    const alarm = Number.isFinite(this.#untilUs) && { untilUs: this.#untilUs };
    return { falling: [...this.#falling], rising: [...this.#rising], held, ...alarm };
  }

  /** Drops the older half of a long stack once it has left the window. */
  #prune(stack: HeldValue[], atUs: number): void {
    const half = stack.length >>> 1;
    if (half > MIN_PRUNE_LENGTH && stack[half].endedUs + this.#withinUs <= atUs) stack.splice(0, half + 1);
  }
}

function pushMonotonic(stack: HeldValue[], past: HeldValue, isSurpassed: (value: number) => boolean): void {
  while (stack.length > 0 && isSurpassed(stack[stack.length - 1].value)) stack.pop();
  stack.push(past);
}

/** Binary search for the end time of the last value that satisfies `isFar`, which holds for a prefix of the stack. */
function lastFarEndUs(stack: readonly HeldValue[], isFar: (value: number) => boolean): number {
  let low = 0;
  let high = stack.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isFar(stack[middle].value)) low = middle + 1;
    else high = middle;
  }
  return low === 0 ? Number.NEGATIVE_INFINITY : stack[low - 1].endedUs;
}
