/** Strictly increasing message timestamps for one node. With the node's name they identify its messages. */
import { US_PER_MS } from "../../../models/base/units.ts";
import type { Host } from "../../host.ts";

export class TimestampGenerator {
  readonly #host: Pick<Host, "timeOfDayUs">;
  #lastMs: number;
  #lastMonotonicMs: number;

  /**
   * @param lastMs the last wall-clock timestamp, when restoring
   * @param monotonicMs its monotonic equivalent
   */
  constructor(host: Pick<Host, "timeOfDayUs">, lastMs = 0, monotonicMs = lastMs) {
    this.#host = host;
    this.#lastMs = lastMs;
    this.#lastMonotonicMs = monotonicMs;
  }

  /** The last timestamp as sent, ms since the Unix epoch. */
  get lastMs(): number {
    return this.#lastMs;
  }

  /** The same on {@link Host.clockUs}, which never jumps; use it for intervals. */
  get lastMonotonicMs(): number {
    return this.#lastMonotonicMs;
  }

  /**
   * The next timestamp: the wall-clock time, but at least 1 ms after the last, even if the clock was set back.
   * @param clockUs the message's time on {@link Host.clockUs}
   */
  next(clockUs: number): number {
    this.#lastMonotonicMs = nextTimestamp(this.#lastMonotonicMs, clockUs);
    this.#lastMs = nextTimestamp(this.#lastMs, timeOfDayUs(this.#host, clockUs));
    return this.#lastMs;
  }
}

/** Converts a node's local clock time to its wall-clock time. */
export function timeOfDayUs(host: Pick<Host, "timeOfDayUs">, clockUs: number): number {
  return host.timeOfDayUs?.(clockUs) ?? clockUs;
}

function nextTimestamp(lastMs: number, timeUs: number): number {
  return Math.max(lastMs + 1, Math.floor(timeUs / US_PER_MS));
}
