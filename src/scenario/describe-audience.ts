/** The `audience` section: the subscribers, their tolerance and the alarm rules. */

import { choice, integer, quantity, setting } from "../../models/base/parameters.ts";

const WHO_DOC = "The subscribers: the gateway (sink), every node (all), or this many nodes.";

const everyoneOrSink = choice(["sink", "all"], { doc: "The gateway, or every node." });
const someNodes = integer({ doc: "This many nodes.", minimum: 1, maximum: 1_000_000 });

const tolerance = quantity("sensor", {
  doc: "An estimate this close to the ground truth counts as correct.",
  minimum: 0,
  optional: true,
});

export const alarmSetting = setting({
  type: "group",
  doc: "The alarm condition; exactly one rule.",
  optional: true,
  members: {
    outside: {
      type: "interval",
      doc: "Below the first or above the second value.",
      of: quantity("sensor", { doc: "A limit." }),
      optional: true,
    },
    above: quantity("sensor", { doc: "Above this value.", optional: true }),
    below: quantity("sensor", { doc: "Below this value.", optional: true }),
    rate: {
      type: "group",
      doc: "Rate of change: at least `change`, up or down, within `within`.",
      optional: true,
      members: {
        change: quantity("sensor", { doc: "Size of the change.", exclusiveMinimum: 0 }),
        within: quantity("time", { doc: "Time in which it happens.", exclusiveMinimum: 0 }),
      },
    },
    hysteresis: quantity("sensor", {
      doc: "An alarm lasts until the reading, or with rate its change, is this far back inside its limit, so that noise at the limit does not split it. Left out: the size of the sensor's noise, but at most half of the way back to the usual reading, or half of the change.",
      minimum: 0,
      optional: true,
    }),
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
        hops: integer({
          doc: "A subscriber wants only the nodes within this many hops in the fault-free network, and only those pairs are measured. Not with the sink. Left out: all nodes.",
          minimum: 1,
          maximum: 1_000_000,
          optional: true,
        }),
        tolerance,
        alarm: alarmSetting,
        grace: quantity("time", {
          doc: "An alarm raised this long after its event has ended still counts as detected. Left out: one sampling period, or 1 min for a log of messages.",
          default: "0 s",
          source: "own choice: for a sensor without a period",
        }),
        testAlarms: {
          type: "one-of",
          doc: "Nodes have an alarm when a fault begins, unless its recovery is ignored. With RPL, main-relay is then the relay that the run really uses most. Left out: on if a named alarm can meet a fault, or if the alarm delay has a limit.",
          optional: true,
          options: [
            choice(["off"], { doc: "The readings have only their own alarms." }),
            {
              type: "group",
              doc: "The test alarms.",
              members: {
                lasts: quantity("time", {
                  doc: "The length of such an alarm. It has at least one sample. Left out: a tenth of the sensor's episode.lasts, if it has that.",
                  exclusiveMinimum: 0,
                  default: "1 min",
                  source: "own choice: an alarm that ends during a failover may be lost",
                }),
                who: choice(["all", "farthest"], {
                  doc: "all: every node, which loads the network. farthest: only the farthest node behind the fault, which must then find the fault alone. With a limit on the alarm delay, a condition with a fault runs both.",
                  default: "all",
                  source: "own choice",
                }),
                at: quantity("time", {
                  doc: "The time of a further test, without a fault. Left out: shortly after the warm-up, if the alarm delay has a limit.",
                  minimum: 1,
                  optional: true,
                }),
                run: choice(["separate", "same"], {
                  doc: "separate: they have a further run, and count only in the alarm delay. same: they are part of the run itself, so its trace shows them, and all its figures include them. Left out: separate.",
                  optional: true,
                }),
              },
            },
          ],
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
              alarm: alarmSetting,
            },
          },
        },
      },
    },
  ],
  default: "sink",
  source: "own definition: the case that MQTT is made for",
});
