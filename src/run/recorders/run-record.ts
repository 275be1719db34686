/**
 * Observer that collects a run's counters and per-message delivery times for the metrics. Messages published and events counted during the
 * warm-up are excluded.
 */

import { US_PER_S } from "../../../models/base/units.ts";
import { type DeliveredTensor, type Fact, NO_SAMPLE, type Protocol, type SessionEvent } from "../../../sim/host.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { InferenceWorkload } from "../../../sim/protocol/framework/protocol-model.ts";
import type { World } from "../../../sim/world.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { IndexSet } from "../base/index-set.ts";
import type { Quantiles } from "../base/metric-types.ts";
import { computeQuantiles, NumberColumn } from "../base/number-column.ts";
import type { TimedCallback } from "../base/slices.ts";
import { findChanceC, type LifetimeBasis, snapshotNodeTotals, type WarmupTotals } from "../energy/node-energy.ts";
import { countReceivers, isInReach, type NearbySubscriptions, sortedIndexOf } from "../site/nearby-subscriptions.ts";
import { NOT_A_SUBSCRIBER, subscriberCount } from "../site/subscribers.ts";
import { EnergyTimeline, totalBatteryEnergyJ } from "./energy-timeline.ts";
import type { DeliveryEvent } from "./observer-events.ts";
import type { Recorder } from "./recorder.ts";
import { TokenThroughput } from "./token-throughput.ts";
import { TrafficCounters } from "./traffic-counters.ts";

/** No message, or no subscriber. */
const NONE = -1;

interface ReceiverCount {
  readonly at: readonly number[];
  readonly expected: number;
  missed: number;
}

export interface RunRecordOptions {
  readonly nodes: readonly Pick<NodeSpec, "name" | "isGateway" | "destinations">[];
  /** The subscriber index of each node, or −1. */
  readonly subscribers: Int32Array;
  readonly warmupUs?: number | undefined;
  /** Selects the origins whose messages it records. Default: all. */
  readonly includes?: ((node: number) => boolean) | undefined;
  /** The counters of another record of the same run, for one that is given no frames. */
  readonly traffic?: TrafficCounters;
  /** If these are given, other deliveries are ignored. */
  readonly nearby?: NearbySubscriptions | undefined;
  /** The protocol says which bytes of a frame are payload. Without one, frames are read as 6LoWPAN. */
  readonly protocol?: Protocol;
  /** The questions that a language model answers, if one runs. */
  readonly answers?: InferenceWorkload | undefined;
  /** Whether to fill `latencyOrigins`, which the metrics of groups need. */
  readonly keepsLatencyOrigins?: boolean;
  /** Whether to keep the time of each receipt, which `eachReceipt` needs. */
  readonly keepsReceiptTimes?: boolean;
  /** Called for each first delivery to a subscriber, including the warm-up. */
  readonly onDelivery?: ((origin: number, atUs: number, publishedUs: number) => void) | undefined;
  /** Receives the same deliveries as whole events. */
  readonly listener?: { firstDelivery(event: DeliveryEvent): void } | undefined;
  /** Receives each message after the warm-up that reaches its first subscriber. */
  readonly rows?: { firstReached(row: number, latencyUs: number, hops: number): void } | undefined;
}

/** Time to which a counter event is attributed, µs; for a direct message's outcome, its send time. */
function eventStartUs(fact: Fact, atUs: number, elapsedS = 0): number {
  return fact === "message-arrived" || fact === "message-acknowledged" ? atUs - elapsedS * US_PER_S : atUs;
}

/** Counts deliveries, and keeps the first as an example. */
class StrayDeliveries {
  count = 0;
  first: { readonly receiver: string; readonly origin: string } | undefined;

  add(receiver: string, origin: string): void {
    this.count++;
    this.first ??= { receiver, origin };
  }
}

