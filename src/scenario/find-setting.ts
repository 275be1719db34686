/** Looks up a setting's declaration and value by path. */
import type { Parameter, Parameters } from "../../models/base/parameters.ts";

export interface FoundSetting {
  readonly parameter: Parameter;
  readonly value: unknown;
}

/**
 * Returns `undefined` if the scenario lacks the setting.
 * @param settings as read, with defaults
 */
export function findSetting(
  path: readonly string[],
  parameters: Parameters,
  settings: unknown,
): FoundSetting | undefined {
  const [name, ...rest] = path;
  const parameter = parameters[name];
  const value = (settings as { readonly [key: string]: unknown } | undefined)?.[name];
  if (parameter === undefined || value === undefined || value === null) return undefined;
  if (rest.length === 0) return { parameter, value };
  const group = parameter.type === "one-of" && parameter.options.find(({ type }: Parameter) => type === "group");
  if (group) return findSetting(path, { [name]: group }, settings);
  if (parameter.type === "group") return findSetting(rest, parameter.members, value);
  if (parameter.type !== "variant") return undefined;
  const kind = (value as { readonly kind?: string }).kind;
  const chosen = kind === undefined ? undefined : parameter.catalogue[kind];
  return chosen && findSetting(rest, chosen.parametersFor?.(value as never) ?? chosen.parameters, value);
}
