/**
 * MeshCore end-to-end delivery of readings and direct texts. The first message is flooded, the ACK returns its path, and later messages
 * follow that path. If all nodes subscribe, readings go to a channel instead, without paths or ACKs.
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), src/helpers/BaseChatMesh.cpp and docs/faq.md §5.
 */
import type { Host, PlainData } from "../../../host.ts";
import type { MessageIdTable } from "../../mesh/identity-numbers.ts";
import { SeenCache } from "../../mesh/seen-cache.ts";
import type { NumericIds } from "../name-numbers.ts";
import { PendingAcks, isLastAttempt, ackTimeoutUs } from "./awaited.ts";
import {
  decodeAck,
  ackCode,
  encodeAck,
  encodePathReturn,
  encodeReading,
  nodeHash,
  type MeshCoreReading,
  type PathReturn,
  decodePathReturn,
} from "./contents.ts";
import { PRIORITY, type SendPacket } from "./outgoing.ts";
import { type MeshCorePacket, TYPE } from "./packet.ts";

export interface DeliveryNetwork {
  readonly numbers: NumericIds;
  readonly identities: MessageIdTable;
  readonly seenCache: number;
  /** Whether readings are for the gateway alone. */
  readonly isDirect: boolean;
}

/** One kind of traffic and its destination. */
export interface Flow {
  /** The destination's hash, and whether this node is the destination. */
  readonly to: number;
  readonly isReceiver: boolean;
  /** ID of the node timer reserved for this flow. */
  readonly timer: number;
  /** Extracts this flow's message from a packet. */
  decode(packet: MeshCorePacket): MeshCoreReading | undefined;
  /** Called at the destination. */
  onArrival(reading: MeshCoreReading, hops: number): void;
  /** Called at the sender. */
  onRetransmit(): void;
  onAcknowledged(reading: MeshCoreReading): void;
}

type DeliveryState = {
  readonly taken: readonly string[];
  readonly awaited: PlainData;
  readonly path: readonly number[] | null;
  readonly paths: readonly (readonly [number, readonly number[]])[];
};

/** `TXT_ACK_DELAY`, and the delay of a reciprocal path return (src/Mesh.cpp). */
const ACK_DELAY_US = 200_000;
const PATH_RETURN_DELAY_US = 500_000;

/** The part of the state kept in flash: the paths. */
export function persistentPaths(state: PlainData): PlainData {
  const { path, paths } = state as DeliveryState;
  return { path, paths };
}

export class Delivery {
  readonly #network: DeliveryNetwork;
  readonly #flow: Flow;
  readonly #number: number;
  readonly #send: SendPacket;
  readonly #airtimeUs: (bytes: number) => number;
  /** Deduplicates readings, since each attempt is a distinct packet. */
  readonly #delivered: SeenCache;
  readonly #awaited: PendingAcks;
  /** Repeaters on the path to the destination, once known. */
  #path: readonly number[] | undefined;
  /** At the destination: the return path to each node. */
  readonly #paths: Map<number, readonly number[]>;

  constructor(
    host: Host,
    network: DeliveryNetwork,
    flow: Flow,
    node: { readonly number: number; readonly send: SendPacket; airtimeUs(bytes: number): number },
    state?: PlainData,
  ) {
    const saved = state as DeliveryState | undefined;
    this.#network = network;
    this.#flow = flow;
    this.#number = node.number;
    this.#send = node.send;
    this.#airtimeUs = node.airtimeUs;
    this.#delivered = new SeenCache(network, saved?.taken);
    this.#awaited = new PendingAcks(host, flow.timer, saved?.awaited);
    this.#path = saved?.path ?? undefined;
    this.#paths = new Map(saved?.paths);
  }

  get timer(): number {
    return this.#flow.timer;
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
    const content = { type: TYPE.text, payload: encodeReading(reading, this.#flow.to) };
    const sent = this.#send({ content, path, priority: path === undefined ? PRIORITY.flood : PRIORITY.direct });
    this.#awaited.onSent(reading, ackCode(sent.identity), ackTimeoutUs(this.#airtimeUs(sent.bytes), path?.length));
  }

  /** Retransmits overdue messages. */
  onTimer(): void {
    for (const reading of this.#awaited.onTimer()) {
      this.#flow.onRetransmit();
      if (isLastAttempt(reading)) this.#path = undefined;
      this.send(reading);
    }
  }

  /** Processes a packet; returns whether it was addressed to this node alone. */
  receive(packet: MeshCorePacket): boolean {
    const reading = this.#flow.decode(packet);
    if (reading !== undefined) return this.#receiveReading(packet, reading);
    if (packet.type === TYPE.ack) return this.overhear(packet);
    const { to, isReceiver } = this.#flow;
    const isForUs = packet.payload[0] === (isReceiver ? to : nodeHash(this.#number));
    const returned = isForUs ? decodePathReturn(packet) : undefined;
    return returned !== undefined && this.#receivePath(packet, returned);
  }

  /** Accepts an ACK even if overheard; returns whether it was for this node. */
  overhear(packet: MeshCorePacket): boolean {
    const ack = decodeAck(packet);
    return ack !== undefined && this.#processAck(ack);
  }

  snapshot(): PlainData {
    return {
      taken: this.#delivered.identities,
      awaited: this.#awaited.snapshot(),
      path: this.#path ?? null,
      paths: [...this.#paths],
    } satisfies DeliveryState;
  }

  #processAck(ack: number): boolean {
    const reading = this.#awaited.onAck(ack);
    if (reading !== undefined) this.#flow.onAcknowledged(reading);
    return reading !== undefined;
  }

  #receiveReading(packet: MeshCorePacket, reading: MeshCoreReading): boolean {
    const { from, timeS } = reading;
    const { to, isReceiver } = this.#flow;
    const isForEveryone = packet.type === TYPE.groupData;
    if (!isForEveryone && !(isReceiver && packet.payload[0] === to)) return false;
    const message = `${from}/${timeS}`;
    if (!this.#delivered.has(message)) {
      this.#delivered.add(message);
      this.#flow.onArrival(reading, packet.route === "flood" ? packet.path.length + 1 : 0);
    }
    if (!isForEveryone) this.#acknowledge(packet, from);
    return !isForEveryone;
  }

  #acknowledge({ route, path, identity }: MeshCorePacket, from: number): void {
    const ack = ackCode(identity);
    if (route === "flood") {
      const payload = encodePathReturn({ path, extra: { ack } }, nodeHash(from));
      this.#send({ content: { type: TYPE.path, payload }, priority: PRIORITY.path, delayUs: ACK_DELAY_US });
      return;
    }
    const back = this.#paths.get(from);
    const priority = back === undefined ? PRIORITY.flood : PRIORITY.direct;
    this.#send({ content: { type: TYPE.ack, payload: encodeAck(ack) }, path: back, priority, delayUs: ACK_DELAY_US });
  }

  #receivePath({ route, path: back }: MeshCorePacket, { path, extra }: PathReturn): boolean {
    if ("from" in extra) {
      if (this.#flow.isReceiver) this.#paths.set(extra.from, path);
      return this.#flow.isReceiver;
    }
    if (!this.#processAck(extra.ack)) return false;
    this.#path = path;
    if (route === "flood") {
      const payload = encodePathReturn({ path: back, extra: { from: this.#number } }, this.#flow.to);
      this.#send({ content: { type: TYPE.path, payload }, path, priority: PRIORITY.flood, delayUs: PATH_RETURN_DELAY_US });
    }
    return true;
  }
}
