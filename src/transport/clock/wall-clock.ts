/** The machine's real-time clock. */
import { US_PER_MS } from "../../../sim/base/units.ts";
import type { Alarm, Clock } from "./clock.ts";

/** The limit of setTimeout (signed 32 bits). */
const DELAY_MAX_MS = 2_147_483_647;

/** Monotonic: unaffected by changes to the system time. */
export class WallClock implements Clock {
  #startUs = nowUs();

  /** Resets run time to zero. Until then it counts from construction. */
  begin(): void {
    this.#startUs = nowUs();
  }

  localUs(): number {
    return nowUs();
  }

  localUsAt(runUs: number): number {
    return this.#startUs + runUs;
  }

  runUs(): number {
    return nowUs() - this.#startUs;
  }

  after(delayUs: number, act: () => void): Alarm {
    return new WallAlarm(delayUs / US_PER_MS, act);
  }

  at(runUs: number, act: () => void): Alarm {
    return new WallAlarm(Math.max(0, runUs - this.runUs()) / US_PER_MS, act);
  }
}

function nowUs(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * US_PER_MS);
}

/** Splits delays beyond the setTimeout limit; a zero delay uses setImmediate. */
class WallAlarm implements Alarm {
  #timer: NodeJS.Timeout | undefined;
  #immediate: NodeJS.Immediate | undefined;

  constructor(delayMs: number, act: () => void) {
    if (delayMs <= 0) this.#immediate = setImmediate(act);
    else this.#wait(delayMs, act);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    clearImmediate(this.#immediate);
  }

  #wait(delayMs: number, act: () => void): void {
    const pieceMs = Math.min(delayMs, DELAY_MAX_MS);
    this.#timer = setTimeout(() => {
      if (delayMs > pieceMs) this.#wait(delayMs - pieceMs, act);
      else act();
    }, Math.ceil(pieceMs));
  }
}
