/** Target and timing settings, shared by all kinds of fault. */
import { describe } from "../../sim/base/parameters.ts";

const nodeName = { type: "text", names: "node", doc: "A node's name." } as const;
const coordinate = { type: "quantity", dimension: "length", doc: "Along x, then along y." } as const;

export const nodeListSetting = { type: "list", doc: "These nodes.", of: nodeName, minimumLength: 1 } as const;

const NODE_SELECTORS = ["all", "relays", "main-relay", "leaves", "gateways"] as const;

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
    within: { type: "quantity", dimension: "length", doc: "Its radius.", optional: true },
    x: { type: "interval", of: coordinate, doc: "From the left to the right side of a rectangle.", optional: true },
    y: { type: "interval", of: coordinate, doc: "From its lower to its upper side.", optional: true },
  }),
} as const;

export const faultTargetSettings = describe({
  who: {
    type: "one-of",
    doc: "The nodes it may affect: all sensing nodes, relays, the relay on which most nodes depend, leaves, gateways, a list of nodes, one node by name, or all in a region.",
    options: [
      { type: "choice", doc: "A part of the network.", options: NODE_SELECTORS },
      nodeListSetting,
      { ...nodeName, doc: "This node, by its name.", beside: NODE_SELECTORS },
      region,
    ],
    default: "all",
    source: "own definition",
  },
  pick: {
    type: "one-of",
    doc: "How many of them it affects each time, chosen at random: a number, or a share such as 5 %. Left out: all of them.",
    options: [
      { type: "integer", doc: "This many.", minimum: 1 },
      { type: "quantity", dimension: "fraction", doc: "This share of them.", exclusiveMinimum: 0, maximum: 0.99 },
    ],
    optional: true,
  },
  at: {
    type: "one-of",
    doc: "When it happens. Left out: at random times, see `every`.",
    options: [
      { type: "quantity", dimension: "time", doc: "This long after the start of the run.", minimum: 0 },
      {
        type: "text",
        doc: "At this date and time, 2026-12-14 22:00, of the log that sensors play; without one, of the scenario (`epoch`).",
      },
    ],
    optional: true,
  },
  every: {
    type: "quantity",
    dimension: "time",
    doc: "It happens at random times, on average once in this time: `pick: 1, every: 30 d` is one node a month.",
    exclusiveMinimum: 0,
    optional: true,
  },
  recovery: {
    type: "choice",
    doc: "`ignored`: recovery time is not measured for this fault. Left out: it is.",
    options: ["ignored"],
    optional: true,
  },
});
