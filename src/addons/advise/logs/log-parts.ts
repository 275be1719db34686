/** Selects the parts of a log to simulate: all of it if the budget allows, else days with alarms plus others evenly spaced. */
import { firstNotBefore } from "../../recordings/models/api.ts";
import type { Readings } from "./readings.ts";
import { reportedIndices } from "./thresholds.ts";

/** Sorted, disjoint intervals [from, to) in µs since the log's first row. */
export type LogParts = readonly (readonly [fromUs: number, toUs: number])[];

const DAY_US = 86_400e6;
/** Logs shorter than PIECES_MIN days are cut into that many pieces, longer ones into at most PIECES_MAX of whole days. Our choices. */
const PIECES_MIN = 8;
const PIECES_MAX = 100;
/** Heartbeat interval (`reporting.silence`). */
const HEARTBEAT_US = 3600e6;
/** Minimum pieces with alarms to simulate: when alarms are rare, each one matters. Our choice. */
const ALARM_PIECES_MIN = 4;
/** Minimum readings per node. */
const READINGS_MIN = 50;

export interface PartsOptions {
  /** Sample budget, summed over nodes. */
  readonly samples: number;
  readonly nodes: number;
  /** Usable interval of the log; default: all of it. */
  readonly within?: readonly [fromUs: number, toUs: number] | undefined;
  /** Interval at which an idle radio still sends a frame; default: never. */
  readonly keepAliveUs?: number;
}

/**
 * Selects parts that fit the sample budget.
 * @returns `undefined` for the whole log
 */
export function selectParts(readings: Readings, options: PartsOptions): LogParts | undefined {
  const { samples, nodes, within, keepAliveUs = Number.POSITIVE_INFINITY } = options;
  const { durationUs, alarms } = readings;
  const periodUs = (durationUs * nodes) / readings.samples;
  const [fromUs, toUs] = within ?? [0, durationUs];
  const usableShare = (toUs - fromUs) / durationUs;
  // Heartbeats and polls add work, which dominates for hourly readings.
  const work = Math.max(readings.samples, (nodes * durationUs) / HEARTBEAT_US) + (nodes * durationUs) / keepAliveUs;
  const share = Math.max(samples / work, (READINGS_MIN * nodes) / readings.samples) / usableShare;
  if (share >= 1) return within === undefined ? undefined : [[fromUs, toUs]];
  const days = (toUs - fromUs) / DAY_US;
  const lengthUs = days < PIECES_MIN ? (toUs - fromUs) / PIECES_MIN : DAY_US * Math.ceil(days / PIECES_MAX);
  const count = Math.ceil((toUs - fromUs) / lengthUs);
  const pieces = Array.from({ length: count }, (_, i) => {
    const start = fromUs + i * lengthUs;
    const end = Math.min(toUs, fromUs + (i + 1) * lengthUs);
    return { start, end, alarms: alarms.filter(({ startUs, endUs }) => startUs < end && endUs > start) };
  });
  const busy = pieces.filter(({ alarms }) => alarms.length > 0);
  const quiet = pieces.filter(({ start, end, alarms }) => alarms.length === 0 && hasReadings(readings, start, end));
  const pieceCount = Math.max(1, Math.min(busy.length, ALARM_PIECES_MIN), Math.round(share * count));
  const chosen = [...pickEvenly(busy, pieceCount), ...pickEvenly(quiet, pieceCount - busy.length)];
  // Extend pieces so that no alarm is cut. An alarm needs a reading before it, whatever the jitter of the times.
  const extended = chosen.map(({ start, end, alarms }): readonly [number, number] => [
    Math.max(fromUs, Math.min(start, ...alarms.map(({ startUs }) => startUs - 2 * periodUs))),
    Math.min(toUs, Math.max(end, ...alarms.map(({ endUs }) => endUs + periodUs))),
  ]);
  return mergeParts(extended);
}

/** A piece that lies within a gap has nothing to replay, unless the last value holds. */
function hasReadings({ series, holdsValues }: Readings, fromUs: number, toUs: number): boolean {
  return holdsValues || series.some(({ timesUs }) => timesUs[firstNotBefore(timesUs, fromUs)] < toUs);
}

function pickEvenly<T>(list: readonly T[], count: number): readonly T[] {
  if (count >= list.length) return list;
  return Array.from({ length: Math.max(0, count) }, (_, i) => list[Math.floor(((i + 0.5) * list.length) / count)]!);
}

function mergeParts(parts: LogParts): LogParts {
  const merged: [number, number][] = [];
  for (const [from, to] of parts.toSorted(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    // Scenarios use whole seconds.
    const start = Math.floor(from / 1e6) * 1e6;
    const end = Math.ceil(to / 1e6) * 1e6;
    if (last !== undefined && start <= last[1]) last[1] = Math.max(last[1], end);
    else merged.push([start, end]);
  }
  return merged;
}

export function partsLengthUs(parts: LogParts): number {
  return parts.reduce((sum, [from, to]) => sum + to - from, 0);
}

/** Report rate within the parts relative to the whole log, at threshold `delta`. */
export function relativeActivity(parts: LogParts, { series, durationUs }: Readings, delta: number): number {
  let all = 0;
  let within = 0;
  for (const readings of series) {
    for (const i of reportedIndices(readings, { deadband: delta })) {
      all++;
      if (isWithin(parts, readings.timesUs[i])) within++;
    }
  }
  return all === 0 ? 1 : within / all / (partsLengthUs(parts) / durationUs);
}

/**
 * Whether an instant of the log is simulated.
 * @param parts `undefined` for the whole log
 */
export function isWithin(parts: LogParts | undefined, atUs: number): boolean {
  return parts === undefined || parts.some(([from, to]) => atUs >= from && atUs < to);
}
