/** Offered load, throughput and fairness of generated traffic, and of messages that protocols make themselves. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { BITS_PER_BYTE, US_PER_S } from "../../../models/base/units.ts";
import type { World } from "../../../sim/world.ts";
import { type MetricValueTypes, TENTHS } from "../base/metric-types.ts";
import type { AirtimeRecord } from "../recorders/airtime-record.ts";
import { type PayloadRecord, poolGateways } from "../recorders/payload-record.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { samplesTaken } from "./missed-anomalies.ts";

/** `null` where a figure does not apply. The metrics of the same names define them. */
export interface Throughput {
  readonly offeredLoadBps: number | null;
  readonly throughputBps: number | null;
  readonly fairness: number | null;
  readonly normalisedLoad: number | null;
  readonly normalisedThroughput: number | null;
  readonly reach: MetricValueTypes["tenths"] | null;
}

function computeReach(record: RunRecord): Throughput["reach"] {
  const below = TENTHS.map(() => 0);
  let messages = 0;
  let complete = 0;
  for (let message = record.warmupMessages; message < record.origin.length; message++) {
    const subscribers = record.expectedOf(message);
    if (subscribers < 2) continue;
    messages++;
    const reached = record.receiverCount(message);
    if (reached >= subscribers) complete++;
    for (const [i, percent] of TENTHS.entries()) if (100 * reached < percent * subscribers) below[i]++;
  }
  const shares = TENTHS.map((percent, i) => [`below${percent}`, below[i] / messages]);
  return messages === 0 ? null : { ...Object.fromEntries(shares), all: complete / messages };
}

/** Jain's fairness index (Jain, Chiu and Hawe, DEC-TR-301, 1984); `null` if all shares are 0. */
export function jainIndex(shares: readonly number[]): number | null {
  const squares = sumOf(shares.map((share) => share * share));
  return squares === 0 ? null : (sumOf(shares) * sumOf(shares)) / (shares.length * squares);
}

/** Per node, its delivered messages, as a mean over its subscribers. */
export interface Credit {
  readonly delivered: Float64Array;
  /** Less where the node sent, or its subscribers received, too few bytes for that many. */
  readonly credited: Float64Array;
}

/** Counts the deliveries after the warm-up. Only generated traffic has a size, and can be capped. */
export function computeCredit({ spec: { nodes } }: World, record: RunRecord, payload: PayloadRecord): Credit {
  const sizesBytes = nodes.map(({ sensor }) => sensor?.traffic?.sizeBytes ?? 0);
  const shares = receivedShares(record, sizesBytes, payload);
  const delivered = new Float64Array(nodes.length);
  const credited = new Float64Array(nodes.length);
  for (let message = record.warmupMessages; message < record.origin.length; message++) {
    const origin = record.origin.at(message);
    const expected = Math.max(1, record.expectedOf(message));
    delivered[origin] += record.receiverCount(message) / expected;
    credited[origin] += sumOf(record.receiversOf(message).map((subscriber) => shares[subscriber])) / expected;
  }
  const sentBytes = poolGateways(nodes, payload.sentBytes);
  for (const [node, sizeBytes] of sizesBytes.entries())
    if (Math.round(credited[node] * sizeBytes) > sentBytes[node]) credited[node] = sentBytes[node] / sizeBytes;
  return { delivered, credited };
}

/** Per subscriber or destination, the share of the bytes delivered to it that its received frames can have held. */
function receivedShares(record: RunRecord, sizesBytes: readonly number[], payload: PayloadRecord): Float64Array {
  const deliveredBytes = new Float64Array(2 * sizesBytes.length);
  for (let message = record.warmupMessages; message < record.origin.length; message++)
    for (const subscriber of record.receiversOf(message))
      deliveredBytes[subscriber] += sizesBytes[record.origin.at(message)];
  const shares = deliveredBytes.map(() => 1);
  for (const [node, bytes] of payload.receivedBytes().entries()) {
    const subscriber = record.subscribers[node] >= 0 ? record.subscribers[node] : record.destinationIndex(node);
    if (bytes < deliveredBytes[subscriber]) shares[subscriber] = bytes / deliveredBytes[subscriber];
  }
  return shares;
}

/** Warns if the throughput was capped. */
export function creditWarnings(credit: Credit | undefined): Diagnostic[] {
  if (!credit?.credited.some((messages, node) => messages < credit.delivered[node])) return [];
  const text =
    "its frames carry fewer bytes than traffic.size, so its throughput counts only those, and its PDR, latency and energy are those of shorter messages. Pad each message to traffic.size, which is the sample's value.";
  return [diagnose("short-payload", text, { path: "traffic.size" })];
}

/**
 * Offered load, throughput and fairness of some nodes' messages.
 * @param credit omitted if nodes have sensors, whose messages have no rate that could be fair
 */
export function measureRates(world: World, record: RunRecord, credit: Credit | undefined, members: readonly number[]) {
  if (credit === undefined) return { offeredLoadBps: null, throughputBps: null, fairness: null };
  const { nodes, durationUs, warmupUs = 0 } = world.spec;
  const { credited } = credit;
  const generated = Float64Array.from(record.droppedAtSource);
  for (const origin of record.origin.values().subarray(record.warmupMessages)) generated[origin]++;
  const hasTraffic = nodes.some(({ sensor }) => sensor?.traffic !== undefined);
  const senders = members.flatMap((node) => {
    const traffic = nodes[node].sensor?.traffic;
    if (hasTraffic && traffic === undefined) return [];
    const messages = traffic === undefined || traffic.isSaturated ? generated[node] : samplesTaken(world, node);
    const bps = traffic === undefined ? 1 : (BITS_PER_BYTE * traffic.sizeBytes * US_PER_S) / (durationUs - warmupUs);
    // A saturated node always has a message, even if it never gets to send one.
    return messages > 0 || traffic?.isSaturated ? [{ offered: messages * bps, delivered: credited[node] * bps }] : [];
  });
  return {
    offeredLoadBps: hasTraffic ? sumOf(senders.map((sender) => sender.offered)) : null,
    throughputBps: hasTraffic ? sumOf(senders.map((sender) => sender.delivered)) : null,
    fairness: jainIndex(senders.map((sender) => sender.delivered)),
  };
}

/** `airtime` and `credit` are omitted if nodes have sensors. */
export function computeThroughput(
  world: World,
  record: RunRecord,
  airtime?: AirtimeRecord,
  credit?: Credit,
): Throughput {
  const { nodes, durationUs, warmupUs = 0 } = world.spec;
  const measuredUs = durationUs - warmupUs;
  const hasAirtime = airtime !== undefined && airtime.sentUs > 0 && world.medium.isShared;
  return {
    ...measureRates(world, record, credit, [...nodes.keys()]),
    normalisedLoad: hasAirtime ? airtime.sentUs / measuredUs : null,
    normalisedThroughput: hasAirtime ? airtime.receivedUs / measuredUs : null,
    reach: airtime === undefined ? null : computeReach(record),
  };
}
