/** Metrics of network start-up: its cost, the warm-up (which the other metrics exclude), joins, alignment and phase locking. */
import type { MetricDeclarations } from "../declaration.ts";
import type { RunRecord } from "../record.ts";
import type { StartupRecord } from "../startup.ts";

const US_PER_S = 1e6;

export const STARTUP_METRICS = {
  startupS: {
    type: "number",
    unit: "s",
    isOptional: true,
    doc: "from the start of the run until 95 % of the living nodes had been aligned and 95 % phase-locked, as far as the protocol does either; `null` where it does neither or that never happened, as the next two",
    of: ({ startup: { completed } }) => (completed === undefined ? null : completed.endUs / US_PER_S),
    rows: [{ label: "start-up time", as: "time" }],
  },
  startupBytes: {
    type: "number",
    unit: "B",
    isOptional: true,
    doc: "all bytes on air until then",
    of: ({ startup: { completed } }) => completed?.bytes ?? null,
    rows: [{ label: "start-up bytes on air", as: "count" }],
  },
  startupEnergyJ: {
    type: "number",
    unit: "J",
    isOptional: true,
    doc: "all energy that battery-powered nodes drew until then",
    of: ({ startup: { completed } }) => completed?.energyJ ?? null,
    rows: [{ label: "start-up energy", as: "energy" }],
  },
  warmupBytes: {
    type: "number",
    unit: "B",
    isOptional: true,
    doc: "bytes on air during the warm-up, which `bytesOnAir` leaves out; `null` without `warmup`, as the next",
    of: ({ record }) => record.warmupTraffic?.bytes ?? null,
    rows: [{ label: "warm-up bytes on air", as: "count" }],
  },
  warmupEnergyJ: {
    type: "number",
    unit: "J",
    isOptional: true,
    doc: "energy drawn during the warm-up, which `energyJ` leaves out and lifetimes charge once",
    of: ({ record }) => (record.warmupTraffic === undefined ? null : record.energyTimeline.warmupJ),
    rows: [{ label: "warm-up energy", as: "energy" }],
  },
} as const satisfies MetricDeclarations<{ readonly startup: StartupRecord; readonly record: RunRecord }>;