export class RunRecord implements Recorder {
  readonly traffic: TrafficCounters;
  readonly energyTimeline = new EnergyTimeline();
  /** `undefined` without a warm-up. */
  readonly warmupTraffic: TrafficCounters | undefined;
  /** Set when the warm-up ends. */
  baseline: WarmupTotals = [];
  /** See {@link LifetimeBasis}. It is known once the run has ended. */
  chanceC: LifetimeBasis["chanceC"];
  /** See {@link LifetimeBasis}. It is set for a steady run. */
  earlier: LifetimeBasis["earlier"];
  /** Number of leading messages published during the warm-up. */
  warmupMessages = 0;
  transmissions = 0;
  /** Per node, the messages after the warm-up, whether or not they are recorded. */
  readonly publishedByNode: Float64Array;
  readonly includes: (node: number) => boolean;
  /** Of `transmissions`, those that repeat a sample: heartbeats. */
  repeats = 0;
  /** Heartbeats that carry a new sample, which the filter would have suppressed. */
  heartbeatSamples = 0;
  /** Keep-alives that are not messages. */
  pings = 0;
  /** Per node, messages that were never published, because its queue was full or an outage erased them. */
  readonly droppedAtSource: number[];
  /** The node and time of each. */
  readonly droppedBy = new NumberColumn();
  readonly droppedUs = new NumberColumn();
  /** The indices of those that an outage erased. */
  readonly erasedDrops = new Set<number>();
  /** Published messages dropped from their origin's full queue. They are part of `transmissions`. */
  crowdedOutAtSource = 0;
  /** Per node, the number of subscribers or destinations that the scenario gives each of its messages. See {@link expectedOf}. */
  readonly expectedReceivers: Int32Array;
  /** By message, if it has destinations. */
  private readonly destinations: (readonly number[] | undefined)[] = [];
  /** The nodes that have published a message with destinations. */
  readonly addressingNodes = new Set<number>();
  /** Deliveries that do not count: at a node that is not the message's destination, or else no subscriber. */
  readonly strays = { addressed: new StrayDeliveries(), unsubscribed: new StrayDeliveries() };
  /** Deliveries to subscribers other than the origin, once per (message, subscriber). */
  deliveries = 0;
  readonly counters = new Map<Fact, number>();
  readonly latencyS = new NumberColumn();
  /** With `keepsLatencyOrigins`, the origin of each entry of `latencyS`. */
  readonly latencyOrigins: NumberColumn | undefined;
  /** The indices in `latencyS` of the heartbeats' deliveries. */
  private readonly heartbeatDeliveries = new NumberColumn();
  /** Per message, 1 for a heartbeat of either kind. */
  private readonly isHeartbeat = new NumberColumn();
  /** Of each delivered update, the latency before its publication; and that latency's totals by stage. */
  readonly encodingLatencyS = new NumberColumn();
  readonly stagesUs = { wakeUp: 0, compute: 0, load: 0, queueing: 0 };
  /** The part of each `latencyS` after the publication. */
  readonly networkLatencyS = new NumberColumn();
  readonly hops = new NumberColumn();
  /** Per quantised hidden state received. */
  readonly roundingError = new NumberColumn();
  /** Delay of direct messages. */
  readonly messageDelayS = new NumberColumn();
  readonly inference: TokenThroughput;
  /** Subscribers that received any message. */
  readonly reached = new Set<number>();
  /** Origin of each message, in publication order. */
  readonly origin = new NumberColumn();
  /** Ordinal of the sample that each message carries. */
  readonly ordinal = new NumberColumn();
  readonly publishedUs = new NumberColumn();
  /** Start of each message's latency, µs: see {@link published}. */
  readonly sinceUs = new NumberColumn();
  /** Processor time before publication, and its wake-up part. */
  private readonly workUs = new NumberColumn();
  private readonly wakeUs = new NumberColumn();
  private readonly loadUs = new NumberColumn();
  /** Time from publication to the last subscriber reached, or −1. */
  readonly spreadUs = new NumberColumn();
  /** By origin: its newest message that has arrived anywhere, and when. Those of the warm-up count too. */
  private readonly newestArrived: number[] = [];
  private readonly newestArrivedUs: number[] = [];
  readonly timestampMs = new NumberColumn();
  /** Per-node linked list of messages: the latest, and each one's predecessor or {@link NONE}. */
  private readonly latest: Int32Array;
  private readonly before = new NumberColumn();
  /** Per node. */
  private readonly publishedOrdinals: (IndexSet | undefined)[] = [];
  /** By node, sparse: the samples that the minimum interval between reports discarded. */
  readonly supersededOrdinals: IndexSet[] = [];
  /** Per-message linked list of receipts: the latest or {@link NONE}, and each one's subscriber and predecessor. */
  private readonly latestReceipt = new NumberColumn();
  private readonly receiptSubscriber = new NumberColumn();
  private readonly receiptBefore = new NumberColumn();
  /** With `keepsReceiptTimes`, the time of each receipt. */
  private readonly receiptUs: NumberColumn | undefined;
  /** With `receiptUs`, each message's sampling time. */
  private readonly takenUs = new NumberColumn();
  /** Per subscriber. */
  private readonly receivedMessages: (IndexSet | undefined)[] = [];
  private readonly names: readonly string[];
  private readonly nodes: ReadonlyMap<string, number>;
  /** Subscriber index of each node, or −1. */
  readonly subscribers: Int32Array;
  private readonly nearby: NearbySubscriptions | undefined;
  readonly gateways: ReadonlySet<number>;
  private readonly protocol: Protocol | undefined;
  private readonly onDelivery: RunRecordOptions["onDelivery"];
  private readonly listener: RunRecordOptions["listener"];
  private readonly rows: RunRecordOptions["rows"];
  /** A record that is fed without a world counts all time before publication as queueing. */
  private world: World | undefined;
  private readonly warmupUs: number;

