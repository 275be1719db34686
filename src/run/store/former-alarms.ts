/** Keeps the meaning of a log's alarms and all-clears in the folders of earlier releases, whose scenarios do not state it. */

import { basename } from "node:path";
import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { precedes } from "../result/result-changes.ts";

/**
 * The settings that give a sensor the rules of the version that stored it; none if these are today's.
 * @param readDiagnostics gives those of the stored runs
 */
export function formerAlarmSettings(
  { kind, file, event, alarms }: FreeSettings,
  version: string,
  readDiagnostics: () => readonly Diagnostic[],
): FreeSettings {
  if (kind !== "text") return {};
  if (version === "0.16.0") return formerEndTimes(`${file}`, readDiagnostics());
  if (event === undefined || alarms !== undefined || !precedes(version, "0.15.0")) return {};
  return { alarms: precedes(version, "0.14.0") ? "topic" : "legacy" };
}

/** Only 0.16.0 chose columns of end times by itself, and a note names them. */
function formerEndTimes(file: string, diagnostics: readonly Diagnostic[]): FreeSettings {
  const note = diagnostics.find(
    ({ code, values }) => code === "log-reading" && Array.isArray(values.columns) && values.file === basename(file),
  );
  return note ? { endTime: (note.values.columns as readonly string[]).join(" + ") } : {};
}
