/** Selects, timestamps, batches and encodes samples for publication. */

import type { Address, Host, PlainData, SampleBlock } from "../../host.ts";
import { BaseNode } from "../framework/base-node.ts";
import type { Comparison } from "../framework/change-comparison.ts";
import { TIMER } from "../framework/timers.ts";
import { TimestampGenerator } from "../framework/timestamp-generator.ts";
import {
  type Change,
  heartbeatDelayUs,
  type RateLimitSettings,
  ReportRateLimiter,
} from "../semantic-filter/report-rate-limit.ts";
import { firstBatchShare } from "./batch.ts";
import type { DestinationTopics } from "./mqtt/destination-topics.ts";
import {
  BATCH_BYTES_MAX,
  encodeReadings,
  hasTimestamp,
  type PayloadFormat,
  type Reading,
  untimedPayloadValue,
} from "./payload.ts";
import { RecentTextRule, type RecentTexts, ReportRule } from "./report-rule.ts";
import type { Repeats } from "./text-repeats.ts";

export interface SampleReporterSettings {
  readonly format: PayloadFormat;
  /** Deadband in sensor units, or `undefined` for every sample. */
  readonly delta: number | undefined;
  /** Which texts are repeats; by default, one equal to the last published. */
  readonly repeats?: Repeats | undefined;
  /** If set, only these texts and the node's all-clears are published. */
  readonly urgent?: ReadonlySet<number> | undefined;
  /** Maximum batching delay, µs; `undefined` disables batching. */
  readonly batchUs: number | undefined;
  /** Idle time after which a heartbeat is sent, µs; omit if the protocol has its own keep-alive. */
  readonly silenceUs?: number | undefined;
  /** Rate limit and alarm priority; none by default. */
  readonly rateLimit?: RateLimitSettings;
  /** Payload size limit, bytes. Batches are also sent on reaching 512 bytes. */
  readonly payloadBytes?: number | undefined;
  /** Set if some messages have destinations. */
  readonly destinations?: DestinationTopics | undefined;
}

/** Timer IDs reserved on every reporting node. */
export const BATCH_TIMER = 9;
const HEARTBEAT_TIMER = 10;

export interface PayloadSink {
  hasRoom(): boolean;
  /** See {@link ProtocolNode.queuedMessages}. */
  queued?(): number;
  /** @param topic that of a destination; default: the node's own */
  publish(payload: Uint8Array, topic?: string): void;
}

type SampleReporterState = {
  readonly last: number | null;
  readonly recent?: RecentTexts;
  readonly lastOrdinal: number;
  readonly lastTimestampMs: number;
  readonly lastMonotonicMs?: number;
  readonly batch: readonly PendingReading[];
  readonly batchShare?: number;
  readonly rateLimit?: PlainData;
};

/** Sink for a sensor on the gateway itself, which needs no transmission. */
export const NULL_SINK: PayloadSink = { hasRoom: () => true, publish: () => {} };

type PendingReading = Reading & {
  readonly ordinal: number;
};

function createRule(
  { delta, repeats, format: { samples } }: SampleReporterSettings,
  host: Host,
  saved?: SampleReporterState,
): ReportRule {
  if (repeats === undefined) return new ReportRule(delta, saved?.last, samples && ((a, b) => samples.change(a, b)));
  const { keyOf, withinUs } = repeats;
  if (withinUs !== undefined) return new RecentTextRule(keyOf, withinUs, host, saved);
  return new ReportRule(delta, saved?.last, (a, b) => Number(keyOf(a) !== keyOf(b)));
}

export class SampleReporter {
  readonly #host: Host;
  readonly #settings: SampleReporterSettings;
  readonly #rule: ReportRule;
  readonly #rateLimiter: ReportRateLimiter;
  #lastOrdinal: number;
  readonly #timestamps: TimestampGenerator;
  #batch: PendingReading[];
  /** Of the latest batch: {@link firstBatchShare} or 1; `undefined` before the first. */
  #batchShare: number | undefined;

