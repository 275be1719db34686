/** Keeps the meaning of a log's alarms and all-clears in the folders of earlier releases, whose scenarios do not state it. */

import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import { precedes } from "../../run/result/result-changes.ts";
import {
  CHECKPOINT_FILE,
  MANIFEST_FILE,
  RESOLVED_FILE,
  RESULT_FILE,
  SCENARIO_FILE,
} from "../../run/store/result-folder.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { tryRead } from "./try-read.ts";

const hasOpenRule = ({ kind, event, alarms }: FreeSettings): boolean =>
  kind === "text" && event !== undefined && alarms === undefined;

/**
 * The overrides that give a sensor the rules of the version that stored it; none if these are today's.
 * @param readDiagnostics gives those of the stored runs
 */
export function formerAlarmRule(
  sensor: FreeSettings,
  version: string,
  readDiagnostics: () => readonly Diagnostic[],
): readonly string[] {
  if (version === "0.16.0" && sensor.kind === "text") return formerEndTimes(sensor, readDiagnostics());
  if (!hasOpenRule(sensor) || !precedes(version, "0.15.0")) return [];
  return [`sensor.alarms=${precedes(version, "0.14.0") ? "topic" : "legacy"}`];
}

/** Only 0.16.0 chose columns of end times by itself, and a note names them. */
function formerEndTimes({ file }: FreeSettings, diagnostics: readonly Diagnostic[]): readonly string[] {
  const note = diagnostics.find(
    ({ code, values }) =>
      code === "log-reading" && Array.isArray(values.columns) && values.file === basename(`${file}`),
  );
  return note ? [`sensor.endTime=${JSON.stringify((note.values.columns as readonly string[]).join(" + "))}`] : [];
}

/** Like {@link formerAlarmRule}, for a scenario file that may belong to a run's folder. */
export function alarmRuleOfFolder(sensor: FreeSettings, file: string): readonly string[] {
  if (sensor.kind !== "text" || ![RESOLVED_FILE, SCENARIO_FILE, CHECKPOINT_FILE].includes(basename(file))) return [];
  const readJson = (name: string) => tryRead(() => JSON.parse(readFileSync(join(dirname(file), name), "utf8")));
  const version: unknown = readJson(MANIFEST_FILE)?.version;
  const readDiagnostics = () => readJson(RESULT_FILE)?.diagnostics ?? [];
  return typeof version === "string" ? formerAlarmRule(sensor, version, readDiagnostics) : [];
}
