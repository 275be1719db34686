/**
 * Separates the messages that had time to arrive from those that may be under way when the run ends. Only their age decides, not their
 * outcome: leaving out just the undelivered ones would raise the PDR.
 */
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { computeQuantiles } from "./number-column.ts";
import type { RunRecord } from "./run-record.ts";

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
 * usual latency is the median of the longest in each interval with arrivals. 0 if nothing arrived.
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
    // Without timestamps, the arrival of an equal value is credited to an earlier, lost message, and the loss would pass for latency.
    const isAmbiguous = observers.publishedValues.isUsed && nextPublishedUs[node] < arrivedUs;
    nextPublishedUs[node] = record.publishedUs.at(message);
    if (record.spreadUs.at(message) < 0 || isAmbiguous) continue;
    const interval = Math.min(INTERVALS - 1, Math.floor((INTERVALS * (arrivedUs - warmupUs)) / measuredUs));
    longestUs[interval] = Math.max(longestUs[interval], arrivedUs - startUs.at(message));
  }
  const { p50, max } = computeQuantiles(longestUs.filter((us) => us >= 0)) ?? { p50: 0, max: 0 };
  return Math.min(max, USUAL_LATENCY_FACTOR * p50, measuredUs / 2);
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
  let [expected, delivered] = [0, 0];
  for (let message = origin.length - 1; message >= 0 && publishedUs.at(message) > cutoffUs; message--) {
    expected += record.expectedOf(message);
    delivered += record.receiverCount(message);
  }
  for (let drop = droppedUs.length - 1; drop >= 0 && droppedUs.at(drop) > cutoffUs; drop--)
    expected += expectedReceivers[droppedBy.at(drop)];
  return { settlingUs, expected, delivered };
}
