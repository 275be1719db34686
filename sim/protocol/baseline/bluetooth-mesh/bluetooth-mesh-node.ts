/**
 * A Bluetooth mesh node: advertises its readings and, as a relay, forwards messages not in its cache.
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/net.c.
 */

import { MS_PER_S } from "../../../../models/base/units.ts";
import type { Address, Host, PlainData, SampleBlock } from "../../../host.ts";
import { BaseNode } from "../../framework/base-node.ts";
import type { Comparison } from "../../framework/change-comparison.ts";
import { type MessageIdTable, SeenCache } from "../../gossip/seen-cache.ts";
import { MeshReporter, type MeshReporterState, type ReportingPolicy } from "../mesh-reporting.ts";
import type { NumericIds } from "../numeric-ids.ts";
import {
  type AdvertiserSettings,
  AdvertisingBearer,
  BEARER_TIMER,
  type TransmitSettings,
} from "./advertising-bearer.ts";
import { Friend, LowPowerNode, POLL_TIMER, RESPONSE_TIMER } from "./friendship.ts";
import {
  decodePacket,
  decodePoll,
  encodePacket,
  encodeRelayed,
  isOffer,
  isRequest,
  isUpdate,
  type MeshPacket,
} from "./packet.ts";

/** Configuration shared by all nodes. */
export interface BluetoothMeshConfig extends AdvertiserSettings {
  readonly numbers: NumericIds;
  readonly identities: MessageIdTable;
  readonly seenCache: number;
  readonly isRelay: (name: string) => boolean;
  readonly ttl: number;
  readonly transmit: TransmitSettings;
  readonly relayTransmit: TransmitSettings;
  /** Whether all messages are addressed to the gateway, which then relays none. */
  readonly isForGateway: boolean;
  readonly reporting: ReportingPolicy;
  /** Poll interval of Low Power nodes, µs; omitted for no polling. */
  readonly pollUs?: number;
  /** Whether friendships are established by messages, and time out. */
  readonly seeksFriends?: boolean;
}

type State = MeshReporterState & {
  readonly address: number;
  readonly sequence: number;
  readonly seen: readonly string[];
  readonly newest: readonly (readonly [address: number, sequence: number])[];
  readonly bearer: PlainData;
  readonly friend: PlainData;
  readonly lowPower: PlainData;
};

/** The state kept in flash: the node's sequence number and its replay protection list. */
export function persistentState(state: PlainData): PlainData {
  const { address, sequence, lastStampS, newest } = state as State;
  return { address, sequence, lastStampS, newest };
}

export class BluetoothMeshNode extends BaseNode {
  readonly #host: Host;
  readonly #network: BluetoothMeshConfig;
  readonly #address: number;
  readonly #isRelay: boolean;
  readonly #seen: SeenCache;
  /** Replay protection list: highest sequence number per origin. Unbounded here. */
  readonly #replayList: Map<number, number>;
  readonly #reporter: MeshReporter;
  readonly #bearer: AdvertisingBearer;
  readonly #friend: Friend;
  /** Set only on Low Power nodes that poll. */
  readonly #lowPower: LowPowerNode | undefined;
  #sequence: number;

