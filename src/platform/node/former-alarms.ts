/** Keeps the meaning of a log's alarms in the folders of earlier releases, whose scenarios do not state it. */

import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { precedes } from "../../run/result-changes.ts";
import { CHECKPOINT_FILE, MANIFEST_FILE, RESOLVED_FILE, SCENARIO_FILE } from "../../run/store/result-folder.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { tryRead } from "./try-read.ts";

const hasOpenRule = ({ kind, event, alarms }: FreeSettings): boolean =>
  kind === "text" && event !== undefined && alarms === undefined;

/** The overrides that give a sensor the rule of the version that stored it; none if that is today's. */
export function formerAlarmRule(sensor: FreeSettings, version: string): readonly string[] {
  if (!hasOpenRule(sensor) || !precedes(version, "0.15.0")) return [];
  return [`sensor.alarms=${precedes(version, "0.14.0") ? "topic" : "legacy"}`];
}

/** Like {@link formerAlarmRule}, for a scenario file that may belong to a run's folder. */
export function alarmRuleOfFolder(sensor: FreeSettings, file: string): readonly string[] {
  if (!hasOpenRule(sensor) || ![RESOLVED_FILE, SCENARIO_FILE, CHECKPOINT_FILE].includes(basename(file))) return [];
  const version: unknown = tryRead(() => JSON.parse(readFileSync(join(dirname(file), MANIFEST_FILE), "utf8")).version);
  return typeof version === "string" ? formerAlarmRule(sensor, version) : [];
}
