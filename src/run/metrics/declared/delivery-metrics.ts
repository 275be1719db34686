/** Delivery metrics: PDR, latency, hops, losses, direct messages and recovery from faults. */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { Recovery } from "../fault-recovery.ts";
import type { MetricDeclarations } from "../metric-types.ts";
import type { RunTotals } from "../run-totals.ts";
import { metric, optionalMetric, quantileRows } from "./constructors.ts";

export const DELIVERY_METRICS = {
  deliveries: metric("number", "", {
    doc: "messages delivered to subscribers",
    compute: ({ record }) => record.deliveries,
    rows: [{ label: "deliveries", as: "count" }],
  }),
  expectedDeliveries: metric("number", "", {
    doc: "pairs of a message, sent or dropped at its source, and a subscriber that it should reach: every subscriber but its origin",
    compute: ({ expectedDeliveries }) => expectedDeliveries,
    rows: [{ label: "expected deliveries", as: "count" }],
  }),
  deliveryRatio: optionalMetric("number", "", {
    doc: "packet delivery ratio (PDR): `deliveries` / `expectedDeliveries`",
    compute: ({ record, expectedDeliveries }) =>
      expectedDeliveries === 0 ? null : record.deliveries / expectedDeliveries,
    rows: [{ label: "delivery ratio", as: "percent" }],
  }),
  membersReached: metric("number", "", {
    doc: "subscribers that received at least one message",
    compute: ({ record }) => record.reached.size,
    rows: [{ label: "subscribers reached", as: "size" }],
  }),
  audienceMembers: metric("number", "", {
    doc: "number of subscribers",
    compute: ({ subscribers }) => subscribers,
  }),
  latencyS: optionalMetric("quantiles", "s", {
    doc: "end-to-end latency, from the sampling time to each delivery; for a message that repeats a sample sent before (a heartbeat), from its publication",
    compute: ({ record }) => record.latencyS.quantiles(),
    rows: quantileRows("latency", "time", ["mean", "p50", "p90", "p99", "max"]),
  }),
  spreadS: optionalMetric("quantiles", "s", {
    doc: "from the first publication of a message to the last subscriber that it reached, one value a message",
    compute: ({ record }) => record.spreadS(),
    rows: quantileRows("spread", "time", ["p50", "p99", "max"]),
  }),
  hops: optionalMetric("quantiles", "", {
    doc: "hop count from origin to subscriber",
    compute: ({ record }) => record.hops.quantiles(),
    rows: [
      { at: "mean", label: "hops mean", as: "number" },
      { at: "max", label: "hops max", as: "count" },
    ],
  }),
  roundingError: optionalMetric("quantiles", "", {
    doc: "for hidden states sent with fewer than 16 bits per element: the quantisation error of the received vectors, relative to their norm",
    compute: ({ record }) => record.roundingError.quantiles(),
    rows: quantileRows("rounding error", "percent", ["mean", "max"]),
  }),
  duplicates: metric("number", "", {
    doc: "messages that a node received more than once",
    compute: ({ record }) => record.counters.get("duplicate") ?? 0,
    rows: [{ label: "duplicates heard", as: "events" }],
  }),
  losses: metric("counts", "", {
    doc: "frame losses at receivers, by cause; a broadcast with no receiver in range is not counted",
    compute: ({ traffic }) => Object.fromEntries(traffic.losses),
    rows: [{ label: "lost", as: "events" }],
  }),
  facts: metric("counts", "", {
    doc: "protocol counters (`forwarded`, `ttl-expired` …), by name; `resonance list PROTOCOL` explains them",
    compute: ({ record }) => Object.fromEntries(record.counters),
    rows: [{ label: "noted", as: "events" }],
  }),
} satisfies MetricDeclarations<RunTotals>;

// Metrics of direct (user-to-node) messages.

/** Reads a counter; `null` if no direct message was sent. */
const directCounter =
  (name: string) =>
  ({ record: { counters } }: RunTotals): number | null =>
    counters.has("message-sent") ? (counters.get(name) ?? 0) : null;

export const DIRECT_MESSAGE_METRICS = {
  directMessages: optionalMetric("number", "", {
    doc: "messages that users sent to a single node (`messages` of a mesh); `null` where there are none, as the next",
    compute: directCounter("message-sent"),
    rows: [{ label: "direct messages", as: "events" }],
  }),
  directArrived: optionalMetric("number", "", {
    doc: "of these, those that were delivered",
    compute: directCounter("message-arrived"),
    rows: [{ label: "direct messages arrived", as: "percent", per: "directMessages" }],
  }),
  directAcknowledged: optionalMetric("number", "", {
    doc: "of these, those whose acknowledgement reached the sender",
    compute: directCounter("message-acknowledged"),
    rows: [{ label: "direct messages acknowledged", as: "percent", per: "directMessages" }],
  }),
  directRepeats: optionalMetric("number", "", {
    doc: "retransmissions by their senders",
    compute: directCounter("message-repeated"),
    rows: [{ label: "direct messages repeated", as: "events" }],
  }),
  directDelayS: optionalMetric("quantiles", "s", {
    doc: "latency of direct messages",
    compute: ({ record }) => record.messageDelayS.quantiles(),
    rows: quantileRows("direct message delay", "time", ["p50", "max"]),
  }),
} satisfies MetricDeclarations<RunTotals>;

// Metrics of recovery from faults.

export const RECOVERY_METRICS = {
  recoveryS: optionalMetric("number", "s", {
    doc: "from the end of a fault (`faults`) until the subscribers had heard from every node with a sensor that is up at the end of the run, at worst; `null` where some were never heard, and where no fault ended within the run. A permanent fault counts as ending when it starts; time during which a node or all gateways are down is excluded",
    compute: ({ recoveryUs }) => (recoveryUs === undefined ? null : recoveryUs / US_PER_S),
    rows: [{ label: "all heard again after a fault", as: "time" }],
  }),
  unheardAfterFaults: optionalMetric("number", "", {
    doc: "of these nodes, those that were not heard again; `null` where no fault ended within the run",
    compute: ({ unrecovered }) => unrecovered ?? null,
    rows: [{ label: "nodes not heard again", as: "events" }],
  }),
} satisfies MetricDeclarations<Recovery>;
