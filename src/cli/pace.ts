/** Estimates the remaining time of a run from its recent pace. */

/** No estimate during JIT warm-up. Our choice. */
const WARM_UP_MS = 3000;
/** Maximum ratio between the rates of the last two quarters for the rate to count as steady. Our choice. */
const STEADY_RATIO = 1.5;
/** Minimum samples per quarter. Our choice. */
const STEPS_MIN = 2;
/**
 * A rate is extrapolated to at most this multiple of the work over which it was measured. A start-up phase (every client connects, every
 * node aligns) can be slow and steady for minutes, yet cover only 1 % of the simulated time. Our choice.
 */
const EXTRAPOLATION_MAX = 10;

/**
 * Estimates a run's remaining time. The rate varies (JIT, alignment phases, different protocols), so only the last half of the elapsed time
 * is used, and only if it was steady.
 */
export class EtaEstimator {
  readonly #startMs: number;
  /** Progress samples in time order. */
  readonly #instantsMs: number[];
  readonly #done: number[];

  /** @param startMs start of the run, on any clock */
  constructor(startMs: number) {
    this.#startMs = startMs;
    this.#instantsMs = [startMs];
    this.#done = [0];
  }

  /**
   * Adds a sample; times must not decrease.
   * @param done fraction of the run, 0 … 1
   */
  note(nowMs: number, done: number): void {
    this.#instantsMs.push(nowMs);
    this.#done.push(done);
  }

  /** Time remaining after the last sample; `undefined` without a reliable estimate. */
  get leftMs(): number | undefined {
    const nowMs = this.#instantsMs.at(-1)!;
    const done = this.#done.at(-1)!;
    const quarterMs = (nowMs - this.#startMs) / 4;
    if (4 * quarterMs < WARM_UP_MS) return undefined;
    const end = this.#done.length;
    const middle = this.#firstFrom(nowMs - quarterMs);
    const beginning = this.#firstFrom(nowMs - 2 * quarterMs);
    if (end - middle < STEPS_MIN || middle - beginning < STEPS_MIN) return undefined;
    const earlier = this.#doneBy(nowMs - quarterMs, middle) - this.#doneBy(nowMs - 2 * quarterMs, beginning);
    const later = done - this.#doneBy(nowMs - quarterMs, middle);
    if (!(later > 0 && later <= STEADY_RATIO * earlier && earlier <= STEADY_RATIO * later)) return undefined;
    if (1 - done > EXTRAPOLATION_MAX * (earlier + later)) return undefined;
    return ((1 - done) * 2 * quarterMs) / (earlier + later);
  }

  /** Index of the first sample at or after a time. */
  #firstFrom(atMs: number): number {
    let place = this.#instantsMs.length;
    while (place > 0 && this.#instantsMs[place - 1] >= atMs) place--;
    return place;
  }

  /** Interpolates progress linearly; `after` is the first sample at or after `atMs`. */
  #doneBy(atMs: number, after: number): number {
    const [fromMs, toMs] = [this.#instantsMs[after - 1], this.#instantsMs[after]];
    const [from, to] = [this.#done[after - 1], this.#done[after]];
    return from + (to - from) * ((atMs - fromMs) / (toMs - fromMs));
  }
}