  constructor(options: RunRecordOptions) {
    const { nodes, subscribers, nearby, warmupUs = 0 } = options;
    this.warmupUs = warmupUs;
    this.names = nodes.map(({ name }) => name);
    this.nodes = new Map(this.names.map((name, node) => [name, node]));
    this.gateways = new Set(nodes.flatMap(({ isGateway }, node) => (isGateway ? [node] : [])));
    this.subscribers = subscribers;
    this.nearby = nearby;
    this.expectedReceivers = countReceivers(subscribers, nearby, nodes);
    this.latest = new Int32Array(nodes.length).fill(NONE);
    this.droppedAtSource = nodes.map(() => 0);
    this.publishedByNode = new Float64Array(nodes.length);
    this.includes = options.includes ?? (() => true);
    this.traffic = options.traffic ?? new TrafficCounters(nodes.length);
    this.warmupTraffic = warmupUs > 0 ? new TrafficCounters(nodes.length) : undefined;
    this.inference = new TokenThroughput(options.answers);
    this.latencyOrigins = options.keepsLatencyOrigins ? new NumberColumn() : undefined;
    this.receiptUs = options.keepsReceiptTimes ? new NumberColumn() : undefined;
    this.protocol = options.protocol;
    this.onDelivery = options.onDelivery;
    this.listener = options.listener;
    this.rows = options.rows;
  }

  begin(world: World): void {
    this.world = world;
    if (this.protocol !== undefined) this.traffic.layers.followLayoutOf(this.protocol, world.linkLayer);
  }

  get instants(): readonly TimedCallback[] {
    return this.energyTimeline.instants(this.world!.spec, () => this.bytesSoFar());
  }

  warmupEnds(world: World): void {
    this.baseline = snapshotNodeTotals(world);
  }

  end(world: World): void {
    this.chanceC = findChanceC(world, this.baseline, (node) => this.energyTimeline.halfChargesOf(node));
  }

  /** The bytes on the air and the batteries' energy since the start of the run, including the warm-up. */
  costSoFar(): { readonly bytes: number; readonly energyJ: number } {
    return { bytes: this.bytesSoFar(), energyJ: totalBatteryEnergyJ(this.world!) };
  }

  private bytesSoFar(): number {
    return (this.warmupTraffic?.bytes ?? 0) + this.traffic.bytes;
  }

  frameOnAir(
    node: number,
    startUs: number,
    airtimeUs: number,
    onAirBytes: number,
    to: number,
    frame: Uint8Array,
  ): void {
    this.trafficAt(startUs).frameOnAir(node, startUs, airtimeUs, onAirBytes, to, frame);
  }

  copiesOnAir(node: number, startUs: number, copies: number, airtimeUs: number): void {
    this.trafficAt(startUs).copiesOnAir(node, startUs, copies, airtimeUs);
  }

  frameOutcome(receiver: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    this.trafficAt(atUs).frameOutcome(receiver, transmitter, atUs, outcome);
  }

