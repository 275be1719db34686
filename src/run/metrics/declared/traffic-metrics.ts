/** Metrics of traffic: samples, messages, frames and bytes. */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { MetricDeclarations } from "../../base/metric-types.ts";
import type { SetUpRecord } from "../../recorders/setup-overhead.ts";
import type { RunTotals } from "../run-totals.ts";
import type { Throughput } from "../throughput.ts";
import { metric, optionalMetric, quantileRows } from "./constructors.ts";

/** The copies that were forwarded and not withdrawn. One may be forwarded during the warm-up, and withdrawn after it. */
export function countForwards(counters: ReadonlyMap<string, number>): number {
  return Math.max(0, (counters.get("forwarded") ?? 0) - (counters.get("withdrawn") ?? 0));
}

const countNodes = ({ world }: RunTotals): number => world.spec.nodes.filter(({ isGateway }) => !isGateway).length;

export const TRAFFIC_METRICS = {
  samples: metric("number", "", {
    label: "samples taken",
    isTotal: true,
    doc: "sensor samples taken and evaluated by all nodes",
    compute: ({ samples }) => samples,
    rows: [{ as: "size" }],
  }),
  transmissions: metric("number", "", {
    label: "messages",
    better: "less",
    isTotal: true,
    doc: "messages that nodes originated",
    compute: ({ record }) => record.transmissions,
    rows: [{ as: "count" }],
  }),
  droppedAtSource: metric("number", "", {
    label: "dropped at their source",
    better: "less",
    isTotal: true,
    doc: "messages that were due but dropped, because their node's queue was full, an outage `erased` them, or they were `replaced` while it was not aligned; those counted as `crowded-out` are also in `transmissions`",
    compute: ({ record }) => record.droppedAtSource.reduce((sum, dropped) => sum + dropped, record.crowdedOutAtSource),
    rows: [{ as: "count" }],
  }),
  forwards: metric("number", "", {
    label: "messages forwarded",
    better: "less",
    isTotal: true,
    doc: "messages forwarded by nodes that did not originate them",
    compute: ({ record }) => countForwards(record.counters),
    rows: [{ as: "count" }],
  }),
  framesOnAir: metric("number", "", {
    label: "frames on air",
    better: "less",
    isTotal: true,
    doc: "frames transmitted: data, acknowledgements and polls, retries and repeated copies included; a frame cut short by node death or the end of the run counts in full",
    compute: ({ traffic }) => traffic.frames,
    rows: [{ as: "count" }],
  }),
  bytesOnAir: metric("number", "B", {
    label: "bytes",
    aliases: ["bytes sent", "on air"],
    better: "less",
    isTotal: true,
    doc: "bytes of `framesOnAir`, headers of every layer included",
    compute: ({ traffic }) => traffic.bytes,
    rows: [{ as: "count" }],
  }),
  airtimeS: metric("number", "s", {
    label: "airtime",
    better: "less",
    isTotal: true,
    doc: "airtime of `framesOnAir`",
    compute: ({ traffic }) => traffic.airtimeUs / US_PER_S,
    rows: [{ as: "time" }],
  }),
  copiesOnAir: metric("number", "", {
    label: "repeated frames",
    better: "less",
    isTotal: true,
    doc: "of the frames, the copies of strobes after the first (low-power listening)",
    compute: ({ traffic }) => traffic.copies,
    rows: [{ as: "count" }],
  }),
  bytesByLayer: metric("byLayer", "B", {
    label: "bytes",
    better: "less",
    isTotal: true,
    doc: "`bytesOnAir` by layer: `application`, `transport` (TCP headers), `network` (IPv6 and UDP headers, compressed), `fragmentation`, `link` (what PHY and MAC add), `acknowledgements`, `repetitions` (those copies, whole), `routing` (control messages of RPL and Plumtree, adverts and returned paths of MeshCore)",
    compute: ({ traffic }) => traffic.layers.bytesByLayer(),
    rows: [
      { at: "application", as: "count" },
      { at: "routing", as: "count" },
      { at: "transport", as: "count" },
      { at: "network", as: "count" },
      { at: "fragmentation", as: "count" },
      { at: "link", as: "count" },
      { at: "acknowledgements", as: "count" },
      { at: "repetitions", as: "count" },
    ],
  }),
  airtimeByLayerS: metric("byLayer", "s", {
    label: "airtime",
    better: "less",
    isTotal: true,
    doc: "`airtimeS` by layer, in proportion to the bytes of each frame",
    compute: ({ traffic }) => traffic.layers.airtimeByLayerS(),
  }),
  channelLoad: optionalMetric("load", "", {
    label: "channel load",
    better: "less",
    isShare: true,
    doc: "offered load: share of the run for which a node and all nodes in its range need the channel, including for frames dropped because a queue was full or channel access failed; `mean` over the nodes, and `max`. Above 0.5 a warning is printed",
    compute: ({ load }) => (load === undefined ? null : { mean: load.mean, max: load.max }),
    rows: quantileRows("percent", ["mean", "max"]),
  }),
  updates: metric("number", "", {
    label: "updates",
    better: "less",
    isTotal: true,
    doc: "of `transmissions`, those that carry a new sample: without heartbeats",
    compute: ({ record }) => record.transmissions - record.repeats - record.heartbeatSamples,
    rows: [{ as: "count" }],
  }),
  keepAlives: metric("number", "", {
    label: "keep-alives",
    better: "less",
    isTotal: true,
    doc: "`transmissions` that are not `updates` (heartbeats, and values repeated after a reconnection), plus the pings of MQTT and MQTT-SN clients; without responses and retransmissions",
    compute: ({ record }) => record.repeats + record.heartbeatSamples + record.pings,
    rows: [{ as: "count" }],
  }),
  nodes: metric("number", "", {
    label: "nodes",
    doc: "number of nodes, without gateways",
    compute: countNodes,
  }),
  messagesPerNodeHour: optionalMetric("number", "", {
    label: "messages per node-hour",
    better: "less",
    doc: "`transmissions`, divided by `nodes` and by the hours after the warm-up",
    compute: (totals) => {
      const { durationUs, warmupUs = 0 } = totals.world.spec;
      const nodeHours = (countNodes(totals) * (durationUs - warmupUs)) / (3600 * US_PER_S);
      return nodeHours > 0 ? totals.record.transmissions / nodeHours : null;
    },
  }),
} satisfies MetricDeclarations<RunTotals>;

