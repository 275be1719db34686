import type { CodeTable } from "./definition.ts";

export const STUDY_CODES = {
  "seeds-out-of-range": {
    level: "warning",
    cause: "With some seeds, nodes were out of range and delivered nothing. The means include these seeds.",
    remedy: "Place the nodes closer, or add gateways.",
  },
  "search-budget-spent": {
    level: "warning",
    cause:
      "A protocol's search reached its limit of runs, so better settings may exist. With `verdict.also`, a quarter of the budget is reserved for choosing again.",
    remedy: "Raise `tune.budget`. The runs so far are reused.",
  },
  "filter-not-tuned": {
    level: "warning",
    cause:
      "Under `tune`, neither the objective nor a limit concerns the error or the alarms, so filters keep their starting values; or `mqtt`, which has no filter, is the only MQTT.",
    remedy: "Add such a limit to `verdict.require`, or `mqtt-deadband` to `protocols`.",
  },
  "faults-not-tuned": {
    level: "warning",
    cause: "Faults are too rare for the search's short runs, so the settings were chosen without them.",
    remedy:
      "For a fault at a fixed time, let `duration` measure between two heartbeat intervals and 6 h. Otherwise write the settings that matter for them, such as `radio.leaves`, and set `lifetime: followed`, so that the results count them at their real rate.",
  },
  "tuned-on-same-data": {
    level: "warning",
    cause: "The search and the confirmation replay the same recorded data.",
    remedy: "Run `tuned.yaml` on other data.",
  },
  "results-missing": {
    level: "warning",
    cause: "The sweep was interrupted, or shards are missing.",
    remedy: "Run the same sweep again, or `merge` the shards.",
  },
  "simulations-failed": {
    level: "warning",
    cause: "Some simulations failed, and the results leave them out.",
    remedy: "Correct the cause that the text gives, and run the sweep again.",
  },
  "example-not-read": {
    level: "warning",
    cause: "A sweep's example run could not be read. The page omits its charts, and their files stay as they are.",
    remedy: "Restore `example-run.json.gz`, or move it away and repeat the sweep.",
  },
  "few-seeds": {
    level: "warning",
    cause: "Some values of a table or figure lack some of the seeds.",
    remedy: "See their number with `--format csv`, and lengthen `duration` if runs had nothing to measure.",
  },
  "limit-outdated": {
    level: "warning",
    cause: "The results of an older version lack a metric that a limit on current or downtime needs.",
    remedy: "Run or sweep the scenario again.",
  },
  "metric-not-shown": {
    level: "warning",
    cause: "No run has a value of a metric under `show`.",
    remedy: "Check the metric's definition and, for a recorded one, its name.",
  },
  "coarser-filter": {
    level: "warning",
    cause:
      "A protocol aligns its vectors in the board's RAM, which limits the number of steps into which they divide `encoder.range`. Or a log's far events widen that range. Or many changes of a log lie nearer to the deadband than one such step.",
    remedy: "Narrow `encoder.range`, raise the deadband, or use a board with more RAM.",
  },
  "unequal-filters": {
    level: "warning",
    cause:
      "A threshold is within one of the encoder's steps of a rival's deadband, but that deadband spans fewer than 2.5 steps.",
    remedy:
      "Write the threshold in the sensor's unit, and leave out `encoder.range` and `encoder.dimensions`; or narrow the range, or raise the dimensions.",
  },
  "no-estimate": {
    level: "warning",
    cause: "Subscribers have no estimate for part of the time, which the error leaves out.",
    remedy: "Compare by `overallRmse`.",
  },
  "poor-reliability": {
    level: "warning",
    cause: "A single protocol meets the written limits, but loses over 10 % of its messages or alarms.",
    remedy: "If that matters, add a limit on `pdr` or `missed alarms` to `verdict.require`.",
  },
  "coarse-interpolation": {
    level: "warning",
    cause: "An interpolated setting lies between two with very different results.",
    remedy: "State the limit in `verdict.require`, so that the setting is simulated.",
  },
  "target-not-reached": {
    level: "warning",
    cause: "A protocol's curve does not reach the error at which the others are compared.",
    remedy: "Sweep its setting over a wider range.",
  },
  "example-alarms": {
    level: "warning",
    cause: "The alarm limits are those that `init` wrote as examples.",
    remedy: "Set your own in `audience.alarm`.",
  },
  "reference-not-shown": {
    level: "warning",
    cause: "Reference values or curves do not fit the protocols or axes that were run.",
    remedy: "Correct their `protocol`, `metric` or `against`.",
  },
  "winner-collapses": {
    level: "warning",
    cause:
      "Without its busiest relay, a leading protocol's worst seed keeps under a third of its lifetime, or under half of its PDR.",
    remedy:
      "Add relays, remove `routing: known`, or let the leaves listen. With `verdict.also: usual`, `tune` takes the failure into account.",
  },
  "condition-not-applied": {
    level: "warning",
    cause:
      "The result ignores a condition of `verdict.also`: its fault never struck, its setting is never read, or it has not run yet.",
    remedy:
      "Give the fault a time with `at`, or change another setting. After `merge` or an interruption, repeat the sweep in that folder.",
  },
  "condition-drops-settings": {
    level: "warning",
    cause: "A condition replaces a whole section, and so drops settings that the scenario writes there.",
    remedy: "Write each change as a dotted path, such as `channel.pathLoss.exponent: 3.3`.",
  },
  "flip-not-shown": {
    level: "warning",
    cause: "The variations of `--flip` repeat a grid that is too coarse.",
    remedy: "Add the chosen values to the sweep.",
  },
  "seeds-exhausted": {
    level: "warning",
    cause: "The seeds ran out before the ranking was certain.",
    remedy: "Raise `--seeds`.",
  },
  "mixed-links": {
    level: "warning",
    cause: "A sweep has positions in some cells and a topology in others. Only positions imply a radio.",
    remedy: "Write `radio`, or use `sweep.variants`, which all keep the radio.",
  },
  "tsch-not-tried": {
    level: "note",
    cause: "Battery nodes relay, and the stored search tried no TSCH.",
    remedy: "Sweep again.",
  },
  untuned: {
    level: "note",
    cause: "A protocol that lost has settings with ladders that the sweep left at their defaults.",
    remedy: "State limits in `verdict.require`, and add `--tune`.",
  },
  "search-few-alarms": {
    level: "warning",
    cause: "The search's short runs held so few alarms that a single miss would exceed the limit on missed ones.",
    remedy: "Check the missed alarms in the results, or raise `tune.seeds`.",
  },
  "search-refused": {
    level: "warning",
    cause:
      "The search refused a clearly better candidate, because it cuts off or starves a node, or because its runs have a warning.",
    remedy: "To compare that candidate anyway, write its settings in `tuned.yaml`, and sweep that file.",
  },
  "search-without-margin": {
    level: "warning",
    cause: "No setting that a protocol's search tried met the limits and the reliability target by a margin.",
    remedy: "Loosen a limit, or leave more settings to the search.",
  },
  "raw-windows": {
    level: "warning",
    cause:
      "Under `tune`, a protocol sends all the samples of each window, because its `of` is neither written nor listed.",
    remedy: "Write `of`, or list its values under `tune`.",
  },
  "no-ladders": {
    level: "note",
    cause: "A protocol's module declares no ladders, so `tune` changes only its radio and routing.",
    remedy: "Give its settings a `tuning`, or list their values under `tune`.",
  },
  "relays-in-some-seeds": {
    level: "warning",
    cause: "Only some seeds need a battery relay, which dies long before the sleeping leaves.",
    remedy: "Move the farthest nodes closer, add a gateway, or set `nodes.mains: relays`.",
  },
} as const satisfies CodeTable;
