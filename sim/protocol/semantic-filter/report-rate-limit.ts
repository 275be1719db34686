/**
 * Rate limit on reports. A change that comes too early is held until the interval ends, unless a newer sample supersedes it.
 * The limit is bypassed when an alarm starts or ends. As in firmware, nodes are configured with the alarm limits.
 */

import { type JointSamples, jointOf } from "../../../models/base/joint-samples.ts";
import { US_PER_MS } from "../../../models/base/units.ts";
import type { Host, PlainData, SampleBlock } from "../../host.ts";
import type { ReportTimes } from "../framework/protocol-model.ts";
import { TIMER } from "../framework/timers.ts";
import { AlarmWatch, type AlarmWatchState } from "./alarm-watch.ts";
import { type AlarmContext, watchedAlarms } from "./crossings.ts";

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

export interface RateLimitSettings extends Omit<AlarmContext, "reportTimes"> {
  /** Minimum interval between reports, µs. */
  readonly apartUs: number;
  /** Whether a reading that starts or ends an alarm passes the filter. */
  readonly sendsCrossings?: boolean | undefined;
}

/**
 * Derives the settings from the scenario.
 * @param reports only `changes` are rate-limited
 */
export function rateLimitSettings(context: AlarmContext, reports: "changes" | "samples"): RateLimitSettings {
  const { reportTimes, alarmOf, quantities } = context;
  if (reports === "samples") return { apartUs: 0, alarmOf, quantities };
  return { apartUs: reportTimes?.apartUs ?? 0, alarmOf, quantities, sendsCrossings: reportTimes?.sendsCrossings };
}

/** `now`: an alarm starts or ends. `soon`: may be batched. `later`: held. */
export type Urgency = "now" | "soon" | "later";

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

type RateLimiterState = { readonly held?: Change; readonly alarms: readonly AlarmWatchState[] };

export class ReportRateLimiter {
  /** The alarms whose crossings pass the filter. */
  readonly crossed: readonly AlarmWatch[];
  /** Present if the node's samples have several quantities, each with its own alarm. */
  readonly joint: JointSamples | undefined;
  readonly #host: LimiterHost;
  readonly #minIntervalUs: number;
  readonly #alarms: readonly AlarmWatch[];
  #held: Change | undefined;

  constructor(settings: RateLimitSettings, host: LimiterHost, state?: PlainData) {
    const saved = state as RateLimiterState | null | undefined;
    const watched = watchedAlarms(settings, host.name);
    this.joint = jointOf(settings);
    this.#host = host;
    this.#held = saved?.held;
    this.#minIntervalUs = settings.apartUs;
    this.#alarms = watched.map((alarm, i) => new AlarmWatch(alarm, saved?.alarms[i]));
    this.crossed = settings.sendsCrossings ? this.#alarms.filter((_, i) => !("change" in watched[i].limits)) : [];
  }

  /** While a change is held, the node must look at its next sample, even one that its filter would skip. */
  get isHolding(): boolean {
    return this.#held !== undefined;
  }

  get sendsCrossings(): boolean {
    return this.crossed.length > 0;
  }

  /** Whether a reading must pass the filter, since it would start or end an alarm that was last reported. Pure. */
  isCrossing(value: number): boolean {
    for (let i = 0; i < this.crossed.length; i++) if (this.crossed[i].isCrossing(value)) return true;
    return false;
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
    for (const alarm of this.#alarms) alarm.classify(sample.value, timeUs);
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
    for (const alarm of this.#alarms) alarm.classify(value, takenAtUs);
    if (this.#alarms.some((alarm) => alarm.isUnreported || alarm.isEdge(takenAtUs))) return "now";
    // Timestamps run ahead of the clock if several readings fall in one millisecond.
    return this.#minIntervalUs > 0 && takenAtUs - lastMs * US_PER_MS < this.#minIntervalUs ? "later" : "soon";
  }

  /** Whether the last offered change starts or ends an alarm. Ask before {@link markReported}. */
  isAlarmEdge(takenAtUs: number): boolean {
    return this.#alarms.some((alarm) => alarm.isEdge(takenAtUs));
  }

  /** Marks the last offered change as reported. */
  markReported(): void {
    for (const alarm of this.#alarms) alarm.markReported();
  }

  /** Call when the last report was dropped. */
  dropped(): void {
    for (const alarm of this.#alarms) alarm.dropped();
  }

  snapshot(): PlainData {
    if (this.#alarms.length === 0 && this.#held === undefined) return null;
    return {
      ...(this.#held && { held: this.#held }),
      alarms: this.#alarms.map((alarm) => alarm.snapshot(this.isHolding)),
    } satisfies RateLimiterState;
  }
}
