/** A node that sends plain sensor values (all, or only changes) over the same mesh as Resonance. */

import { sumBy } from "../../../models/base/sums.ts";
import type { Address, Host, PlainData, SampleBlock } from "../../host.ts";
import { BaseNode } from "../framework/base-node.ts";
import type { Comparison } from "../framework/change-comparison.ts";
import { TIMER } from "../framework/timers.ts";
import { TimestampGenerator } from "../framework/timestamp-generator.ts";
import { AddressedMessages, type Addressing, hasDestination } from "../gossip/addressed-message.ts";
import { DuplicateFilter } from "../gossip/duplicate-filter.ts";
import { createRelay } from "../gossip/gossip.ts";
import { hopCount, type MessageCodec, type Relay } from "../gossip/relay.ts";
import { AGE_BYTES, encodeScalar, type ScalarMessage, type ValueCodec } from "../gossip/scalar-message.ts";
import type { MessageIdTable } from "../gossip/seen-cache.ts";
import type { FloodSettings } from "../gossip/settings.ts";
import {
  type Change,
  heartbeatDelayUs,
  type RateLimitSettings,
  ReportRateLimiter,
} from "../semantic-filter/report-rate-limit.ts";
import { firstBatchShare } from "./batch.ts";
import type { ScalarReport, ScalarRule } from "./report-rule.ts";
import { BATCH_TIMER } from "./sample-reporter.ts";

/** Configuration shared by all nodes. */
export interface ScalarNetwork extends FloodSettings {
  /** Idle time after which a heartbeat is sent, µs; `undefined` for never. */
  readonly heartbeatUs: number | undefined;
  /** Delay after which an alarm's start or end is resent, µs; omitted for never. */
  readonly repeatAlarmsUs?: number | undefined;
  readonly route: "flood" | "tree";
  readonly identities: MessageIdTable;
  /** Creates a node's report rule, optionally from its snapshot. */
  readonly rule: (state?: PlainData) => ScalarRule;
  /** Rate limit and alarm priority. */
  readonly rateLimit: RateLimitSettings;
  /** Maximum batching delay, µs; `undefined` disables batching. */
  readonly batchUs: number | undefined;
  readonly codec: MessageCodec<ScalarMessage>;
  readonly addressing: Addressing | undefined;
  /** Set unless the samples are single readings. */
  readonly values: ValueCodec | undefined;
  /** The encoded size of a value, with `values`. */
  readonly bytesOf: ((value: number) => number) | undefined;
}

/** A node's whole state as plain data. */
export type ScalarState = {
  /** The last sample sent, or `null`. */
  readonly sentOrdinal: number | null;
  readonly rule: PlainData;
  readonly lastStampMs: number;
  readonly lastMonotonicMs?: number;
  readonly batch: readonly PendingReading[];
  readonly batchShare?: number;
  readonly rateLimit?: PlainData;
  readonly seen: readonly string[];
  readonly relay: PlainData;
};

type PendingReading = { readonly value: number; readonly ordinal: number; readonly timestampMs: number };

/** A full batch takes six IEEE 802.15.4 frames. */
export const BATCH_READINGS_MAX = 60;
export const BATCH_BYTES = 8 * BATCH_READINGS_MAX;

/** The samples in a full batch: for other values, as many as fit the size of a full batch of readings. */
export function batchCapacity(valueBytes: number | undefined): number {
  if (valueBytes === undefined) return BATCH_READINGS_MAX;
  return Math.max(1, Math.floor(BATCH_BYTES / (AGE_BYTES + valueBytes)));
}