  private trafficAt(atUs: number): TrafficCounters {
    return atUs < this.warmupUs ? this.warmupTraffic! : this.traffic;
  }

  /**
   * Latency counts from the sampling time on a sample's first publication. For a heartbeat it counts from publication.
   */
  published(
    node: number,
    ordinal: number,
    timestampMs: number,
    takenAtUs: number,
    atUs: number,
    to?: readonly number[],
    _isUntimed?: boolean,
    isAnnouncedHeartbeat = false,
  ): void {
    if (atUs >= this.warmupUs) this.publishedByNode[node]++;
    if (!this.includes(node)) return;
    if (to !== undefined) {
      this.destinations[this.origin.length] = to;
      this.addressingNodes.add(node);
    }
    this.timestampMs.push(timestampMs);
    this.before.push(this.latest[node]);
    this.latest[node] = this.origin.length;
    if (atUs < this.warmupUs) this.warmupMessages++;
    else this.transmissions++;
    this.latestReceipt.push(NONE);
    this.origin.push(node);
    this.ordinal.push(ordinal);
    this.publishedUs.push(atUs);
    const isRepeated = ordinal !== NO_SAMPLE && this.isRepeated(node, ordinal);
    if (isRepeated && atUs >= this.warmupUs) this.repeats++;
    const isHeartbeat = isRepeated || isAnnouncedHeartbeat;
    this.isHeartbeat.push(Number(isHeartbeat));
    const sinceUs = isHeartbeat ? atUs : takenAtUs;
    const processors = this.world?.processors;
    const workUs = Math.min(processors?.encodingUs(node) ?? 0, atUs - sinceUs);
    this.sinceUs.push(sinceUs);
    if (this.receiptUs !== undefined) this.takenUs.push(takenAtUs);
    this.workUs.push(workUs);
    const wakeUs = Math.min(processors?.wakingUs(node) ?? 0, workUs);
    this.wakeUs.push(wakeUs);
    this.loadUs.push(Math.min(processors?.loadingUs(node) ?? 0, workUs - wakeUs));
    this.spreadUs.push(-1);
  }

  delivered(
    node: number,
    origin: string,
    timestampMs: number,
    value: number,
    hops: number,
    atUs: number,
    _perSample?: number,
    tensor?: DeliveredTensor,
  ): void {
    if (this.names[node] === origin) return;
    // Most deliveries of a flood are at other nodes, and one example of them suffices.
    const isSubscriber = this.subscribers[node] !== NOT_A_SUBSCRIBER;
    if (!isSubscriber && this.addressingNodes.size === 0 && this.strays.unsubscribed.count > 0) return;
    const message = this.findMessage(origin, timestampMs);
    const subscriber = message === NONE ? NONE : this.receiverOf(message, node);
    if (subscriber === NONE || !this.markReceived(subscriber, message)) return;
    this.receiptUs?.push(atUs);
    const publishedUs = this.publishedUs.at(message);
    const latencyUs = atUs - this.sinceUs.at(message);
    const receiver = this.names[node];
    this.onDelivery?.(this.origin.at(message), atUs, publishedUs);
    this.listener?.firstDelivery({
      atUs,
      receiver,
      origin,
      timestampMs,
      value,
      hops,
      publishedUs,
      latencyUs,
      ...(tensor && { tensor }),
    });
    const source = this.origin.at(message);
    if (message > (this.newestArrived[source] ?? NONE)) {
      this.newestArrived[source] = message;
      this.newestArrivedUs[source] = atUs;
    }
    if (message < this.warmupMessages) return;
    if (this.spreadUs.at(message) < 0) this.rows?.firstReached(message - this.warmupMessages, latencyUs, hops);
    this.deliveries++;
    this.reached.add(subscriber);
    if (this.isHeartbeat.at(message) === 1) this.heartbeatDeliveries.push(this.latencyS.length);
    this.latencyS.push(latencyUs / US_PER_S);
    this.latencyOrigins?.push(this.origin.at(message));
    this.splitLatency(message, atUs);
    if (hops > 0) this.hops.push(hops);
    this.spreadUs.set(message, atUs - publishedUs);
  }

