/** Validates the setting descriptions of a user module, since Node does not check its types. */
import * as Result from "effect/Result";
import * as SchemaParser from "effect/SchemaParser";
import type { Parameter, Parameters } from "../../sim/base/parameters.ts";
import type { OwnKind } from "../../sim/protocol/own/kind.ts";
import { compile } from "./compile.ts";
import { expectation } from "./expectation.ts";
import { alternatives, type Fault, inWords } from "./fault.ts";
import { sharedParametersOf } from "./own-kinds.ts";
import { isSettings } from "./shape.ts";
import { UNITS } from "./units.ts";

const NEEDS: { readonly [type in Parameter["type"]]: string } = {
  integer: "type",
  number: "type",
  quantity: "dimension",
  boolean: "type",
  choice: "options",
  text: "type",
  file: "type",
  interval: "of",
  list: "of",
  "one-of": "options",
  group: "members",
  variant: "catalogue",
};
const DIMENSIONS = [...Object.keys(UNITS), "sensor"];

/**
 * Returns the first error in a kind's summary or settings, if any.
 * @param place its file name for messages
 */
export function descriptionFault(model: OwnKind, place: string): Fault | undefined {
  const { summary, parameters = {} } = model as { readonly summary?: unknown; readonly parameters?: Parameters };
  if (typeof summary !== "string") return { found: `no summary in ${place}`, expected: "one sentence on what it is" };
  const taken = ["kind", ...Object.keys(sharedParametersOf(model))].find((name) => name in parameters);
  if (taken !== undefined)
    return { found: `a setting ${taken} in ${place}`, expected: `another name: every ${model.ownKind} has this one` };
  return faultsAmong(parameters, `${place}, parameters`)[0];
}

function faultsAmong(parameters: object, outer: string): readonly Fault[] {
  return Object.entries(parameters).flatMap(([name, parameter]) => faultsOf(parameter, `${outer}.${name}`));
}

function faultsOf(parameter: Parameter, place: string): readonly Fault[] {
  const wrong = (member: string, value: unknown, expected: string) => [
    { found: `${inWords(value)} in ${place}${member}`, expected },
  ];
  if (!isSettings(parameter)) return wrong("", parameter, '{ type: "integer", doc: "What it is.", default: 3 }');
  if (!Object.hasOwn(NEEDS, parameter.type)) return wrong(".type", parameter.type, alternatives(Object.keys(NEEDS)));
  if (typeof parameter.doc !== "string") return wrong(".doc", parameter.doc, "one sentence on what it is");
  if (parameter.type === "quantity" && !DIMENSIONS.includes(parameter.dimension))
    return wrong(".dimension", parameter.dimension, alternatives(DIMENSIONS));
  const needed = NEEDS[parameter.type];
  if (!(needed in parameter)) return wrong(`.${needed}`, undefined, `what every ${parameter.type} has`);
  if (parameter.type === "group") return faultsAmong(parameter.members, `${place}.members`);
  const inner = "of" in parameter ? faultsOf(parameter.of, `${place}.of`) : [];
  if (inner.length > 0 || !("default" in parameter) || parameter.type === "variant") return inner;
  const decoded = SchemaParser.decodeUnknownResult(compile(parameter, { word: undefined }))(parameter.default);
  return Result.isSuccess(decoded) ? [] : wrong(".default", parameter.default, expectation(parameter));
}
