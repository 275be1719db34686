/** Rate limit on reports, bypassed when an alarm starts or ends. As in firmware, nodes are configured with the alarm limits. */
import { RateOfChange } from "../../base/rate-of-change.ts";
import type { PlainData } from "../../host.ts";

/** Bounds on report intervals, applied equally to all protocols. */
export interface ReportTimes {
  /** Minimum interval between change reports, µs. */
  readonly apartUs: number;
  /** Maximum interval between a live node's messages, µs; `undefined` for no limit. */
  readonly silenceUs: number | undefined;
}

/** Our choice: delays the heartbeat so that a reading due at the same time replaces it. */
const READING_FIRST_US = 1_000_000;

/** Heartbeat interval for protocols that set none, µs; `undefined` for never. */
export function silenceUsOf({ reportTimes }: { readonly reportTimes?: ReportTimes }): number | undefined {
  const silenceUs = reportTimes?.silenceUs;
  return silenceUs === undefined ? undefined : silenceUs + READING_FIRST_US;
}

/** An alarm condition: outside [low, high], or a change of `change` within `withinUs`. */
export type AlarmLimits =
  | { readonly low: number; readonly high: number }
  | { readonly change: number; readonly withinUs: number };

interface PaceContext {
  readonly reportTimes?: ReportTimes;
  readonly alarmOf?: (node: string) => AlarmLimits | undefined;
}

export interface PaceSettings {
  /** Minimum interval between reports, µs. */
  readonly apartUs: number;
  /** Alarm limits by node name, if any. */
  readonly alarmOf?: ((node: string) => AlarmLimits | undefined) | undefined;
}

/**
 * Derives the settings from the scenario.
 * @param reports only `changes` are rate-limited
 */
export function paceOf({ reportTimes, alarmOf }: PaceContext, reports: "changes" | "samples"): PaceSettings {
  return { apartUs: reports === "samples" ? 0 : (reportTimes?.apartUs ?? 0), alarmOf };
}

/** `now`: an alarm starts or ends. `soon`: may be batched. `later`: rate-limited. */
export type Haste = "now" | "soon" | "later";

/** Stands for infinity, which JSON lacks. */
const ALWAYS_US = Number.MAX_SAFE_INTEGER;
const US_PER_MS = 1000;

type PaceState = {
  readonly toldUs: number | null;
  readonly rate: PlainData;
};

export class ReportPace {
  readonly #apartUs: number;
  readonly #limits: AlarmLimits | undefined;
  readonly #rate: RateOfChange | undefined;
  /** End of the alarm for the last classified reading, µs; 0 if none. */
  #seenUs = 0;
  /** The same for the last reported reading; `undefined` if none was delivered. */
  #toldUs: number | undefined;

  constructor({ apartUs, alarmOf }: PaceSettings, node: string, state?: PlainData) {
    const saved = state as PaceState | null | undefined;
    this.#apartUs = apartUs;
    this.#limits = alarmOf?.(node);
    if (this.#limits !== undefined && "change" in this.#limits)
      this.#rate = new RateOfChange(this.#limits.change, this.#limits.withinUs, saved?.rate);
    this.#toldUs = saved?.toldUs ?? undefined;
  }

  /**
   * Urgency of a reading that is due.
   * @param lastMs timestamp of the last report
   */
  look(value: number, takenAtUs: number, lastMs: number): Haste {
    if (this.#limits !== undefined) {
      this.#seenUs = this.#alarmedUntilUs(value, takenAtUs);
      if (this.#toldUs === undefined || this.#toldUs > takenAtUs !== this.#seenUs > takenAtUs) return "now";
    }
    // Timestamps run ahead of the clock if several readings fall in one millisecond.
    return this.#apartUs > 0 && takenAtUs - lastMs * US_PER_MS < this.#apartUs ? "later" : "soon";
  }

  /** Marks the last classified reading as reported. */
  reported(): void {
    this.#toldUs = this.#seenUs;
  }

  /** Call when the last report was dropped. */
  dropped(): void {
    this.#toldUs = undefined;
  }

  snapshot(): PlainData {
    if (this.#limits === undefined) return null;
    return { toldUs: this.#toldUs ?? null, rate: this.#rate?.snapshot() ?? null } satisfies PaceState;
  }

  #alarmedUntilUs(value: number, atUs: number): number {
    if (this.#rate !== undefined) return Math.max(0, this.#rate.alarmedUntil(atUs, value));
    const { low, high } = this.#limits as { readonly low: number; readonly high: number };
    return value < low || value > high ? ALWAYS_US : 0;
  }
}
