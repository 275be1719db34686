/** Detects the format of the log that a scenario's sensor names. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { LogError } from "../../../input/log/log-error.ts";
import type { Importers, SensorSettings } from "../../addon.ts";
import { type CsvSettings, hasKind, readRows, type TableFormat, toRecordings } from "../../recordings/models/api.ts";
import { detectLog, detectTextLog } from "./detect-log.ts";
import { detectSignal } from "./detect-signal.ts";
import { findLogTable, layoutFormat } from "./log-table.ts";
import { OpenQuestionsError } from "./open-questions.ts";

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
const found = new Map<string, DetectedSettings>();
const CACHE_MAX = 64;

/**
 * Returns `sensor.format`, and a signal's time column, if they are needed and missing.
 * @throws SettingError if the log is unreadable or its format ambiguous
 */
export function detectSensorFormat(sensor: SensorSettings, open: Parameters<Importers["detectFormat"]>[1]) {
  if (!(hasKind(sensor, "csv") || hasKind(sensor, "windows") || readsTextLog(sensor)) || sensor.format !== undefined)
    return undefined;
  const file = [sensor.file].flat()[0];
  const { log, sha256 } = open(file);
  const key = JSON.stringify([sha256, sensor.kind === "csv" ? [sensor.timestamp, sensor.value, sensor.node] : sensor]);
  if (!found.has(key)) {
    if (found.size >= CACHE_MAX) found.clear();
    found.set(
      key,
      sensor.kind === "csv"
        ? { format: detectFormat(sensor, log) }
        : sensor.kind === "text"
          ? { format: detectTextFormat(sensor, log) }
          : detectSignal(log, baseName(file), sensor),
    );
  }
  const { format, ...columns } = found.get(key)!;
  return format && { ...columns, format };
}

/** A log error may suggest flags, which belong to `init` and not to scenarios. */
function toSettingError({ path, sentences }: LogError): SettingError {
  const [cause, remedy] = sentences;
  const flagNote = path === "file" ? "" : " Flags belong to resonance init, which writes sensor.format.";
  return new SettingError({
    path: path === "timestamp" || path === "value" || path === "node" ? path : "file",
    found: "a log that cannot be read as is",
    expected: "an unambiguous table of times and readings",
    hint: `${cause} ${remedy}${flagNote}`,
  });
}

/** `undefined` if the format is unknown but every cell can be parsed on its own. */
function detectFormat({ file, timestamp, value, node }: CsvSettings, log: LogText): TableFormat | undefined {
  try {
    return detectLog(log, baseName(file), { timestamp, value, node: node ?? null, metric: null }).format;
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    try {
      readRows(log.pieces(), baseName(file), { timestamp, value, node });
      return undefined;
    } catch {
      throw error instanceof LogError ? toSettingError(error) : error;
    }
  }
}

/** `undefined` if the default format serves, or none does; the sensor then names the setting at fault. */
function detectTextFormat({ file, timestamp, text: value, node }: TextSettings, log: LogText): TableFormat | undefined {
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
    const { format } = detectTextLog(log, fileName, {
      timestamp,
      value,
      node: node ?? null,
      event: null,
      metric: null,
    });
    // The default format would take a date in digits for Unix time.
    return isReadable && format.time !== "log" && format.time !== "compact" ? undefined : format;
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    if (isReadable) return undefined;
    if (error instanceof OpenQuestionsError) throw toSettingError(error);
  }
  // If a column is misnamed, the file's own format lets the sensor list the right ones.
  try {
    return layoutFormat(findLogTable(log, fileName, {}));
  } catch (error) {
    if (error instanceof SettingError) return undefined;
    throw error;
  }
}
