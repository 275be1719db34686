/** Chart IDs, for locating chart files without loading the renderer. */
export const CHART_IDS = [
  "silence",
  "trade-off",
  "energy",
  "bytes",
  "belief",
  "heard",
  "latency",
  "traffic",
  "losses",
  "battery",
  "alive",
  "coherence",
  "phases",
  "map",
] as const;
