/**
 * MeshCore end-to-end delivery of readings and direct texts. The first message is flooded, the ACK returns its path, and later messages
 * follow that path. If all nodes subscribe, readings go to a channel instead, without paths or ACKs.
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), src/helpers/BaseChatMesh.cpp and docs/faq.md §5.
 */

import { MS_PER_S } from "../../../../../models/base/units.ts";
import type { Host, PlainData } from "../../../../../sim/host.ts";
import type { NumericIds } from "../../../../../sim/protocol/baseline/numeric-ids.ts";
import { armForEarliest } from "../../../../../sim/protocol/framework/timers.ts";
import { type MessageIdTable, SeenCache } from "../../../../../sim/protocol/gossip/seen-cache.ts";
import { countDirectMessageArrival, type DirectMessageSource } from "../direct-messages.ts";
import {
  ackCode,
  decodeAck,
  decodeDirectText,
  decodePathReturn,
  decodeReading,
  encodeAck,
  encodePathReturn,
  encodeReading,
  GATEWAY_HASH,
  type MeshCorePacket,
  type MeshCoreReading,
  nodeHash,
  type PathReturn,
  TYPE,
} from "./packet.ts";
import { PRIORITY, type SendPacket } from "./send-queue.ts";

// Retransmission: a reading is resent until acknowledged, the last time as a flood.
// Source: examples/companion_radio/MyMesh.cpp and docs/faq.md §5.3.

const ATTEMPTS_MAX = 4;
/** `EXPECTED_ACK_TABLE_SIZE`; ACKs for older readings are not recognised. */
const PENDING_ACKS_MAX = 8;
/** `SEND_TIMEOUT_BASE_MILLIS`, `FLOOD_SEND_TIMEOUT_FACTOR`, `DIRECT_SEND_PERHOP_FACTOR`, `DIRECT_SEND_PERHOP_EXTRA_MILLIS` */
const TIMEOUT_BASE_US = 500_000;
const FLOOD_AIRTIMES = 16;
const HOP_AIRTIMES = 6;
const HOP_US = 250_000;

type PendingAck = {
  readonly reading: MeshCoreReading;
  /** ACK codes of all attempts: the first may be answered after the second was sent. */
  readonly acks: readonly number[];
  readonly dueUs: number;
};

/**
 * ACK timeout.
 * @param hops path length of a direct packet; `undefined` for a flood
 */
function ackTimeoutUs(airtimeUs: number, hops: number | undefined): number {
  if (hops === undefined) return TIMEOUT_BASE_US + FLOOD_AIRTIMES * airtimeUs;
  return TIMEOUT_BASE_US + (HOP_AIRTIMES * airtimeUs + HOP_US) * (hops + 1);
}

export interface DeliveryNetwork {
  readonly numbers: NumericIds;
  readonly identities: MessageIdTable;
  readonly seenCache: number;
  /** Whether readings are for the gateway alone. */
  readonly isDirect: boolean;
}

/** One kind of traffic and its destination. */
interface Flow {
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
  readonly awaited: readonly PendingAck[];
  readonly path: readonly number[] | null;
  readonly paths: readonly (readonly [number, readonly number[]])[];
};

/** `TXT_ACK_DELAY`, and the delay of a reciprocal path return (src/Mesh.cpp). */
const ACK_DELAY_US = 200_000;
const PATH_RETURN_DELAY_US = 500_000;

/** The part of the state kept in flash: the paths. */
export function persistentPaths(state: PlainData): PlainData {
  const { path, paths } = state as unknown as DeliveryState;
  return { path, paths };
}

/** What a delivery needs of its node. */
type SendingNode = { readonly number: number; readonly send: SendPacket; airtimeUs(bytes: number): number };

