/** Validates the setting descriptions of a user module, since Node does not check its types. */

import type { Parameter, Parameters } from "../../models/base/parameters.ts";
import { joinList } from "../../models/base/text-format.ts";
import type { CustomKind } from "../../sim/protocol/custom/custom-kind.ts";
import { inheritedParameters } from "../scenario/custom-kinds.ts";
import { SettingsDecoder } from "../scenario/decode.ts";
import { scenarioDescription } from "../scenario/description.ts";
import { formatExpected } from "../scenario/expected-text.ts";
import { isSettings } from "../scenario/shape.ts";
import { DIMENSIONS } from "../scenario/units.ts";
import { describeValue, type InvalidValue } from "../scenario/value-error.ts";
import { checkTuning } from "./tune/check-ladder.ts";

const REQUIRED_MEMBER: { readonly [type in Parameter["type"]]: string } = {
  integer: "type",
  number: "type",
  quantity: "dimension",
  boolean: "type",
  choice: "options",
  text: "type",
  file: "type",
  interval: "of",
  list: "of",
  "by-node": "of",
  "named-changes": "type",
  "one-of": "options",
  group: "members",
  variant: "catalogue",
};

/**
 * Returns the first error in a kind's summary or settings, if any.
 * @param location its file name for messages
 */
export function checkKindDescription(model: CustomKind, location: string): InvalidValue | undefined {
  const { summary, parameters = {} } = model as { readonly summary?: unknown; readonly parameters?: Parameters };
  if (typeof summary !== "string")
    return { found: `no summary in ${location}`, expected: "a one-sentence description" };
  const reserved = ["kind", ...Object.keys(inheritedParameters(model))].find((name) => name in parameters);
  if (reserved !== undefined)
    return {
      found: `a setting ${reserved} in ${location}`,
      expected: `another name: every ${model.ownKind} has this one`,
    };
  return checkParameters(parameters, `${location}, parameters`)[0];
}

function checkParameters(parameters: object, outer: string): readonly InvalidValue[] {
  const entries = Object.entries(parameters);
  const invalid = entries.flatMap(([name, parameter]) => checkParameter(parameter, `${outer}.${name}`));
  if (invalid.length > 0) return invalid;
  // A ladder refers to other settings, which must be valid first.
  return entries.flatMap(([name, parameter]) => {
    const [member, value, expected] =
      checkTuning(parameter, parameters as Parameters, scenarioDescription.settings) ?? [];
    return expected === undefined
      ? []
      : { found: `${describeValue(value)} in ${outer}.${name}.tuning${member}`, expected };
  });
}

function checkParameter(parameter: Parameter, location: string): readonly InvalidValue[] {
  const invalid = (member: string, value: unknown, expected: string) => [
    { found: `${describeValue(value)} in ${location}${member}`, expected },
  ];
  if (!isSettings(parameter)) return invalid("", parameter, '{ type: "integer", doc: "What it is.", default: 3 }');
  if (!Object.hasOwn(REQUIRED_MEMBER, parameter.type))
    return invalid(".type", parameter.type, joinList(Object.keys(REQUIRED_MEMBER), "or"));
  if (typeof parameter.doc !== "string") return invalid(".doc", parameter.doc, "a one-sentence description");
  if (parameter.type === "quantity" && !DIMENSIONS.includes(parameter.dimension))
    return invalid(".dimension", parameter.dimension, joinList(DIMENSIONS, "or"));
  if (parameter.type === "quantity" && parameter.or !== undefined && !DIMENSIONS.includes(parameter.or))
    return invalid(".or", parameter.or, joinList(DIMENSIONS, "or"));
  const isTime = parameter.type === "quantity" && parameter.dimension === "time";
  for (const mark of ["isTimeScale", "isInstant"]) {
    const { [mark]: value = false } = parameter as unknown as { readonly [key: string]: unknown };
    if (value !== false && !(value === true && isTime))
      return invalid(`.${mark}`, value, 'true or false, on a quantity of the dimension "time"');
  }
  const { setsEventRate = false, dimension } = parameter as {
    readonly setsEventRate?: unknown;
    readonly dimension?: unknown;
  };
  if (setsEventRate !== false && !(setsEventRate === true && (isTime || dimension === "fraction")))
    return invalid(
      ".setsEventRate",
      setsEventRate,
      'true or false, on a quantity of the dimension "time" or "fraction"',
    );
  const needed = REQUIRED_MEMBER[parameter.type];
  if (!(needed in parameter)) return invalid(`.${needed}`, undefined, `what every ${parameter.type} has`);
  if (parameter.type === "group") return checkParameters(parameter.members, `${location}.members`);
  const inner = checkInside(parameter, location);
  if (inner.length > 0 || !("default" in parameter) || parameter.type === "variant") return inner;
  const decoder = new SettingsDecoder();
  decoder.decode(parameter, parameter.default);
  // Unknown keys are reported only if the default is used.
  return decoder.errors.every(({ about }) => about === "key")
    ? []
    : invalid(".default", parameter.default, formatExpected(parameter));
}

function checkInside(parameter: Parameter, location: string): readonly InvalidValue[] {
  if ("of" in parameter) return checkParameter(parameter.of, `${location}.of`);
  // Without ladders, kinds and forms are left to the decoder.
  const withLadders = (members: unknown, at: string) =>
    isSettings(members) && JSON.stringify(members).includes('"tuning":{')
      ? checkParameters(members, location + at)
      : [];
  if (parameter.type === "one-of")
    return [parameter.options].flat().flatMap((option, i) => withLadders(option?.members, `.options[${i}].members`));
  if (parameter.type !== "variant") return [];
  return Object.entries<{ readonly parameters?: unknown }>(parameter.catalogue).flatMap(([kind, entry]) =>
    withLadders(entry?.parameters, `.catalogue.${kind}.parameters`),
  );
}
