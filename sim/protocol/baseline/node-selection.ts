/** A setting that selects nodes for a role: by name, or as a random fraction of all nodes. */

import { quantity, setting, type Value } from "../../../models/base/parameters.ts";
import { deriveKey, type RngKey, streamKey, uniform } from "../../../models/base/random.ts";

export function nodeSelectionSetting<const D extends string>(doc: string, defaultValue: D, source: string) {
  return setting({
    type: "one-of",
    doc,
    options: [
      quantity("fraction", { doc: "A random fraction of all nodes.", minimum: 0, maximum: 1 }),
      {
        type: "list",
        of: { type: "text", names: "node", doc: "A node's name." },
        doc: "These nodes.",
        minimumLength: 1,
      },
    ],
    default: defaultValue,
    source,
  });
}

export type NodeSelection = Value<ReturnType<typeof nodeSelectionSetting>>;

/**
 * Returns a function that gives a node's role, or `undefined`. Explicit names take precedence over the random draw.
 * @param choices in allocation order; fractions sum to at most 1
 */
export function createRoleAssigner<N extends string>(
  choices: { readonly [name in N]: NodeSelection },
  networkKey: RngKey = streamKey("mesh", "encoder"),
): (node: string) => N | undefined {
  const key = deriveKey(networkKey, "mesh/roles");
  const names = Object.keys(choices) as N[];
  return (node) => {
    const namedRole = names.find((name) => typeof choices[name] !== "number" && choices[name].includes(node));
    if (namedRole !== undefined) return namedRole;
    let draw = uniform(deriveKey(key, node), 0);
    return names.find((name) => {
      const fraction = choices[name];
      if (typeof fraction !== "number") return false;
      const isHit = draw < fraction;
      draw -= fraction;
      return isHit;
    });
  };
}
