/** Metrics of direct (user-to-node) messages. */
import type { MetricDeclarations } from "../declaration.ts";
import type { RunTotals } from "../seen-run.ts";

/** Reads a counter; `null` if no direct message was sent. */
const directCounter =
  (fact: string) =>
  ({ record: { facts } }: RunTotals): number | null =>
    facts.has("message-sent") ? (facts.get(fact) ?? 0) : null;

export const DIRECT_MESSAGE_METRICS = {
  directMessages: {
    type: "number",
    isOptional: true,
    doc: "messages that users sent to a single node (`messages` of a mesh); `null` where there are none, as the next",
    of: directCounter("message-sent"),
    rows: [{ label: "direct messages", as: "events" }],
  },
  directArrived: {
    type: "number",
    isOptional: true,
    doc: "of these, those that were delivered",
    of: directCounter("message-arrived"),
    rows: [{ label: "direct messages arrived", as: "percent", per: "directMessages" }],
  },
  directAcknowledged: {
    type: "number",
    isOptional: true,
    doc: "of these, those whose acknowledgement reached the sender",
    of: directCounter("message-acknowledged"),
    rows: [{ label: "direct messages acknowledged", as: "percent", per: "directMessages" }],
  },
  directRepeats: {
    type: "number",
    isOptional: true,
    doc: "retransmissions by their senders",
    of: directCounter("message-repeated"),
    rows: [{ label: "direct messages repeated", as: "events" }],
  },
  directDelayS: {
    type: "quantiles",
    unit: "s",
    isOptional: true,
    doc: "from a direct message to its arrival",
    of: ({ record }) => record.messageDelayS.quantiles(),
    rows: [
      { at: "p50", label: "direct message delay median", as: "time" },
      { at: "max", label: "direct message delay max", as: "time" },
    ],
  },
} as const satisfies MetricDeclarations<RunTotals>;
