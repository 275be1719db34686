/** Metrics that follow from a run's stored fields. They are not stored themselves, so the results of every release have them. */

import type { MetricDescription, MetricUnit } from "../base/metric-types.ts";

export interface DerivedMetric extends Pick<MetricDescription, "label" | "aliases" | "better" | "doc" | "isTotal"> {
  readonly unit: MetricUnit;
  /** The paths of the stored numbers that `derive` receives, in this order. */
  readonly inputs: readonly string[];
  readonly derive: (inputs: readonly (number | undefined)[]) => number | undefined;
}

/** The share of the alarms that were missed. Its estimate is pooled over the seeds. */
export const MISSED_ALARMS = "missedAlarms";
export const MESSAGES_SAVED = "messagesSaved";
export const POWER = "powerW";
/** The counter of the messages that are both in `updates` and in `droppedAtSource`. */
export const CROWDED_OUT = "facts.crowded-out";
/** The counter of the frames that receivers rejected as damaged. */
export const REJECTED_COLUMN = "facts.malformed";

const perWhole: DerivedMetric["derive"] = ([part, whole]) => (part !== undefined && whole ? part / whole : undefined);

export const DERIVED_METRICS: ReadonlyMap<string, DerivedMetric> = new Map(
  Object.entries<DerivedMetric>({
    [MISSED_ALARMS]: {
      label: "missed alarms",
      aliases: ["alarms missed", "missed changes", "missed questions"],
      unit: "share",
      better: "less",
      doc: "`missedEvents` or `unheardEvents` / `events`, pooled over the seeds",
      inputs: ["missedEvents", "unheardEvents", "events"],
      derive: ([missed, unheard, events]) => perWhole([missed ?? unheard, events]),
    },
    [MESSAGES_SAVED]: {
      label: "messages saved",
      unit: "share",
      better: "more",
      doc: "share of the `samples` that no update carried; one that a full queue dropped is lost, and not saved",
      inputs: ["samples", "updates", "droppedAtSource", CROWDED_OUT],
      derive([samples, updates, dropped = 0, crowdedOut = 0]) {
        if (!samples || updates === undefined) return undefined;
        return Math.max(0, samples - updates - Math.max(0, dropped - crowdedOut)) / samples;
      },
    },
    sentShare: {
      label: "share sent",
      unit: "share",
      better: "less",
      doc: "`updates` / `samples`: the share of the samples that the filter sent",
      inputs: ["updates", "samples"],
      derive: perWhole,
    },
    forwardsPerMessage: {
      label: "forwards per message",
      aliases: ["routing forwards"],
      unit: "",
      better: "less",
      doc: "`forwards` / `transmissions`, with any `commands` among the latter",
      inputs: ["forwards", "transmissions", "commands"],
      derive: ([forwards, messages, commands = 0]) =>
        perWhole([forwards, messages === undefined ? messages : messages + commands]),
    },
    rejectedFrames: {
      label: "rejected frames",
      unit: "",
      better: "less",
      isTotal: true,
      doc: "frames that receivers rejected as damaged: the counter `facts.malformed`",
      inputs: [REJECTED_COLUMN],
      derive: ([count]) => count,
    },
    [POWER]: {
      label: "power",
      unit: "W",
      better: "less",
      doc: "`energyJ` / `aliveS`: the mean power of a battery-powered node while it is alive",
      inputs: ["energyJ", "aliveS"],
      derive: perWhole,
    },
  }),
);