export class ScalarNode extends BaseNode {
  readonly #host: Host;
  readonly #network: ScalarNetwork;
  readonly #rule: ScalarRule;
  readonly #rateLimiter: ReportRateLimiter;
  readonly #duplicates: DuplicateFilter<ScalarMessage>;
  readonly #relay: Relay<ScalarMessage>;
  readonly #addressed: AddressedMessages | undefined;
  /** The last sample sent. */
  #sentOrdinal: number | undefined;
  readonly #timestamps: TimestampGenerator;
  #batch: PendingReading[];
  /** Of the latest batch: {@link firstBatchShare} or 1; `undefined` before the first. */
  #batchShare: number | undefined;

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, network: ScalarNetwork, state?: ScalarState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#rule = network.rule(state?.rule);
    this.#rateLimiter = new ReportRateLimiter(network.rateLimit, host, state?.rateLimit);
    this.#relay = createRelay(network.route, network, host, network.codec, state?.relay);
    this.#duplicates = new DuplicateFilter(host, network.codec, network, this.#relay.overhears, state?.seen);
    this.#addressed =
      network.addressing && new AddressedMessages(host, network.addressing, this.#relay, this.#duplicates);
    this.#sentOrdinal = state?.sentOrdinal ?? undefined;
    this.#timestamps = new TimestampGenerator(host, state?.lastStampMs, state?.lastMonotonicMs);
    this.#batch = [...(state?.batch ?? [])];
    this.#batchShare = state?.batchShare;
  }

