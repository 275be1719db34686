/** The metrics of commands: messages with destinations beside a sensor. They count in none of the readings' figures. */

import type { MetricDeclarations, StoredCounts } from "../../base/metric-types.ts";
import type { RunTotals } from "../run-totals.ts";
import { optionalMetric, quantileRows } from "./constructors.ts";

const dueDeliveries = ({ commandDeliveriesDue }: StoredCounts): number => commandDeliveriesDue ?? 1;

export const COMMAND_METRICS = {
  commands: optionalMetric("number", "", {
    needs: "commands",
    label: "commands",
    isTotal: true,
    doc: "[commands](../models/workloads.md#commands) that were sent: messages with destinations beside a sensor; `null` in a scenario without any",
    compute: ({ commands }) => commands?.record.transmissions ?? null,
    rows: [{ as: "size" }],
  }),
  commandDeliveriesDue: optionalMetric("number", "", {
    needs: "commands",
    label: "command deliveries due",
    isTotal: true,
    doc: "pairs of a command that is old enough to have arrived, and one of its destinations",
    compute: ({ commands }) => (commands ? commands.expectedDeliveries - commands.inFlight.expected : null),
    rows: [{ as: "size" }],
  }),
  commandDeliveryRatio: optionalMetric("number", "", {
    needs: "commands",
    label: "command PDR",
    better: "more",
    isShare: true,
    trials: (run) => Math.min(dueDeliveries(run), run.commands ?? 1),
    outcomes: dueDeliveries,
    doc: "the share of `commandDeliveriesDue` that took place",
    compute: ({ commands }) => commands?.settledDeliveryRatio ?? null,
    rows: [{ as: "percent" }],
  }),
  commandLatencyS: optionalMetric("quantiles", "s", {
    needs: "commands",
    bounds: "latency",
    label: "command latency",
    better: "less",
    doc: "from the time of a command to each of its deliveries",
    compute: ({ commands }) => commands?.record.latencyS.quantiles() ?? null,
    rows: quantileRows("time", ["mean", "p50", "p90", "p99", "max"]),
  }),
} satisfies MetricDeclarations<RunTotals>;
