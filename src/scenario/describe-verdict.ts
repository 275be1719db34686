/** The `verdict` section: the question that a comparison answers. */
import { choice, quantity, setting } from "../../models/base/parameters.ts";

/** Our choice. */
const MAX_LIMITS = 100;

export const verdictSetting = setting({
  type: "group",
  doc: "The question that runs and sweeps answer: which protocol is best in one metric, within limits on others.",
  optional: true,
  members: {
    by: {
      type: "text",
      doc: "The objective: a metric with a direction, such as lifetime, energy or p90 latency; min NAME or max NAME for any metric; or battery-life, which counts lifetime up to 10 years. Left out: lifetime, but throughput with generated traffic that is saturated or has no written battery.",
      optional: true,
    },
    require: {
      type: "list",
      doc: "Limits on the means of other metrics: [error <= 0.5 °C, pdr >= 95 %]. A sweep chooses each protocol's best setting within them, and confirms it on fresh seeds. They change no exit code.",
      of: {
        type: "text",
        doc: "A metric, a comparison and a value, as in expect. The value may name another protocol, or the best setting: `lazy: pdr >= stock - 1 %`, `accuracy >= best - 2 %`.",
      },
      maximumLength: MAX_LIMITS,
      optional: true,
    },
    also: {
      type: "one-of",
      doc: "Conditions under which the limits must hold too. A sweep tests its chosen settings under them, and tune searches for settings that meet them. A single run ignores them.",
      options: [
        choice(["usual"], {
          doc: "Weak links, three times the events or traffic, a failed relay, and wandering clocks.",
        }),
        {
          type: "named-changes",
          doc: "Each condition's changes to the site, by path. Its faults join the scenario's.",
        },
      ],
      optional: true,
    },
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
