/** The setting by which faults and traffic select nodes. */

import { choice, describe, quantity } from "../../models/base/parameters.ts";

export const nodeName = { type: "text", names: "node", doc: "A node's name." } as const;
const coordinate = quantity("coordinate", { doc: "Along x, then along y." });

export const nodeListSetting = { type: "list", doc: "These nodes.", of: nodeName, minimumLength: 1 } as const;

export const NODE_SELECTORS = ["all", "relays", "main-relay", "leaves", "gateways"] as const;

const region = {
  type: "group",
  doc: "All nodes in a region, gateways among them: { near: node-3, within: 20 m }, or { x: [0 m, 30 m], y: [0 m, 30 m] }.",
  members: describe({
    near: {
      type: "one-of",
      doc: "The centre of a circle.",
      options: [
        nodeName,
        { type: "list", doc: "A point, [x, y].", of: coordinate, minimumLength: 2, maximumLength: 2 },
      ],
      optional: true,
    },
    within: quantity("length", { doc: "Its radius.", optional: true }),
    x: { type: "interval", of: coordinate, doc: "From the left to the right side of a rectangle.", optional: true },
    y: { type: "interval", of: coordinate, doc: "From its lower to its upper side.", optional: true },
  }),
} as const;

/** The forms of a selection: one of these keywords, a list of names, the name of a node or of a group, or a region. */
export function selectorOptions<const K extends readonly [string, ...string[]]>(keywords: K) {
  return [
    choice(keywords, { doc: "A part of the network." }),
    nodeListSetting,
    { ...nodeName, doc: "This node, or this group of nodes.groups, by its name.", beside: keywords },
    region,
  ] as const;
}
