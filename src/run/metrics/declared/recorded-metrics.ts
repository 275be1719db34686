/** The metrics that protocols and guests define themselves. */
import type { MetricDeclarations } from "../../base/metric-types.ts";
import type { RecordedValues } from "../../recorders/recorded-values.ts";
import { metric } from "./constructors.ts";

export const RECORDED_METRICS = {
  recorded: metric("summaries", "", {
    label: "recorded",
    doc: "values that nodes passed to `host.record`, by name",
    compute: (values) => values.summaries(),
    rows: [
      { at: "count", as: "size" },
      ...["mean", "p50", "p90", "p99", "min", "max"].map((at) => ({ at, as: "number" as const })),
    ],
  }),
} satisfies MetricDeclarations<RecordedValues>;
