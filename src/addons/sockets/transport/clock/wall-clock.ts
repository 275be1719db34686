/** The machine's real-time clock. */
import { US_PER_MS } from "../../../../../models/base/units.ts";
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
    return startTimer(delayUs / US_PER_MS, callback);
  }

  at(runUs: number, callback: () => void): ClockTimer {
    return this.after(runUs - this.runUs(), callback);
  }
}

function nowUs(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * US_PER_MS);
}

/** Splits delays beyond the setTimeout limit; a zero delay uses setImmediate. */
function startTimer(delayMs: number, callback: () => void): ClockTimer {
  if (delayMs <= 0) {
    const immediate = setImmediate(callback);
    return { cancel: () => clearImmediate(immediate) };
  }
  let timer: NodeJS.Timeout;
  const wait = (leftMs: number): void => {
    const pieceMs = Math.min(leftMs, MAX_TIMEOUT_MS);
    timer = setTimeout(() => (leftMs > pieceMs ? wait(leftMs - pieceMs) : callback()), Math.ceil(pieceMs));
  };
  wait(delayMs);
  return { cancel: () => clearTimeout(timer) };
}
