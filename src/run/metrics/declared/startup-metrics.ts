/** Metrics of network start-up: its cost, the warm-up (which the other metrics exclude), joins, alignment and phase locking. */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { Network } from "../../../../sim/net/network.ts";
import type { AlignmentRecord } from "../alignment-record.ts";
import type { MetricDeclarations } from "../metric-types.ts";
import type { CoherenceRecord } from "../phase-coherence.ts";
import type { RunRecord } from "../run-record.ts";
import type { SetUpRecord } from "../setup-overhead.ts";
import type { StartupRecord } from "../startup-cost.ts";
import { metric, optionalMetric, quantileRows } from "./constructors.ts";

export const STARTUP_METRICS = {
  startupS: optionalMetric("number", "s", {
    doc: "from the start of the run until 95 % of the living nodes had been aligned and 95 % phase-locked, as far as the protocol does either; `null` where it does neither or that never happened, as the next two",
    compute: ({ startup: { completed } }) => (completed === undefined ? null : completed.endUs / US_PER_S),
    rows: [{ label: "start-up time", as: "time" }],
  }),
  startupBytes: optionalMetric("number", "B", {
    doc: "all bytes on air until then",
    compute: ({ startup: { completed } }) => completed?.bytes ?? null,
    rows: [{ label: "start-up bytes on air", as: "count" }],
  }),
  startupEnergyJ: optionalMetric("number", "J", {
    doc: "all energy that battery-powered nodes drew until then",
    compute: ({ startup: { completed } }) => completed?.energyJ ?? null,
    rows: [{ label: "start-up energy", as: "energy" }],
  }),
  warmupBytes: optionalMetric("number", "B", {
    doc: "bytes on air during the warm-up, which `bytesOnAir` leaves out; `null` without `warmup`, as the next",
    compute: ({ record }) => record.warmupTraffic?.bytes ?? null,
    rows: [{ label: "warm-up bytes on air", as: "count" }],
  }),
  warmupEnergyJ: optionalMetric("number", "J", {
    doc: "energy drawn during the warm-up, which `energyJ` leaves out and lifetimes charge once",
    compute: ({ record }) => (record.warmupTraffic === undefined ? null : record.energyTimeline.warmupJ),
    rows: [{ label: "warm-up energy", as: "energy" }],
  }),
} satisfies MetricDeclarations<{ readonly startup: StartupRecord; readonly record: RunRecord }>;

// Metrics of Procrustes alignment, measured against the ground-truth rotations.

export const ALIGNMENT_METRICS = {
  alignedShare: optionalMetric("number", "", {
    doc: "share of the living nodes that are aligned at the end: their true cosine error is below a tenth of the threshold; `null` without alignment",
    compute: ({ alignment }) => alignment.share,
    rows: [{ label: "nodes aligned at the end", as: "percent" }],
  }),
  alignTimeS: optionalMetric("number", "s", {
    doc: "when 95 % of the living nodes were first aligned; `null` where they never were",
    compute: ({ alignment }) => alignment.alignedS,
    rows: [{ label: "95 % aligned after", as: "time" }],
  }),
  alignmentError: optionalMetric("quantiles", "", {
    doc: "at the end, of each node that has a rotation: the mean cosine distance between a vector that it rotates into the common space and the true one",
    compute: ({ alignment }) => alignment.errorQuantiles(),
    rows: quantileRows("cosine error", "number", ["p50", "max"]),
  }),
  alignmentErrorByHops: metric("counts", "", {
    doc: "its mean, by the number of hops to the gateway",
    compute: ({ alignment, network }) => alignment.errorByHops((node) => network.nextHopToGateway(node)),
    rows: [{ label: "cosine error at hop", as: "number" }],
  }),
} satisfies MetricDeclarations<{ readonly alignment: AlignmentRecord; readonly network: Network }>;

// Phase-locking metrics.

export const COHERENCE_METRICS = {
  orderParameter: optionalMetric("number", "", {
    doc: "order parameter: how well the phases of the nodes' oscillators agree at the end: Kuramoto's r = |mean of e^{iφ}|, 1 where locked, near 0 where phases are spread evenly; `null` without phase locking, as the next three",
    compute: ({ snapshots }) => snapshots.at(-1)?.orderParameter ?? null,
    rows: [{ label: "order parameter at the end", as: "number" }],
  }),
  lockTimeS: optionalMetric("number", "s", {
    doc: "when 95 % of the living nodes were first phase-locked by their own criterion; `null` where they never were",
    compute: ({ lockedUs }) => (Number.isNaN(lockedUs) ? null : lockedUs / US_PER_S),
    rows: [{ label: "95 % locked after", as: "number" }],
  }),
  residualJitterUs: optionalMetric("number", "µs", {
    doc: "from then on, the RMS deviation of the nodes' phases from their mean",
    compute: ({ offsetCount, squaresUs2 }) => (offsetCount === 0 ? null : Math.sqrt(squaresUs2 / offsetCount)),
    rows: [{ label: "jitter afterwards", as: "number" }],
  }),
  lockedShare: optionalMetric("number", "", {
    doc: "share of the living nodes that are phase-locked at the end, by their own criterion",
    compute: ({ lockedShare }) => lockedShare,
    rows: [{ label: "nodes locked at the end", as: "percent" }],
  }),
} satisfies MetricDeclarations<CoherenceRecord>;

// Metrics of set-up: network joins, and alignment between different encoders.

export const SET_UP_METRICS = {
  setUp: metric("onAir", "", {
    doc: "traffic of joins, handshakes, anchors and probes, with acknowledgements, copies and retries: `frames`, `bytes` (B), `airtimeS` (s); connections of MQTT and registrations of CoAP are not counted here",
    compute: ({ frames, bytes, airtimeUs }) => ({ frames, bytes, airtimeS: airtimeUs / US_PER_S }),
    rows: [
      { at: "frames", label: "frames on air", as: "count" },
      { at: "bytes", label: "bytes on air", as: "count" },
      { at: "bytes", label: "share of all bytes", as: "percent", per: "bytesOnAir" },
      { at: "airtimeS", label: "airtime", as: "time" },
    ],
  }),
  alignmentS: optionalMetric("quantiles", "s", {
    doc: "where encoders differ: from a node's first step towards alignment until it learns that it is aligned; `null` elsewhere, as the next",
    compute: ({ alignmentS }) => alignmentS.quantiles(),
    rows: quantileRows("alignment time", "number", ["p50", "max"]),
  }),
  alignmentResidual: optionalMetric("quantiles", "", {
    doc: "Procrustes residual of the aligned spaces at the anchors: 0 is perfect, about 1.4 is random",
    compute: ({ residuals }) => residuals.quantiles(),
    rows: quantileRows("residual", "number", ["p50", "max"]),
  }),
  joinS: optionalMetric("quantiles", "s", {
    doc: "in LoRaWAN: from a device's boot until it has joined the network; `null` where none had to, as the next",
    compute: ({ joinS }) => joinS.quantiles(),
    rows: quantileRows("joined after", "time", ["p50", "max"]),
  }),
  unjoined: optionalMetric("number", "", {
    doc: "devices still sending join requests at the end of the run",
    compute: ({ unjoined }) => unjoined ?? null,
    rows: [{ label: "not joined at the end", as: "events" }],
  }),
} satisfies MetricDeclarations<SetUpRecord>;
