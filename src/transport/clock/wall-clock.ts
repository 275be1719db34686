/** The machine's real-time clock. */
import { US_PER_MS } from "../../../models/base/units.ts";
import type { Clock, ClockTimer } from "./clock.ts";

/** The limit of setTimeout (signed 32 bits). */
const MAX_TIMEOUT_MS = 2_147_483_647;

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

  after(delayUs: number, callback: () => void): ClockTimer {
    return new WallTimer(delayUs / US_PER_MS, callback);
  }

  at(runUs: number, callback: () => void): ClockTimer {
    return new WallTimer(Math.max(0, runUs - this.runUs()) / US_PER_MS, callback);
  }
}

function nowUs(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * US_PER_MS);
}

/** Splits delays beyond the setTimeout limit; a zero delay uses setImmediate. */
class WallTimer implements ClockTimer {
  #timer: NodeJS.Timeout | undefined;
  #immediate: NodeJS.Immediate | undefined;

  constructor(delayMs: number, callback: () => void) {
    if (delayMs <= 0) this.#immediate = setImmediate(callback);
    else this.#wait(delayMs, callback);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    clearImmediate(this.#immediate);
  }

  #wait(delayMs: number, callback: () => void): void {
    const pieceMs = Math.min(delayMs, MAX_TIMEOUT_MS);
    this.#timer = setTimeout(() => {
      if (delayMs > pieceMs) this.#wait(delayMs - pieceMs, callback);
      else callback();
    }, Math.ceil(pieceMs));
  }
}
