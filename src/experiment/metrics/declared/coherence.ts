/** Phase-locking metrics. */
import type { CoherenceRecord } from "../coherence.ts";
import type { MetricDeclarations } from "../declaration.ts";

const US_PER_S = 1e6;

export const COHERENCE_METRICS = {
  orderParameter: {
    type: "number",
    isOptional: true,
    doc: "how well the phases of the nodes' oscillators agree at the end: Kuramoto's r = |mean of e^{iφ}|, 1 where locked, near 0 where phases are spread evenly; `null` without phase locking, as the next three",
    of: ({ looks }) => looks.at(-1)?.orderParameter ?? null,
    rows: [{ label: "order parameter at the end", as: "number" }],
  },
  lockTimeS: {
    type: "number",
    unit: "s",
    isOptional: true,
    doc: "when 95 % of the living nodes were first phase-locked by their own criterion; `null` where they never were",
    of: ({ lockedUs }) => (Number.isNaN(lockedUs) ? null : lockedUs / US_PER_S),
    rows: [{ label: "95 % locked after", as: "number" }],
  },
  residualJitterUs: {
    type: "number",
    unit: "µs",
    isOptional: true,
    doc: "from then on, the RMS deviation of the nodes' phases from their mean",
    of: ({ errors, squaresUs2 }) => (errors === 0 ? null : Math.sqrt(squaresUs2 / errors)),
    rows: [{ label: "jitter afterwards", as: "number" }],
  },
  lockedShare: {
    type: "number",
    isOptional: true,
    doc: "share of the living nodes that are phase-locked at the end, by their own criterion",
    of: ({ lockedShare }) => lockedShare,
    rows: [{ label: "nodes locked at the end", as: "percent" }],
  },
} as const satisfies MetricDeclarations<CoherenceRecord>;
