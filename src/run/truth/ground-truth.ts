/** Ground truth: a sensor's true reading over time and the events in it, the same for every protocol. */

import { isInAlarm } from "../../../models/base/limit-alarm.ts";
import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import { toSimulationUs } from "../../../models/sensor/sampling-clock.ts";
import { ABSENT_PERIODS, type LogMapping } from "../../../models/sensor/sensor.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { NumberColumn } from "../base/number-column.ts";
import { AlarmIntervals, type AlarmRule, alarmBounds } from "./alarm-intervals.ts";
import { type EventIntervals, lastStartedIndex } from "./detection.ts";
import { Seams } from "./seams.ts";
import { stateChanges } from "./state-changes.ts";
import { groupOfWindow } from "./state-tally.ts";
import { subjectEvents } from "./subject-events.ts";

const BLOCK_SAMPLES = 4096;

type Sensing = Pick<NodeSpec, "sensor" | "bootUs" | "destroyedUs">;

/** Receives the true value from `atUs` on; NaN in a data gap. */
export type TruthStep = (atUs: number, value: number) => void;

/**
 * One node's ground truth: each sample's value holds until the next, from the first after boot. It ends when a fault destroys the
 * node, which no protocol can prevent. It continues through an outage and after the battery is empty, as the monitored machine does.
 * If samples are over three periods apart, it is undefined from one period after the first until the next, unless gaps are normal
 * for its sensor.
 */
export class GroundTruth {
  /** Time of the first sample; `endUs` if there is none. */
  readonly startUs: number;
  readonly endUs: number;
  readonly samples: number;
  /** Whether values are subject numbers, which are categorical. */
  readonly isOfSubjects: boolean;
  /** Whether its labelled windows are a generator's episodes, and not a list of what happened. */
  readonly isGenerated: boolean;
  readonly eventLimits: LogMapping["eventLimits"];
  readonly seams: Seams;
  readonly #node: Sensing;
  readonly #first: number;
  readonly #periodUs: number;

