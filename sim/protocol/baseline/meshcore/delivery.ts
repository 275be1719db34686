/**
 * MeshCore end-to-end delivery of readings and direct texts. The first message is flooded, the ACK returns its path, and later messages
 * follow that path. If all nodes subscribe, readings go to a channel instead, without paths or ACKs.
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), src/helpers/BaseChatMesh.cpp and docs/faq.md §5.
 */
import type { Host, PlainData } from "../../../host.ts";
import type { IdentityNumbers } from "../../mesh/identity-numbers.ts";
import { SeenCache } from "../../mesh/seen-cache.ts";
import type { NameNumbers } from "../name-numbers.ts";
import { AwaitedReadings, isLastAttempt, timeoutUs } from "./awaited.ts";
import {
  ackIn,
  ackOf,
  encodeAck,
  encodePathReturn,
  encodeReading,
  hashOf,
  type MeshCoreReading,
  type PathReturn,
  pathReturnIn,
} from "./contents.ts";
import { PRIORITY, type Send } from "./outgoing.ts";
import { type MeshCorePacket, TYPE } from "./packet.ts";

export interface DeliveryNetwork {
  readonly numbers: NameNumbers;
  readonly identities: IdentityNumbers;
  readonly seenCache: number;
  /** Whether readings are for the gateway alone. */
  readonly isDirect: boolean;
}

/** One kind of traffic and its destination. */
export interface Exchange {
  /** The destination's hash, and whether this node is the destination. */
  readonly to: number;
  readonly isReceiver: boolean;
  /** ID of the node timer reserved for this flow. */
  readonly timer: number;
  /** Extracts this flow's message from a packet. */
  contentOf(packet: MeshCorePacket): MeshCoreReading | undefined;
  /** Called at the destination. */
  arrived(reading: MeshCoreReading, hops: number): void;
  /** Called at the sender. */
  repeated(): void;
  acknowledged(reading: MeshCoreReading): void;
}

type DeliveryState = {
  readonly taken: readonly string[];
  readonly awaited: PlainData;
  readonly path: readonly number[] | null;
  readonly paths: readonly (readonly [number, readonly number[]])[];
};

/** `TXT_ACK_DELAY`, and the delay of a reciprocal path return (src/Mesh.cpp). */
const ANSWER_US = 200_000;
const RETURN_US = 500_000;

/** The part of the state kept in flash: the paths. */
export function pathsOf(state: PlainData): PlainData {
  const { path, paths } = state as DeliveryState;
  return { path, paths };
}

export class Delivery {
  readonly #network: DeliveryNetwork;
  readonly #exchange: Exchange;
  readonly #number: number;
  readonly #send: Send;
  readonly #airtimeUs: (bytes: number) => number;
  /** Deduplicates readings, since each attempt is a distinct packet. */
  readonly #taken: SeenCache;
  readonly #awaited: AwaitedReadings;
  /** Repeaters on the path to the destination, once known. */
  #path: readonly number[] | undefined;
  /** At the destination: the return path to each node. */
  readonly #paths: Map<number, readonly number[]>;

  constructor(
    host: Host,
    network: DeliveryNetwork,
    exchange: Exchange,
    node: { readonly number: number; readonly send: Send; airtimeUs(bytes: number): number },
    state?: PlainData,
  ) {
    const saved = state as DeliveryState | undefined;
    this.#network = network;
    this.#exchange = exchange;
    this.#number = node.number;
    this.#send = node.send;
    this.#airtimeUs = node.airtimeUs;
    this.#taken = new SeenCache(network, saved?.taken);
    this.#awaited = new AwaitedReadings(host, exchange.timer, saved?.awaited);
    this.#path = saved?.path ?? undefined;
    this.#paths = new Map(saved?.paths);
  }

  get timer(): number {
    return this.#exchange.timer;
  }

  start(): void {
    this.#awaited.start();
  }