  /** The subscriber or destination as which a node receives a message; {@link NONE} if the delivery does not count. */
  private receiverOf(message: number, node: number): number {
    const to = this.destinationsOf(message);
    const origin = this.origin.at(message);
    const isWanted =
      to === undefined ? this.subscribers[node] !== NOT_A_SUBSCRIBER : sortedIndexOf(to, this.addressOf(node)) >= 0;
    if (!isWanted) {
      this.strays[to === undefined ? "unsubscribed" : "addressed"].add(this.names[node], this.names[origin]);
      return NONE;
    }
    if (to !== undefined) return this.destinationIndex(node);
    return isInReach(this.nearby, node, origin) ? this.subscribers[node] : NONE;
  }

  /** All gateways are one destination, with the address of the first. */
  private addressOf(node: number): number {
    return this.gateways.has(node) ? this.gateways.values().next().value! : node;
  }

  /** A node's index as a destination: its subscriber index if it has one, or else a number above all those. */
  destinationIndex(node: number): number {
    const address = this.addressOf(node);
    return this.subscribers[address] === NOT_A_SUBSCRIBER ? this.names.length + address : this.subscribers[address];
  }

  /** `undefined` if the message is for the subscribers. */
  destinationsOf(message: number): readonly number[] | undefined {
    return message < this.destinations.length ? this.destinations[message] : undefined;
  }

  /** The destinations that a message has not reached. */
  missedDestinationsOf(message: number): number[] {
    const to = this.destinationsOf(message) ?? [];
    return to.filter((node) => !this.receivedMessages[this.destinationIndex(node)]?.has(message));
  }

  /** Whether a message has reached a node that is its subscriber or destination. */
  hasReceived(node: number, message: number): boolean {
    return this.receivedMessages[this.destinationIndex(node)]?.has(message) === true;
  }

  /**
   * The nodes of each subscriber or destination that a message missed.
   * @param message `undefined` if it was never published
   */
  missedReceivers(
    origin: number,
    message: number | undefined,
    to = message === undefined ? undefined : this.destinationsOf(message),
  ): number[][] {
    const { subscribers, gateways } = this;
    const isMissed = (node: number) => node !== origin && (message === undefined || !this.hasReceived(node, message));
    if (to !== undefined) return to.filter(isMissed).map((node) => (gateways.has(node) ? [...gateways] : [node]));
    const missed = [...(this.nearby?.subscribersOf[origin] ?? subscribers.keys())].filter(
      (node) => subscribers[node] !== NOT_A_SUBSCRIBER && subscribers[node] !== subscribers[origin] && isMissed(node),
    );
    return [...Map.groupBy(missed, (node) => subscribers[node]).values()];
  }

  /** Whether only older messages of a message's origin have arrived, and were still arriving after it was due. */
  isBehindBacklog(message: number, dueUs: number): boolean {
    const origin = this.origin.at(message);
    return this.newestArrived[origin] < message && this.newestArrivedUs[origin] > dueUs;
  }

  /** When an origin published its last message before `atUs` that reached a node, and the next one that was due there. */
  findSilence(origin: number, node: number, atUs: number): { deliveredUs: number; missedUs: number } | undefined {
    let missedUs = atUs;
    for (let message = this.latest[origin]; message !== NONE; message = this.before.at(message)) {
      const publishedUs = this.publishedUs.at(message);
      if (publishedUs >= atUs || this.destinationsOf(message)?.includes(node) === false) continue;
      if (this.hasReceived(node, message)) return { deliveredUs: publishedUs, missedUs };
      missedUs = publishedUs;
    }
    return undefined;
  }

  /** For each subscriber or destination of an origin's messages: its nodes, and how many were due and missed there. */
  countByReceiver(origin: number, messages: readonly number[]): ReceiverCount[] {
    const { subscribers, gateways } = this;
    const byIndex = new Map<number, ReceiverCount>();
    const addDue = (index: number, at: readonly number[], due: number): void => {
      const expected = due + (byIndex.get(index)?.expected ?? 0);
      byIndex.set(index, { at, expected, missed: expected });
    };
    const unaddressed = messages.filter((message) => this.destinationsOf(message) === undefined).length;
    const audience = unaddressed === 0 ? [] : (this.nearby?.subscribersOf[origin] ?? subscribers.keys());
    for (const [index, at] of Map.groupBy(audience, (node) => subscribers[node]))
      if (index !== NOT_A_SUBSCRIBER && index !== subscribers[origin]) addDue(index, at, unaddressed);
    for (const message of messages)
      for (const node of this.destinationsOf(message) ?? [])
        addDue(this.destinationIndex(node), gateways.has(node) ? [...gateways] : [node], 1);
    for (const message of messages)
      for (const index of this.receiversOf(message)) if (byIndex.has(index)) byIndex.get(index)!.missed--;
    return [...byIndex.values()];
  }

