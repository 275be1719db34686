/** Collects the outcome of each logged alarm at the sink or first subscriber, identified by its position in the log. */

import { MS_PER_S, US_PER_MS, US_PER_S } from "../../../models/base/units.ts";
import type { LogMapping, SensorSeries } from "../../../models/sensor/sensor.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { AlarmRule } from "../truth/alarm-intervals.ts";
import { type EventIntervals, lastStartedIndex } from "../truth/detection.ts";
import { EventFinder, GroundTruth } from "../truth/ground-truth.ts";

/**
 * The outcome of one logged alarm at one node in one run, as seen by the sink or the first subscriber.
 * `source` and `startMs` identify the alarm across all replays, whatever the node, offset, excerpt, speed or run length. If the log wraps
 * around within an alarm, the longer piece counts. Alarms from different excerpts that play back to back count as one, under the first
 * one's start.
 */
export interface AlarmOutcome {
  /** The node's name in the scenario. */
  readonly node: string;
  /** The node in the log that it belongs to, or "" if the log has no nodes. */
  readonly source: string;
  /** Its start in log time: ms since 1970 UTC, or the log's own count if it has no dates. Of alarms in one millisecond, each takes the next free one. */
  readonly startMs: number;
  /** Its duration in log time, even if only part was played. */
  readonly lastsS: number;
  /** Its delay in simulated time, with the wait for a sample; `null` if missed. */
  readonly delayS: number | null;
  /** Simulated time from its end until the estimate left alarm; `null` if missed or still active at the end. */
  readonly staleS: number | null;
}

/** The alarms of a whole log. */
interface LogAlarms extends EventIntervals {
  /** The `startMs` that identifies each. */
  readonly startMs: readonly number[];
}

/** Cached per log and rule, since successive runs share them. */
const logAlarmCache = new WeakMap<SensorSeries, Map<string, LogAlarms>>();

/**
 * The log's alarm at one of its samples.
 * @param ordinal the sample's index in the whole log
 * @returns `undefined` if there is none: the alarm came from the replay, as a test alarm does
 */
function alarmAt(log: LogMapping, ordinal: number, rule: AlarmRule | undefined) {
  const { startUs, endUs, startMs } = cachedLogAlarms(log, rule);
  const atUs = log.whole().timeUs(ordinal);
  const alarm = lastStartedIndex(startUs, atUs);
  if (alarm < 0 || atUs >= endUs[alarm]) return undefined;
  return { startMs: startMs[alarm], lastsUs: endUs[alarm] - startUs[alarm] };
}

function cachedLogAlarms(log: LogMapping, rule: AlarmRule | undefined): LogAlarms {
  const fullLog = log.whole();
  const byRule = logAlarmCache.get(fullLog) ?? new Map<string, LogAlarms>();
  logAlarmCache.set(fullLog, byRule);
  // Rules are stated in simulated time.
  const ruleInLog = rule?.rate ? { ...rule, rate: { ...rule.rate, within: rule.rate.within * log.speedup } } : rule;
  const key = JSON.stringify(ruleInLog ?? null);
  if (!byRule.has(key)) {
    const lengthUs = fullLog.timeUs(fullLog.count - 1) + log.periodUs;
    const truth = new GroundTruth({ sensor: fullLog, bootUs: 0 }, lengthUs, log.periodUs);
    const finder = new EventFinder(truth, ruleInLog);
    truth.eachStep((atUs, value) => finder.step(atUs, value));
    const events = finder.events()!;
    const startMs: number[] = [];
    // A device can write several alarms in one millisecond. Each takes the next free one, so that they stay apart.
    for (const atUs of events.startUs) startMs.push(Math.max(logTimeMs(log, atUs), (startMs.at(-1) ?? -Infinity) + 1));
    byRule.set(key, { ...events, startMs });
  }
  return byRule.get(key)!;
}

function logTimeMs({ originUs }: LogMapping, atUs: number): number {
  return Math.floor((originUs + atUs) / US_PER_MS);
}

/** Limit over all nodes. Our choice: about 300 KB of JSON per protocol, more than anyone reads. */
export const MAX_ALARMS = 2000;

/** Detection delay and stale time of an event. */
export interface AlarmDetection {
  readonly delayUs: number;
  readonly staleUs: number;
}

export class AlarmOutcomeCollector {
  readonly #outcomes: AlarmOutcome[] = [];
  #hasLog = false;
  #eventCount = 0;

  /**
   * Adds a node's events; ignored unless its sensor plays a log.
   * @param detections by event index; absent events were missed
   */
  add(
    node: NodeSpec,
    events: EventIntervals,
    detections: ReadonlyMap<number, AlarmDetection>,
    rule: AlarmRule | undefined,
  ): void {
    if (node.sensor?.log === undefined) return;
    this.#hasLog = true;
    this.#eventCount += events.startUs.length;
    if (this.#eventCount > MAX_ALARMS) return;
    this.#outcomes.push(...alarmOutcomes(node, events, detections, rule));
  }

  /** Outcomes by node, in log order; `undefined` if they are undefined or too many. */
  all(): readonly AlarmOutcome[] | undefined {
    return this.#hasLog && this.#eventCount <= MAX_ALARMS ? this.#outcomes : undefined;
  }
}

function alarmOutcomes(
  { name, sensor }: NodeSpec,
  { startUs, endUs }: EventIntervals,
  detections: ReadonlyMap<number, AlarmDetection>,
  rule: AlarmRule | undefined,
): AlarmOutcome[] {
  const log = sensor!.log!;
  const { source, speedup } = log;
  const longest = new Map<number, { readonly playedUs: number; readonly outcome: AlarmOutcome }>();
  startUs.forEach((eventUs, event) => {
    const playedUs = endUs[event] - eventUs;
    const first = log.ordinalOf(sensor!.countBefore(eventUs));
    const beganUs = log.whole().timeUs(first);
    const { startMs, lastsUs } = alarmAt(log, first, rule) ?? {
      startMs: logTimeMs(log, beganUs),
      lastsUs: playedUs * speedup,
    };
    if ((longest.get(startMs)?.playedUs ?? 0) >= playedUs) return;
    const { delayUs, staleUs = Number.NaN } = detections.get(event) ?? {};
    const outcome = {
      node: name,
      source,
      startMs,
      // Labelled ends are inclusive, so windows last 1 µs longer.
      lastsS: Math.floor(lastsUs / US_PER_MS) / MS_PER_S,
      delayS: delayUs === undefined ? null : delayUs / US_PER_S,
      staleS: Number.isNaN(staleUs) ? null : staleUs / US_PER_S,
    };
    longest.set(startMs, { playedUs, outcome });
  });
  return [...longest.values()].map(({ outcome }) => outcome).sort((a, b) => a.startMs - b.startMs);
}
