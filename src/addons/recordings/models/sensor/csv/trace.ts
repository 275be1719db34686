/** A recording with its ground truth in simulation time. Traces are rotated so that nodes sharing a file are not synchronised. */

import type { PackedQuantities } from "../../../../../../models/base/packed-quantities.ts";
import type { TextTable } from "../../../../../../models/base/text-table.ts";
import type { TimeWindow } from "../../../../../../models/base/time-window.ts";
import { clipWindows, mergeWindows } from "../../../../../../models/sensor/alarm-windows.ts";
import type { LogMapping, Seam, SensorSeries, Subjects } from "../../../../../../models/sensor/sensor.ts";
import type { Recording } from "../../recording/recording.ts";

/** One node's samples from time 0. Times are strictly increasing integers. */
export interface Trace {
  readonly timesUs: Float64Array;
  readonly values: Float64Array;
  /** 1 = inside a window. */
  readonly labels: Uint8Array;
  /** Sorted and disjoint; `undefined` without ground truth. */
  readonly windows: readonly TimeWindow[] | undefined;
  /** Set if the values are not scalar readings. */
  readonly messages?: SampleSemantics | undefined;
  /** Set if each value holds until the next sample, however late that is. */
  readonly holdsValues?: boolean | undefined;
  /** The samples that begin another excerpt of the log. */
  readonly joins?: readonly number[] | undefined;
  /** Maps trace indices back to the log. */
  readonly log?: LogMapping | undefined;
}

/** Ground truth and semantics of a recording, in log time. */
export interface RecordingAnnotations {
  /** [startUs, endUs); `undefined` without ground truth. */
  readonly windows: readonly TimeWindow[] | undefined;
  readonly messages?: SampleSemantics | undefined;
}

/** Interpretation of a trace whose values encode texts or several quantities. */
export interface SampleSemantics {
  readonly texts?: TextTable;
  readonly quantities?: PackedQuantities;
  /** Each sample's subject, if labelled. */
  readonly subjects: Uint32Array | undefined;
  /** 1 for each sample that is an all-clear. */
  readonly allClears?: Uint32Array | undefined;
  readonly meanings: Pick<
    Subjects,
    "isAbout" | "nameOf" | "isByWording" | "hasDeviceNumbers" | "marking" | "sharedWithinUs"
  > & {
    /** A message's state in lower case; "" if it has none. */
    stateOf?(message: number): string;
  };
}

/**
 * Divides time by `speedup` and labels the samples inside the windows. Samples that would share a microsecond are spaced 1 µs apart.
 * @param windows [startUs, endUs) in log time
 */
export function createTrace(
  recording: Pick<Recording, "timesUs" | "values">,
  speedup: number,
  windows: readonly TimeWindow[] | undefined,
): Trace {
  const timesUs = speedup === 1 ? recording.timesUs : scaleTimes(recording.timesUs, speedup);
  const scaled = windows?.map(
    ([start, end]): TimeWindow => [Math.floor(start / speedup), Math.floor((end - 1) / speedup) + 1],
  );
  const merged = scaled && mergeWindows(scaled);
  return { timesUs, values: recording.values, labels: labelsInside(timesUs, merged ?? []), windows: merged };
}

function scaleTimes(recordedUs: Float64Array, speedup: number): Float64Array {
  let lastUs = -1;
  return recordedUs.map((us) => {
    lastUs = Math.max(lastUs + 1, Math.floor(us / speedup));
    return lastUs;
  });
}

function labelsInside(timesUs: Float64Array, windows: readonly TimeWindow[]): Uint8Array {
  const labels = new Uint8Array(timesUs.length);
  for (const [start, end] of windows) labels.fill(1, firstNotBefore(timesUs, start), firstNotBefore(timesUs, end));
  return labels;
}

/** Binary search for the first index with a time ≥ `timeUs`; returns the length if there is none. */
export function firstNotBefore(timesUs: Float64Array, timeUs: number): number {
  let low = 0;
  let high = timesUs.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (timesUs[middle] < timeUs) low = middle + 1;
    else high = middle;
  }
  return low;
}

interface Rotation {
  /** Period of the rotation. */
  readonly lengthUs: number;
  /** In [0, lengthUs): time t maps to (t + shift) mod length. */
  readonly shiftUs: number;
  /** The rotated trace begins at this time. */
  readonly startUs?: number;
  readonly durationUs: number;
}

