/** The `verdict` section: the question that a comparison answers. */
import { choice, quantity, setting } from "../../models/base/parameters.ts";

export const verdictSetting = setting({
  type: "group",
  doc: "The criteria by which a sweep compares protocols. They change no simulation, and a single run ignores them.",
  optional: true,
  members: {
    by: choice(["energy", "battery-life"], {
      doc: "Total energy of all nodes, or network lifetime: time to first node death, with ties broken by the median node.",
      default: "battery-life",
      source: "own choice: what owners of sensors notice",
    }),
    mayMiss: {
      type: "one-of",
      doc: "Reliability target: the share of alarms that a protocol may miss. Left out: 2 % more than the best protocol misses, and no more than 10 %.",
      options: [
        quantity("fraction", { doc: "This share.", minimum: 0 }),
        choice(["as-the-best"], { doc: "2 % more than the best protocol misses, however much that is." }),
      ],
      optional: true,
    },
  },
});