  /** @param periodUs the nominal sampling period, on the node's clock */
  constructor(node: Sensing, durationUs: number, periodUs: number) {
    const { sensor, bootUs, destroyedUs = Infinity } = node;
    this.endUs = Math.min(durationUs, destroyedUs);
    this.#node = node;
    // Messages have no period: each holds until the next, and a pause between them is not a data gap.
    this.#periodUs =
      sensor?.hasRandomGaps || sensor?.texts !== undefined
        ? Number.POSITIVE_INFINITY
        : toSimulationUs(periodUs, sensor?.clockRate ?? 1);
    this.isOfSubjects = sensor !== undefined && isSymbolic(sensor);
    this.isGenerated = sensor?.hasEpisodes === true;
    this.eventLimits = sensor?.log?.eventLimits;
    this.seams = new Seams(sensor);
    this.#first = sensor?.countBefore(bootUs) ?? 0;
    // Generated traffic measures nothing.
    this.samples =
      sensor === undefined || sensor.traffic !== undefined
        ? 0
        : Math.max(0, sensor.countBefore(this.endUs) - this.#first);
    this.startUs = this.samples === 0 ? this.endUs : sensor!.timeUs(this.#first);
  }

  /**
   * Whether an alarm from this time on was on before: the log begins with it, or the node's offset cuts it, so that its start is replayed
   * last. The first row of a node that joins the log later can start an alarm.
   */
  isUnderWay(atUs: number, rule: AlarmRule): boolean {
    const { log, seams = [] } = this.#node.sensor!;
    if (log === undefined) return false;
    if (atUs !== this.startUs) return seams.some((seam) => seam.isWrap && seam.atUs === atUs);
    if (log.precedingValue === undefined) return log.whole().timeUs(0) < log.periodUs;
    return isInAlarm(log.precedingValue, alarmBounds(rule), false);
  }

  /** Whether a log has a gap at `fromUs`, or a seam from then until `toUs`. */
  isInterrupted(fromUs: number, toUs: number): boolean {
    const { sensor } = this.#node;
    if (sensor?.log === undefined) return false;
    const next = sensor.countBefore(fromUs);
    const nextUs = next < sensor.count ? sensor.timeUs(next) : this.endUs;
    const isGap = next > 0 && nextUs > fromUs && nextUs - sensor.timeUs(next - 1) > ABSENT_PERIODS * this.#periodUs;
    return isGap || this.seams.hasSeamIn(fromUs, toUs);
  }

  /**
   * The labelled windows after boot. Windows without a sample are dropped, and those with no sample between them are merged. `undefined`
   * without labels.
   */
  windows(): EventIntervals | undefined {
    const { sensor, bootUs } = this.#node;
    if (sensor?.signal !== undefined) return stateChanges(sensor, this.#first, this.endUs, this.#periodUs);
    if (sensor?.subjects !== undefined) return subjectEvents(sensor, this.#first, this.endUs, this.#periodUs);
    if (sensor?.windows === undefined) return undefined;
    const starts = new NumberColumn();
    const ends = new NumberColumn();
    for (const [from, to] of sensor.windows) {
      const startUs = Math.max(from, bootUs);
      const endUs = Math.min(to, this.endUs);
      const before = sensor.countBefore(startUs);
      if (sensor.countBefore(endUs) <= before) continue;
      const last = ends.length - 1;
      if (last >= 0 && sensor.countBefore(ends.at(last)) === before) ends.set(last, endUs);
      else {
        starts.push(startUs);
        ends.push(endUs);
      }
    }
    return { startUs: starts.values(), endUs: ends.values() };
  }

  /**
   * Calls back for every step in time order.
   * @param bySubject whether to pass a sample's subject instead of its value. Default: for texts and multi-quantity samples.
   */
  eachStep(onStep: TruthStep, bySubject = this.isOfSubjects): void {
    const { sensor } = this.#node;
    const end = this.#first + this.samples;
    if (sensor === undefined) return;
    if (sensor.signal !== undefined) {
      this.eachState(onStep);
      return;
    }
    const values = new Float64Array(Math.min(BLOCK_SAMPLES, this.samples));
    const labels = new Uint8Array(values.length);
    const gapUs = ABSENT_PERIODS * this.#periodUs;
    let lastUs = Number.POSITIVE_INFINITY;
    for (let from = this.#first; from < end; from += BLOCK_SAMPLES) {
      const to = Math.min(end, from + BLOCK_SAMPLES);
      sensor.read(from, to, values, labels);
      for (let i = 0; i < to - from; i++) {
        const atUs = sensor.timeUs(from + i);
        if (atUs - lastUs > gapUs) onStep(lastUs + this.#periodUs, Number.NaN);
        if (sensor.log?.isInGap?.[sensor.log.ordinalOf(from + i)]) onStep(atUs, Number.NaN);
        else onStep(atUs, bySubject ? (sensor.subjects?.at(from + i) ?? 0) : values[i]);
        lastUs = atUs;
      }
    }
    if (this.endUs - lastUs > gapUs) onStep(lastUs + this.#periodUs, Number.NaN);
  }

  /**
   * The steps of a sensor of windows. These are periodic, so only changes of their label matter. An unlabelled window is a data gap.
   * @param onGroup if given, a change of the replayed group is a step too, and this is called after each step
   */
  eachState(onStep: TruthStep, onGroup?: (group: string) => void): void {
    const sensor = this.#node.sensor!;
    const window = new Float64Array(1);
    const flag = new Uint8Array(1);
    let last = -1;
    let lastGroup = "";
    for (let ordinal = this.#first; ordinal < this.#first + this.samples; ordinal++) {
      const state = sensor.subjects!.at(ordinal);
      sensor.read(ordinal, ordinal + 1, window, flag);
      const group = onGroup ? groupOfWindow(sensor.signal!, window[0]) : "";
      if (state === last && group === lastGroup) continue;
      onStep(sensor.timeUs(ordinal), state === 0 ? Number.NaN : state);
      onGroup?.(group);
      last = state;
      lastGroup = group;
    }
  }
}

/**
 * Finds ground-truth events: the labelled windows if there are any, else the alarm intervals of the samples fed to it. A generated episode
 * that never reaches the alarm is no event.
 */
export class EventFinder {
  readonly #truth: GroundTruth;
  readonly #rule: AlarmRule | undefined;
  readonly #labelled: EventIntervals | undefined;
  readonly #intervals: AlarmIntervals | undefined;
  #alarms: EventIntervals | undefined;
  readonly #before = new NumberColumn();
  /** The last reading, and the one before the current alarm. */
  #last = Number.NaN;
  #preAlarmValue = Number.NaN;
  #stretch = 0;

  constructor(truth: GroundTruth, rule: AlarmRule | undefined) {
    this.#truth = truth;
    this.#rule = rule;
    this.#labelled = truth.windows();
    this.#intervals = rule && new AlarmIntervals(rule);
  }

  /** @param value NaN in a data gap */
  step(atUs: number, value: number): void {
    const intervals = this.#intervals;
    if (intervals === undefined) return;
    const stretch = this.#truth.seams.stretchAt(atUs);
    if (stretch !== this.#stretch) intervals.restartRate(atUs);
    this.#stretch = stretch;
    if (Number.isNaN(value)) intervals.pause(atUs);
    else intervals.step(atUs, value);
    this.#recordPreAlarm(intervals);
    if (intervals.sinceUs === atUs) this.#preAlarmValue = this.#last;
    if (!Number.isNaN(value)) this.#last = value;
  }

  /** An alarm is listed only once it has ended. */
  #recordPreAlarm(intervals: AlarmIntervals): void {
    if (intervals.startUs.length > this.#before.length) this.#before.push(this.#preAlarmValue);
  }

  /** All events, after the last step; `undefined` without labels or an alarm rule. */
  events(): EventIntervals | undefined {
    const labelled = this.#labelled;
    const alarms = this.alarms();
    if (labelled === undefined || alarms === undefined || !this.#truth.isGenerated) return labelled ?? alarms;
    const reachesAlarm = (_: number, event: number): boolean =>
      alarms.endUs[lastStartedIndex(alarms.startUs, labelled.endUs[event] - 1)] > labelled.startUs[event];
    return { startUs: labelled.startUs.filter(reachesAlarm), endUs: labelled.endUs.filter(reachesAlarm) };
  }

  /** The alarms of the readings, after the last step; `undefined` without an alarm rule. */
  alarms(): EventIntervals | undefined {
    if (this.#intervals === undefined || this.#alarms !== undefined) return this.#alarms;
    this.#intervals.end(this.#truth.endUs);
    this.#recordPreAlarm(this.#intervals);
    const startUs = this.#intervals.startUs.values();
    const endUs = this.#intervals.endUs.values();
    const lacksStart = (_: number, alarm: number): boolean => this.#truth.isUnderWay(startUs[alarm], this.#rule!);
    const started = (column: Float64Array) => column.filter((cell, alarm) => !lacksStart(cell, alarm));
    const underWay = { startUs: startUs.filter(lacksStart), endUs: endUs.filter(lacksStart) };
    this.#alarms = {
      startUs: started(startUs),
      endUs: started(endUs),
      before: started(this.#before.values()),
      ...(underWay.startUs.length > 0 && { underWay }),
    };
    return this.#alarms;
  }
}
