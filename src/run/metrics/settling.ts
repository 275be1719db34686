/**
 * Separates the messages that had time to arrive from those that may be under way when the run ends. Only their age decides, not their
 * outcome: leaving out just the undelivered ones would raise the PDR.
 */
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { computeQuantiles } from "../base/number-column.ts";
import type { RunRecord } from "../recorders/run-record.ts";

/** The part of a world that is read. */
interface SettlingWorld {
  readonly spec: Pick<WorldSpec, "durationUs" | "warmupUs">;
  readonly observers: Pick<World["observers"], "publishedValues">;
}

/** Our choice: enough that the backlog delivered after an outage falls into a minority of them. */
const INTERVALS = 50;
/** Our choice: with one message in each interval, twice the median still covers latencies that are spread evenly from zero. */
const USUAL_LATENCY_FACTOR = 2;

/**
 * The age from which a message should have arrived: the longest latency, but at most twice the usual one and half the measured time. The
 * usual latency is the median of the longest in each interval with arrivals. A backlog that grows would
 * pass for latency, so only its first interval counts. 0 if nothing arrived.
 * @param from whether latency counts from a message's publication or from its sample
 */
export function settlingTimeUs(
  record: RunRecord,
  { spec: { durationUs, warmupUs = 0 }, observers }: SettlingWorld,
  from: "publication" | "sample",
): number {
  const measuredUs = durationUs - warmupUs;
  const startUs = from === "sample" ? record.sinceUs : record.publishedUs;
  const longestUs = new Float64Array(INTERVALS).fill(-1);
  const nextPublishedUs = new Float64Array(record.droppedAtSource.length).fill(Number.POSITIVE_INFINITY);
  for (let message = record.origin.length - 1; message >= record.warmupMessages; message--) {
    const node = record.origin.at(message);
    const arrivedUs = record.publishedUs.at(message) + record.spreadUs.at(message);
    // Without timestamp or tag, the arrival of an equal value is credited to an earlier, lost message, and the loss would pass for latency.
    const isAmbiguous = observers.publishedValues.isAmbiguous && nextPublishedUs[node] < arrivedUs;
    nextPublishedUs[node] = record.publishedUs.at(message);
    if (record.spreadUs.at(message) < 0 || isAmbiguous) continue;
    const interval = Math.min(INTERVALS - 1, Math.floor((INTERVALS * (arrivedUs - warmupUs)) / measuredUs));
    longestUs[interval] = Math.max(longestUs[interval], arrivedUs - startUs.at(message));
  }
  const arrivalsUs = longestUs.filter((us) => us >= 0);
  if (isGrowing(arrivalsUs)) return Math.min(arrivalsUs[0], measuredUs / 2);
  const { p50, max } = computeQuantiles(arrivalsUs) ?? { p50: 0, max: 0 };
  return Math.min(max, USUAL_LATENCY_FACTOR * p50, measuredUs / 2);
}

/** By chance, four latencies all exceed four others once in 70 times. */
const MIN_COMPARED = 4;

/** Whether all of the last quarter exceed all of the first half, in which a steady latency reaches its full length. */
function isGrowing(latenciesUs: Float64Array): boolean {
  const count = Math.max(MIN_COMPARED, Math.floor(latenciesUs.length / 4));
  if (latenciesUs.length < 2 * count) return false;
  return Math.min(...latenciesUs.subarray(-count)) > Math.max(...latenciesUs.subarray(0, latenciesUs.length >> 1));
}

/** The deliveries of the messages that are younger than the settling time at the end. */
export interface InFlight {
  readonly settlingUs: number;
  readonly expected: number;
  readonly delivered: number;
}

/** Counts them, including messages dropped at their source. */
export function countInFlight(record: RunRecord, world: SettlingWorld): InFlight {
  const settlingUs = settlingTimeUs(record, world, "publication");
  const cutoffUs = world.spec.durationUs - settlingUs;
  const { origin, publishedUs, droppedBy, droppedUs, expectedReceivers } = record;
  let expected = 0;
  let delivered = 0;
  for (let message = origin.length - 1; message >= 0 && publishedUs.at(message) > cutoffUs; message--) {
    expected += record.expectedOf(message);
    delivered += record.receiverCount(message);
  }
  for (let drop = droppedUs.length - 1; drop >= 0 && droppedUs.at(drop) > cutoffUs; drop--)
    expected += expectedReceivers[droppedBy.at(drop)];
  return { settlingUs, expected, delivered };
}

/** The settled messages of one node, in one direction. */
export interface SettledFlow {
  readonly node: number;
  messages: number;
  expected: number;
  delivered: number;
}

/** By node, the settled messages that it originated, and those that a gateway addressed to it. */
export function countSettledFlows(
  record: RunRecord,
  { nodes, durationUs }: Pick<WorldSpec, "nodes" | "durationUs">,
  settlingUs: number,
): { readonly sent: readonly SettledFlow[]; readonly addressed: readonly SettledFlow[] } {
  const createFlows = (): SettledFlow[] => nodes.map((_, node) => ({ node, messages: 0, expected: 0, delivered: 0 }));
  const sent = createFlows();
  const addressed = createFlows();
  const add = (flow: SettledFlow, expected: number, delivered: number, messages = 1): void => {
    flow.messages += messages;
    flow.expected += messages * expected;
    flow.delivered += delivered;
  };
  const cutoffUs = durationUs - settlingUs;
  const { origin, publishedUs, droppedBy, droppedUs, expectedReceivers } = record;
  for (let message = record.warmupMessages; message < origin.length && publishedUs.at(message) <= cutoffUs; message++) {
    const node = origin.at(message);
    add(sent[node], record.expectedOf(message), record.receiverCount(message));
    if (!nodes[node].isGateway) continue;
    const missed = new Set(record.missedDestinationsOf(message));
    for (const to of record.destinationsOf(message) ?? []) add(addressed[to], 1, missed.has(to) ? 0 : 1);
  }
  const dropped = [...record.droppedAtSource];
  for (let drop = droppedUs.length - 1; drop >= 0 && droppedUs.at(drop) > cutoffUs; drop--)
    dropped[droppedBy.at(drop)]--;
  for (const flow of sent) add(flow, expectedReceivers[flow.node], 0, dropped[flow.node]);
  return { sent, addressed };
}
