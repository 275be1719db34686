/** Metrics of networks with moving nodes. */

import type { MetricDeclarations } from "../../base/metric-types.ts";
import type { LinkDynamics } from "../link-dynamics.ts";
import { optionalMetric } from "./constructors.ts";

export const MOBILITY_METRICS = {
  linkChangesPerMin: optionalMetric("number", "", {
    needs: "mobility",
    label: "link changes per node and minute",
    doc: "neighbours that a node gains or loses, over links that deliver half of the frames in both directions; `null` if no node moves",
    compute: (links) => links?.changesPerMin ?? null,
    rows: [{ as: "number" }],
  }),
  outOfRangeShare: optionalMetric("number", "", {
    needs: "mobility",
    label: "time out of range",
    better: "less",
    isShare: true,
    doc: "mean share of the time in which a node has no path of links that deliver half of the frames to a gateway or, without gateways, no neighbour. Faults do not count; `null` if no node moves",
    compute: (links) => links?.outOfRangeShare ?? null,
    rows: [{ as: "percent" }],
  }),
  surveyedSteps: optionalMetric("number", "", {
    needs: "mobility",
    label: "time steps surveyed for links",
    isTotal: true,
    doc: "time steps behind `linkChangesPerMin` and `outOfRangeShare`: all where few nodes move briefly, otherwise an evenly spaced sample of 100,000 ÷ (nodes + links), at least 2, which can miss rare changes; `null` if no node moves",
    compute: (links) => links?.steps ?? null,
    rows: [{ as: "count" }],
  }),
} satisfies MetricDeclarations<LinkDynamics | null>;