  override start(): void {
    this.#relay.start();
    this.#rateLimiter.start();
    const { batchUs } = this.#network;
    if (this.#batch.length > 0 && batchUs !== undefined) this.#host.setTimer(BATCH_TIMER, batchUs, "batch delay");
    if (this.#sentOrdinal !== undefined) this.#setHeartbeat();
  }

  override scanSamples(block: SampleBlock, from: number, to: number): number {
    if (this.#rateLimiter.isHolding) return from;
    return this.#rateLimiter.findCrossing(block, from, this.#rule.scan(block, from, to));
  }

  compare(value: number): Comparison | undefined {
    return this.#rule.compare?.(value);
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    const value = block.values[index];
    const ordinal = block.firstOrdinal + index;
    if (this.#addressed?.isSender) this.#addressed.send(value, ordinal, this.#timestamps.next(takenAtUs));
    else this.#report(value, ordinal, takenAtUs);
  }

  #report(value: number, ordinal: number, takenAtUs: number): void {
    if (!this.#rule.take(value) && !this.#rateLimiter.isCrossing(value)) {
      this.#rateLimiter.supersede(value);
      return;
    }
    const change = { value, ordinal, timeUs: takenAtUs };
    const urgency = this.#rateLimiter.offer(change, this.#timestamps.lastMonotonicMs);
    if (urgency !== "later") this.#reportChange(change, urgency === "now");
  }

  #reportChange({ value, ordinal, timeUs }: Change, isUrgent: boolean): void {
    const report = this.#rule.report(value);
    const repeatUs = this.#rateLimiter.isAlarmEdge(timeUs) ? this.#network.repeatAlarmsUs : undefined;
    this.#rateLimiter.markReported();
    if (this.#network.batchUs === undefined) this.#transmit(report, ordinal, timeUs);
    else this.#addToBatch(report.value, ordinal, timeUs, isUrgent);
    if (repeatUs !== undefined) this.#host.setTimer(TIMER.heartbeat, repeatUs, "repeat of an alarm");
  }

  onDatagram(datagram: Uint8Array): void {
    if (this.#addressed === undefined) this.#host.note("malformed");
    else this.#addressed.onDatagram(datagram);
  }

  onBackhaul(frame: PlainData): void {
    this.#addressed?.startFlood(frame as Uint8Array);
  }

  override onFrame(frame: Uint8Array, from: Address): void {
    const message = this.#duplicates.receive(frame, from);
    if (message === undefined) return;
    if (hasDestination(message)) this.#addressed!.onFlooded(message, frame, from);
    else this.#onReading(message, from);
  }

  #onReading(message: ScalarMessage, from: Address): void {
    this.#duplicates.markSeen(message);
    if (this.#relay.deliversLocally) this.#deliver(message);
    if (this.#host.isLeaf === true) return;
    // Each corrupted copy looks like a new message, so only the hop limit ends their flood. A TTL above it is itself corrupt.
    if (message.ttl > this.#relay.initialTtl) this.#host.note("ttl-expired");
    else this.#relay.onAccepted(message, from);
  }

  override onTimer(timer: number): void {
    if (timer === BATCH_TIMER) this.#sendBatch();
    else if (timer === TIMER.hold) this.#reportChange(this.#rateLimiter.release(), false);
    else if (timer === TIMER.heartbeat) this.#sendHeartbeat();
    else this.#relay.onTimer(timer);
  }

  #sendHeartbeat(): void {
    const last = this.#rule.current();
    if (last === undefined || this.#sentOrdinal === undefined) return;
    const report = ({ value, ordinal, timeUs }: Change): void => {
      this.#rateLimiter.markReported();
      this.#transmit(this.#rule.report(value), ordinal, timeUs);
    };
    // The current reading must not overtake a batch.
    if (this.#batch.length > 0 || !this.#rateLimiter.reportCurrent(this.#sentOrdinal, report))
      this.#transmit(last, this.#sentOrdinal, this.#host.clockUs());
  }

  pendingReadings(): number {
    return this.#batch.length + Number(this.#rateLimiter.isHolding);
  }

  snapshot(): ScalarState {
    return {
      sentOrdinal: this.#sentOrdinal ?? null,
      rule: this.#rule.snapshot(),
      lastStampMs: this.#timestamps.lastMs,
      lastMonotonicMs: this.#timestamps.lastMonotonicMs,
      batch: [...this.#batch],
      ...(this.#batchShare !== undefined && { batchShare: this.#batchShare }),
      rateLimit: this.#rateLimiter.snapshot(),
      seen: this.#duplicates.identities,
      relay: this.#relay.snapshot(),
    };
  }

  #deliver(message: ScalarMessage): void {
    const { nodeId, timestampMs, value, perSample, earlier } = message;
    const hops = hopCount(message, this.#relay.initialTtl);
    for (const reading of earlier) this.#host.deliver(nodeId, timestampMs - reading.agoMs, reading.value, hops);
    this.#host.deliver(nodeId, timestampMs, value, hops, perSample);
  }

  /** Adds to the batch, which is sent when its oldest reading times out or an urgent one arrives. */
  #addToBatch(value: number, ordinal: number, timeUs: number, isUrgent: boolean): void {
    const timestampMs = this.#timestamps.next(timeUs);
    this.#batch.push({ value, ordinal, timestampMs });
    if (this.#batch.length === 1) {
      const batchUs = this.#network.batchUs!;
      this.#batchShare = this.#batchShare === undefined ? firstBatchShare(this.#host, batchUs) : 1;
      this.#host.setTimer(BATCH_TIMER, Math.round(this.#batchShare * batchUs), "batch delay");
    }
    const { bytesOf } = this.#network;
    const meanBytes = bytesOf && sumBy(this.#batch, (reading) => bytesOf(reading.value)) / this.#batch.length;
    if (!isUrgent && this.#batch.length < (this.#batchShare ?? 1) * batchCapacity(meanBytes)) return;
    this.#sendBatch();
  }

  #sendBatch(): void {
    const newest = this.#batch.pop();
    if (newest === undefined) return;
    this.#host.cancelTimer(BATCH_TIMER);
    const { value, ordinal, timestampMs } = newest;
    const earlier = this.#batch.map((reading) => ({ agoMs: timestampMs - reading.timestampMs, value: reading.value }));
    for (const reading of [...this.#batch, newest]) this.#host.published(reading.ordinal, reading.timestampMs);
    this.#batch = [];
    this.#send(ordinal, { timestampMs, value, earlier });
  }

  #transmit({ value, perSample }: ScalarReport, ordinal: number, timeUs: number): void {
    const timestampMs = this.#timestamps.next(timeUs);
    this.#host.published(ordinal, timestampMs);
    this.#send(ordinal, { timestampMs, value, perSample });
  }

  #send(
    ordinal: number,
    fields: Pick<ScalarMessage, "timestampMs" | "value"> & Partial<Pick<ScalarMessage, "perSample" | "earlier">>,
  ): void {
    this.#sentOrdinal = ordinal;
    const message = { nodeId: this.#host.name, ttl: this.#relay.initialTtl, ...fields };
    this.#relay.originate(encodeScalar(message, this.#network.values), fields.timestampMs);
    this.#setHeartbeat();
  }

  #setHeartbeat(): void {
    const { heartbeatUs } = this.#network;
    if (heartbeatUs !== undefined)
      this.#host.setTimer(TIMER.heartbeat, heartbeatDelayUs(this.#host, heartbeatUs), "heartbeat");
  }
}
