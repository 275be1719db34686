/** Which nodes of a mesh do something special: named in the scenario, or a share of all, drawn by chance. */
import { deriveKey, type Key, keyOf, uniform } from "../../base/chance.ts";
import { setting, type Value } from "../../base/parameters.ts";

export function chosenNodes<const D extends string>(doc: string, usual: D, source: string) {
  return setting({
    type: "one-of",
    doc,
    options: [
      {
        type: "quantity",
        dimension: "fraction",
        doc: "This share of all nodes, chosen at random.",
        minimum: 0,
        maximum: 1,
      },
      {
        type: "list",
        of: { type: "text", names: "node", doc: "A node's name." },
        doc: "These nodes.",
        minimumLength: 1,
      },
    ],
    default: usual,
    source,
  });
}

export type ChosenNodes = Value<ReturnType<typeof chosenNodes>>;

/**
 * What each node is, or `undefined` where it is nothing special: what names it, else what the draw falls on.
 * @param choices in the order in which shares are dealt out; their sum is at most 1
 */
export function choiceOf<N extends string>(
  choices: { readonly [name in N]: ChosenNodes },
  networkKey: Key = keyOf("mesh", "encoder"),
): (node: string) => N | undefined {
  const key = deriveKey(networkKey, "mesh/roles");
  const names = Object.keys(choices) as N[];
  return (node) => {
    const named = names.find((name) => isNamed(choices[name], node));
    if (named !== undefined) return named;
    let draw = uniform(deriveKey(key, node), 0);
    return names.find((name) => {
      const share = choices[name];
      if (typeof share !== "number") return false;
      const isHit = draw < share;
      draw -= share;
      return isHit;
    });
  };
}

function isNamed(nodes: ChosenNodes, node: string): boolean {
  return typeof nodes !== "number" && nodes.includes(node);
}
