/** Rate-of-change alarm for a piecewise constant signal. */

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
};

/**
 * The signal f is in alarm at t if |f(t) − f(s)| ≥ change for some s in [t − within, t]. A value held until e counts up to, but not at, e +
 * within. History is kept in two monotonic stacks (falling and rising), since a value that a later one reaches or passes is irrelevant. A
 * step costs O(log n) for n values in the window.
 */
export class RateOfChangeAlarm {
  readonly #change: number;
  readonly #withinUs: number;
  readonly #falling: HeldValue[];
  readonly #rising: HeldValue[];
  #held: number;

  /** @param state a {@link snapshot} to restore */
  constructor(change: number, withinUs: number, state?: unknown) {
    const saved = state as RateState | null | undefined;
    this.#change = change;
    this.#withinUs = withinUs;
    this.#falling = [...(saved?.falling ?? [])];
    this.#rising = [...(saved?.rising ?? [])];
    this.#held = saved?.held ?? Number.NaN;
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
    const endedUs = Math.max(
      lastFarEndUs(this.#falling, (before) => before - value >= this.#change),
      lastFarEndUs(this.#rising, (before) => value - before >= this.#change),
    );
    const untilUs = endedUs + this.#withinUs;
    return untilUs > atUs ? untilUs : Number.NEGATIVE_INFINITY;
  }

  /** The history as plain data. */
  snapshot(): RateState {
    const held = Number.isNaN(this.#held) ? null : this.#held;
    return { falling: [...this.#falling], rising: [...this.#rising], held };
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
