/** Sensor that replays a log: assigns each node its trace and start offset. */

import { SettingError } from "../../../../../../models/base/setting-error.ts";
import { didYouMean, quoted, quotedList } from "../../../../../../models/data/table/name-text.ts";
import { lazily } from "../../../../../../models/sensor/alarm-windows.ts";
import { summariseRecordings } from "../../../../../../models/sensor/reading-summary.ts";
import type { LogMapping, Sensor, SensorSeries } from "../../../../../../models/sensor/sensor.ts";
import type { Recording, Recordings } from "../../recording/recording.ts";
import { alarmRowDiagnostics } from "./alarm-rows.ts";
import { type TraceWarningInput, traceWarnings } from "./csv-warnings.ts";
import { findGaps, wordBetweenRowsQuestion } from "./gaps.ts";
import {
  checkParts,
  createRowMapper,
  excerptAnnotations,
  excerptRecording,
  findJoins,
  type LogExcerpts,
  totalExcerptUs,
} from "./log-excerpts.ts";
import { createTrace, type RecordingAnnotations, type Trace, traceSeries, vanDerCorput } from "./trace.ts";

/** A parsed log with its replay settings. */
export interface ReplayLog
  extends Pick<TraceWarningInput, "fileName" | "rows" | "recordings" | "holdsValues" | "listed" | "noun"> {
  /** Returns a recording's ground truth. */
  readonly annotate: (recording: Recording, node: number) => RecordingAnnotations;
  readonly speedup: number;
  /** `undefined` replays the whole log. */
  readonly parts: LogExcerpts | undefined;
  readonly eventLimits?: LogMapping["eventLimits"];
}

/**
 * Creates a sensor that replays a log. Each node replays it from its boot, delayed by its sampling phase. The
 * duration is the file's plus one period, or the sum of the parts. Nodes without their own rows share the file: for node n, samples and
 * ground truth are rotated by {@link vanDerCorput}(n) of its length.
 * @throws SettingError if the speedup or the parts do not fit the log
 */
export function logSensor(log: ReplayLog): Sensor {
  const { fileName, rows, recordings, annotate, speedup, parts, holdsValues, listed, noun } = log;
  const periodUs = scaledPeriod(recordings, speedup);
  const cut = parts && { parts, holdsValues };
  if (cut !== undefined) checkParts(cut, recordings, fileName);
  const replayed = recordings.nodes.map((recording) => (cut ? excerptRecording(recording, cut) : recording));
  const gaps = findGaps({ nodes: replayed }, recordings.periodUs);
  const annotated = recordings.nodes.map(annotate);
  const traces = recordings.nodes.map((recording, n): Trace => {
    const annotations = annotated[n];
    const { windows, messages } = cut ? excerptAnnotations(recording, annotations, cut) : annotations;
    return {
      ...createTrace(replayed[n], speedup, windows),
      messages,
      holdsValues,
      joins: cut && findJoins(recording.timesUs, cut),
      log: {
        ...createLogMapping(log, recording, annotations, n),
        ...((holdsValues || gaps.lacksPeriod) && { lacksPeriod: true }),
      },
    };
  });
  const lastUs = traces.reduce((latest, { timesUs }) => Math.max(latest, timesUs.at(-1) ?? 0), 0);
  const lengthUs =
    parts === undefined ? lastUs + periodUs : Math.max(lastUs + 1, Math.ceil(totalExcerptUs(parts) / speedup));
  const semantics = annotated.flatMap(({ messages }) => messages ?? []);
  const isOfTexts = semantics.some(({ texts }) => texts !== undefined);
  const betweenRowsQuestion = isOfTexts ? undefined : wordBetweenRowsQuestion({ fileName, rows, recordings, gaps });
  // A sweep asks for each cell. Parts of a log get the settings of the whole one.
  const summaries = recordings.nodes.map(({ values }) => lazily(() => summariseRecordings([values])));
  const wholeSummary = lazily(() => summariseRecordings(recordings.nodes.map(({ values }) => values)));
  return {
    durationUs: lengthUs,
    hasRecordedTimes: true,
    ...(holdsValues && { holdsValues }),
    ...(betweenRowsQuestion && { betweenRowsQuestion }),
    nodeNames: rows.nodeNames,
    periodUs,
    ...(noun === "reading" && {
      earlyRange: earlyRange(traces),
      summarise: (node = "") => summaries[rows.nodeNames?.indexOf(node) ?? -1]?.() ?? wholeSummary(),
    }),
    diagnostics: [
      ...traceWarnings({ fileName, rows, recordings, gaps, holdsValues, listed, traces, noun }),
      ...alarmRowDiagnostics(fileName, rows, semantics),
    ],
    assumptions: (sensingNodes) =>
      rows.nodeNames === undefined && sensingNodes > 1 ? [sharedLogAssumption(sensingNodes)] : [],
    series(nodeName, nodeIndex, _key, phaseUs, durationUs, site): SensorSeries {
      const trace = traces[rows.nodeNames?.indexOf(nodeName) ?? 0];
      if (trace === undefined) throw unknownNodeError(nodeName, rows.nodeNames!, fileName);
      const offsetUs = rows.nodeNames === undefined ? Math.floor(lengthUs * vanDerCorput(nodeIndex)) : 0;
      // The log's last rows must not wrap to the time before the boot, where they would be lost.
      const startUs = site?.bootUs ?? 0;
      const shiftUs = (phaseUs - startUs + lengthUs - offsetUs) % lengthUs;
      return traceSeries(trace, { lengthUs, shiftUs, startUs, durationUs });
    },
  };
}

