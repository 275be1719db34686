/** Summarises the log of a `csv` sensor, in the file's own time base, for `validate` and `run`. */

import { baseName } from "../../../../models/data/table/name-text.ts";
import type { Importers } from "../../addon.ts";
import { type CsvSensor, defaultFormat, hasKind } from "../../recordings/models/api.ts";
import { formatLogSummary, summarizeLog } from "./log-summary.ts";

/** Summarises the readings as a run parses them; `undefined` unless the sensor is a CSV file. */
export function summariseCsvSensor(...[sensor, unit, text, build]: Parameters<Importers["summariseLog"]>) {
  if (!hasKind(sensor, "csv")) return undefined;
  const fileName = baseName(sensor.file);
  const { timestamp, value, node, betweenRows } = sensor;
  const columns = { timestamp, value, node };
  const chunks = text.long?.(sensor.file) ?? [text(sensor.file)];
  const format = sensor.format ?? defaultFormat(chunks, fileName, columns);
  const { rows, recordings } = (build() as CsvSensor).log;
  const nothingElse = { otherValues: [], notes: [] };
  const summary = summarizeLog({
    fileName,
    columns,
    format,
    rows,
    recordings,
    unit,
    ...(betweenRows && { betweenRows }),
    ...nothingElse,
  });
  return { data: { ...summary, minimum: summary.min, maximum: summary.max }, line: formatLogSummary(summary) };
}
