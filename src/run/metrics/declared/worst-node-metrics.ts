/** The figures of the nodes that fare worst. */
import type { MetricDeclarations } from "../../base/metric-types.ts";
import type { RunTotals } from "../run-totals.ts";
import { optionalMetric } from "./constructors.ts";

export const WORST_NODE_METRICS = {
  worstDeliveryRatio: optionalMetric("number", "", {
    label: "worst PDR",
    aliases: ["lowest PDR"],
    better: "more",
    isShare: true,
    trials: ({ worstNodeMessages }) => worstNodeMessages ?? 1,
    doc: "the lowest settled PDR of [any node](measurement.md#the-worst-node)",
    compute: ({ worstNode }) => worstNode?.pdr ?? null,
    rows: [{ as: "percent" }],
  }),
  worstDeliveryBound: optionalMetric("number", "", {
    label: "worst PDR bound",
    better: "more",
    isShare: true,
    doc: "the upper 95 % confidence limit of `worstDeliveryRatio`, which allows for the number of nodes",
    compute: ({ worstNode }) => worstNode?.bound ?? null,
    rows: [{ as: "percent" }],
  }),
  worstNodeMessages: optionalMetric("number", "", {
    label: "messages of the worst node",
    doc: "the number of settled messages on which `worstDeliveryRatio` rests",
    compute: ({ worstNode }) => worstNode?.messages ?? null,
    rows: [{ as: "size" }],
  }),
  highestCurrentA: optionalMetric("number", "A", {
    needs: "battery",
    label: "highest current",
    better: "less",
    doc: "the highest [mean current](measurement.md#mean-current) of any battery-powered node",
    compute: ({ highestCurrentA }) => highestCurrentA,
    rows: [{ as: "number" }],
  }),
  solarLoadCycles: optionalMetric("number", "", {
    needs: "solar",
    label: "battery charges drawn",
    doc: "the least charge that a node with a solar panel drew in the whole run, divided by its battery's capacity; below 1, the run has not tested the panels",
    compute: ({ solarLoadCycles }) => solarLoadCycles,
    rows: [{ as: "number" }],
  }),
} satisfies MetricDeclarations<RunTotals>;