  /** The number of subscribers or destinations that a message should reach. */
  expectedOf(message: number): number {
    return this.destinationsOf(message)?.length ?? this.expectedReceivers[this.origin.at(message)];
  }

  /** Per origin, the deliveries that are due after the warm-up, with those of the messages that it dropped. */
  expectedByNode(): number[] {
    const expected = this.droppedAtSource.map((dropped, node) => dropped * this.expectedReceivers[node]);
    for (let message = this.warmupMessages; message < this.origin.length; message++)
      expected[this.origin.at(message)] += this.expectedOf(message);
    return expected;
  }

  /** The number of distinct destinations and, unless every message has destinations, subscribers. */
  countReceivers(): number {
    const lists = new Set(Array.from(this.origin.values(), (_, message) => this.destinationsOf(message)));
    const indices = [...lists].flatMap((to) => to?.map((node) => this.destinationIndex(node)) ?? [...this.subscribers]);
    return subscriberCount(Int32Array.from(indices));
  }

  private splitLatency(message: number, deliveredUs: number): void {
    const publishedUs = this.publishedUs.at(message);
    this.networkLatencyS.push((deliveredUs - publishedUs) / US_PER_S);
    if (this.isHeartbeat.at(message) === 1) return;
    const encodingUs = publishedUs - this.sinceUs.at(message);
    this.encodingLatencyS.push(encodingUs / US_PER_S);
    this.stagesUs.wakeUp += this.wakeUs.at(message);
    this.stagesUs.compute += this.workUs.at(message) - this.wakeUs.at(message);
    this.stagesUs.load += this.loadUs.at(message);
    this.stagesUs.queueing += encodingUs - this.workUs.at(message);
  }

  /** Returns the message index or {@link NONE}. Searches backwards, since it is usually recent. */
  private findMessage(origin: string, timestampMs: number): number {
    const node = this.nodes.get(origin);
    let message = node === undefined ? NONE : this.latest[node];
    while (message !== NONE && this.timestampMs.at(message) !== timestampMs) message = this.before.at(message);
    return message;
  }

  /** Records the delivery; returns whether it is the first to this subscriber. */
  private markReceived(subscriber: number, message: number): boolean {
    this.receivedMessages[subscriber] ??= new IndexSet();
    if (!this.receivedMessages[subscriber].add(message)) return false;
    this.receiptBefore.push(this.latestReceipt.at(message));
    this.latestReceipt.set(message, this.receiptSubscriber.length);
    this.receiptSubscriber.push(subscriber);
    return true;
  }

  /** Records the sample as published; returns whether it already was. */
  private isRepeated(node: number, ordinal: number): boolean {
    this.publishedOrdinals[node] ??= new IndexSet();
    return !this.publishedOrdinals[node].add(ordinal);
  }

  /** Whether a node has published a sample. */
  isPublished(node: number, ordinal: number): boolean {
    return this.publishedOrdinals[node]?.has(ordinal) ?? false;
  }

  noted(node: number, fact: Fact, atUs = 0, amount?: number): void {
    if (this.warmupUs > 0 && eventStartUs(fact, atUs, amount) < this.warmupUs) return;
    this.inference.noted(fact, atUs, amount);
    if (fact === "message-arrived") this.messageDelayS.push(amount!);
    if (fact === "rounded") this.roundingError.push(amount!);
    const isDrop = fact === "overflow" || fact === "replaced" || fact === "erased";
    if (isDrop && !this.gateways.has(node) && this.includes(node)) {
      if (fact === "erased") this.erasedDrops.add(this.droppedBy.length);
      this.droppedAtSource[node]++;
      this.droppedBy.push(node);
      this.droppedUs.push(atUs);
    }
    if (fact === "crowded-out") this.crowdedOutAtSource += amount ?? 0;
    this.counters.set(fact, (this.counters.get(fact) ?? 0) + 1);
  }

