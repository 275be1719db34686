/** An alarm on the level of a reading, as both the nodes and the evaluation apply it. */

/** The normal range of the readings. An alarm ends once a reading is `hysteresis` inside that range; default: 0. */
export interface LevelLimits {
  readonly low: number;
  readonly high: number;
  readonly hysteresis?: number;
}

/** An alarm condition: outside [low, high], or a change of `change` within `withinUs`. */
export type AlarmLimits = LevelLimits | { readonly change: number; readonly withinUs: number };

/** Whether a reading is in alarm, given whether the previous one was. NaN is no alarm. */
export function isInAlarm(value: number, { low, high, hysteresis = 0 }: LevelLimits, wasInAlarm: boolean): boolean {
  const margin = wasInAlarm ? hysteresis : 0;
  return value < low + margin || value > high - margin;
}
