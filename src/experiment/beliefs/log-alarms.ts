/** The alarms of a log as such, by which those of a run are known again. */
import type { LogMapping, SensorSeries } from "../../../models/sensor/sensor.ts";
import type { AlarmRule } from "./alarm.ts";
import { type EventIntervals, lastStartedIndex } from "./detection.ts";
import { EventFinder } from "./events.ts";
import { GroundTruth } from "./truth.ts";

/** An alarm in log time. */
export interface LogAlarm {
  /** µs since the log's time 0. */
  readonly startUs: number;
  readonly endUs: number;
}

/** Cached per log and rule, since successive runs share them. */
const logAlarmCache = new WeakMap<SensorSeries, Map<string, EventIntervals>>();

/**
 * The log's alarm at one of its samples.
 * @param ordinal the sample's index in the whole log
 * @returns `undefined` if there is none: the alarm came from a wrap-around or a seam between excerpts
 */
export function alarmAt(log: LogMapping, ordinal: number, rule: AlarmRule | undefined): LogAlarm | undefined {
  const { startUs, endUs } = cachedLogAlarms(log, rule);
  const atUs = log.whole().timeUs(ordinal);
  const alarm = lastStartedIndex(startUs, atUs);
  return alarm < 0 || atUs >= endUs[alarm] ? undefined : { startUs: startUs[alarm], endUs: endUs[alarm] };
}

function cachedLogAlarms(log: LogMapping, rule: AlarmRule | undefined): EventIntervals {
  const whole = log.whole();
  const known = logAlarmCache.get(whole) ?? new Map<string, EventIntervals>();
  logAlarmCache.set(whole, known);
  const ruleInLog = inLogTime(rule, log.speedup);
  const key = JSON.stringify(ruleInLog ?? null);
  const alarms = known.get(key) ?? findLogAlarms(whole, log, ruleInLog);
  known.set(key, alarms);
  return alarms;
}

function findLogAlarms(whole: SensorSeries, { periodUs }: LogMapping, rule: AlarmRule | undefined): EventIntervals {
  const lengthUs = whole.timeUs(whole.count - 1) + periodUs;
  const truth = new GroundTruth({ sensor: whole, bootUs: 0 }, lengthUs, periodUs);
  const events = new EventFinder(truth, rule);
  truth.eachStep((atUs, value) => events.step(atUs, value));
  return events.events()!;
}

/** Rules are stated in simulated time. */
function inLogTime(rule: AlarmRule | undefined, speedup: number): AlarmRule | undefined {
  if (rule?.rate === undefined) return rule;
  return { ...rule, rate: { ...rule.rate, within: rule.rate.within * speedup } };
}
