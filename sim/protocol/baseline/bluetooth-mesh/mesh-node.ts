/**
 * A Bluetooth mesh node: advertises its readings and, as a relay, forwards messages not in its cache.
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/net.c.
 */

import { MS_PER_S } from "../../../base/units.ts";
import type { Address, Host, PlainData, SampleBlock } from "../../../host.ts";
import type { Comparison } from "../../mesh/comparing.ts";
import { FrameNode } from "../../mesh/frame-node.ts";
import type { IdentityNumbers } from "../../mesh/identity-numbers.ts";
import { SeenCache } from "../../mesh/seen-cache.ts";
import { MeshReadings, type ReadingsState } from "../mesh-readings.ts";
import type { NameNumbers } from "../name-numbers.ts";
import type { Reporting } from "../report-settings.ts";
import { type Advertiser, BEARER_TIMER, Bearer, type Transmit } from "./bearer.ts";
import { ANSWER_TIMER, Friend } from "./friend.ts";
import { isUpdate, pollIn } from "./friend-packets.ts";
import { LowPower, POLL_TIMER } from "./low-power.ts";
import { encodePacket, type MeshPacket, packetIn } from "./packet.ts";

/** Configuration shared by all nodes. */
export interface MeshNetwork extends Advertiser {
  readonly numbers: NameNumbers;
  readonly identities: IdentityNumbers;
  readonly seenCache: number;
  readonly isRelay: (name: string) => boolean;
  readonly ttl: number;
  readonly transmit: Transmit;
  readonly relayTransmit: Transmit;
  /** Whether all messages are addressed to the gateway, which then relays none. */
  readonly isForGateway: boolean;
  readonly reporting: Reporting;
  /** Poll interval of Low Power nodes, µs; omitted for no polling. */
  readonly pollUs?: number;
}

type State = ReadingsState & {
  readonly address: number;
  readonly sequence: number;
  readonly seen: readonly string[];
  readonly newest: readonly (readonly [address: number, sequence: number])[];
  readonly bearer: PlainData;
  readonly friend: PlainData;
  readonly lowPower: PlainData;
};

/** The state kept in flash: the node's sequence number and its replay protection list. */
export function storedOf(state: PlainData): PlainData {
  const { address, sequence, lastStampS, newest } = state as State;
  return { address, sequence, lastStampS, newest };
}

export class BluetoothMeshNode extends FrameNode {
  readonly #host: Host;
  readonly #network: MeshNetwork;
  readonly #address: number;
  readonly #isRelay: boolean;
  readonly #seen: SeenCache;
  /** Replay protection list: highest sequence number per origin. Unbounded here. */
  readonly #newest: Map<number, number>;
  readonly #readings: MeshReadings;
  readonly #bearer: Bearer;
  readonly #friend: Friend;
  /** Set only on Low Power nodes that poll. */
  readonly #lowPower: LowPower | undefined;
  #sequence: number;

  constructor(host: Host, network: MeshNetwork, state?: PlainData) {
    super();
    const saved = state as State | undefined;
    this.#host = host;
    this.#network = network;
    this.#address = network.numbers.numberFor(host.name, saved?.address);
    this.#isRelay = host.isLeaf !== true && network.isRelay(host.name) && !(host.isGateway && network.isForGateway);
    this.#seen = new SeenCache(network, saved?.seen);
    this.#newest = new Map(saved?.newest);
    this.#readings = new MeshReadings(host, network.reporting, saved);
    this.#bearer = new Bearer(host, network, saved?.bearer);
    this.#friend = new Friend(host, this.#bearer, saved?.friend);
    if (host.isLeaf === true && network.pollUs !== undefined)
      this.#lowPower = new LowPower(host, this.#bearer, this.#address, network.pollUs, saved?.lowPower ?? undefined);
    this.#sequence = saved?.sequence ?? 0;
  }

  override start(): void {
    this.#readings.start();
    this.#bearer.start();
    this.#friend.start();
    this.#lowPower?.start();
  }

  override scanSamples(block: SampleBlock, from: number, to: number): number {
    return this.#readings.choice.scan(block, from, to);
  }

  compare(value: number, label: number): Comparison | undefined {
    return this.#readings.choice.compare(value, label);
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    if (!this.#readings.choice.isDue(block, index)) return;
    const timeS = this.#readings.report(block, index, takenAtUs);
    this.#host.published(block.firstOrdinal + index, timeS * MS_PER_S);
    // A sensor on the gateway needs no transmission.
    if (this.#network.isForGateway && this.#host.isGateway) return;
    const { ttl, transmit } = this.#network;
    const reading = { from: this.#address, sequence: this.#sequence++, ttl, timeS };
    const frame = encodePacket({ ...reading, value: block.values[index] });
    this.#seen.add(packetIn(frame)!.identity);
    if (!this.#bearer.add(frame, transmit, false)) this.#host.note("crowded-out");
    if (!this.#network.isForGateway) this.#friend.keep({ ...reading, value: block.values[index] });
  }

  override onFrame(frame: Uint8Array, from: Address): void {
    const poll = pollIn(frame);
    if (this.#lowPower !== undefined) this.#onAnswer(this.#lowPower, frame, from);
    else if (poll !== undefined) this.#friend.onPoll(from, poll);
    else this.#onMessage(frame);
  }

  #onAnswer(lowPower: LowPower, frame: Uint8Array, from: Address): void {
    if (!lowPower.awaits(from)) return;
    lowPower.answered(!isUpdate(frame));
    if (!isUpdate(frame)) this.#onMessage(frame);
  }

  #onMessage(frame: Uint8Array): void {
    const packet = packetIn(frame);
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
    } else if (timer === ANSWER_TIMER) this.#friend.onTimer();
    else if (timer === POLL_TIMER) this.#lowPower?.onTimer();
    else this.#readings.onTimer();
  }

  snapshot(): PlainData {
    return {
      address: this.#address,
      sequence: this.#sequence,
      seen: this.#seen.identities,
      newest: [...this.#newest],
      ...this.#readings.snapshot(),
      bearer: this.#bearer.snapshot(),
      friend: this.#friend.snapshot(),
      lowPower: this.#lowPower?.snapshot() ?? null,
    } satisfies State;
  }

  /** A message evicted from the cache is relayed again but delivered only once. */
  #deliver(packet: MeshPacket): void {
    const { from, sequence, timeS, value, ttl } = packet;
    if (this.#network.isForGateway && !this.#host.isGateway) return;
    if (from === this.#address || sequence <= (this.#newest.get(from) ?? -1)) return;
    this.#newest.set(from, sequence);
    if (!this.#network.isForGateway && ttl > 1) this.#friend.keep({ ...packet, ttl: ttl - 1 });
    const origin = this.#network.numbers.nameOf(from);
    if (origin === undefined) this.#host.note("malformed");
    else this.#host.deliver(origin, timeS * MS_PER_S, value, 1 + this.#network.ttl - ttl);
  }

  #relay(packet: MeshPacket): void {
    // Messages with TTL 1 are delivered but not relayed.
    if (packet.ttl < 2) this.#host.note("ttl-expired");
    else if (!this.#bearer.add(encodePacket({ ...packet, ttl: packet.ttl - 1 }), this.#network.relayTransmit, true))
      this.#host.note("crowded-out");
  }
}
