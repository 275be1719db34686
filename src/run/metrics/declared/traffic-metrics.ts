/** Metrics of traffic: samples, messages, frames and bytes. */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { MetricDeclarations } from "../metric-types.ts";
import type { RunTotals } from "../run-totals.ts";
import { metric, optionalMetric, quantileRows } from "./constructors.ts";

export const TRAFFIC_METRICS = {
  samples: metric("number", "", {
    doc: "sensor samples taken and evaluated by all nodes",
    compute: ({ samples }) => samples,
    rows: [{ label: "samples taken", as: "size" }],
  }),
  transmissions: metric("number", "", {
    doc: "messages that nodes originated",
    compute: ({ record }) => record.transmissions,
    rows: [{ label: "messages originated", as: "count" }],
  }),
  droppedAtSource: metric("number", "", {
    doc: "messages that were due but dropped, because their node's queue was full; those counted as `crowded-out` are also in `transmissions`",
    compute: ({ record }) => record.droppedAtSource.reduce((sum, one) => sum + one, record.crowdedOutAtSource),
    rows: [{ label: "dropped at their source", as: "count" }],
  }),
  forwards: metric("number", "", {
    doc: "messages forwarded by nodes that did not originate them",
    compute: ({ record }) => record.counters.get("forwarded") ?? 0,
    rows: [{ label: "messages forwarded", as: "count" }],
  }),
  framesOnAir: metric("number", "", {
    doc: "frames transmitted: data, acknowledgements and polls, retries and repeated copies included; a frame cut short by node death or the end of the run counts in full",
    compute: ({ traffic }) => traffic.frames,
    rows: [{ label: "frames on air", as: "count" }],
  }),
  bytesOnAir: metric("number", "B", {
    doc: "their bytes, headers of every layer included",
    compute: ({ traffic }) => traffic.bytes,
    rows: [{ label: "bytes on air", as: "count" }],
  }),
  airtimeS: metric("number", "s", {
    doc: "their airtime",
    compute: ({ traffic }) => traffic.airtimeUs / US_PER_S,
    rows: [{ label: "airtime", as: "time" }],
  }),
  copiesOnAir: metric("number", "", {
    doc: "of the frames, the copies of strobes after the first (low-power listening)",
    compute: ({ traffic }) => traffic.copies,
    rows: [{ label: "of them repeated copies", as: "count" }],
  }),
  bytesByLayer: metric("byLayer", "B", {
    doc: "`bytesOnAir` by layer: `application`, `transport` (TCP headers), `network` (IPv6 and UDP headers, compressed), `fragmentation`, `link` (what PHY and MAC add), `acknowledgements`, `repetitions` (those copies, whole)",
    compute: ({ traffic }) => traffic.layers.bytesByLayer(),
    rows: [
      { at: "application", label: "of them application", as: "count" },
      { at: "transport", label: "of them TCP headers", as: "count" },
      { at: "network", label: "of them IPv6 and UDP headers", as: "count" },
      { at: "fragmentation", label: "of them fragments' headers", as: "count" },
      { at: "link", label: "of them link", as: "count" },
      { at: "acknowledgements", label: "of them acknowledgements", as: "count" },
      { at: "repetitions", label: "of them repeated copies", as: "count" },
    ],
  }),
  airtimeByLayerS: metric("byLayer", "s", {
    doc: "`airtimeS` by layer, in proportion to the bytes of each frame",
    compute: ({ traffic }) => traffic.layers.airtimeByLayerS(),
  }),
  channelLoad: optionalMetric("load", "", {
    doc: "offered load: share of the run for which a node and all nodes in its range need the channel, including for frames dropped because a queue was full or channel access failed; `mean` over the nodes, and `max`. Above 0.5 a warning is printed",
    compute: ({ load }) => (load === undefined ? null : { mean: load.mean, max: load.max }),
    rows: quantileRows("channel load", "percent", ["mean", "max"]),
  }),
} satisfies MetricDeclarations<RunTotals>;
