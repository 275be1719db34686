/** Whether the subscribers identify the texts that they receive, and get a log's all-clears. */

import type { MetricDeclarations } from "../../base/metric-types.ts";
import type { AllClearTally } from "../../evaluation/all-clears.ts";
import type { EncoderScore, Understanding } from "../../evaluation/understanding.ts";
import { optionalMetric } from "./constructors.ts";

function understoodShare(score: Understanding | EncoderScore | undefined): number | null {
  return score?.delivered ? (score.delivered - score.misread) / score.delivered : null;
}

export const TEXT_METRICS = {
  understoodShare: optionalMetric("number", "", {
    needs: "texts",
    label: "understood",
    aliases: ["texts understood"],
    better: "more",
    isShare: true,
    trials: ({ transmissions = 1 }) => transmissions,
    doc: "share of the delivered texts that the subscriber identifies as exactly the text sent, among `siteTexts`; `null` if none is delivered",
    compute: (scores) => understoodShare(scores),
    rows: [{ as: "percent" }],
  }),
  siteTexts: optionalMetric("number", "", {
    needs: "texts",
    label: "distinct texts",
    doc: "number of the site's distinct texts, among which the receiver of a vector chooses",
    compute: (scores) => scores?.texts.texts.length ?? null,
    rows: [{ as: "size" }],
  }),
  worstUnderstoodShare: optionalMetric("number", "", {
    needs: "texts",
    label: "worst encoder understood",
    better: "more",
    isShare: true,
    doc: "lowest `understoodShare` among the senders' encoders; `null` unless the nodes use several encoders of a list",
    compute: (scores) => understoodShare(scores?.worstEncoder),
    rows: [{ as: "percent" }],
  }),
} satisfies MetricDeclarations<Understanding | undefined>;

export const ALL_CLEAR_METRICS = {
  allClears: optionalMetric("number", "", {
    needs: "texts",
    label: "all-clears",
    isTotal: true,
    doc: "rows of a log that repeat an earlier alarm in a state that is no alarm (`sensor.alarms`), summed over subscribers; `null` if there are none",
    compute: ({ due }) => due || null,
    rows: [{ as: "count" }],
  }),
  missedAllClears: optionalMetric("number", "", {
    needs: "texts",
    label: "missed all-clears",
    better: "less",
    isShare: true,
    trials: ({ allClears }) => allClears ?? 1,
    doc: "share of `allClears` that do not arrive, as written, within `audience.grace` of their node's next other message",
    compute: ({ due, missed }) => (due === 0 ? null : missed / due),
    rows: [{ as: "percent" }],
  }),
} satisfies MetricDeclarations<AllClearTally>;
