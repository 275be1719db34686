/** The metrics of named groups of nodes. */
import type { MetricDeclarations, MetricValueTypes } from "../../base/metric-types.ts";
import { metric } from "./constructors.ts";

export const GROUP_METRICS = {
  groups: metric("byGroup", "", {
    label: "group",
    doc: "for each entry of `nodes.groups` with a `name`, these metrics of its nodes and of the messages that they originate: `nodes`, `transmissions`, `deliveries`, `expectedDeliveries`, `deliveryRatio`, `latencyS`, `offeredLoadBps`, `throughputBps`, `fairness`, `energyJ`, `lifeDays`, `lifeAtWorstDays`, `updateLatencyS`, `settledDeliveryRatio`",
    compute: (groups) => groups,
  }),
} satisfies MetricDeclarations<MetricValueTypes["byGroup"]>;
