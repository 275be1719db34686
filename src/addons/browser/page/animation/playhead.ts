/** Playback position and speed of an animation. */

import { US_PER_MS, US_PER_S } from "../../../../../models/base/units.ts";
import type { SiteLayout } from "../messages.ts";

const WHOLE_RUN_MS = 20_000;

export interface Speed {
  readonly label: string;
  /** Simulated time per real time, for a run of this duration. */
  readonly factor: (durationUs: number) => number;
}

/** From slow motion, which shows single hops, to the whole run in 20 s. */
export const PLAYBACK_SPEEDS: readonly Speed[] = [
  { label: "slow motion", factor: () => 0.02 },
  { label: "real time", factor: () => 1 },
  { label: "10 ×", factor: () => 10 },
  { label: "60 ×", factor: () => 60 },
  { label: "600 ×", factor: () => 600 },
  { label: "all in 20 s", factor: (durationUs) => Math.max(1, durationUs / US_PER_MS / WHOLE_RUN_MS) },
];
const SLOW_MOTION = 0;
const REAL_TIME = 1;
const DEFAULT_SPEED_CANDIDATES = [2, 3, 4] as const;

/** Real time for which a message is visible. Our choice: shorter flickers, longer blurs. */
const GLOW_MS = 500;
/** Our choice. */
const MAX_WATCH_S = 1200;
/** Language model runs up to this length play in real time. Our choice. */
const MAX_REAL_TIME_RUN_US = 120e6;
/** Real time played before an alarm. Our choice: enough to find it on the map. */
const RUN_UP_MS = 1500;
/** Real time to buffer after catching up with the simulation, to avoid stutter. Our choice. */
const BUFFER_MS = 1000;
/** How long an alarm is played in real time. Our choice: by then most messages have arrived or been dropped. */
const CLOSE_UP_US = 5e6;

/** Chooses a speed with about one reading per node and second, and a bounded playing time. */
export function defaultPlaybackSpeed({ samplePeriodUs = 0, durationUs, writes }: SiteLayout): number {
  // Tokens appear at the pace that a user would see.
  if (writes && durationUs <= MAX_REAL_TIME_RUN_US) return REAL_TIME;
  const targetFactor = Math.max(samplePeriodUs, durationUs / MAX_WATCH_S) / US_PER_S;
  const logDistance = (speed: number) => Math.abs(Math.log(PLAYBACK_SPEEDS[speed].factor(durationUs) / targetFactor));
  return DEFAULT_SPEED_CANDIDATES.reduce((best, speed) => (logDistance(speed) < logDistance(best) ? speed : best));
}

export class Playhead {
  atUs = 0;
  isPlaying = false;
  readonly #durationUs: number;
  readonly #defaultSpeed: number;
  #speed: number;
  /** End of the real-time close-up. */
  #closeUpEndUs = Infinity;
  #speedAfter: number;
  /** Set from a step until playing resumes. */
  #speedBeforeStep: number | undefined;
  #isBuffering = true;

  /** @param defaultSpeed index into {@link PLAYBACK_SPEEDS} */
  constructor(durationUs: number, defaultSpeed: number) {
    this.#durationUs = durationUs;
    this.#defaultSpeed = defaultSpeed;
    this.#speed = defaultSpeed;
    this.#speedAfter = defaultSpeed;
  }

  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    this.#speed = speed;
    this.#closeUpEndUs = Infinity;
    this.#speedBeforeStep = undefined;
  }

  /** Pauses in slow motion, which shows single hops. */
  pauseForStep(): void {
    const before = this.#speedBeforeStep ?? (this.#closeUpEndUs < Infinity ? this.#speedAfter : this.#speed);
    this.speed = SLOW_MOTION;
    this.#speedBeforeStep = before;
    this.isPlaying = false;
  }

  /** Plays, at the speed from before any steps. */
  play(): void {
    if (this.#speedBeforeStep !== undefined) this.speed = this.#speedBeforeStep;
    this.isPlaying = true;
  }

  get factor(): number {
    return PLAYBACK_SPEEDS[this.speed].factor(this.#durationUs);
  }

  /** Simulated time for which a message is visible. */
  get glowUs(): number {
    return GLOW_MS * US_PER_MS * this.factor;
  }

  /** Seeks to shortly before an instant, but not before `earliestUs`. */
  seekBefore(atUs: number, earliestUs = 0): void {
    this.atUs = Math.max(earliestUs, atUs - RUN_UP_MS * US_PER_MS * this.factor);
  }

  /**
   * Seeks to shortly before an instant and plays it in real time.
   * @param after the speed afterwards
   */
  startCloseUp(atUs: number, after = this.#defaultSpeed): void {
    this.speed = REAL_TIME;
    this.#speedAfter = after;
    this.#closeUpEndUs = atUs + CLOSE_UP_US;
    this.seekBefore(atUs);
  }

  /**
   * Advances, but not beyond the simulated time.
   * @returns whether it moved
   */
  advance(elapsedMs: number, simulatedUs: number): boolean {
    if (!this.isPlaying) return false;
    const beforeUs = this.atUs;
    const requiredUs = beforeUs + (this.#isBuffering ? BUFFER_MS * US_PER_MS * this.factor : 0);
    this.#isBuffering = simulatedUs < Math.min(this.#durationUs, requiredUs);
    if (this.#isBuffering) return false;
    const atUs = Math.min(simulatedUs, beforeUs + elapsedMs * US_PER_MS * this.factor);
    this.atUs = Math.max(beforeUs, atUs);
    this.#isBuffering = this.atUs >= simulatedUs;
    if (this.atUs >= this.#closeUpEndUs) this.speed = this.#speedAfter;
    if (this.atUs >= this.#durationUs) this.isPlaying = false;
    return this.atUs !== beforeUs;
  }
}
