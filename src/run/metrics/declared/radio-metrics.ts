/** Metrics of radios and their MACs. */

import type { MetricDeclarations } from "../../base/metric-types.ts";
import type { RadioActivity } from "../../recorders/radio-activity.ts";
import { optionalMetric, quantileRows } from "./constructors.ts";

export const RADIO_METRICS = {
  radioDutyCycle: optionalMetric("number", "", {
    needs: "battery",
    label: "radio duty cycle",
    better: "less",
    isShare: true,
    doc: "share of its uptime in which a node's radio listens, receives or transmits: the mean over battery-powered nodes",
    compute: ({ dutyCycle }) => dutyCycle?.mean ?? null,
    rows: [{ as: "percent" }],
  }),
  tschJoinS: optionalMetric("quantiles", "s", {
    needs: "tsch",
    label: "TSCH join time",
    better: "less",
    awaitedIf: ["tschUnjoined"],
    waitingNodes: ({ tschUnjoined, nodes = 0 }, joined) => Math.min(tschUnjoined!, nodes - joined),
    doc: "from a node's first boot until it has synchronised, warm-up included; `null` if none joined by scanning",
    compute: ({ tsch }) => tsch?.joinS ?? null,
    rows: quantileRows("time", ["p50", "max"]),
  }),
  tschUnjoined: optionalMetric("number", "", {
    needs: "tsch",
    label: "scanning at the end",
    better: "less",
    doc: "nodes that are not synchronised when the run ends; `null` without TSCH",
    compute: ({ tsch }) => tsch?.unjoined ?? null,
    rows: [{ as: "events" }],
  }),
  tschSyncLosses: optionalMetric("number", "", {
    needs: "tsch",
    label: "lost synchronisations",
    better: "less",
    isTotal: true,
    doc: "how often a node lost its time source and scanned again; reboots do not count; `null` without TSCH",
    compute: ({ tsch }) => tsch?.syncLosses ?? null,
    rows: [{ as: "events" }],
  }),
  tschBusiestCellShare: optionalMetric("number", "", {
    needs: "tsch",
    label: "use of the busiest cell",
    better: "less",
    isShare: true,
    doc: "the largest share of a cell's slots that carry a frame: to its owner or, in the common cell, from any one node and its neighbours; `null` without TSCH",
    compute: ({ tsch }) => tsch?.busiestCell.share ?? null,
    rows: [{ as: "percent" }],
  }),
} satisfies MetricDeclarations<RadioActivity>;