  send(reading: MeshCoreReading): void {
    if (!this.#network.isDirect && reading.text === undefined) {
      const content = { type: TYPE.groupData, payload: encodeReading(reading, undefined) };
      this.#send({ content, priority: PRIORITY.flood });
      return;
    }
    const path = this.#path;
    const content = { type: TYPE.text, payload: encodeReading(reading, this.#exchange.to) };
    const sent = this.#send({ content, path, priority: path === undefined ? PRIORITY.flood : PRIORITY.direct });
    this.#awaited.sent(reading, ackOf(sent.identity), timeoutUs(this.#airtimeUs(sent.bytes), path?.length));
  }

  /** Retransmits overdue messages. */
  onTimer(): void {
    for (const reading of this.#awaited.onTimer()) {
      this.#exchange.repeated();
      if (isLastAttempt(reading)) this.#path = undefined;
      this.send(reading);
    }
  }

  /** Processes a packet; returns whether it was addressed to this node alone. */
  take(packet: MeshCorePacket): boolean {
    const reading = this.#exchange.contentOf(packet);
    if (reading !== undefined) return this.#takeReading(packet, reading);
    if (packet.type === TYPE.ack) return this.overhear(packet);
    const { to, isReceiver } = this.#exchange;
    const isForUs = packet.payload[0] === (isReceiver ? to : hashOf(this.#number));
    const told = isForUs ? pathReturnIn(packet) : undefined;
    return told !== undefined && this.#takePath(packet, told);
  }

  /** Accepts an ACK even if overheard; returns whether it was for this node. */
  overhear(packet: MeshCorePacket): boolean {
    const ack = ackIn(packet);
    return ack !== undefined && this.#isAcknowledged(ack);
  }

  snapshot(): PlainData {
    return {
      taken: this.#taken.identities,
      awaited: this.#awaited.snapshot(),
      path: this.#path ?? null,
      paths: [...this.#paths],
    } satisfies DeliveryState;
  }

  #isAcknowledged(ack: number): boolean {
    const reading = this.#awaited.acknowledged(ack);
    if (reading !== undefined) this.#exchange.acknowledged(reading);
    return reading !== undefined;
  }

  #takeReading(packet: MeshCorePacket, reading: MeshCoreReading): boolean {
    const { from, timeS } = reading;
    const { to, isReceiver } = this.#exchange;
    const isForEveryone = packet.type === TYPE.groupData;
    if (!isForEveryone && !(isReceiver && packet.payload[0] === to)) return false;
    const message = `${from}/${timeS}`;
    if (!this.#taken.has(message)) {
      this.#taken.add(message);
      this.#exchange.arrived(reading, packet.route === "flood" ? packet.path.length + 1 : 0);
    }
    if (!isForEveryone) this.#acknowledge(packet, from);
    return !isForEveryone;
  }

  #acknowledge({ route, path, identity }: MeshCorePacket, from: number): void {
    const ack = ackOf(identity);
    if (route === "flood") {
      const payload = encodePathReturn({ path, extra: { ack } }, hashOf(from));
      this.#send({ content: { type: TYPE.path, payload }, priority: PRIORITY.path, delayUs: ANSWER_US });
      return;
    }
    const back = this.#paths.get(from);
    const priority = back === undefined ? PRIORITY.flood : PRIORITY.direct;
    this.#send({ content: { type: TYPE.ack, payload: encodeAck(ack) }, path: back, priority, delayUs: ANSWER_US });
  }

  #takePath({ route, path: back }: MeshCorePacket, { path, extra }: PathReturn): boolean {
    if ("from" in extra) {
      if (this.#exchange.isReceiver) this.#paths.set(extra.from, path);
      return this.#exchange.isReceiver;
    }
    if (!this.#isAcknowledged(extra.ack)) return false;
    this.#path = path;
    if (route === "flood") {
      const payload = encodePathReturn({ path: back, extra: { from: this.#number } }, this.#exchange.to);
      this.#send({ content: { type: TYPE.path, payload }, path, priority: PRIORITY.flood, delayUs: RETURN_US });
    }
    return true;
  }
}