  constructor(host: Host, settings: SampleReporterSettings, state?: PlainData) {
    this.#host = host;
    this.#settings = settings;
    const saved = state as SampleReporterState | undefined;
    this.#rule = createRule(settings, host, saved);
    this.#rateLimiter = new ReportRateLimiter(settings.rateLimit ?? { apartUs: 0 }, host, saved?.rateLimit);
    this.#lastOrdinal = saved?.lastOrdinal ?? 0;
    // Wall-clock errors are irrelevant if payloads carry no timestamp.
    this.#timestamps = new TimestampGenerator(
      hasTimestamp(settings.format.form) ? host : {},
      saved?.lastTimestampMs,
      saved?.lastMonotonicMs,
    );
    this.#batch = [...(saved?.batch ?? [])];
    this.#batchShare = saved?.batchShare;
  }

  /** See {@link ProtocolNode.scanSamples}. */
  scan(block: SampleBlock, from: number, to: number): number {
    if (this.#rateLimiter.isHolding || this.#rule instanceof RecentTextRule) return from;
    for (let i = from; i < to; i++) if (this.#isDue(block.values[i], block.firstOrdinal + i)) return i;
    return to;
  }

  #isDue(value: number, ordinal: number): boolean {
    return this.#isWanted(value, ordinal) && (this.#rule.isDue(value) || this.#rateLimiter.isCrossing(value));
  }

  #isWanted(value: number, ordinal: number): boolean {
    const { urgent } = this.#settings;
    return urgent === undefined || urgent.has(value) || this.#host.isAllClear?.(ordinal) === true;
  }

  /** See {@link Comparing.compare}. */
  compare(value: number): Comparison | undefined {
    return this.#rule.compare(value);
  }

  /**
   * Publishes or batches a sample that is due. An alarm's start or end flushes the batch. If the queue is full, the sample is counted as
   * overflow.
   */
  report(block: SampleBlock, index: number, takenAtUs: number, sink: PayloadSink): void {
    const value = block.values[index];
    const ordinal = block.firstOrdinal + index;
    const to = this.#settings.destinations && this.#host.destinationsOf?.(ordinal);
    if (to !== undefined) {
      this.#publishTo(to, value, ordinal, takenAtUs, sink);
      return;
    }
    if (!this.#isDue(value, ordinal)) {
      if (this.#isWanted(value, ordinal)) this.#rateLimiter.supersede(value);
      return;
    }
    const change = { value, ordinal, timeUs: takenAtUs };
    const urgency = this.#rateLimiter.offer(change, this.#timestamps.lastMonotonicMs);
    if (urgency !== "later") this.#reportChange(change, urgency === "now", sink);
  }

  #reportChange(change: Change, isUrgent: boolean, sink: PayloadSink): void {
    const { batchUs } = this.#settings;
    if (batchUs === undefined && !sink.hasRoom()) {
      this.#host.note("overflow");
      return;
    }
    const reading = this.#accept(change);
    if (batchUs === undefined) this.#publish([reading], sink);
    else this.#addToBatch(reading, batchUs, isUrgent, sink);
  }

  /** Makes a reading the last one reported. */
  #accept({ value, ordinal, timeUs }: Change): PendingReading {
    this.#rule.published(value);
    this.#rateLimiter.markReported();
    this.#lastOrdinal = ordinal;
    return this.#stamp(value, timeUs);
  }

  /** Publishes a generated message once for each destination. It is no state, so it is never filtered, batched or repeated. */
  #publishTo(to: readonly Address[], sizeBytes: number, ordinal: number, takenAtUs: number, sink: PayloadSink): void {
    const host = this.#host;
    if (!sink.hasRoom()) {
      host.note("overflow");
      return;
    }
    const topics = this.#settings.destinations!;
    const message = this.#stamp(sizeBytes, takenAtUs);
    const payload = topics.encode(host.address!, message);
    host.published(ordinal, message.timestampMs);
    for (const destination of to) {
      if (sink.hasRoom()) sink.publish(payload, topics.topicOf(destination));
      else host.note("crowded-out");
    }
  }

  /** See {@link ProtocolNode.pendingReadings}. */
  get pendingReadings(): number {
    return this.#batch.length + Number(this.#rateLimiter.isHolding);
  }

  /** Restarts the timers at boot. */
  start(): void {
    this.#rateLimiter.start();
    const { batchUs } = this.#settings;
    if (this.#batch.length > 0 && batchUs !== undefined) this.#host.setTimer(BATCH_TIMER, batchUs, "batch delay");
    if (this.#rule.last !== undefined) this.#armHeartbeat();
  }

  /** Sends a heartbeat, since subscribers may have missed the last reading. Unnecessary if every sample is reported. */
  republishLast(sink: PayloadSink): void {
    const { delta, batchUs } = this.#settings;
    if (delta !== undefined && batchUs === undefined && this.#rule.last !== undefined) this.sendHeartbeat(sink);
  }

  /** Handles the reporter's timers and ignores others. */
  onTimer(timer: number, sink: PayloadSink): void {
    if (timer === BATCH_TIMER) this.#sendBatch(sink);
    else if (timer === TIMER.hold) this.#reportChange(this.#rateLimiter.release(), false, sink);
    else if (timer === HEARTBEAT_TIMER && this.#rule.last !== undefined) {
      // Queued messages serve as a heartbeat too.
      if (sink.hasRoom()) this.sendHeartbeat(sink);
      else this.#armHeartbeat();
    }
  }

  #sendBatch(sink: PayloadSink): void {
    const readings = this.#batch;
    this.#batch = [];
    if (readings.length === 0) return;
    if (sink.hasRoom()) this.#publish(readings, sink);
    else {
      this.#rule.dropped();
      this.#rateLimiter.dropped();
      this.#host.rescanSamples();
      for (const _ of readings) this.#host.note("overflow");
    }
  }

  /** Sends the pending batch, or else the current reading. A batch or an earlier report must exist. */
  sendHeartbeat(sink: PayloadSink): void {
    this.#host.cancelTimer(BATCH_TIMER);
    const report = (change: Change): void => this.#publish([this.#accept(change)], sink);
    if (this.#batch.length > 0) this.#sendBatch(sink);
    else if (!this.#rateLimiter.reportCurrent(this.#lastOrdinal, report))
      this.#publish([this.#stamp(this.#rule.last!, this.#host.clockUs())], sink);
  }

  snapshot(): PlainData {
    return {
      last: this.#rule.snapshot(),
      ...(this.#rule instanceof RecentTextRule && { recent: this.#rule.recent }),
      lastOrdinal: this.#lastOrdinal,
      lastTimestampMs: this.#timestamps.lastMs,
      lastMonotonicMs: this.#timestamps.lastMonotonicMs,
      batch: [...this.#batch],
      ...(this.#batchShare !== undefined && { batchShare: this.#batchShare }),
      rateLimit: this.#rateLimiter.snapshot(),
    } satisfies SampleReporterState;
  }

  #stamp(value: number, timeUs: number): PendingReading {
    return { ordinal: this.#lastOrdinal, origin: this.#host.name, timestampMs: this.#timestamps.next(timeUs), value };
  }

  /** Adds to the batch, which is sent when its oldest reading times out or an urgent one arrives. */
  #addToBatch(reading: PendingReading, batchUs: number, isUrgent: boolean, sink: PayloadSink): void {
    const { payloadBytes = Number.POSITIVE_INFINITY, format } = this.#settings;
    if (this.#batch.length > 0 && encodeReadings([...this.#batch, reading], format).length > payloadBytes)
      this.#sendBatch(sink);
    this.#batch.push(reading);
    if (this.#batch.length === 1) {
      this.#batchShare = this.#batchShare === undefined ? firstBatchShare(this.#host, batchUs) : 1;
      this.#host.setTimer(BATCH_TIMER, Math.round(this.#batchShare * batchUs), "batch delay");
    }
    const capacityBytes = (this.#batchShare ?? 1) * Math.min(BATCH_BYTES_MAX, payloadBytes);
    if (!isUrgent && encodeReadings(this.#batch, format).length < capacityBytes) return;
    this.#host.cancelTimer(BATCH_TIMER);
    this.#sendBatch(sink);
  }

  #publish(readings: readonly PendingReading[], sink: PayloadSink): void {
    for (const { ordinal, timestampMs, value } of readings) {
      this.#host.published(ordinal, timestampMs, untimedPayloadValue(value, this.#settings.format));
    }
    sink.publish(encodeReadings(readings, this.#settings.format));
    this.#armHeartbeat();
  }

  #armHeartbeat(): void {
    const { silenceUs } = this.#settings;
    if (silenceUs !== undefined)
      this.#host.setTimer(HEARTBEAT_TIMER, heartbeatDelayUs(this.#host, silenceUs), "heartbeat");
  }
}

/** Base class for nodes that publish through a {@link SampleReporter}. */
export abstract class ReportingNode<H extends Host = Host> extends BaseNode {
  protected readonly host: H;
  protected readonly reporter: SampleReporter;
  protected abstract readonly sink: PayloadSink;

  /** @param state the reporter's snapshot; `null` or omitted for a first boot */
  constructor(host: H, settings: SampleReporterSettings, state?: PlainData) {
    super();
    this.host = host;
    this.reporter = new SampleReporter(host, settings, state);
  }

  override scanSamples(block: SampleBlock, from: number, to: number): number {
    return this.reporter.scan(block, from, to);
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    this.reporter.report(block, index, takenAtUs, this.sink);
  }

  hasRoom(): boolean {
    return this.sink.hasRoom();
  }

  pendingReadings(): number {
    return this.reporter.pendingReadings;
  }

  queuedMessages(): number {
    return this.sink.queued?.() ?? 0;
  }
}
