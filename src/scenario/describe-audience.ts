/** The `audience` section: the subscribers, their tolerance and the alarm rules. */
import { setting } from "../../sim/base/parameters.ts";

const WHO_DOC = "The subscribers: the gateway (sink), every node (all), or this many nodes.";

const everyoneOrSink = setting({ type: "choice", doc: "The gateway, or every node.", options: ["sink", "all"] });
const someNodes = setting({ type: "integer", doc: "This many nodes.", minimum: 1, maximum: 1_000_000 });

const tolerance = setting({
  type: "quantity",
  dimension: "sensor",
  doc: "An estimate this close to the ground truth counts as correct.",
  minimum: 0,
  optional: true,
});

const alarm = setting({
  type: "group",
  doc: "The alarm condition; exactly one rule.",
  optional: true,
  members: {
    outside: {
      type: "interval",
      doc: "Below the first or above the second value.",
      of: { type: "quantity", dimension: "sensor", doc: "A limit." },
      optional: true,
    },
    above: { type: "quantity", dimension: "sensor", doc: "Above this value.", optional: true },
    below: { type: "quantity", dimension: "sensor", doc: "Below this value.", optional: true },
    rate: {
      type: "group",
      doc: "Changing fast: by at least `change`, up or down, within `within`.",
      optional: true,
      members: {
        change: { type: "quantity", dimension: "sensor", doc: "Size of the change.", exclusiveMinimum: 0 },
        within: { type: "quantity", dimension: "time", doc: "Time in which it happens.", exclusiveMinimum: 0 },
      },
    },
    example: {
      type: "boolean",
      doc: "Whether the limit is only an example, as `init` writes it; results then carry a note. Remove it once the limit is yours.",
      optional: true,
    },
  },
});

/** Shared by all protocols of a scenario. */
export const audienceSetting = setting({
  type: "one-of",
  doc: "The subscribers of the nodes' states, and their alarm limits and tolerance.",
  options: [
    everyoneOrSink,
    someNodes,
    {
      type: "group",
      doc: "Subscribers, alarm limits and tolerance.",
      members: {
        who: {
          type: "one-of",
          doc: WHO_DOC,
          options: [everyoneOrSink, someNodes],
          default: "sink",
          source: "own definition: the case that MQTT is made for",
        },
        tolerance,
        alarm,
        grace: {
          type: "quantity",
          dimension: "time",
          doc: "An alarm raised this long after its event has ended still counts as detected.",
          default: "0 s",
          source: "own choice: no grace unless the scenario gives it",
        },
        perNode: {
          type: "list",
          doc: "Per-node limits that override the common ones: { node: freezer, tolerance: 0.5 °C, alarm: { above: -15 °C } }.",
          optional: true,
          of: {
            type: "group",
            doc: "A node's own limits; omitted ones are inherited.",
            members: {
              node: { type: "text", names: "node", doc: "The node's name; copies of it have its limits." },
              tolerance,
              alarm,
            },
          },
        },
      },
    },
  ],
  default: "sink",
  source: "own definition: the case that MQTT is made for",
});
