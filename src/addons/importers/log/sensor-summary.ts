/** Summarises the log of a `csv` sensor, in the file's own time base, for `validate` and `run`. */

import { baseName } from "../../../../models/data/table/name-text.ts";
import type { Importers } from "../../addon.ts";
import { defaultFormat, hasKind, readCsvLog } from "../../recordings/models/api.ts";
import { formatLogSummary, summarizeLog } from "./log-summary.ts";

/** Summarises the readings as a run parses them; `undefined` unless the sensor is a CSV file. */
export function summariseCsvSensor(...[sensor, unit, text]: Parameters<Importers["summariseLog"]>) {
  if (!hasKind(sensor, "csv")) return undefined;
  const fileName = baseName(sensor.file);
  const { timestamp, value, node } = sensor;
  const columns = { timestamp, value, node };
  const chunks = text.long?.(sensor.file) ?? [text(sensor.file)];
  const format = sensor.format ?? defaultFormat(chunks, fileName, columns);
  const { rows, recordings } = readCsvLog(chunks, fileName, columns, format, sensor.farReadings);
  const nothingElse = { otherValues: [], notes: [] };
  const summary = summarizeLog({ fileName, columns, format, rows, recordings, unit, ...nothingElse });
  return { data: { ...summary, minimum: summary.min, maximum: summary.max }, line: formatLogSummary(summary) };
}