/** Metrics of scenarios without sensors: those with generated traffic, or whose protocols make their own messages. */
export const THROUGHPUT_METRICS = {
  offeredLoadBps: optionalMetric("number", "bit/s", {
    needs: "traffic",
    label: "offered load",
    doc: "payload that the `traffic` generators of all nodes made, per second; `null` without them",
    compute: ({ offeredLoadBps }) => offeredLoadBps,
    rows: [{ as: "number" }],
  }),
  throughputBps: optionalMetric("number", "bit/s", {
    needs: "traffic",
    label: "throughput",
    aliases: ["goodput"],
    better: "more",
    doc: "of the payload in `offeredLoadBps`, what was delivered; with several subscribers, their mean. A message counts as `traffic.size`, but no more bytes count than its origin sent and its subscriber received",
    compute: ({ throughputBps }) => throughputBps,
    rows: [{ as: "number" }],
  }),
  fairness: optionalMetric("number", "", {
    needs: "no-sensor",
    label: "fairness",
    aliases: ["Jain's fairness", "Jain's index"],
    better: "more",
    doc: "Jain's index of the throughputs x of the n nodes that had messages to send, (Σx)² / (n Σx²): from 1/n to 1 if all are equal. A protocol's own messages count alike, whatever their size. `null` with sensors",
    compute: ({ fairness }) => fairness,
    rows: [{ as: "number" }],
  }),
  normalisedLoad: optionalMetric("number", "", {
    needs: "no-sensor",
    label: "normalised load",
    doc: "G: the airtime of all data frames, retries included, divided by the measured time; `null` with sensors or point-to-point links",
    compute: ({ normalisedLoad }) => normalisedLoad,
    rows: [{ as: "number" }],
  }),
  normalisedThroughput: optionalMetric("number", "", {
    needs: "no-sensor",
    label: "normalised throughput",
    better: "more",
    doc: "S: `normalisedLoad` of only the frames that their destination or, for a broadcast, any node received. It can exceed 1 with several channels or collision domains",
    compute: ({ normalisedThroughput }) => normalisedThroughput,
    rows: [{ as: "number" }],
  }),
  reach: optionalMetric("tenths", "", {
    needs: "no-sensor",
    label: "reach",
    isShare: true,
    doc: "the share of messages that reached less than a given share of their subscribers by the end of the run, as in `reach.below50`, or all of them (`reach.all`); `null` with sensors, or if no message has several subscribers",
    compute: ({ reach }) => reach,
  }),
} satisfies MetricDeclarations<Throughput>;

export const BYTE_PURPOSE_METRICS = {
  bytesByPurpose: metric("byPurpose", "B", {
    label: "bytes by purpose",
    better: "less",
    isTotal: true,
    doc: "`bytesOnAir` by what each packet is for, with its copies, retries and acknowledgements: the `payloads`, `headers` and `copies` of messages, their end-to-end `receipts`, `pings`, `connecting`, `beacons`, `setUp`, `routing`, `linkControl` (polls and other frames of the MAC) and `noise`",
    compute: ({ bytesByPurpose }) => bytesByPurpose,
  }),
} satisfies MetricDeclarations<SetUpRecord>;
