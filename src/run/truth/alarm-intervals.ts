/** Applies an alarm rule to a time series, the same way for ground truth and estimates. */
import { isInAlarm, type LevelLimits } from "../../../models/base/limit-alarm.ts";
import { RateOfChangeAlarm } from "../../../models/base/rate-of-change-alarm.ts";
import type { Seam } from "../../../models/sensor/sensor.ts";
import type { AudienceSettings } from "../../scenario/resolved.ts";
import { NumberColumn } from "../base/number-column.ts";
import type { AlarmUpdates, UpdateSeries } from "./detection.ts";
import { Seams } from "./seams.ts";

/** The scenario's alarm rule; exactly one condition is set. */
export type AlarmRule = NonNullable<AudienceSettings["alarm"]>;

/**
 * The time until which a value set at `atUs` is in alarm: `Infinity` for as long as it holds, at most `atUs` if not in alarm. Call it in
 * time order for one series.
 */
type AlarmedUntil = (atUs: number, value: number) => number;

/** The alarm intervals of one piecewise constant series. */
export class AlarmIntervals {
  /** Maximal, non-empty intervals in time order. */
  readonly startUs = new NumberColumn();
  readonly endUs = new NumberColumn();
  readonly #rule: AlarmRule;
  #alarmedUntil: AlarmedUntil;
  #sinceUs = Number.NaN;
  #untilUs = Number.NEGATIVE_INFINITY;
  /** Start of the current data gap; `Infinity` outside one. */
  #gapStartUs = Number.POSITIVE_INFINITY;

  constructor(rule: AlarmRule) {
    this.#rule = rule;
    this.#alarmedUntil = alarmedUntil(rule);
  }

  /** Start of the current alarm; NaN if there is none. */
  get sinceUs(): number {
    return this.#sinceUs;
  }

  /** Sets the value from `atUs` on; times must not decrease. NaN is no value, and no alarm. */
  step(atUs: number, value: number): void {
    const endedUs = Math.min(this.#untilUs, this.#gapStartUs);
    const untilUs = this.#alarmedUntil(atUs, value);
    const spansGap = this.#gapStartUs < atUs && untilUs > atUs;
    this.#gapStartUs = Number.POSITIVE_INFINITY;
    if (endedUs < atUs && !spansGap) this.#close(endedUs);
    if (untilUs <= atUs) this.#close(atUs);
    else {
      if (Number.isNaN(this.#sinceUs)) this.#sinceUs = atUs;
      this.#untilUs = untilUs;
    }
  }

  /** Starts a data gap. An alarm that holds on both sides of it is one alarm; any other ends here. */
  pause(atUs: number): void {
    if (this.#untilUs < atUs) this.#close(this.#untilUs);
    this.#alarmedUntil(atUs, Number.NaN);
    this.#gapStartUs = atUs;
  }

  /** Makes an alarm on a rate forget all earlier values. @param held the one with which the next is compared */
  restartRate(atUs: number, held = Number.NaN): void {
    if (this.#rule.rate === undefined) return;
    this.#alarmedUntil = alarmedUntil(this.#rule);
    this.#alarmedUntil(atUs, held);
  }

  /** Ends the series and any active alarm. */
  end(atUs: number): void {
    this.#close(Math.min(atUs, this.#untilUs, this.#gapStartUs));
  }

  #close(atUs: number): void {
    if (this.#sinceUs < atUs) {
      this.startUs.push(this.#sinceUs);
      this.endUs.push(atUs);
    }
    this.#sinceUs = Number.NaN;
    this.#untilUs = Number.NEGATIVE_INFINITY;
  }
}

function alarmedUntil(rule: AlarmRule): AlarmedUntil {
  const { rate, hysteresis = 0 } = rule;
  if (rate !== undefined) {
    const change = new RateOfChangeAlarm({ change: rate.change, withinUs: rate.within, hysteresis });
    return (atUs, value) => change.alarmEndUs(atUs, value);
  }
  const limits = alarmBounds(rule);
  let wasInAlarm = false;
  return (_atUs, value) => {
    // The hysteresis holds across a data gap.
    if (Number.isNaN(value)) return Number.NEGATIVE_INFINITY;
    wasInAlarm = isInAlarm(value, limits, wasInAlarm);
    return wasInAlarm ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY;
  };
}

/** The range of readings that a threshold rule treats as normal. */
export function alarmBounds({ outside, above, below, hysteresis }: Partial<AlarmRule> = {}): LevelLimits {
  const low = outside?.[0] ?? below ?? Number.NEGATIVE_INFINITY;
  return { low, high: outside?.[1] ?? above ?? Number.POSITIVE_INFINITY, ...(hysteresis && { hysteresis }) };
}

/** The alarm intervals of one estimate, and the updates that left it in alarm. */
export class EstimateAlarms {
  readonly intervals: AlarmIntervals;
  readonly #atUs = new NumberColumn();
  readonly #takenUs = new NumberColumn();
  readonly #values = new NumberColumn();

  constructor(rule: AlarmRule) {
    this.intervals = new AlarmIntervals(rule);
  }

  /**
   * Applies an update; times must not decrease.
   * @param takenUs when its reading was taken
   */
  step(atUs: number, value: number, takenUs = atUs): void {
    this.intervals.step(atUs, value);
    const { sinceUs } = this.intervals;
    if (Number.isNaN(sinceUs)) return;
    this.#atUs.push(atUs);
    this.#takenUs.push(sinceUs === atUs ? Number.POSITIVE_INFINITY : takenUs);
    this.#values.push(value);
  }

  get updates(): AlarmUpdates {
    return { atUs: this.#atUs.values(), takenUs: this.#takenUs.values(), values: this.#values.values() };
  }
}

/** Computes an estimate's alarms. Of simultaneous updates, the last counts. The jump at a log's seam is no change. */
export function estimateAlarms(
  updates: UpdateSeries,
  rule: AlarmRule,
  endUs: number,
  ofLog?: readonly Seam[],
): EstimateAlarms {
  const alarms = new EstimateAlarms(rule);
  const seams = new Seams({ seams: ofLog });
  let stretch = 0;
  let last = Number.NaN;
  for (let i = 0; i < updates.length; i++) {
    if (i + 1 < updates.length && updates.atUs(i + 1) === updates.atUs(i)) continue;
    const own = seams.stretchAt(updates.takenUs(i));
    if (own !== stretch) alarms.intervals.restartRate(updates.atUs(i), seams.carry(last, stretch, own));
    stretch = own;
    last = updates.value(i);
    alarms.step(updates.atUs(i), last, updates.takenUs(i));
  }
  alarms.intervals.end(endUs);
  return alarms;
}
