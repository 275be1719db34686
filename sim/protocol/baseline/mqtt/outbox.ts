/**
 * Outgoing MQTT messages of a client, or of the broker for one subscriber: a bounded queue plus the unacknowledged QoS 1 and 2 messages
 * (MQTT 3.1.1 clauses 4.3 and 4.4).
 */
import type { PlainData } from "../../../host.ts";
import type { AckPacket, Message, PublishPacket } from "./packet.ts";

const MESSAGE_ID_MAX = 65_535;

type InFlightMessage = {
  readonly message: Message;
  readonly messageId: number;
  /** Sent on the current connection. */
  readonly sentNow: boolean;
  /** QoS 2: PUBREC has arrived, so only PUBREL remains. */
  readonly isReceived?: true;
};

export interface OutboxLimits {
  /** Capacity, including unacknowledged messages. */
  readonly queueMessages: number;
  /** QoS 1 and 2 messages that may be unacknowledged at once. */
  readonly inflightMessages: number;
}

type OutboxState = {
  readonly queue: readonly Message[];
  readonly unacknowledged: readonly InFlightMessage[];
  readonly lastMessageId: number;
  /** For the memory invariant. */
  readonly queueLimits: { readonly queue: number; readonly unacknowledged: number };
};

export class Outbox {
  readonly #limits: OutboxLimits;
  readonly #queue: Message[];
  #unacknowledged: InFlightMessage[];
  #lastMessageId: number;

  constructor(limits: OutboxLimits, state?: PlainData) {
    this.#limits = limits;
    const saved = state as unknown as OutboxState | undefined;
    this.#queue = [...(saved?.queue ?? [])];
    this.#unacknowledged = [...(saved?.unacknowledged ?? [])];
    this.#lastMessageId = saved?.lastMessageId ?? 0;
  }

  get size(): number {
    return this.#queue.length + this.#unacknowledged.length;
  }

  /** Whether an acknowledgement is expected on the current connection. */
  get awaitsAck(): boolean {
    return this.#unacknowledged.some((entry) => entry.sentNow);
  }

  /** Queues a message. Returns false if full: the newest is refused, as in client libraries. */
  offer(message: Message): boolean {
    if (this.size >= this.#limits.queueMessages) return false;
    this.#queue.push(message);
    return true;
  }

  /**
   * Queues a message first, ignoring the limit, unless one on the same topic will be published anyway. One of QoS 2 that is in flight may
   * not be, since the receiver discards its copies.
   */
  offerFirst(message: Message): void {
    const held = [...this.#queue, ...this.#unacknowledged.map((entry) => entry.message).filter(({ qos }) => qos === 1)];
    if (!held.some(({ topic }) => topic === message.topic)) this.#queue.unshift(message);
  }

  /** The next packet to send, or `undefined`. What was sent on an earlier connection goes first, in order, marked DUP. */
  next(): PublishPacket | AckPacket | undefined {
    const resendIndex = this.#unacknowledged.findIndex((entry) => !entry.sentNow);
    if (resendIndex >= 0) {
      const entry = this.#unacknowledged[resendIndex];
      this.#unacknowledged[resendIndex] = { ...entry, sentNow: true };
      if (entry.isReceived) return { cmd: "pubrel", messageId: entry.messageId };
      return toPublishPacket(entry.message, entry.messageId, true);
    }
    const [message] = this.#queue;
    if (message === undefined) return undefined;
    if (message.qos > 0 && this.#unacknowledged.length >= this.#limits.inflightMessages) return undefined;
    this.#queue.shift();
    if (message.qos === 0) return toPublishPacket(message, 0, false);
    const messageId = this.allocateMessageId();
    this.#unacknowledged.push({ message, messageId, sentNow: true });
    return toPublishPacket(message, messageId, false);
  }

  /**
   * Handles PUBACK, PUBREC or PUBCOMP. After PUBREC the message is never resent, even on a new connection. An unknown ID, such as one from
   * an earlier connection, is harmless.
   * @returns false if the message awaits another packet (clauses 4.3.2 and 4.3.3; Mosquitto, database.c: `db__message_delete_outgoing`)
   */
  acknowledge({ cmd, messageId }: AckPacket): boolean {
    const index = this.#unacknowledged.findIndex((entry) => entry.messageId === messageId && entry.sentNow);
    if (index < 0) return true;
    const entry = this.#unacknowledged[index];
    if (cmd === "pubrec" && entry.message.qos === 2) this.#unacknowledged[index] = { ...entry, isReceived: true };
    else if (cmd === "puback" ? entry.message.qos === 1 : entry.isReceived) this.#unacknowledged.splice(index, 1);
    else return false;
    return true;
  }

  /** Marks all unacknowledged messages for resending on the next connection. */
  connectionLost(): void {
    this.#unacknowledged = this.#unacknowledged.map((entry) => ({ ...entry, sentNow: false }));
  }

  /** A packet identifier that is not in use (clause 2.3.1). */
  allocateMessageId(): number {
    do this.#lastMessageId = this.#lastMessageId >= MESSAGE_ID_MAX ? 1 : this.#lastMessageId + 1;
    while (this.#unacknowledged.some((entry) => entry.messageId === this.#lastMessageId));
    return this.#lastMessageId;
  }

  snapshot(): PlainData {
    const queue = [...this.#queue];
    const unacknowledged = [...this.#unacknowledged];
    // A birth message may exceed the capacity: see offerFirst.
    const queueLimits = { queue: this.#limits.queueMessages + 1, unacknowledged: this.#limits.inflightMessages };
    const state: OutboxState = { queue, unacknowledged, queueLimits, lastMessageId: this.#lastMessageId };
    return state as unknown as PlainData;
  }
}

function toPublishPacket({ topic, payload, qos, retain }: Message, messageId: number, dup: boolean): PublishPacket {
  const packet: PublishPacket = { cmd: "publish", topic, payload, qos, dup, messageId };
  return retain ? { ...packet, retain } : packet;
}
