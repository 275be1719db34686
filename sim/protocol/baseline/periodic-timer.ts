/** A periodic timer whose interval may grow while it is running. */
import { exponentialFromUniform } from "../../../models/base/maths.ts";
import type { Host, PlainData } from "../../host.ts";

/**
 * Exponential inter-arrival time with mean 1.
 * @param draw in [0, 1)
 */
export function exponentialGap(draw: number): number {
  return exponentialFromUniform(draw, 1);
}

export class PeriodicTimer {
  readonly #host: Host;
  readonly #timer: number;
  readonly #name: string;
  readonly #intervalUs: () => number;
  #sinceUs: number;
  /** Length of the current wait as a fraction of the interval; random after boot. */
  #fraction: number;

  /** @param timer ID of the node timer to use, which traces show as `name` */
  constructor(host: Host, timer: number, name: string, intervalUs: () => number, state?: PlainData) {
    const saved = state as { sinceUs: number; fraction: number } | undefined;
    this.#host = host;
    this.#timer = timer;
    this.#name = name;
    this.#intervalUs = intervalUs;
    this.#sinceUs = saved?.sinceUs ?? 0;
    this.#fraction = saved?.fraction ?? 0;
  }

  /**
   * Starts at boot with a random offset, to desynchronise nodes.
   * @param firstWait maps a draw in [0, 1) to the first wait, in intervals
   */
  start(firstWait = (draw: number) => draw): void {
    if (this.#fraction === 0) this.restart(firstWait(this.#host.random()));
    else this.#arm();
  }

  /** Call on expiry. Re-arms and returns false if the interval has grown meanwhile. */
  isDue(): boolean {
    const isDue = this.#remainingUs() <= 0;
    if (!isDue) this.#arm();
    return isDue;
  }

  /**
   * Restarts from now.
   * @param fraction the next wait, in intervals
   */
  restart(fraction = 1): void {
    this.#sinceUs = this.#host.clockUs();
    this.#fraction = Math.max(fraction, Number.MIN_VALUE);
    this.#arm();
  }

  /** Restarts from the time at which it was due, so that delays (waiting for a sample) do not accumulate. Missed intervals are skipped. */
  restartInPhase(): void {
    const lateUs = Math.max(0, -this.#remainingUs());
    this.#sinceUs = this.#host.clockUs() - (lateUs % this.#intervalUs());
    this.#fraction = 1;
    this.#arm();
  }

  /** Fires again after a failed attempt. */
  retry(afterUs: number): void {
    this.#host.setTimer(this.#timer, afterUs, this.#name);
  }

  snapshot(): PlainData {
    return { sinceUs: this.#sinceUs, fraction: this.#fraction };
  }

  #remainingUs(): number {
    return Math.ceil(this.#sinceUs + this.#fraction * this.#intervalUs() - this.#host.clockUs());
  }

  #arm(): void {
    this.#host.setTimer(this.#timer, Math.max(0, this.#remainingUs()), this.#name);
  }
}
