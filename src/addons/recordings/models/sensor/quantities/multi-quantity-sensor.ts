/** Sensor of several quantities at once, such as temperature, humidity and vibration bands. */

import { maxStepsPerQuantity, PackedQuantities } from "../../../../../../models/base/packed-quantities.ts";
import { defineModel, describe, type Values } from "../../../../../../models/base/parameters.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import { baseName } from "../../../../../../models/data/table/name-text.ts";
import { numberReader } from "../../../../../../models/data/table/number.ts";
import { type FarLimits, isFar } from "../../../../../../models/sensor/far-readings.ts";
import type { Sensor, SensorContext } from "../../../../../../models/sensor/sensor.ts";
import { EventColumn, eventWindows } from "../../recording/event-column.ts";
import { findFarRows } from "../../recording/far-rows.ts";
import { type Recording, toRecordings } from "../../recording/recording.ts";
import { type CellReader, FAULTY, readRows } from "../../recording/rows.ts";
import { defaultFormat } from "../../table/default-format.ts";
import { GrowingArray } from "../../table/growing-array.ts";
import { csvParameters } from "../csv/csv-sensor.ts";
import { logSensor } from "../csv/log-sensor.ts";
import { ReadingRange } from "./quantisation-steps.ts";
import { createSyntheticReadingSensor, syntheticReadingParameters } from "./synthetic-readings.ts";

/** With this many quantities packed into one number, each has 90 steps, about 1 % of its range. */
const MAX_QUANTITIES = 8;

const parameters = describe({
  quantities: {
    type: "list",
    minimumLength: 2,
    maximumLength: MAX_QUANTITIES,
    doc: "What is measured: [{ name: temperature, unit: °C, range: [20, 100] }, …].",
    of: {
      type: "group",
      doc: "A quantity.",
      members: {
        name: { type: "text", doc: "Quantity name, which is also its column in a log." },
        unit: { type: "text", optional: true, doc: "Unit, for display." },
        range: {
          type: "interval",
          of: { type: "number", doc: "A value." },
          strict: true,
          doc: "Operating range; changes are measured as fractions of it.",
        },
      },
    },
  },
  file: { type: "file", optional: true, doc: "Table of readings with a column for each quantity, such as CSV." },
  timestamp: csvParameters.timestamp,
  event: {
    type: "text",
    optional: true,
    doc: "Column of event labels. Consecutive rows with the same label are one event; empty, 0, no, none, normal, ok, notice, info and debug mean no event.",
  },
  node: csvParameters.node,
  format: csvParameters.format,
  farReadings: csvParameters.farReadings,
  betweenRows: csvParameters.betweenRows,
  speedup: csvParameters.speedup,
  parts: csvParameters.parts,
  machine: {
    type: "group",
    optional: true,
    doc: "Synthetic machines instead of a log: each quantity is noise in the middle of its range, until a fault shifts one or all.",
    members: syntheticReadingParameters,
  },
});

type LogSettings = Omit<Values<typeof parameters>, "file" | "machine">;

/** The catalogue entry `quantities`: takes either a log file or a synthetic machine. */
export const quantities = defineModel({
  summary: "Several quantities at once: from a log, or from synthetic machines",
  source: "own definition; what counts as an event as documented with its settings",
  parameters,
  build({ file, machine, ...settings }, context: SensorContext): Sensor {
    if (file !== undefined && machine === undefined) return createLogSensor(file, settings, context);
    if (machine !== undefined && file === undefined) return createSyntheticReadingSensor(settings.quantities, machine);
    throw new SettingError({
      path: file === undefined ? "file" : "machine",
      found: file === undefined ? "neither a log nor a machine" : "a machine beside a log",
      expected: "one of these: file, or machine: { every: 1 min, fault: { every: 1 d, lasts: 10 min } }",
    });
  },
});

/** @param faultLimits by quantity; a row with a faulty reading counts as missing */
function readLog(
  file: string,
  settings: LogSettings,
  context: SensorContext,
  faultLimits: readonly (FarLimits | undefined)[] = [],
) {
  const { timestamp, event, node } = settings;
  const fileName = baseName(file);
  const pieces = context.long?.(file) ?? [context.text(file)];
  const [first, ...others] = settings.quantities.map(({ name }) => name);
  const columns = { timestamp, value: first, valueSetting: "quantities", quantities: others, node, event } as const;
  const format = settings.format ?? defaultFormat(pieces, fileName, columns);
  const parseNumber = numberReader({ ...format, isGrouped: format.grouped });
  const events = new EventColumn();
  const extents = settings.quantities.map(() => new ReadingRange());
  const collected = new GrowingArray((length) => new Float64Array(length));
  // A row's value is its index until all ranges are known; NaN if any quantity is missing.
  const readRow: CellReader = (cell, label, line, otherCells) => {
    const row = [cell, ...otherCells].map(parseNumber);
    if (row.some(Number.isNaN)) return Number.NaN;
    if (faultLimits.some((limits, i) => limits !== undefined && isFar(row[i], limits))) return FAULTY;
    row.forEach((reading, i) => {
      extents[i].add(reading);
      collected.push(reading);
    });
    events.addCell(label, line);
    return collected.length / row.length - 1;
  };
  const rows = readRows(pieces, fileName, columns, format, readRow);
  return { rows, unpacked: toRecordings(rows, fileName, format), readings: collected.values(), extents, events };
}

/** See {@link logSensor}. */
function createLogSensor(file: string, settings: LogSettings, context: SensorContext): Sensor {
  const { event, speedup, parts } = settings;
  const holdsValues = settings.betweenRows === "held";
  const fileName = baseName(file);
  const count = settings.quantities.length;
  const whole = readLog(file, settings, context);
  const far = settings.quantities.map(({ name }, i) => {
    const read = (row: number) => whole.readings[row * count + i];
    const nodes = whole.unpacked.nodes.map(({ values, lines }) => ({ values: values.map(read), lines }));
    return findFarRows(nodes, `${name} in ${fileName}`);
  });
  const question = far.flatMap((rows) => rows?.question ?? []).join(" ");
  const hasFaults = question !== "" && settings.farReadings === "faults";
  const farLimits = far.map((rows) => rows?.limits);
  const eventLimits = settings.farReadings === "events" ? farLimits : undefined;
  const { rows, unpacked, readings, extents, events } = hasFaults ? readLog(file, settings, context, farLimits) : whole;
  const maxSteps = maxStepsPerQuantity(extents.length);
  const quantities = new PackedQuantities(
    settings.quantities.map(({ name, unit = "", range }, i) => ({ name, unit, range, ...extents[i].steps(maxSteps) })),
  );
  const packRow = (row: number) => quantities.numberOf(readings.subarray(row * count, (row + 1) * count));
  const packedNodes = unpacked.nodes.map((recording) => ({ ...recording, values: recording.values.map(packRow) }));
  const recordings = { ...unpacked, nodes: packedNodes };
  const meanings = { nameOf: events.nameOf, isAbout: () => true };
  const annotate = (recording: Recording) => {
    const subjects = event === undefined ? undefined : events.subjectsOf(recording);
    const windows = subjects && eventWindows(recording, subjects, recordings.periodUs, holdsValues);
    return { windows, messages: { quantities, subjects, meanings } };
  };
  return {
    ...logSensor({ fileName, rows, recordings, annotate, speedup, parts, holdsValues, eventLimits, noun: "message" }),
    quantities,
    ...(question !== "" && !hasFaults && { farReadingsQuestion: question }),
  };
}
