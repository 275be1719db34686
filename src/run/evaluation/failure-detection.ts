/**
 * When a subscriber considers a node dead. Suppression and death look alike unless the protocol guarantees heartbeats or a broker reports
 * the lost connection.
 */

import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import type { Outage } from "../../../sim/node/outages.ts";
import type { Heartbeat } from "../../../sim/protocol/framework/protocol-model.ts";
import { NumberColumn } from "../base/number-column.ts";
import type { ConnectionStatus } from "../recorders/estimate-record.ts";
import type { UpdateSeries } from "../truth/detection.ts";

/** A node counts as dead after 1.5 heartbeat intervals, as MQTT 3.1.1 (3.1.2.10) prescribes for brokers. Applied to every protocol. */
export const TIMEOUT_FACTOR = 1.5;

/** The heartbeat that one subscriber can expect. */
export interface HeartbeatGuarantee {
  /** Maximum time between heartbeats. */
  readonly everyUs: number;
  readonly carriedBy: Heartbeat["carriedBy"];
  /** Set if the heartbeats are the node's samples: when those run out, as at the end of a log. */
  readonly untilUs?: number;
}

/**
 * The shortest heartbeat interval guaranteed to a subscriber; `undefined` if there is none.
 * @param isBroker whether connections end at this subscriber
 */
export function heartbeatGuarantee(
  heartbeats: readonly Heartbeat[],
  samplePeriodUs: number,
  isBroker: boolean,
  sensor?: SensorSeries,
): HeartbeatGuarantee | undefined {
  const end = sensor?.count && !sensor.hasRandomGaps && { untilUs: sensor.timeUs(sensor.count - 1) + samplePeriodUs };
  return heartbeats
    .filter(({ carriedBy }) => carriedBy === "messages" || isBroker)
    .map((heartbeat) => ({
      everyUs: heartbeat.everyUs === "sample" ? samplePeriodUs : heartbeat.everyUs,
      carriedBy: heartbeat.carriedBy,
      ...(needsSamples(heartbeat) && end),
    }))
    .sort((a, b) => a.everyUs - b.everyUs)[0];
}

const needsSamples = ({ everyUs, isBatched }: Heartbeat): boolean => everyUs === "sample" || Boolean(isBatched);

/** The heartbeats that a node keeps. Sending every sample promises no interval if its log has no period. */
export function promisedHeartbeats(
  heartbeats: readonly Heartbeat[],
  sensor: SensorSeries | undefined,
): readonly Heartbeat[] {
  return sensor?.log?.lacksPeriod ? heartbeats.filter((heartbeat) => !needsSamples(heartbeat)) : heartbeats;
}

/** Failure detection statistics over all pairs of a node and an evaluated subscriber. */
export class FailureDetections {
  readonly delaysUs = new NumberColumn();
  /** Pairs in which a death went undetected. */
  undetected = 0;
  /** False positives; counted only with guaranteed messages or broker reports. */
  falsePositives = 0;
  /** Whether any pair had guaranteed messages or broker reports. */
  hasGuarantee = false;
  readonly #warmupUs: number;

  /** @param warmupUs earlier deaths and false positives are not counted */
  constructor(warmupUs = 0) {
    this.#warmupUs = warmupUs;
  }