  constructor(host: Host, network: BluetoothMeshConfig, state?: PlainData) {
    super();
    const saved = state as State | undefined;
    this.#host = host;
    this.#network = network;
    this.#address = network.numbers.idFor(host.name, saved?.address);
    this.#isRelay = host.isLeaf !== true && network.isRelay(host.name) && !(host.isGateway && network.isForGateway);
    this.#seen = new SeenCache(network, saved?.seen);
    this.#replayList = new Map(saved?.newest);
    this.#reporter = new MeshReporter(host, network.reporting, saved);
    this.#bearer = new AdvertisingBearer(host, network, saved?.bearer);
    this.#friend = new Friend(host, this.#bearer, saved?.friend, network.seeksFriends ? network.pollUs : undefined);
    if (host.isLeaf === true && network.pollUs !== undefined)
      this.#lowPower = new LowPowerNode(
        host,
        this.#bearer,
        this.#address,
        network.pollUs,
        saved?.lowPower,
        network.seeksFriends,
      );
    this.#sequence = saved?.sequence ?? 0;
  }

  override start(): void {
    this.#reporter.start();
    this.#bearer.start();
    this.#friend.start();
    this.#lowPower?.start();
  }

  override scanSamples(block: SampleBlock, from: number, to: number): number {
    return this.#reporter.scan(block, from, to);
  }

  compare(value: number, label: number): Comparison | undefined {
    return this.#reporter.compare(value, label);
  }

  hasOwnFrameQueued(): boolean {
    return this.#bearer.hasOwnFrame;
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    if (!this.#reporter.isDue(block, index)) return;
    const timeS = this.#reporter.report(block, index, takenAtUs);
    this.#host.published(block.firstOrdinal + index, timeS * MS_PER_S);
    // A sensor on the gateway needs no transmission.
    if (this.#network.isForGateway && this.#host.isGateway) return;
    const { ttl, transmit } = this.#network;
    const reading = { from: this.#address, sequence: this.#sequence++, ttl, timeS };
    const frame = encodePacket({ ...reading, value: block.values[index] });
    this.#seen.add(decodePacket(frame)!.identity);
    if (!this.#bearer.add(frame, transmit, false)) this.#host.note("crowded-out", 1);
    if (!this.#network.isForGateway) this.#friend.enqueue({ ...reading, value: block.values[index] });
  }

  override onFrame(frame: Uint8Array, from: Address): void {
    const poll = decodePoll(frame);
    if (isOffer(frame)) this.#lowPower?.onOffer(from);
    else if (this.#lowPower !== undefined) this.#onFriendResponse(this.#lowPower, frame, from);
    else if (poll !== undefined) this.#friend.onPoll(from, poll);
    else if (isRequest(frame)) this.#friend.onRequest(from);
    else this.#onMessage(frame);
  }

  #onFriendResponse(lowPower: LowPowerNode, frame: Uint8Array, from: Address): void {
    if (!lowPower.expectsResponseFrom(from)) return;
    lowPower.onResponse(!isUpdate(frame));
    if (!isUpdate(frame)) this.#onMessage(frame);
  }

  #onMessage(frame: Uint8Array): void {
    const packet = decodePacket(frame);
    if (packet === undefined) this.#host.note("malformed");
    else if (this.#seen.has(packet.identity)) this.#host.note("duplicate");
    else {
      this.#seen.add(packet.identity);
      this.#deliver(packet);
      if (this.#isRelay) this.#relay(packet);
    }
  }

  override onTimer(timer: number): void {
    if (timer === BEARER_TIMER) {
      const sent = this.#bearer.onTimer();
      if (sent !== undefined) this.#lowPower?.onSent(sent);
    } else if (timer === RESPONSE_TIMER) this.#friend.onTimer();
    else if (timer === POLL_TIMER) this.#lowPower?.onTimer();
    else this.#reporter.onTimer();
  }

  snapshot(): PlainData {
    return {
      address: this.#address,
      sequence: this.#sequence,
      seen: this.#seen.identities,
      newest: [...this.#replayList],
      ...this.#reporter.snapshot(),
      bearer: this.#bearer.snapshot(),
      friend: this.#friend.snapshot(),
      lowPower: this.#lowPower?.snapshot() ?? null,
    } satisfies State;
  }

  /** A message evicted from the cache is relayed again but delivered only once. */
  #deliver(packet: MeshPacket): void {
    const { from, sequence, timeS, value, ttl } = packet;
    if (this.#network.isForGateway && !this.#host.isGateway) return;
    if (from === this.#address || sequence <= (this.#replayList.get(from) ?? -1)) return;
    this.#replayList.set(from, sequence);
    if (!this.#network.isForGateway && ttl > 1) this.#friend.enqueue({ ...packet, ttl: ttl - 1 });
    const origin = this.#network.numbers.nameOf(from);
    if (origin === undefined) this.#host.note("malformed");
    else this.#host.deliver(origin, timeS * MS_PER_S, value, 1 + this.#network.ttl - ttl);
  }

  #relay(packet: MeshPacket): void {
    // Messages with TTL 1 are delivered but not relayed.
    if (packet.ttl < 2) this.#host.note("ttl-expired");
    else if (!this.#bearer.add(encodeRelayed(packet), this.#network.relayTransmit, true))
      this.#host.note("crowded-out");
  }
}
