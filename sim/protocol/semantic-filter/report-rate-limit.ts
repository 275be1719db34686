/**
 * Rate limit on reports. A change that comes too early is held until the interval ends, unless a newer sample supersedes it.
 * The limit is bypassed when an alarm starts or ends. As in firmware, nodes are configured with the alarm limits.
 */

import { isInAlarm, type LevelLimits } from "../../../models/base/limit-alarm.ts";
import { RateOfChangeAlarm } from "../../../models/base/rate-of-change-alarm.ts";
import { US_PER_MS } from "../../../models/base/units.ts";
import type { Host, PlainData, SampleBlock } from "../../host.ts";
import type { AlarmLimits, ReportTimes } from "../framework/protocol-model.ts";
import { TIMER } from "../framework/timers.ts";
import { type AlarmContext, crossedLimitsOf, crossesLimit } from "./crossings.ts";

/** Our choice: delays the heartbeat so that a reading due at the same time replaces it. */
const HEARTBEAT_GRACE_US = 1_000_000;

/** Heartbeat interval for protocols that set none, µs; `undefined` for never. */
export function defaultHeartbeatUs({ reportTimes }: { readonly reportTimes?: ReportTimes }): number | undefined {
  const silenceUs = reportTimes?.silenceUs;
  return silenceUs === undefined ? undefined : silenceUs + HEARTBEAT_GRACE_US;
}

/** {@link Host.heartbeatDelayUs}, or the whole interval on a host that does not spread heartbeats. */
export function heartbeatDelayUs(host: Pick<Host, "heartbeatDelayUs">, intervalUs: number, idleUs = 0): number {
  return host.heartbeatDelayUs?.(intervalUs, idleUs) ?? intervalUs;
}

export interface RateLimitSettings {
  /** Minimum interval between reports, µs. */
  readonly apartUs: number;
  /** Alarm limits by node name, if any. */
  readonly alarmOf?: ((node: string) => AlarmLimits | undefined) | undefined;
  /** The limits whose crossings pass the filter, by node name. */
  readonly crossedOf?: (node: string) => LevelLimits | undefined;
}

/**
 * Derives the settings from the scenario.
 * @param reports only `changes` are rate-limited
 */
export function rateLimitSettings(context: AlarmContext, reports: "changes" | "samples"): RateLimitSettings {
  const { reportTimes, alarmOf } = context;
  if (reports === "samples") return { apartUs: 0, alarmOf };
  return { apartUs: reportTimes?.apartUs ?? 0, alarmOf, crossedOf: (node) => crossedLimitsOf(context, node) };
}

/** `now`: an alarm starts or ends. `soon`: may be batched. `later`: held. */
export type Urgency = "now" | "soon" | "later";

/** Stands for infinity, which JSON lacks. */
const INDEFINITE_US = Number.MAX_SAFE_INTEGER;

/** Our choice: exceeds the rounding of timestamps to 1 ms, so that a sample taken as the interval ends supersedes the held one. */
const HOLD_GRACE_US = 2 * US_PER_MS;

/** A sample that has passed its node's filter. */
export type Change = {
  readonly value: number;
  readonly ordinal: number;
  /** The local time for its report's timestamp: when it was taken or, if it was held, when the interval ended. */
  readonly timeUs: number;
  /** For an encoder that reads labels. */
  readonly label?: number;
};

type LimiterHost = Pick<
  Host,
  "name" | "clockUs" | "setTimer" | "cancelTimer" | "superseded" | "latestSample" | "sessionEvent" | "rescanSamples"
>;

type RateLimiterState = {
  readonly held?: Change;
  readonly latestAlarmUntilUs?: number;
  readonly reportedAlarmUntilUs: number | null;
  readonly rate: PlainData;
};

export class ReportRateLimiter {
  readonly #host: LimiterHost;
  readonly #minIntervalUs: number;
  readonly #limits: AlarmLimits | undefined;
  readonly #crossed: LevelLimits | undefined;
  readonly #rateAlarm: RateOfChangeAlarm | undefined;
  /** End of the alarm for the last classified reading, µs; 0 if none. */
  #latestAlarmUntilUs: number;
  /** The same for the last reported reading; `undefined` if none was delivered. */
  #reportedAlarmUntilUs: number | undefined;
  #held: Change | undefined;

