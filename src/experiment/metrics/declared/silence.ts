/** Metrics of suppression at the source, against ground truth. */
import type { MetricDeclarations } from "../declaration.ts";
import type { RunTotals } from "../seen-run.ts";

export const SUPPRESSION_METRICS = {
  anomalousSamples: {
    type: "number",
    isOptional: true,
    doc: "samples labelled anomalous in the ground truth",
    of: ({ anomalies }) => anomalies?.samples ?? null,
    rows: [{ label: "anomalous samples", as: "size" }],
  },
  missedAnomalousSamples: {
    type: "number",
    isOptional: true,
    doc: "of these, those that their node did not send (where only changes are reported, also those that changed nothing)",
    of: ({ anomalies }) => anomalies?.missedSamples ?? null,
    rows: [
      { label: "anomalous samples not sent", as: "events" },
      { label: "share of samples", as: "percent", per: "anomalousSamples" },
    ],
  },
  anomalousWindows: {
    type: "number",
    isOptional: true,
    doc: "ground-truth alarm windows with at least one sample",
    of: ({ anomalies }) => anomalies?.windows ?? null,
    rows: [{ label: "alarm windows", as: "size" }],
  },
  missedAnomalousWindows: {
    type: "number",
    isOptional: true,
    doc: "of these, those during which their node sent nothing",
    of: ({ anomalies }) => anomalies?.missedWindows ?? null,
    rows: [
      { label: "windows without a message", as: "events" },
      { label: "share of windows", as: "percent", per: "anomalousWindows" },
    ],
  },
  repeats: {
    type: "number",
    isOptional: true,
    doc: "texts sent on the same topic as their node's previous one, in any wording; `null` for readings, and where texts have no topic labels",
    of: ({ repeats }) => repeats ?? null,
    rows: [
      { label: "repeats sent", as: "count" },
      { label: "share of messages", as: "percent", per: "transmissions" },
    ],
  },
} as const satisfies MetricDeclarations<RunTotals>;
