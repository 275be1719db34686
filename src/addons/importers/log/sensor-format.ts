/** Detects the format of the log that a scenario's sensor names. */

import { BoundedCache } from "../../../../models/base/bounded-cache.ts";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { LogError } from "../../../input/log/log-error.ts";
import type { Importers, SensorSettings } from "../../addon.ts";
import {
  type CsvSettings,
  handOverLog,
  hasKind,
  readRows,
  type TableFormat,
  toRecordings,
} from "../../recordings/models/api.ts";
import { detectLog, detectTextLog } from "./detect-log.ts";
import { detectSignal } from "./detect-signal.ts";
import { findLogTable, layoutFormat } from "./log-table.ts";
import { OpenQuestionsError } from "./open-questions.ts";
import type { DetectedTextLog } from "./read-messages.ts";
import type { DetectedLog } from "./read-readings.ts";

/** The sensor settings that detection fills in. */
type DetectedSettings = { readonly format: TableFormat | undefined; readonly timestamp?: string };

/** The settings of the sensor `text` that locate its messages. */
type TextSettings = Pick<CsvSettings, "file" | "timestamp" | "node" | "format"> & {
  readonly kind: "text";
  readonly text: string;
};

function readsTextLog(sensor: { readonly kind: string }): sensor is TextSettings {
  return sensor.kind === "text" && "file" in sensor && sensor.file !== undefined;
}

/** Cache by file and settings: a sweep opens the same log thousands of times. */
const found = new BoundedCache<DetectedSettings>(64);

/**
 * Returns `sensor.format`, and a signal's time column, if they are needed and missing.
 * @param isStored a stored log of messages without a format was read with the default one, which stays
 * @throws SettingError if the log is unreadable or its format ambiguous
 */
export function detectSensorFormat(
  sensor: SensorSettings,
  open: Parameters<Importers["detectFormat"]>[1],
  isStored = false,
) {
  if (!(hasKind(sensor, "csv") || hasKind(sensor, "windows") || readsTextLog(sensor)) || sensor.format !== undefined)
    return undefined;
  const file = [sensor.file].flat()[0];
  const { log, sha256 } = open(file);
  const key = JSON.stringify([
    sha256,
    isStored,
    sensor.kind === "csv" ? [sensor.timestamp, sensor.value, sensor.node] : sensor,
  ]);
  const { format, ...columns } = found.get(key, () => {
    if (sensor.kind === "csv") return detectFormat(sensor, log);
    return sensor.kind === "text" ? detectTextFormat(sensor, log, isStored) : detectSignal(log, baseName(file), sensor);
  });
  return format && { ...columns, format };
}

/** A log error may suggest flags, which belong to `init` and not to scenarios. */
function toSettingError(error: LogError): SettingError {
  const { path, sentences } = error;
  const questions = error instanceof OpenQuestionsError ? error.questions : [];
  const unit = questions.find(({ flag }) => flag === "timestamp");
  if (unit) {
    const lines = unit.choices.map(({ name, about }) => `timestamp: ${JSON.stringify(name)} # ${about}`);
    const hint = ["Write one of these lines under sensor:", ...lines].join("\n  ");
    return new SettingError({ path, found: "times without a unit", expected: "their unit", cause: unit.text, hint });
  }
  const decimal = questions.find(({ flag }) => flag === "decimal");
  if (decimal) {
    const hint =
      "If so, save it with semicolons between its columns. If not, resonance init with --decimal point writes sensor.format.";
    return new SettingError({
      path: "file",
      found: "ambiguous commas",
      expected: "a format",
      cause: decimal.text,
      hint,
    });
  }
  const [cause, remedy] = sentences;
  const flagNote = path === "file" ? "" : " Flags belong to resonance init, which writes sensor.format.";
  return new SettingError({
    path: path === "timestamp" || path === "value" || path === "node" ? path : "file",
    found: "a log that cannot be read as is",
    expected: "an unambiguous table of times and readings",
    hint: `${cause} ${remedy}${flagNote}`,
  });
}

const UNDETECTED: DetectedSettings = { format: undefined };

/** The settings of a detected log. Its time column loses a unit that the scenario gave it, since the format then has that. */
const toSettings = ({ format, columns }: DetectedLog | DetectedTextLog): DetectedSettings => ({
  format,
  timestamp: columns.timestamp,
});

/** Whether the default format would read the log only by a guess: of the unit of its times, or of what its commas mean. */
function forbidsDefault(error: SettingError): error is OpenQuestionsError {
  return (
    error instanceof OpenQuestionsError &&
    error.questions.some(({ flag }) => flag === "timestamp" || flag === "decimal")
  );
}

/** Gives no format if it is unknown but every cell can be parsed on its own. */
function detectFormat({ file, timestamp, value, node }: CsvSettings, log: LogText): DetectedSettings {
  try {
    const detected = detectLog(log, baseName(file), { timestamp, value, node: node ?? null, metric: null });
    handOverLog(detected.format, detected);
    return toSettings(detected);
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    if (forbidsDefault(error)) throw toSettingError(error);
    try {
      readRows(log.pieces(), baseName(file), { timestamp, value, node });
      return UNDETECTED;
    } catch {
      throw error instanceof LogError ? toSettingError(error) : error;
    }
  }
}

/** Gives no format if the default one serves, or none does; the sensor then names the setting at fault. */
function detectTextFormat(
  { file, timestamp, text: value, node }: TextSettings,
  log: LogText,
  isStored: boolean,
): DetectedSettings {
  const fileName = baseName(file);
  let isReadable = false;
  try {
    toRecordings(
      readRows(log.pieces(), fileName, { timestamp, value, node }, undefined, () => 0),
      fileName,
    );
    isReadable = true;
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
  }
  try {
    const detected = detectTextLog(log, fileName, {
      timestamp,
      value,
      node: node ?? null,
      event: null,
      metric: null,
    });
    // The default format would take a date in digits, or an elapsed time, for Unix time.
    const { time } = detected.format;
    const isMisread = time === "log" || time === "compact" || (time.startsWith("elapsed") && !isStored);
    return isReadable && !isMisread ? UNDETECTED : toSettings(detected);
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    if (isReadable && (isStored || !forbidsDefault(error))) return UNDETECTED;
    if (error instanceof OpenQuestionsError || forbidsDefault(error)) throw toSettingError(error);
  }
  // If a column is misnamed, the file's own format lets the sensor list the right ones.
  try {
    return { format: layoutFormat(findLogTable(log, fileName, {})) };
  } catch (error) {
    if (error instanceof SettingError) return UNDETECTED;
    throw error;
  }
}
