/** Sensor that replays a CSV file. Ground truth comes from labelled windows or a state-change rule. */

import { defineModel, describe, quantity, real } from "../../../../../../models/base/parameters.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import type { TimeWindow } from "../../../../../../models/base/time-window.ts";
import { baseName } from "../../../../../../models/data/table/name-text.ts";
import { unitInName } from "../../../../../../models/data/table/number.ts";
import { mergeWindows } from "../../../../../../models/sensor/alarm-windows.ts";
import { BETWEEN_ROWS_ANSWERS, type BetweenRowsAnswer } from "../../../../../../models/sensor/between-rows.ts";
import { FAR_READING_ANSWERS, type FarReadingAnswer } from "../../../../../../models/sensor/far-readings.ts";
import { ABSENT_PERIODS, type Sensor, type SensorContext } from "../../../../../../models/sensor/sensor.ts";
import type { Recording, Recordings } from "../../recording/recording.ts";
import { readWindows } from "../../recording/windows-file.ts";
import { formatParameters } from "../../table/format.ts";
import { readCsvLog, type SummarisedLog, tallyRows } from "./csv-log.ts";
import { headingUnitWarnings } from "./csv-warnings.ts";
import { joinClocks, onClockOf } from "./further-column.ts";
import { findGaps } from "./gaps.ts";
import { partsParameter } from "./log-excerpts.ts";
import { logSensor } from "./log-sensor.ts";

// Derives ground truth for unlabelled series by detecting changes of state.

/** Times are in log time. */
export interface ChangeRule {
  /** Threshold for a new state, in sensor units. */
  readonly change: number;
  /** Time for which the threshold must stay exceeded. */
  readonly holdUs: number;
  /** A longer gap between samples counts as sensor absence. `Infinity` if values hold between the samples. */
  readonly absentAfterUs: number;
}

/**
 * Detects the state changes of a series.
 * The state h starts as the first sample. A departure begins at a sample x with |x − h| > change and continues while samples exceed the
 * threshold on the same side. A sample beyond the opposite threshold starts a new departure; any other ends it. The first sample at least
 * `hold` after the start confirms the change and becomes the new h. A gap restarts the departure. With `hold` 0, every departing sample is
 * a change. Where values hold, the end of `hold` confirms a change without a sample.
 * A change's window spans the first to the confirming sample, inclusive; staying in the new state is not an alarm.
 * @returns windows [start, end) in time order, each ending 1 µs after the confirming sample
 */
export function detectStateChanges(timesUs: Float64Array, values: Float64Array, rule: ChangeRule): TimeWindow[] {
  const { change, holdUs, absentAfterUs } = rule;
  const windows: TimeWindow[] = [];
  let held = values[0] ?? 0;
  let side = 0;
  let beganUs = 0;
  for (let k = 0; k < values.length; k++) {
    const timeUs = timesUs[k];
    const delta = values[k] - held;
    const newSide = Math.abs(delta) > change ? Math.sign(delta) : 0;
    const wasAbsent = k > 0 && timeUs - timesUs[k - 1] > absentAfterUs;
    if (newSide !== side || wasAbsent) beganUs = timeUs;
    side = newSide;
    if (side !== 0 && timeUs - beganUs >= holdUs) {
      windows.push([beganUs, timeUs + 1]);
      held = values[k];
      side = 0;
    } else if (side !== 0 && absentAfterUs === Infinity && (timesUs[k + 1] ?? Infinity) > beganUs + holdUs) {
      windows.push([beganUs, beganUs + holdUs + 1]);
      held = values[k];
      side = 0;
    }
  }
  return windows;
}

const NAB = "column names of the Numenta Anomaly Benchmark (A. Lavin, S. Ahmad, IEEE ICMLA 2015)";