  /**
   * @param statuses the broker's reports on the node's connection
   * @param startUs the node's first sample
   * @param diedUs when the node died, or `Infinity`
   * @param untilUs when the subscriber died or the run ended
   * @param outages temporary outages, during which a suspicion is not a false positive
   */
  add(
    updates: UpdateSeries,
    statuses: readonly ConnectionStatus[],
    heartbeat: HeartbeatGuarantee | undefined,
    startUs: number,
    diedUs: number,
    untilUs: number,
    outages: readonly Outage[] = [],
  ): void {
    const suspicions = findFalseSuspicions(updates, statuses, heartbeat, [startUs, Math.min(diedUs, untilUs)], outages);
    this.hasGuarantee ||= heartbeat?.carriedBy === "messages" || statuses.length > 0;
    this.falsePositives += suspicions.filter(([fromUs]) => fromUs >= this.#warmupUs).length;
    if (diedUs >= untilUs || diedUs < this.#warmupUs) return;
    const timeoutAtUs =
      heartbeat === undefined
        ? Infinity
        : lastHeardUs(updates, heartbeat, startUs, diedUs) + TIMEOUT_FACTOR * heartbeat.everyUs;
    const [disconnectUs, reconnectUs] = disconnectedIntervals(statuses).at(-1) ?? [Infinity, 0];
    const detectedUs = Math.max(diedUs, Math.min(timeoutAtUs, reconnectUs === Infinity ? disconnectUs : Infinity));
    if (detectedUs <= untilUs) this.delaysUs.push(detectedUs - diedUs);
    else this.undetected++;
  }
}

/** An interval in which a subscriber considers a node dead. */
type SuspectInterval = readonly [fromUs: number, toUs: number];

/** From each disconnect report to the next connect report, or `Infinity`. */
function disconnectedIntervals(statuses: readonly ConnectionStatus[]): SuspectInterval[] {
  const isChange = ({ isConnected }: ConnectionStatus, i: number) =>
    i === 0 || statuses[i - 1].isConnected !== isConnected;
  const transitions = statuses.filter(isChange);
  return transitions.flatMap(({ isConnected, atUs }, i) =>
    isConnected ? [] : [[atUs, transitions[i + 1]?.atUs ?? Infinity]],
  );
}

function timeoutIntervals(updates: UpdateSeries, timeoutUs: number, startUs: number, endUs: number): SuspectInterval[] {
  const intervals: SuspectInterval[] = [];
  let heardUs = startUs;
  for (let i = 0; i < updates.length && updates.atUs(i) < endUs; i++) {
    if (updates.atUs(i) - heardUs > timeoutUs) intervals.push([heardUs + timeoutUs, updates.atUs(i)]);
    heardUs = updates.atUs(i);
  }
  if (endUs - heardUs > timeoutUs) intervals.push([heardUs + timeoutUs, endUs]);
  return intervals;
}

/** The intervals in which a subscriber took a live node for dead, in time order, with overlapping ones merged. */
export function findFalseSuspicions(
  updates: UpdateSeries,
  statuses: readonly ConnectionStatus[],
  heartbeat: HeartbeatGuarantee | undefined,
  [startUs, endUs]: readonly [startUs: number, endUs: number],
  outages: readonly Outage[],
): readonly SuspectInterval[] {
  const timeouts =
    heartbeat?.carriedBy === "messages"
      ? timeoutIntervals(
          updates,
          TIMEOUT_FACTOR * heartbeat.everyUs,
          startUs,
          Math.min(endUs, heartbeat.untilUs ?? endUs),
        )
      : [];
  // The node's death does not excuse a suspicion that began while it was alive.
  const excuses = outages.filter((outage) => outage.fromUs < endUs);
  const merged: [fromUs: number, toUs: number][] = [];
  for (const [fromUs, toUs] of [...timeouts, ...disconnectedIntervals(statuses)].sort((a, b) => a[0] - b[0])) {
    if (fromUs >= endUs || excuses.some((outage) => outage.fromUs < toUs && outage.toUs > fromUs)) continue;
    const last = merged.at(-1);
    if (last === undefined || fromUs > last[1]) merged.push([fromUs, toUs]);
    else last[1] = Math.max(last[1], toUs);
  }
  return merged;
}

/**
 * The last heartbeat. Over a connection, an idle node also sends keep-alives; they never reach the application, so they are assumed to
 * arrive instantly and reliably.
 */
function lastHeardUs(
  updates: UpdateSeries,
  { everyUs, carriedBy }: HeartbeatGuarantee,
  startUs: number,
  diedUs: number,
): number {
  const messageUs = updates.length === 0 ? startUs : updates.atUs(updates.length - 1);
  if (carriedBy === "messages" || messageUs >= diedUs) return messageUs;
  return messageUs + Math.floor((diedUs - messageUs) / everyUs) * everyUs;
}
