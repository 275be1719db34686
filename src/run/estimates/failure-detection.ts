/**
 * When a subscriber considers a node dead. Suppression and death look alike unless the protocol guarantees heartbeats or a broker reports
 * the lost connection.
 */

import type { Outage } from "../../../sim/energy/outages.ts";
import type { SignOfLife } from "../../../sim/protocol/mesh/protocol-model.ts";
import { NumberColumn } from "../metrics/number-column.ts";
import type { ConnectionStatus, UpdateSeries } from "./estimate-record.ts";

/** A node counts as dead after 1.5 heartbeat intervals, as MQTT 3.1.1 (3.1.2.10) prescribes for brokers. Applied to every protocol. */
const TIMEOUT_FACTOR = 1.5;

/** The heartbeat that one subscriber can expect. */
export interface HeartbeatGuarantee {
  /** Maximum time between heartbeats. */
  readonly everyUs: number;
  readonly carriedBy: SignOfLife["carriedBy"];
}

/**
 * The shortest heartbeat interval guaranteed to a subscriber; `undefined` if there is none.
 * @param isBroker whether connections end at this subscriber
 */
export function heartbeatGuarantee(
  signs: readonly SignOfLife[],
  samplePeriodUs: number,
  isBroker: boolean,
): HeartbeatGuarantee | undefined {
  return signs
    .filter(({ carriedBy }) => carriedBy === "messages" || isBroker)
    .map(({ everyUs, carriedBy }) => ({ everyUs: everyUs === "sample" ? samplePeriodUs : everyUs, carriedBy }))
    .sort((a, b) => a.everyUs - b.everyUs)[0];
}

/** What one subscriber received about one node. */
export interface NodeObservations {
  readonly known: UpdateSeries;
  /** The broker's reports on the node's connection. */
  readonly statuses: readonly ConnectionStatus[];
}

/** Failure detection statistics over all pairs of a node and an evaluated subscriber. */
export class FailureDetections {
  readonly delaysUs = new NumberColumn(8);
  /** Pairs in which a death went undetected. */
  unnoticed = 0;
  /** False positives; counted only with guaranteed messages or broker reports. */
  falseNotices = 0;
  /** Whether any pair had guaranteed messages or broker reports. */
  isPromised = false;
  readonly #warmupUs: number;

  /** @param warmupUs earlier deaths and false positives are not counted */
  constructor(warmupUs = 0) {
    this.#warmupUs = warmupUs;
  }

  /**
   * @param startUs the node's first sample
   * @param diedUs when the node died, or `Infinity`
   * @param untilUs when the subscriber died or the run ended
   * @param outages temporary outages, during which a suspicion is not a false positive
   */
  add(
    learnt: NodeObservations,
    vigil: HeartbeatGuarantee | undefined,
    startUs: number,
    diedUs: number,
    untilUs: number,
    outages: readonly Outage[] = [],
  ): void {
    const { known, statuses } = learnt;
    const aliveUntilUs = Math.min(diedUs, untilUs);
    const losses = disconnectedIntervals(statuses);
    const silences =
      vigil?.carriedBy === "messages"
        ? timeoutIntervals(known, TIMEOUT_FACTOR * vigil.everyUs, startUs, aliveUntilUs)
        : [];
    this.isPromised ||= vigil?.carriedBy === "messages" || statuses.length > 0;
    const isDown = ([fromUs, toUs]: SuspectInterval) =>
      outages.some((outage) => outage.fromUs < toUs && outage.toUs > fromUs);
    const doubts = [...silences, ...losses].filter((doubt) => doubt[0] < aliveUntilUs && !isDown(doubt));
    this.falseNotices += countDistinct(doubts, this.#warmupUs);
    if (diedUs >= untilUs || diedUs < this.#warmupUs) return;
    const missedUs =
      vigil === undefined ? Infinity : lastHeardUs(known, vigil, startUs, diedUs) + TIMEOUT_FACTOR * vigil.everyUs;
    const [toldUs, backUs] = losses.at(-1) ?? [Infinity, 0];
    const noticedUs = Math.max(diedUs, Math.min(missedUs, backUs === Infinity ? toldUs : Infinity));
    if (noticedUs <= untilUs) this.delaysUs.push(noticedUs - diedUs);
    else this.unnoticed++;
  }
}

/** An interval in which a subscriber considers a node dead. */
type SuspectInterval = readonly [fromUs: number, toUs: number];

/** From each disconnect report to the next connect report, or `Infinity`. */
function disconnectedIntervals(statuses: readonly ConnectionStatus[]): SuspectInterval[] {
  const isNews = ({ isConnected }: ConnectionStatus, i: number) =>
    i === 0 || statuses[i - 1].isConnected !== isConnected;
  const turns = statuses.filter(isNews);
  return turns.flatMap(({ isConnected, atUs }, i) => (isConnected ? [] : [[atUs, turns[i + 1]?.atUs ?? Infinity]]));
}

function timeoutIntervals(known: UpdateSeries, patienceUs: number, startUs: number, endUs: number): SuspectInterval[] {
  const found: SuspectInterval[] = [];
  let heardUs = startUs;
  for (let i = 0; i < known.length && known.atUs(i) < endUs; i++) {
    if (known.atUs(i) - heardUs > patienceUs) found.push([heardUs + patienceUs, known.atUs(i)]);
    heardUs = known.atUs(i);
  }
  if (endUs - heardUs > patienceUs) found.push([heardUs + patienceUs, endUs]);
  return found;
}

/** Counts intervals that start after the warm-up, merging overlapping ones. */
function countDistinct(doubts: readonly SuspectInterval[], warmupUs: number): number {
  let count = 0;
  let untilUs = -1;
  for (const [fromUs, toUs] of doubts.toSorted((a, b) => a[0] - b[0])) {
    if (fromUs > untilUs && fromUs >= warmupUs) count++;
    untilUs = Math.max(untilUs, toUs);
  }
  return count;
}

/**
 * The last heartbeat. Over a connection, an idle node also sends keep-alives; they never reach the application, so they are assumed to
 * arrive instantly and reliably.
 */
function lastHeardUs(
  known: UpdateSeries,
  { everyUs, carriedBy }: HeartbeatGuarantee,
  startUs: number,
  diedUs: number,
): number {
  const messageUs = known.length === 0 ? startUs : known.atUs(known.length - 1);
  if (carriedBy === "messages" || messageUs >= diedUs) return messageUs;
  return messageUs + Math.floor((diedUs - messageUs) / everyUs) * everyUs;
}