function createLogMapping(
  { rows, recordings, speedup, parts, holdsValues, eventLimits }: ReplayLog,
  recording: Recording,
  annotations: RecordingAnnotations,
  node: number,
): LogMapping {
  const { originUs, periodUs } = recordings;
  // Destructured so that the closure does not retain the line numbers.
  const { timesUs, values, isInGap } = recording;
  return {
    source: rows.nodeNames?.[node] ?? "",
    originUs,
    periodUs,
    speedup,
    ...(eventLimits && { eventLimits }),
    ...(isInGap && { isInGap }),
    whole: lazily(() => {
      const lengthUs = timesUs.at(-1)! + periodUs;
      const trace = { ...createTrace({ timesUs, values }, 1, annotations.windows), messages: annotations.messages };
      return traceSeries({ ...trace, holdsValues }, { lengthUs, shiftUs: 0, durationUs: lengthUs });
    }),
    ordinalOf: parts === undefined ? (row) => row : createRowMapper(timesUs, { parts, holdsValues }),
  };
}

/** The period in simulation time. Throws unless integer microseconds can represent both the period and the file's length. */
function scaledPeriod({ nodes, periodUs }: Recordings, speedup: number): number {
  const longestUs = nodes.reduce((longest, { timesUs }) => Math.max(longest, timesUs.at(-1)!), 0) + periodUs;
  const minSpeedup = longestUs / Number.MAX_SAFE_INTEGER;
  if (periodUs / speedup >= 1 && speedup >= minSpeedup) return Math.floor(periodUs / speedup);
  throw new SettingError({
    path: "speedup",
    found: `${speedup}, with ${periodUs / 1e6} s between samples and ${longestUs / 1e6} s in total`,
    expected: `from ${minSpeedup} to ${periodUs}, so that sample times stay distinct in whole microseconds, up to 285 years`,
  });
}

/** Minimum and maximum over the first tenth of each node's samples. */
function earlyRange(traces: readonly Trace[]): readonly [number, number] {
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  for (const { values } of traces) {
    for (const value of values.subarray(0, Math.max(1, Math.floor(values.length / 10)))) {
      low = Math.min(low, value);
      high = Math.max(high, value);
    }
  }
  return [low, high];
}

function sharedLogAssumption(sensingNodes: number): string {
  return `${sensingNodes} nodes read the same log at different offsets: the first unshifted, the others wrapping from its end to its start; a window cut by the wrap is split in two.`;
}

function unknownNodeError(nodeName: string, nodeNames: readonly string[], fileName: string): SettingError {
  return new SettingError({
    path: "node",
    found: `no rows for node ${quoted(nodeName)} in ${fileName}, which has nodes ${quotedList(nodeNames)}`,
    expected: "the name of one of the file's nodes",
    hint: didYouMean(nodeName, nodeNames, "Use the file's node names in the scenario."),
  });
}
