/** An alarm on the level of a reading, as both the nodes and the evaluation apply it. */

/** The normal range of the readings. An alarm ends once a reading is `hysteresis` inside that range; default: 0. */
export interface LevelLimits {
  readonly low: number;
  readonly high: number;
  readonly hysteresis?: number;
}

/** An alarm on a change of `change` within `withinUs`. It ends once the change is over `hysteresis` smaller; default: 0. */
export interface RateLimits {
  readonly change: number;
  readonly withinUs: number;
  readonly hysteresis?: number;
}

export type AlarmLimits = LevelLimits | RateLimits;

/** Whether a reading is in alarm, given whether the previous one was. NaN is no alarm. */
export function isInAlarm(value: number, { low, high, hysteresis = 0 }: LevelLimits, wasInAlarm: boolean): boolean {
  const margin = wasInAlarm ? hysteresis : 0;
  return value < low + margin || value > high - margin;
}