  superseded(node: number, ordinal: number): void {
    this.supersededOrdinals[node] ??= new IndexSet();
    this.supersededOrdinals[node].add(ordinal);
  }

  sessionEvent(_node: number, event: SessionEvent, atUs: number): void {
    if (atUs < this.warmupUs) return;
    if (event === "ping") this.pings++;
    if (event === "heartbeat") this.heartbeatSamples++;
  }

  /** The latencies without the heartbeats'. */
  updateLatencyS(): Quantiles | null {
    return computeQuantiles(this.ofUpdates(this.latencyS));
  }

  /** The network's part of the updates' latencies, or of the heartbeats' if no update arrived. */
  updateNetworkLatencyS(): Quantiles | null {
    return computeQuantiles(this.ofUpdates(this.networkLatencyS)) ?? this.networkLatencyS.quantiles();
  }

  /** Of values parallel to `latencyS`, those that belong to updates. */
  ofUpdates(byDelivery: NumberColumn): Float64Array {
    const skipped = this.heartbeatDeliveries.values();
    const kept = new Float64Array(byDelivery.length - skipped.length);
    for (let at = 0, next = 0; at < byDelivery.length; at++) {
      if (next < skipped.length && skipped[next] === at) next++;
      else kept[at - next] = byDelivery.at(at);
    }
    return kept;
  }

  /** The number of subscribers that received a message. */
  receiverCount(message: number): number {
    let count = 0;
    for (let at = this.latestReceipt.at(message); at !== NONE; at = this.receiptBefore.at(at)) count++;
    return count;
  }

  /** The subscribers that received a message, in that order. */
  receiversOf(message: number): number[] {
    const receivers: number[] = [];
    for (let at = this.latestReceipt.at(message); at !== NONE; at = this.receiptBefore.at(at))
      receivers.push(this.receiptSubscriber.at(at));
    return receivers.reverse();
  }

  /** Visits the receipts of a node's messages, the highest timestamp first and including the warm-up. Needs `keepsReceiptTimes`. */
  eachReceipt(
    node: number,
    visit: (subscriber: number, takenUs: number, receivedUs: number, ordinal: number) => void,
  ): void {
    const messages: number[] = [];
    for (let message = this.latest[node]; message !== NONE; message = this.before.at(message)) messages.push(message);
    for (const message of messages.sort((a, b) => this.timestampMs.at(b) - this.timestampMs.at(a))) {
      const ordinal = this.ordinal.at(message);
      const takenUs = this.takenUs.at(message);
      for (let at = this.latestReceipt.at(message); at !== NONE; at = this.receiptBefore.at(at))
        visit(this.receiptSubscriber.at(at), takenUs, this.receiptUs!.at(at), ordinal);
    }
  }

  /** Per node, the messages that were due if none of them arrived; otherwise 0. */
  undeliveredCounts(): number[] {
    return this.droppedAtSource.map((dropped, node) => {
      let count = dropped;
      for (let message = this.latest[node]; message !== NONE; message = this.before.at(message)) {
        if (message < this.warmupMessages) break;
        if (this.latestReceipt.at(message) !== NONE) return 0;
        count++;
      }
      return count;
    });
  }

  /** Counts the whole intervals between consecutive messages of a node; a keep-alive ping ends each. */
  idleIntervals(intervalUs: number): number {
    let count = 0;
    for (let message = this.warmupMessages; message < this.origin.length; message++) {
      const before = this.before.at(message);
      if (before >= this.warmupMessages)
        count += Math.floor((this.publishedUs.at(message) - this.publishedUs.at(before)) / intervalUs);
    }
    return count;
  }

  /** Seconds from publication to the last subscriber reached, over all delivered messages. */
  spreadS(): Quantiles | null {
    // `filter` would collect the values on V8's heap, which is smaller than the machine's memory.
    const reached = new NumberColumn(Math.max(1, this.spreadUs.length));
    for (const us of this.spreadUs.values()) if (us >= 0) reached.push(us / US_PER_S);
    return computeQuantiles(reached.values());
  }
}
