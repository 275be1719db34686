/** Flattens setting descriptions into rows for `resonance list`. */

import type { Group, Parameter, Parameters, Variant } from "../../../models/base/parameters.ts";
import { formatExpected } from "../../scenario/expected-text.ts";
import { statedRole } from "../../scenario/tune/tuning.ts";
import { formatLadder } from "./ladder-text.ts";

/** One setting, as `resonance list` shows it. */
export interface SettingRow {
  /** As in a scenario file: "episode.every". */
  readonly path: string;
  /** From the scenario root: "sensor.episode.every". Only in search results. */
  readonly fullPath?: string;
  /** The condition under which it applies: another setting's kind ("loss.kind = bernoulli"), or an optional group ("truth is given"). */
  readonly where?: string;
  readonly expects: string;
  /** In scenario-file form; `undefined` if there is none. */
  readonly default?: unknown;
  /** Whether it is required when its condition holds. */
  readonly required: boolean;
  readonly doc: string;
  /** Where the default comes from. */
  readonly source?: string;
  /** How a sweep treats it, and the settings inside it. Only on settings that declare it, as those do that a protocol may override. */
  readonly tuning?: "tuned" | "factor";
  /** The values that `tune` tries. */
  readonly ladder?: string;
  /** Its possible kinds, forms or values. */
  readonly choices?: readonly Choice[];
}

/** One alternative of a setting. */
export interface Choice {
  /** As in a scenario file ("csl"), or in words ("a text"). */
  readonly name: string;
  readonly doc?: string;
}

const kindsOf = ({ catalogue }: Variant) => Object.entries(catalogue);

/** All settings, including those of groups and kinds, in declaration order. */
export function settingRows(parameters: Parameters, prefix = "", where?: string): readonly SettingRow[] {
  return Object.entries(parameters).flatMap(([name, parameter]) => {
    const path = prefix + name;
    if (parameter.type === "group") {
      const members = settingRows(parameter.members, `${path}.`, parameter.optional ? `${path} is given` : where);
      // A group has a row only for its presets.
      return typeof parameter.tuning === "object" ? [toRow(path, parameter, where), ...members] : members;
    }
    const row = toRow(path, parameter, where);
    if (parameter.type === "list" && parameter.of.type === "group") return [row, ...listEntryRows(path, parameter.of)];
    if (parameter.type !== "variant") return [row];
    return [
      row,
      ...kindsOf(parameter).flatMap(([kind, entry]) =>
        settingRows(entry.parameters, `${path}.`, `${path}.kind = ${kind}`),
      ),
    ];
  });
}

/** Settings of a list's entries; their kinds are listed separately. */
function listEntryRows(path: string, { members }: Group): readonly SettingRow[] {
  return Object.entries(members).flatMap(([name, member]) =>
    member.type === "group"
      ? settingRows(member.members, `${path}.${name}.`, `${path} is given`)
      : [toRow(`${path}.${name}`, member, `${path} is given`)],
  );
}

/** The rows that a search covers: also groups themselves, and the settings inside each form of a setting. */
export function searchableRows(parameters: Parameters, prefix = "", where?: string): readonly SettingRow[] {
  return Object.entries(parameters).flatMap(([name, parameter]) => [
    toRow(prefix + name, parameter, where),
    ...rowsInside(prefix + name, parameter, where),
  ]);
}

function rowsInside(path: string, parameter: Parameter, where: string | undefined): readonly SettingRow[] {
  const condition = `${path} is given`;
  switch (parameter.type) {
    case "group":
      return searchableRows(parameter.members, `${path}.`, parameter.optional ? condition : where);
    case "variant":
      return kindsOf(parameter).flatMap(([kind, { parameters }]) =>
        searchableRows(parameters, `${path}.`, `${path}.kind = ${kind}`),
      );
    case "one-of":
      return parameter.options.flatMap((option: Parameter) => rowsInside(path, option, condition));
    case "list":
      return parameter.of.type === "group" ? listEntryRows(path, parameter.of) : [];
    default:
      return [];
  }
}

function toRow(path: string, parameter: Parameter, where: string | undefined): SettingRow {
  // An optional variant's default applies only when settings are given without a kind.
  const isLeftOut = parameter.type === "variant" && parameter.optional === true;
  const fallback = "default" in parameter && !isLeftOut ? parameter.default : undefined;
  const { tuning } = parameter;
  const ladder = typeof tuning === "object" ? formatLadder(tuning) : undefined;
  return {
    path,
    ...(where !== undefined && { where }),
    expects: formatExpected(parameter),
    ...(fallback !== undefined && { default: fallback }),
    required: fallback === undefined && parameter.optional !== true && parameter.type !== "group",
    doc: parameter.doc,
    ...(parameter.source !== undefined && { source: parameter.source }),
    ...(tuning && { tuning: statedRole(tuning) === "factor" ? "factor" : "tuned" }),
    ...(ladder !== undefined && { ladder }),
    ...describeChoices(parameter),
  };
}

function describeChoices(parameter: Parameter): Pick<SettingRow, "choices"> {
  switch (parameter.type) {
    case "choice":
      return { choices: parameter.options.map((name) => ({ name })) };
    case "one-of":
      return {
        choices: parameter.options.map((option: Parameter) => ({ name: formatExpected(option), doc: option.doc })),
      };
    case "variant":
      return { choices: kindsOf(parameter).map(([name, { summary }]) => ({ name, doc: summary })) };
    default:
      return {};
  }
}

/** Whether a word names this setting, or its group or kind. Possible path prefixes are, for example, "radio" and "protocols.mqtt". */
export function isNamedBy(word: string, { path, where }: SettingRow, prefixes: readonly string[]): boolean {
  const segment = `.${word.replace(/\.kind$/u, "")}.`;
  return (
    prefixes.some((owner) => `.${owner}.${path}.`.includes(segment)) || where?.endsWith(`.kind = ${word}`) === true
  );
}
