/** A copy of a refused scenario, in which errors are set aside and questions answered, to see what they hid. */

import { DEFAULT_RADIO } from "../../../sim/radio/catalogue.ts";
import { COMPARED_ROWS } from "../../scenario/describe-compare.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import { splitPath } from "../../scenario/overrides.ts";
import { formatSettingPath, type ScenarioProblem } from "../../scenario/problem.ts";
import { isSettings, valueAt, withValue } from "../../scenario/shape.ts";
import { formatAssignment, toSweptValue } from "../../scenario/sweep/format-value.ts";
import type { Answer, SettingPath } from "../../scenario/value-error.ts";
import { withAnswers } from "../answers.ts";
import { namesVariants } from "../variants.ts";

export interface Trial {
  readonly settings: FreeSettings;
  readonly set: readonly string[];
}

/** A problem of a trial. */
export interface Finding {
  readonly problem: ScenarioProblem;
  /** The nearest written setting; empty if there is none, or an override has it. */
  readonly keys: SettingPath;
}

/** What replaces a section without which no other could be checked. */
const STAND_INS: FreeSettings = { radio: DEFAULT_RADIO, sensor: "vibration", protocols: [COMPARED_ROWS[0]] };

/**
 * Removes the setting that has an error; of a swept one, only the value at fault.
 * @returns `undefined` if nothing is left to remove. `path` is absent if the setting keeps other values.
 */
export function setAside(trial: Trial, { problem, keys }: Finding): { trial: Trial; path?: string } | undefined {
  const { settings, set } = trial;
  const path = withoutKind(problem.path.replace(/^(sweep|find|tune)\./u, ""));
  const others = set.filter((text) => `--set ${text}` !== problem.file);
  if (others.length < set.length) return { trial: { settings, set: others }, path };
  const at = keys.at(-1) === "kind" ? keys.slice(0, -1) : keys;
  const section = at.length === 0 ? path : at.join();
  if (Object.hasOwn(STAND_INS, section)) {
    const replaced = { set, settings: { ...settings, [section]: STAND_INS[section] } };
    return settings[section] === STAND_INS[section] ? undefined : { trial: replaced, path: section };
  }
  const written = valueAt(settings, at);
  const swept = at[0] === "sweep" && at.length === 2 ? problem.firstCell?.parameters[at[1]] : undefined;
  if (Array.isArray(written) && swept !== undefined) {
    const valid = written.filter((value) => toSweptValue(value) !== swept);
    if (valid.length > 0 && valid.length < written.length)
      return { trial: { set, settings: withValue(settings, at, valid) } };
  }
  const rest = at.length === 0 ? settings : without(settings, at);
  if (rest === settings) return undefined;
  // The later entries of a list move up, so that their problems would have wrong places.
  const removed = at[0] === "sweep" ? path : formatSettingPath(at).replace(/\[.*/u, "");
  return { trial: { set, settings: rest as FreeSettings }, path: removed };
}

const withoutKind = (path: string): string => path.replace(/\.kind$/u, "");

/** A copy without the value at a path, or the same settings if there is none. A list of protocols has its names as keys. */
export function without(settings: unknown, [key, ...rest]: SettingPath): unknown {
  if (typeof settings !== "object" || settings === null) return settings;
  if (rest.length > 0) {
    const inner = without(valueAt(settings, [key]), rest);
    return inner === valueAt(settings, [key]) ? settings : withValue(settings, [key], inner);
  }
  const entries = Object.entries(settings);
  const kept = entries.filter(([name, value]) => name !== String(key) && !(Array.isArray(settings) && value === key));
  if (kept.length === entries.length) return settings;
  return Array.isArray(settings) ? kept.map(([, value]) => value) : Object.fromEntries(kept);
}

/** An answer at one place, and the trial with it. */
export interface PlacedAnswer {
  readonly answer: Answer;
  readonly trial: Trial;
  /** Present if the place is the command line. */
  readonly overrides?: readonly string[];
}

/**
 * The places at which an answer could stand, the usual one first. A swept value, a variant or an override may replace the file's own
 * section, and then needs the answer itself.
 */
export function placeAnswer(answer: Answer, { firstCell }: ScenarioProblem, { settings, set }: Trial): PlacedAnswer[] {
  const inSweep = Object.entries(firstCell?.parameters ?? {}).flatMap(([axis, swept]) => {
    const values = answer.values.map(([path, value]) => placeInAxis(settings, axis, swept, path, value));
    return values.includes(undefined) ? [] : { ...answer, values: values.flatMap((placed) => placed!) };
  });
  const inFile = [answer, ...inSweep].map((placed) => ({
    answer: placed,
    trial: { set, settings: withAnswers(settings, [placed]) },
  }));
  const overrides = answer.values.map(([path, value]) =>
    formatAssignment(formatSettingPath(path), toSweptValue(value)),
  );
  return set.length === 0
    ? inFile
    : [...inFile, { answer, overrides, trial: { settings, set: [...set, ...overrides] } }];
}

/**
 * A value of an answer, moved into the variant or the swept value of an axis; `undefined` if that cannot hold it. The swept mappings with the
 * same kind and keys get it too, so that the axis does not come to sweep the answer as well.
 */
function placeInAxis(
  settings: FreeSettings,
  axis: string,
  swept: unknown,
  path: SettingPath,
  value: unknown,
): Answer["values"] | undefined {
  const outer = splitPath(axis);
  const setting = formatSettingPath(path);
  if (namesVariants(axis)) {
    const variants = valueAt(settings, ["sweep", ...outer]);
    const name = Object.keys(isSettings(variants) ? variants : {}).find((own) => toSweptValue(own) === swept);
    return name === undefined ? undefined : [[["sweep", ...outer, name, setting], value]];
  }
  const list = valueAt(settings, ["sweep", axis]);
  const index = Array.isArray(list) ? list.findIndex((own) => toSweptValue(own) === swept) : -1;
  if (index < 0 || setting === axis || !isWithin(setting, axis)) return undefined;
  const forms = (list as readonly unknown[]).map((own) =>
    JSON.stringify(isSettings(own) ? [own.kind, Object.keys(own).toSorted()] : own),
  );
  return forms.flatMap((form, at) =>
    form === forms[index] ? [[["sweep", axis, at, ...path.slice(outer.length)], value] as const] : [],
  );
}
