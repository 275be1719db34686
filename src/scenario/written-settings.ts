/** Tells the settings that a user wrote from the defaults. */

import { SettingsDecoder, settingDefault } from "./decode.ts";
import { scenarioDescription } from "./description.ts";
import { encodeSetting } from "./encode.ts";
import { findSetting } from "./find-setting.ts";
import type { Scenario } from "./resolved.ts";
import { isSettings } from "./shape.ts";

/** Resolved scenarios (`resolved.yaml`, checkpoints, `--only`) list every default, so in a complete mapping only changed values count. */
export function isWritten({ written, readable, sensorUnit }: Scenario, path: readonly string[]): boolean {
  const [owner, resolved] = [written, readable].map((root) => valueInMappings(root, path.slice(0, -1)));
  const key = path.at(-1)!;
  if (!isSettings(owner)) return key === "kind" && owner !== undefined;
  if (owner[key] === undefined || !isSettings(resolved)) return false;
  if (!isComplete(owner, resolved)) return true;
  const { settings, protocol } = scenarioDescription;
  const found =
    path[0] === "protocols"
      ? findSetting(path.slice(1), { [path[1]]: protocol }, readable.protocols)
      : findSetting(path, settings, readable);
  const usual = found && settingDefault(found.parameter);
  if (found === undefined || usual === undefined) return true;
  const normalised = encodeSetting(found.parameter, new SettingsDecoder().decode(found.parameter, usual), sensorUnit);
  return JSON.stringify(normalised) !== JSON.stringify(found.value);
}

/** Whether every key of a resolved value is written, at any depth. A model's `revision` is no default, since opening the scenario adds it. */
function isComplete(written: unknown, resolved: unknown): boolean {
  if (!isSettings(resolved)) return written !== undefined;
  return (
    isSettings(written) &&
    Object.entries(resolved).every(([key, value]) => key === "revision" || isComplete(written[key], value))
  );
}

/** Unlike `valueAt`, it enters no list. */
export function valueInMappings(root: unknown, path: readonly string[]): unknown {
  return path.reduce((at, key) => (isSettings(at) ? at[key] : undefined), root);
}
