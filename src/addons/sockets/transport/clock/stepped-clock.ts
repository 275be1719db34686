/** A clock that advances only when stepped, so that callbacks run in a deterministic order. */
import { US_PER_MS } from "../../../../../models/base/units.ts";
import type { Clock, ClockTimer } from "./clock.ts";

const PER_MILLION = 1e6;

export interface SteppedClockOptions {
  /** ms since the Unix epoch at run time 0. */
  readonly epochMs: number;
  /** Positive if the clock runs fast. */
  readonly driftPpm: number;
}

/** Thrown for a step to a past or invalid instant. */
export class StepError extends Error {
  override readonly name = "StepError";
}

interface Entry extends ClockTimer {
  readonly atUs: number;
  readonly callback: () => void;
}

export class SteppedClock implements Clock {
  readonly #options: SteppedClockOptions;
  /** Earliest first; ties in scheduling order. */
  readonly #entries: Entry[] = [];
  #nowUs = 0;

  constructor(options: SteppedClockOptions) {
    this.#options = options;
  }

  localUs(): number {
    return this.localUsAt(this.#nowUs);
  }

  localUsAt(runUs: number): number {
    const { epochMs, driftPpm } = this.#options;
    return epochMs * US_PER_MS + runUs + Math.floor((runUs * driftPpm) / PER_MILLION);
  }

  runUs(): number {
    return this.#nowUs;
  }

  after(delayUs: number, callback: () => void): ClockTimer {
    const rate = 1 + this.#options.driftPpm / PER_MILLION;
    return this.at(this.#nowUs + Math.ceil(Math.max(0, delayUs) / rate), callback);
  }

  at(runUs: number, callback: () => void): ClockTimer {
    const entry: Entry = { atUs: Math.max(runUs, this.#nowUs), callback, cancel: () => this.#cancel(entry) };
    const behind = this.#entries.findLastIndex(({ atUs }) => atUs <= entry.atUs);
    this.#entries.splice(behind + 1, 0, entry);
    return entry;
  }

  /** Run time of the next timer, if any. */
  get nextUs(): number | undefined {
    return this.#entries[0]?.atUs;
  }

  /**
   * Runs all timers due up to and including `runUs`, each at its own instant, including newly scheduled ones.
   * @throws StepError if the instant is past or not an integer
   */
  stepTo(runUs: number): void {
    if (!(Number.isSafeInteger(runUs) && runUs >= this.#nowUs))
      throw new StepError(`The clock is at ${this.#nowUs} µs and cannot be set to ${runUs} µs.`);
    for (let first = this.#entries[0]; first !== undefined && first.atUs <= runUs; first = this.#entries[0]) {
      this.#entries.shift();
      this.#nowUs = first.atUs;
      first.callback();
    }
    this.#nowUs = runUs;
  }

  #cancel(entry: Entry): void {
    const index = this.#entries.indexOf(entry);
    if (index >= 0) this.#entries.splice(index, 1);
  }
}
