/** Gives the stored scenario of any release today's form, in which it means what it did. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseYaml } from "../../scenario/parse-yaml.ts";
import { isSettings, sectionOf, valueAt } from "../../scenario/shape.ts";
import { VERSION } from "../version.ts";
import { formerAlarmSettings } from "./former-alarms.ts";
import { acceptsFormerNames, renamedSettings } from "./renamed-metrics.ts";

/** The run or study that stored a scenario. */
export interface StoredOrigin {
  readonly version: string;
  readonly readDiagnostics: () => readonly Diagnostic[];
}

/** Upgrades the text of a resolved scenario. It gets its mark, so that it keeps the defaults of its release. */
export function upgradeScenario(stored: string, origin: StoredOrigin): string {
  const text = withUpgrades(stored, origin);
  const lacks = (key: string): boolean => !new RegExp(`^${key}:`, "mu").test(text);
  const added = [
    ...(lacks("oversizedMessages") && mayBeOversized(text) ? ["oversizedMessages: simulate"] : []),
    ...(lacks("resolved") ? ["resolved: true"] : []),
  ];
  return added.length === 0 ? text : `${[text.trimEnd(), ...added].join("\n")}\n`;
}

/** The overrides that upgrade stored settings; none if these have today's form. */
export function upgradeOverrides(stored: FreeSettings, origin: StoredOrigin): readonly string[] {
  return listUpgrades(stored, origin).map(([path, value]) => `${path}=${JSON.stringify(value)}`);
}

/**
 * Up to 0.17.0, Resonance's presets ran on Bluetooth even if their messages did not fit.
 * @param stored settings with every kind written out, as YAML or JSON
 */
export function mayBeOversized(stored: string): boolean {
  return /\bkind"?: ?"?ble\b/u.test(stored) && /\bkind"?: ?"?resonance-(?:por|aligned)\b/u.test(stored);
}

function withUpgrades(text: string, origin: StoredOrigin): string {
  // A large site is slow to parse.
  if (origin.version === VERSION) return text;
  const yaml = parseYaml(text, "");
  // The loader reports a damaged text.
  if (!yaml.ok || !isSettings(yaml.value)) return text;
  const upgrades = listUpgrades(yaml.value, origin);
  for (const [path, value] of upgrades) yaml.document.setIn(path.split("."), value);
  return upgrades.length === 0 ? text : yaml.document.toString();
}

/** The settings that must change, each with its dotted path and its new value. */
function listUpgrades(stored: FreeSettings, { version, readDiagnostics }: StoredOrigin): [string, unknown][] {
  const ofSensor = Object.entries(formerAlarmSettings(sectionOf(stored.sensor), version, readDiagnostics));
  const wanted: [string, unknown][] = [
    ...ofSensor.map(([key, value]): [string, unknown] => [`sensor.${key}`, value]),
    ...Object.entries(acceptsFormerNames(version) ? renamedSettings(stored) : {}),
  ];
  return wanted.filter(([path, value]) => JSON.stringify(value) !== JSON.stringify(valueAt(stored, path.split("."))));
}
