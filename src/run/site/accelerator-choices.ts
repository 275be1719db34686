/** The places where a scenario chooses an accelerator. */

import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import type { InactiveRule } from "../../../models/base/inactive-rule.ts";
import type { Parameters, VariantCatalogue } from "../../../models/base/parameters.ts";
import { SettingsDecoder, settingDefault } from "../../scenario/decode.ts";
import type { Settings } from "../../scenario/resolved.ts";

export interface AcceleratorChoice {
  /** Dotted, from the scenario root. */
  readonly path: string;
  /** Decoded. */
  readonly values: { readonly kind: string; readonly [name: string]: unknown };
  /** With the defaults of its operating point. */
  readonly parameters: Parameters;
}

/** Lists the accelerators of all nodes, of groups and of protocols. */
export function findAcceleratorChoices({ nodes, protocols }: Settings): AcceleratorChoice[] {
  const owners = [
    ["nodes", nodes] as const,
    ...(nodes.groups ?? []).map((group, index) => [`nodes.groups.${index}`, group] as const),
    ...Object.entries(protocols).map(([name, entry]) => [`protocols.${name}`, entry] as const),
  ];
  return owners.flatMap(([owner, { accelerator: values }]) => {
    // A custom protocol's `accelerator` may be a setting of its own.
    const model = (acceleratorCatalogue as VariantCatalogue)[values?.kind ?? ""];
    if (values === undefined || model === undefined) return [];
    return [{ path: `${owner}.accelerator`, values, parameters: model.parametersFor?.(values) ?? model.parameters }];
  });
}

const SELECTED_BY_CLOCK = ["operationsPerSecond", "memory", "current"];

/** Slim-Llama's `clock` only selects defaults, which a resolved scenario, for one, spells out. */
export function clockRules(settings: Settings): InactiveRule[] {
  return findAcceleratorChoices(settings).map(({ path, values, parameters }) => {
    const isReplaced = (name: string) =>
      values[name] !== new SettingsDecoder().decode(parameters[name], settingDefault(parameters[name]));
    return [
      values.kind === "slim-llama" && SELECTED_BY_CLOCK.every(isReplaced),
      [`${path}.clock`],
      `it selects the defaults of ${SELECTED_BY_CLOCK.join(", ")}, which are all set; remove those`,
    ];
  });
}