export const csvParameters = describe({
  file: {
    type: "file",
    doc: "Table of readings as text, such as CSV. Its format is detected unless format is given.",
  },
  timestamp: {
    type: "text",
    default: "timestamp",
    doc: 'Timestamp column; "Date + Time" where two columns hold it.',
    source: NAB,
  },
  value: {
    type: "text",
    default: "value",
    doc: 'Value column; "Loft + Cellar" for one column per node, whose heading names the node.',
    source: NAB,
  },
  node: {
    type: "text",
    optional: true,
    doc: "Column that identifies the node. Without it every node has the whole file, each with a different cyclic offset.",
  },
  format: {
    type: "group",
    optional: true,
    members: formatParameters,
    doc: "Table format; resonance init detects it and writes it here.",
  },
  farReadings: {
    type: "choice",
    options: Object.keys(FAR_READING_ANSWERS) as FarReadingAnswer[],
    optional: true,
    doc: "What the readings are that lie far from the rest of the log: faults, which count as missing, or real events. It is asked for if there are any.",
  },
  betweenRows: {
    type: "choice",
    options: Object.keys(BETWEEN_ROWS_ANSWERS) as BetweenRowsAnswer[],
    optional: true,
    doc: "held: each value holds until the next row, as in a log of changes; missing: a pause of over three periods is a gap in the readings. It is asked for if the log has no period, and is otherwise missing.",
  },
  windows: {
    type: "file",
    optional: true,
    doc: "Ground-truth alarm windows: lines with a start and an end; or JSON, a list of [start, end] or an object from the CSV file's name to such a list. Ends included.",
  },
  truth: {
    type: "group",
    optional: true,
    doc: "Ground-truth rule for a series without windows: an event is a deviation from the held state that keeps its sign for the hold time.",
    members: {
      change: quantity("sensor", { minimum: 0, doc: "Threshold on the deviation from the last held value." }),
      hold: quantity("time", {
        minimum: 0,
        doc: "Hold time, in log time, after which a deviation counts as a state change.",
      }),
    },
  },
  speedup: real({
    exclusiveMinimum: 0,
    default: 1,
    doc: "Divides the file's time: 60 turns an hour of readings into a minute of the run.",
    source: "own definition: time as recorded",
  }),
  parts: partsParameter,
});

/** It keeps what a summary of its log needs, so that no command parses the log again. */
export type CsvSensor = Sensor & {
  readonly log: SummarisedLog;
  /** Its column at the times of its own rows. */
  readonly column: SummarisedLog;
};

/** The catalogue entry `csv`. See {@link logSensor}. */
export const csv = defineModel({
  summary: "Replays recorded readings from a CSV file",
  source: "own definition; time order, gaps and truth as documented with its settings",
  parameters: csvParameters,
  build(settings, context: SensorContext): CsvSensor {
    const { file, timestamp, value, node, speedup, parts, format, farReadings, windows, truth } = settings;
    const holdsValues = settings.betweenRows === "held";
    const fileName = baseName(file);
    const pieces = context.long?.(file) ?? [context.text(file)];
    const own = readCsvLog(pieces, fileName, { timestamp, value, node }, format, farReadings);
    const { far } = own;
    const first = (context.first as CsvSensor | undefined)?.log;
    const rows = first ? { ...own.rows, nodeNames: first.rows.nodeNames } : own.rows;
    const recordings = first ? onClockOf(first, own, value) : own.recordings;
    const { originUs, periodUs } = recordings;
    const readListed = (path: string) => {
      const notes: string[] = [];
      const dated = readWindows(context.text(path), baseName(path), fileName, format, notes);
      const inLogTime = dated.map(([start, end]): TimeWindow => [start - originUs, end - originUs + 1]);
      return { fileName: baseName(path), windows: mergeWindows(inLogTime), notes };
    };
    const listed = windows === undefined ? undefined : readListed(windows);
    if (listed !== undefined && truth !== undefined) {
      throw new SettingError({
        path: "truth",
        found: "both a state-change rule and a windows file",
        expected: "one ground truth: windows or truth, not both",
      });
    }
    const absentAfterUs = holdsValues ? Infinity : ABSENT_PERIODS * periodUs;
    const rule = truth && { change: truth.change, holdUs: truth.hold, absentAfterUs };
    const eventLimits = far && farReadings === "events" ? [far.limits] : undefined;
    const annotate = ({ timesUs, values }: Recording) => ({
      windows: rule === undefined ? listed?.windows : detectStateChanges(timesUs, values, rule),
    });
    const replay = (replayed: Recordings) =>
      logSensor({
        fileName,
        rows,
        recordings: replayed,
        annotate,
        speedup,
        parts,
        holdsValues,
        listed,
        eventLimits,
        noun: "reading",
      });
    const column = { rows: tallyRows(own.rows), recordings: own.recordings };
    const sensor: CsvSensor = {
      ...replay(recordings),
      // The first column's warnings describe the log's times.
      ...(first && { diagnostics: [] }),
      ...(far && farReadings !== "faults" && { farReadingsQuestion: far.question }),
      log: { rows: tallyRows(rows), recordings },
      column,
      statesUnit: value.split(" + ").some(unitInName),
      unitWarnings: (sensorUnit) => headingUnitWarnings(value, sensorUnit),
    };
    const onRowsOf = (columns: readonly Sensor[]): Sensor => {
      const clock = joinClocks(columns.map((other) => (other as CsvSensor).column));
      // Without an answer, a column that keeps no period is written on change.
      const hasGaps = settings.betweenRows
        ? !holdsValues
        : !findGaps(column.recordings, column.recordings.periodUs).lacksPeriod;
      return { ...sensor, ...replay(onClockOf(clock, column, value, hasGaps)), diagnostics: sensor.diagnostics };
    };
    return { ...sensor, onRowsOf };
  },
});