export class Delivery {
  readonly #host: Host;
  readonly #network: DeliveryNetwork;
  readonly #flow: Flow;
  readonly #node: SendingNode;
  /** Deduplicates readings, since each attempt is a distinct packet. */
  readonly #delivered: SeenCache;
  #pending: readonly PendingAck[];
  /** Repeaters on the path to the destination, once known. */
  #path: readonly number[] | undefined;
  /** At the destination: the return path to each node. */
  readonly #paths: Map<number, readonly number[]>;

  constructor(host: Host, network: DeliveryNetwork, flow: Flow, node: SendingNode, state?: PlainData) {
    const saved = state as unknown as DeliveryState | undefined;
    this.#host = host;
    this.#network = network;
    this.#flow = flow;
    this.#node = node;
    this.#delivered = new SeenCache(network, saved?.taken);
    this.#pending = saved?.awaited ?? [];
    this.#path = saved?.path ?? undefined;
    this.#paths = new Map(saved?.paths);
  }

  get timer(): number {
    return this.#flow.timer;
  }

  get awaitsAck(): boolean {
    return this.#pending.length > 0;
  }

  /** Arms the timer for the earliest ACK timeout. */
  start(): void {
    armForEarliest(this.#host, this.timer, this.#pending, "MeshCore ACK timeout");
  }

  send(reading: MeshCoreReading): void {
    if (!this.#network.isDirect && reading.text === undefined) {
      const content = { type: TYPE.groupData, payload: encodeReading(reading, undefined) };
      this.#node.send({ content, priority: PRIORITY.flood });
      return;
    }
    const path = this.#path;
    const content = { type: TYPE.text, payload: encodeReading(reading, this.#flow.to) };
    const sent = this.#node.send({ content, path, priority: path === undefined ? PRIORITY.flood : PRIORITY.direct });
    const isSame = (ack: PendingAck) => ack.reading.timeS === reading.timeS;
    const acks = [...(this.#pending.find(isSame)?.acks ?? []), ackCode(sent.identity)];
    const dueUs = this.#host.clockUs() + ackTimeoutUs(this.#node.airtimeUs(sent.bytes), path?.length);
    this.#pending = [...this.#pending.filter((ack) => !isSame(ack)), { reading, acks, dueUs }].slice(-PENDING_ACKS_MAX);
    this.start();
  }

  /** Retransmits overdue messages. Those out of attempts are dropped and counted. */
  onTimer(): void {
    const nowUs = this.#host.clockUs();
    const overdue = this.#pending.filter(({ dueUs }) => dueUs <= nowUs);
    const retries = overdue.filter(({ reading }) => reading.attempt + 1 < ATTEMPTS_MAX);
    this.#pending = this.#pending.filter((ack) => !overdue.includes(ack) || retries.includes(ack));
    for (let i = retries.length; i < overdue.length; i++) this.#host.note("given-up");
    if (retries.length === 0) this.start();
    for (const { reading } of retries) {
      const attempt = reading.attempt + 1;
      this.#flow.onRetransmit();
      // The last attempt drops the known path and floods.
      if (attempt === ATTEMPTS_MAX - 1) this.#path = undefined;
      this.send({ ...reading, attempt });
    }
  }

  /** Processes a packet; returns whether it was addressed to this node alone. */
  receive(packet: MeshCorePacket): boolean {
    const reading = this.#flow.decode(packet);
    if (reading !== undefined) return this.#receiveReading(packet, reading);
    if (packet.type === TYPE.ack) return this.overhear(packet);
    const { to, isReceiver } = this.#flow;
    const isForUs = packet.payload[0] === (isReceiver ? to : nodeHash(this.#node.number));
    const pathReturn = isForUs ? decodePathReturn(packet) : undefined;
    return pathReturn !== undefined && this.#receivePath(packet, pathReturn);
  }

  /** Accepts an ACK even if overheard; returns whether it was for this node. */
  overhear(packet: MeshCorePacket): boolean {
    const ack = decodeAck(packet);
    return ack !== undefined && this.#processAck(ack);
  }

  snapshot(): PlainData {
    return {
      taken: this.#delivered.identities,
      awaited: this.#pending,
      path: this.#path ?? null,
      paths: [...this.#paths],
    } satisfies DeliveryState as unknown as PlainData;
  }

  #processAck(ack: number): boolean {
    const match = this.#pending.find((pending) => pending.acks.includes(ack));
    this.#pending = this.#pending.filter((ack) => ack !== match);
    if (match !== undefined) this.#flow.onAcknowledged(match.reading);
    return match !== undefined;
  }

  #receiveReading(packet: MeshCorePacket, reading: MeshCoreReading): boolean {
    const { from, timeS } = reading;
    const { to, isReceiver } = this.#flow;
    const isGroup = packet.type === TYPE.groupData;
    if (!isGroup && !(isReceiver && packet.payload[0] === to)) return false;
    const message = `${from}/${timeS}`;
    if (!this.#delivered.has(message)) {
      this.#delivered.add(message);
      this.#flow.onArrival(reading, packet.route === "flood" ? packet.path.length + 1 : 0);
    }
    if (!isGroup) this.#acknowledge(packet, from);
    return !isGroup;
  }

  #acknowledge({ route, path, identity }: MeshCorePacket, from: number): void {
    const ack = ackCode(identity);
    if (route === "flood") {
      const payload = encodePathReturn({ path, extra: { ack } }, nodeHash(from));
      this.#node.send({ content: { type: TYPE.path, payload }, priority: PRIORITY.path, delayUs: ACK_DELAY_US });
      return;
    }
    const returnPath = this.#paths.get(from);
    const priority = returnPath === undefined ? PRIORITY.flood : PRIORITY.direct;
    const content = { type: TYPE.ack, payload: encodeAck(ack) };
    this.#node.send({ content, path: returnPath, priority, delayUs: ACK_DELAY_US });
  }

  #receivePath({ route, path: returnPath }: MeshCorePacket, { path, extra }: PathReturn): boolean {
    if ("from" in extra) {
      if (this.#flow.isReceiver) this.#paths.set(extra.from, path);
      return this.#flow.isReceiver;
    }
    if (!this.#processAck(extra.ack)) return false;
    this.#path = path;
    if (route === "flood") {
      const payload = encodePathReturn({ path: returnPath, extra: { from: this.#node.number } }, this.#flow.to);
      const content = { type: TYPE.path, payload };
      this.#node.send({ content, path, priority: PRIORITY.flood, delayUs: PATH_RETURN_DELAY_US });
    }
    return true;
  }
}

const FLOW_TIMERS = { readings: 3, texts: 8 } as const;

export function createReadingFlow(host: Host, nodeIds: NumericIds, isTraffic = false): Flow {
  return {
    to: GATEWAY_HASH,
    isReceiver: host.isGateway,
    timer: FLOW_TIMERS.readings,
    decode: decodeReading,
    onArrival: ({ from, timeS, value }, hops) =>
      host.deliver(nodeIds.nameOf(from) ?? `node ${from}`, timeS * MS_PER_S, value, hops),
    onRetransmit: () => host.note("repeated"),
    // A saturated source waits for this.
    onAcknowledged: () => isTraffic && host.rescanSamples(),
  };
}

/**
 * The flow of direct texts to one node.
 * @param messages this node's text source, if any
 */
export function createTextFlow(
  to: string,
  host: Host,
  nodeIds: NumericIds,
  messages: DirectMessageSource | undefined,
): Flow {
  return {
    to: nodeHash(nodeIds.idFor(to)),
    isReceiver: host.name === to,
    timer: FLOW_TIMERS.texts,
    decode: decodeDirectText,
    onArrival: ({ text }) => countDirectMessageArrival(host, text!),
    onRetransmit: () => host.note("message-repeated"),
    onAcknowledged: ({ timeS }) => messages?.onAck(timeS),
  };
}