/**
 * Returns the n-th node's offset into a shared file, as a fraction: 0, 1/2, 1/4, 3/4, 1/8 … Offsets are evenly spread for any node count
 * and do not change when nodes are added.
 * Source: J. G. van der Corput, "Verteilungsfunktionen", 1935.
 */
export function vanDerCorput(nodeIndex: number): number {
  let share = 0;
  let weight = 0.5;
  for (let rest = nodeIndex; rest > 0; rest = Math.floor(rest / 2)) {
    share += weight * (rest % 2);
    weight /= 2;
  }
  return share;
}

/**
 * Returns a rotated view of a trace, without copying. A run longer than the trace continues without samples. If a value holds where the
 * trace is cut, it is the first sample too.
 */
export function traceSeries(trace: Trace, { lengthUs, shiftUs, startUs = 0, durationUs }: Rotation): SensorSeries {
  const { timesUs: traceUs, values: traceValues, labels: traceLabels } = trace;
  const total = traceUs.length;
  const cut = firstNotBefore(traceUs, lengthUs - shiftUs);
  const held = trace.holdsValues && shiftUs > 0 && cut > 0 && traceUs[cut] !== lengthUs - shiftUs ? 1 : 0;
  const first = cut - held;
  const delayUs = startUs + shiftUs;
  const { messages, log } = trace;
  const { subjects, allClears } = messages ?? {};
  const timeUs = (ordinal: number): number => {
    const index = first + ordinal;
    return index < total ? Math.max(startUs, traceUs[index] + delayUs - lengthUs) : traceUs[index - total] + delayUs;
  };
  const notBefore = (instantUs: number): number => {
    if (instantUs <= startUs) return 0;
    const wrapped = firstNotBefore(traceUs, instantUs - delayUs + lengthUs) - first;
    return wrapped < total - first
      ? Math.max(0, wrapped)
      : wrapped + Math.min(cut, firstNotBefore(traceUs, instantUs - delayUs));
  };
  const count = notBefore(durationUs);
  const precedingValue = first < total ? traceValues[cut - 1] : undefined;
  // Texts have no size, and so no jump.
  const seams = (messages?.texts === undefined && total > 0 ? [0, ...(trace.joins ?? [])] : [])
    .map((index) => ({ index, ordinal: index > first ? index - first : index - first + total }))
    .filter(({ ordinal }) => ordinal > 0 && ordinal < count)
    .sort((a, b) => a.ordinal - b.ordinal)
    .map(
      ({ index, ordinal }): Seam => ({
        atUs: timeUs(ordinal),
        before: traceValues.at(index - 1)!,
        after: traceValues[index],
        isWrap: index === 0,
      }),
    );
  return {
    count,
    timeUs,
    countBefore: (instantUs) => Math.min(count, notBefore(instantUs)),
    read(from, to, values, labels) {
      const seam = Math.min(Math.max(from, total - first), to);
      copy(first + from, first + seam, 0);
      copy(first + seam - total, first + to - total, seam - from);

      function copy(start: number, end: number, at: number): void {
        if (start >= end) return;
        values.set(traceValues.subarray(start, end), at);
        labels.set(traceLabels.subarray(start, end), at);
      }
    },
    windows: trace.windows && clipWindows(rotateWindows(trace.windows, lengthUs, shiftUs, startUs), durationUs),
    ...(seams.length > 0 && { seams }),
    ...(trace.holdsValues && { hasRandomGaps: true }),
    ...(messages?.texts && { texts: messages.texts }),
    ...(messages?.quantities && { quantities: messages.quantities }),
    ...(log && { log: { ...log, precedingValue, ordinalOf: (ordinal) => log.ordinalOf((first + ordinal) % total) } }),
    ...(messages &&
      subjects && {
        subjects: {
          at: (ordinal) => subjects[(first + ordinal) % total],
          ...(allClears && { isAllClear: (ordinal: number) => allClears[(first + ordinal) % total] === 1 }),
          ...messages.meanings,
        },
      }),
  };
}

/** A window that wraps around the end is split in two. */
function rotateWindows(
  windows: readonly TimeWindow[],
  lengthUs: number,
  shiftUs: number,
  startUs: number,
): TimeWindow[] {
  const rotated: TimeWindow[] = [];
  for (const [start, end] of clipWindows(windows, lengthUs)) {
    const from = (start + shiftUs) % lengthUs;
    const to = from + end - start;
    rotated.push([from, Math.min(to, lengthUs)]);
    if (to > lengthUs) rotated.push([0, to - lengthUs]);
  }
  return mergeWindows(rotated).map(([from, to]) => [startUs + from, startUs + to]);
}
