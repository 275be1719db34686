/** A preset is a protocol with other defaults, and differs from it in nothing else. */

import type { Parameter, Parameters } from "../../../models/base/parameters.ts";
import type { ProtocolModel } from "./protocol-model.ts";

/** By setting, a default as a scenario would write it. A mapping switches a group on, and gives the defaults of its members. */
interface Defaults {
  readonly [name: string]: string | number | boolean | Defaults | undefined;
}

interface Preset<G extends Parameters> extends Pick<ProtocolModel<G>, "summary" | "source"> {
  readonly defaults: Defaults & { readonly [name in keyof G]?: unknown };
}

export function definePreset<G extends Parameters>(
  model: ProtocolModel<G>,
  { summary, source, defaults }: Preset<G>,
): ProtocolModel<G> {
  return { ...model, summary, source, parameters: withDefaults(model.parameters, defaults) as G };
}

function withDefaults(parameters: Parameters, defaults: Defaults): Parameters {
  const changed = Object.entries(defaults).map(([name, value]) => [name, withDefault(parameters[name], value)]);
  return { ...parameters, ...Object.fromEntries(changed) };
}

function withDefault(parameter: Parameter, value: Defaults[string]): Parameter {
  const source = "what this preset is for";
  if (typeof value !== "object") return { ...parameter, default: value, source } as Parameter;
  if (parameter.type === "group") return { ...parameter, members: withDefaults(parameter.members, value) };
  if (parameter.type !== "one-of") throw new TypeError(`A setting of type ${parameter.type} has no members.`);
  const options = parameter.options.map((option: Parameter) =>
    option.type === "group" ? withDefault(option, value) : option,
  );
  return { ...parameter, options, default: {}, source } as Parameter;
}
