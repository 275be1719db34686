/** Metrics of Procrustes alignment, measured against the ground-truth rotations. */
import type { Network } from "../../../../sim/net/network.ts";
import type { AlignmentRecord } from "../alignment.ts";
import type { MetricDeclarations } from "../declaration.ts";

export const ALIGNMENT_METRICS = {
  alignedShare: {
    type: "number",
    isOptional: true,
    doc: "share of the living nodes that are aligned at the end: their true cosine error is below a tenth of the threshold; `null` without alignment",
    of: ({ alignment }) => alignment.share,
    rows: [{ label: "nodes aligned at the end", as: "percent" }],
  },
  alignTimeS: {
    type: "number",
    unit: "s",
    isOptional: true,
    doc: "when 95 % of the living nodes were first aligned; `null` where they never were",
    of: ({ alignment }) => alignment.alignedS,
    rows: [{ label: "95 % aligned after", as: "time" }],
  },
  alignmentError: {
    type: "quantiles",
    isOptional: true,
    doc: "at the end, of each node that has a rotation: the mean cosine distance between a vector that it rotates into the common space and the true one",
    of: ({ alignment }) => alignment.errorQuantiles(),
    rows: [
      { at: "p50", label: "cosine error median", as: "number" },
      { at: "max", label: "cosine error max", as: "number" },
    ],
  },
  alignmentErrorByHops: {
    type: "counts",
    doc: "its mean, by the number of hops to the gateway",
    of: ({ alignment, network }) => alignment.errorByHops((node) => network.nextHopToGateway(node)),
    rows: [{ label: "cosine error at hop", as: "number" }],
  },
} as const satisfies MetricDeclarations<{ readonly alignment: AlignmentRecord; readonly network: Network }>;
