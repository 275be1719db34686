/** Turns the values that the user lists under `tune` into parameters of the search. */

import type { ProtocolSetting, ProtocolSettings } from "../../../loader/tune/protocol-settings.ts";
import { SetupError } from "../../../run/base/setup-error.ts";
import { SettingsDecoder } from "../../../scenario/decode.ts";
import { isWithin } from "../../../scenario/network-overrides.ts";
import { readOverrides } from "../../../scenario/overrides.ts";
import { isSettings } from "../../../scenario/shape.ts";
import type { SweptValue } from "../../../scenario/sweep/axis.ts";
import { formatAssignment } from "../../../scenario/sweep/format-value.ts";
import { findTuning, statedRole, toNumber } from "../../../scenario/tune/tuning.ts";
import { type DraftParameter, declaredParameter, type Patch } from "./declared-parameters.ts";
import { nearestIndex } from "./fit-ladder.ts";
import { isPowerIgnored } from "./select-ladder.ts";
import type { Site } from "./site.ts";

export type NarrowedLadders = { readonly [path: string]: readonly SweptValue[] };

/** These settings define a protocol, its hardware, routes or heartbeats. A module's setting of the same name is tuned if it has a ladder. */
const NEVER_TUNED = [
  ...["kind", "from", "route", "framing", "alignment", "accelerator", "routing"],
  ...["heartbeat", "report.heartbeat", "maxAge"],
];
const COMMON_SECTIONS = ["radio", "rpl", "encoder"];

/** Whether a path within a protocol is one that `tune` leaves to the user. */
export function isNeverTuned(path: string): boolean {
  return NEVER_TUNED.some((outer) => isWithin(path, outer));
}

/** The entries of `tune` that concern a protocol, by path within it. Its own replace the common ones. */
export function entriesFor(narrowed: NarrowedLadders, protocol: string): Map<string, string> {
  const prefix = `protocols.${protocol}.`;
  const keys = Object.keys(narrowed);
  const common = keys.filter((key) => !isWithin(key, "protocols"));
  const foreign = common.find((key) => !COMMON_SECTIONS.includes(key.split(".")[0]));
  if (foreign !== undefined) throw refusal(foreign, "a setting that all protocols share", SWEEP_IT);
  return new Map([
    ...common.map((key) => [key, key] as const),
    ...keys.filter((key) => key.startsWith(prefix)).map((key) => [key.slice(prefix.length), key] as const),
  ]);
}

const SWEEP_IT = "write one value in the scenario, or list the values under sweep, where each gets its own conclusion";

function refusal(key: string, found: string, hint: string): SetupError {
  return new SetupError(["tune", key], found, "a setting that is tuned for each protocol", hint);
}

function flatten(path: string, value: unknown): [string, unknown][] {
  if (!isSettings(value)) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => flatten(`${path}.${key}`, inner));
}

/**
 * The parameters of one entry of `tune`: one for each kind that has the setting.
 * @param path within the protocol
 * @param key as the user wrote it
 * @throws SetupError if the setting is unknown, a factor, never tuned or also written, or a value is invalid
 */
export function narrowedParameters(
  path: string,
  key: string,
  listed: readonly SweptValue[],
  view: ProtocolSettings,
  site: Site,
): DraftParameter[] {
  const settings = view.all.filter(
    (setting) => setting.path === path || (setting.parameter.type === "variant" && `${setting.path}.kind` === path),
  );
  const isDeclared = settings.some(({ parameter }) => typeof parameter.tuning === "object");
  if (isNeverTuned(path) && !isDeclared) throw refusal(key, "a setting that is never tuned", SWEEP_IT);
  if (settings.length === 0)
    throw refusal(key, "no such setting", "`resonance list KIND` shows the settings of a protocol or radio");
  const values = listed.map((value) => readOverrides([formatAssignment(path, value)], undefined).overrides[0]?.value);
  const errorsOf = ({ parameter }: ProtocolSetting) => {
    const decoder = new SettingsDecoder();
    // A kind's required settings may come from other parameters.
    const isKind = (value: unknown) =>
      parameter.type === "variant" && Object.hasOwn(parameter.catalogue, String(value));
    return values.flatMap((value, i) => {
      if (!isKind(value)) decoder.decode(parameter, value);
      return decoder.errors.splice(0).map((error) => ({ ...error, found: String(listed[i]) }));
    });
  };
  const valid = settings.filter((setting) => errorsOf(setting).length === 0);
  if (valid.length === 0) {
    const [{ found, expected, hint }] = errorsOf(settings[0]);
    throw new SetupError(["tune", key], found, expected, hint);
  }
  return valid.flatMap((setting) => {
    const draft = toParameter(setting, values, view, site);
    for (const [at, value] of draft.patches.flatMap(Object.entries)) checkTunable(at, value, key, view);
    return isPowerIgnored(setting.parameter, site) ? [] : draft;
  });
}

function checkTunable(path: string, value: unknown, key: string, view: ProtocolSettings): void {
  const keys = path.split(".");
  const { tuning } = view.all.find((setting) => setting.path === path)?.parameter ?? {};
  const role = ["radio", "rpl"].includes(keys[0])
    ? (findTuning(keys, view.scenario.settings.radio.kind, [value]) ?? "factor")
    : statedRole(tuning);
  if (role === "factor" || (typeof tuning === "object" && tuning.factors?.includes(value as string)))
    throw refusal(key, `a factor: ${keys.at(-1)}: ${value} describes the hardware, or is not charged for`, SWEEP_IT);
  if (isNeverTuned(path) && typeof tuning !== "object") throw refusal(key, "a setting that is never tuned", SWEEP_IT);
  if (view.isWritten(path))
    throw refusal(key, `${path}, which is also written and so stays fixed`, "remove it from one of the two places");
}

/** Sorts numeric values, and starts at the one nearest to the declared ladder's start. */
function toParameter(
  setting: ProtocolSetting,
  values: readonly unknown[],
  view: ProtocolSettings,
  site: Site,
): DraftParameter {
  const { path, parameter } = setting;
  const declared = declaredParameter(setting, view, site);
  const isOrdered = values.every((value) => toNumber(parameter, value) !== undefined);
  const sorted = isOrdered ? values.toSorted((a, b) => toNumber(parameter, a)! - toNumber(parameter, b)!) : values;
  const patches: Patch[] = sorted.map((value) =>
    Object.fromEntries(flatten(path, parameter.type === "variant" && !isSettings(value) ? { kind: value } : value)),
  );
  const target = parameter.type === "variant" ? `${path}.kind` : path;
  const preferred = declared?.patches[declared.start][target] ?? view.resolved(target);
  const number = toNumber(parameter, preferred);
  const start =
    isOrdered && number !== undefined
      ? nearestIndex(
          sorted.map((value) => toNumber(parameter, value)!),
          number,
        )
      : patches.findIndex((patch) => patch[target] === preferred);
  return {
    name: path,
    patches,
    start: Math.max(0, start),
    isUnordered: isOrdered ? undefined : true,
    setsRange: typeof parameter.tuning === "object" ? parameter.tuning.setsRange : undefined,
    conditions: declared?.conditions ?? setting.conditions,
  };
}