  constructor({ apartUs, alarmOf, crossedOf }: RateLimitSettings, host: LimiterHost, state?: PlainData) {
    const saved = state as RateLimiterState | null | undefined;
    this.#host = host;
    this.#held = saved?.held;
    this.#latestAlarmUntilUs = saved?.latestAlarmUntilUs ?? 0;
    this.#minIntervalUs = apartUs;
    this.#limits = alarmOf?.(host.name);
    this.#crossed = crossedOf?.(host.name);
    if (this.#limits !== undefined && "change" in this.#limits)
      this.#rateAlarm = new RateOfChangeAlarm(this.#limits.change, this.#limits.withinUs, saved?.rate);
    this.#reportedAlarmUntilUs = saved?.reportedAlarmUntilUs ?? undefined;
  }

  /** While a change is held, the node must look at its next sample, even one that its filter would skip. */
  get isHolding(): boolean {
    return this.#held !== undefined;
  }

  get sendsCrossings(): boolean {
    return this.#crossed !== undefined;
  }

  /** Whether a reading must pass the filter, since it would start or end the alarm that was last reported. Pure. */
  isCrossing(value: number): boolean {
    return crossesLimit(value, this.#crossed, this.#reportedAlarmUntilUs === INDEFINITE_US);
  }

  /** The index of the first such reading in [from, to), or `to`. Pure. */
  findCrossing({ values }: SampleBlock, from: number, to: number): number {
    if (this.sendsCrossings) for (let i = from; i < to; i++) if (this.isCrossing(values[i])) return i;
    return to;
  }

  /** Restarts the timer at boot. */
  start(): void {
    if (this.#held === undefined) return;
    const nowUs = this.#host.clockUs();
    this.#hold({ ...this.#held, timeUs: nowUs }, this.#held.timeUs);
  }

  /**
   * Urgency of a change, which supersedes any held one. If it is `later`, the change is held until {@link TIMER.hold} expires.
   * @param lastMs timestamp of the last report
   */
  offer(change: Change, lastMs: number): Urgency {
    const urgency = this.#classify(change.value, change.timeUs, lastMs);
    // Heartbeats move `lastMs`, and must not postpone a wait that has begun.
    const untilUs = this.#held?.timeUs ?? lastMs * US_PER_MS + this.#minIntervalUs;
    this.supersede(change.value);
    if (urgency === "later") this.#hold(change, untilUs);
    return urgency;
  }

  /**
   * The rule for heartbeats: one carries the node's current reading, as in Zigbee, so it corrects a change that the filter has withheld.
   * @param report sends that reading at once, and makes it the filter's reference
   * @returns false if no newer reading may be sent, so that the heartbeat must repeat the last one
   */
  reportCurrent(sentOrdinal: number, report: (change: Change) => void): boolean {
    const host = this.#host;
    const sample = this.isHolding ? undefined : host.latestSample?.();
    if (sample === undefined || sample.ordinal <= sentOrdinal || !Number.isFinite(sample.value)) return false;
    const timeUs = host.clockUs();
    if (this.#limits !== undefined) this.#latestAlarmUntilUs = this.#alarmedUntilUs(sample.value, timeUs);
    host.sessionEvent?.("heartbeat");
    report({ ...sample, timeUs });
    host.rescanSamples();
    return true;
  }

  /** Discards any held change for a newer sample, unless that is a missing reading. Call it for samples that are no change. */
  supersede(value: number): void {
    if (this.#held === undefined || !Number.isFinite(value)) return;
    this.#host.cancelTimer(TIMER.hold);
    this.#host.superseded?.(this.release().ordinal);
  }

  /** Hands over the held change when {@link TIMER.hold} expires. */
  release(): Change {
    const held = this.#held!;
    this.#held = undefined;
    return held;
  }

  /** The wait counts from the sample's time, so the timer lags by the processing time, as the next sample does. */
  #hold(change: Change, untilUs: number): void {
    const timeUs = Math.max(change.timeUs, untilUs);
    this.#held = { ...change, timeUs };
    this.#host.setTimer(TIMER.hold, timeUs - change.timeUs + HOLD_GRACE_US, "minimum interval");
  }

  #classify(value: number, takenAtUs: number, lastMs: number): Urgency {
    if (this.#limits !== undefined) {
      this.#latestAlarmUntilUs = this.#alarmedUntilUs(value, takenAtUs);
      if (this.#reportedAlarmUntilUs === undefined || this.isAlarmEdge(takenAtUs)) return "now";
    }
    // Timestamps run ahead of the clock if several readings fall in one millisecond.
    return this.#minIntervalUs > 0 && takenAtUs - lastMs * US_PER_MS < this.#minIntervalUs ? "later" : "soon";
  }

  /** Whether the last offered change starts or ends an alarm. Ask before {@link markReported}. */
  isAlarmEdge(takenAtUs: number): boolean {
    return (this.#reportedAlarmUntilUs ?? 0) > takenAtUs !== this.#latestAlarmUntilUs > takenAtUs;
  }

  /** Marks the last offered change as reported. */
  markReported(): void {
    this.#reportedAlarmUntilUs = this.#latestAlarmUntilUs;
  }

  /** Call when the last report was dropped. */
  dropped(): void {
    this.#reportedAlarmUntilUs = undefined;
  }

  snapshot(): PlainData {
    if (this.#limits === undefined && this.#held === undefined) return null;
    return {
      ...(this.#held && { held: this.#held, latestAlarmUntilUs: this.#latestAlarmUntilUs }),
      reportedAlarmUntilUs: this.#reportedAlarmUntilUs ?? null,
      rate: this.#rateAlarm?.snapshot() ?? null,
    } satisfies RateLimiterState;
  }

  #alarmedUntilUs(value: number, atUs: number): number {
    if (this.#rateAlarm !== undefined) return Math.max(0, this.#rateAlarm.alarmEndUs(atUs, value));
    const wasInAlarm = (this.#reportedAlarmUntilUs ?? 0) > atUs;
    return isInAlarm(value, this.#limits as LevelLimits, wasInAlarm) ? INDEFINITE_US : 0;
  }
}
