/** Summarises a scenario's sensor log (readings, texts or several quantities) for `validate` and `run`. */
import { streamKey } from "../../../models/base/random.ts";
import { formatSampleValue } from "../../../models/base/symbolic-samples.ts";
import { toRecordings } from "../../../models/data/recording/recording.ts";
import { readRows } from "../../../models/data/recording/rows.ts";
import { baseName } from "../../../models/data/recording/windows-file.ts";
import { defaultFormat } from "../../../models/data/table/default-format.ts";
import type { FileTexts } from "../../run/setup/file-texts.ts";
import { buildSensor } from "../../run/setup/sensor.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { type LogSummary, summarizeLog } from "./log-summary.ts";
import type { MessageLogSummary } from "./text-log-summary.ts";

/** Summary of a CSV file of readings, in the file's own time base. */
export interface CsvSummary extends LogSummary {
  /** The same as `min` and `max`. */
  readonly minimum: number;
  readonly maximum: number;
}

/** Summarises the readings as a run parses them; `undefined` unless the sensor is a CSV file. */
export function summariseCsvSensor({ settings, sensorUnit }: Scenario, text: FileTexts): CsvSummary | undefined {
  const { sensor } = settings;
  if (sensor.kind !== "csv") return undefined;
  const fileName = baseName(sensor.file);
  const { timestamp, value, node } = sensor;
  const columns = { timestamp, value, node };
  const chunks = text.long?.(sensor.file) ?? [text(sensor.file)];
  const format = sensor.format ?? defaultFormat(chunks, fileName, columns);
  const rows = readRows(chunks, fileName, columns, format);
  const recordings = toRecordings(rows, fileName, format);
  const nothingElse = { otherValues: [], alikeValues: [], notes: [] };
  const summary = summarizeLog({ fileName, columns, format, rows, recordings, unit: sensorUnit, ...nothingElse });
  return { ...summary, minimum: summary.min, maximum: summary.max };
}

/** Summarises a log of texts or quantities; `undefined` if the sensor reads none. */
export function summariseMessageSensor(scenario: Scenario, text: FileTexts): MessageLogSummary | undefined {
  const { sensor } = scenario.settings;
  if (!["text", "quantities"].includes(sensor.kind) || !("file" in sensor) || sensor.file === undefined)
    return undefined;
  const { nodeNames = [""], durationUs = 0, ...built } = buildSensor(sensor, text);
  const series = nodeNames.map((name) => built.series(name, 0, streamKey("", "sensor"), 0, durationUs));
  const value = new Float64Array(1);
  series[0]!.read(0, 1, value, new Uint8Array(1));
  const eventCounts = series.map(({ count, subjects }) =>
    subjects === undefined ? undefined : Array.from({ length: count }, (_, k) => subjects.at(k)).filter(Boolean).length,
  );
  return {
    file: baseName(sensor.file),
    rows: series.reduce((sum, { count }) => sum + count, 0),
    nodes: nodeNames.length,
    texts: built.texts?.texts.length ?? null,
    aboutEvents: eventCounts[0] === undefined ? null : eventCounts.reduce<number>((sum, one) => sum + one!, 0),
    first: formatSampleValue(built, value[0]!),
  };
}
