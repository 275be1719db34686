/** An MQTT 3.1.1 broker with its connections, sessions and retained messages. It does no I/O itself and no authentication. */

import { copyBytes } from "../../../../models/base/byte-tags.ts";
import { xxh3Hex } from "../../../../models/base/hashes.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import type { PlainData } from "../../../host.ts";
import { type Bridge, type BridgeEvent, type BrokerSummary, mergeFilters } from "./bridge.ts";
import { encodeAndCache, PacketDecoder } from "./codec.ts";
import { Outbox, type OutboxLimits } from "./outbox.ts";
import {
  type ConnectPacket,
  type Message,
  type MqttPacket,
  PACKET_LIMIT,
  PROTOCOL_LEVEL,
  type PublishPacket,
  type Qos,
  type SubscribePacket,
  type Subscription,
} from "./packet.ts";
import { hasWildcard, isTopicFilter, SubscriptionSet, topicMatches } from "./topic.ts";
import { WriteBacklog } from "./write-backlog.ts";

// One client's connection to the broker.

interface BrokerConnection {
  readonly decoder: PacketDecoder;
  readonly backlog: WriteBacklog;
  /** `null` until CONNECT was accepted. */
  clientId: string | null;
  lastHeardUs: number;
  /** Idle timeout; `Infinity` for none. */
  timeoutUs: number;
  /** Last will; `null` if there is none or after DISCONNECT. */
  will: Message | null;
}

type ConnectionState = Omit<BrokerConnection, "decoder" | "backlog"> & { pending?: Uint8Array; backlog?: Uint8Array };

function createConnection({ clientId, lastHeardUs, timeoutUs, will, ...saved }: ConnectionState): BrokerConnection {
  const decoder = new PacketDecoder(saved.pending);
  const backlog = new WriteBacklog(saved.backlog);
  return { decoder, backlog, clientId, lastHeardUs, timeoutUs: fromSavedUs(timeoutUs), will };
}

function saveConnection({ decoder, backlog, timeoutUs, ...rest }: BrokerConnection): ConnectionState {
  return { ...rest, timeoutUs: toSavedUs(timeoutUs), pending: decoder.pending, backlog: backlog.bytes };
}

/** When the idle timeout expires. */
const deadlineUs = ({ lastHeardUs, timeoutUs }: BrokerConnection) => lastHeardUs + timeoutUs;

// JSON has no Infinity, so it is stored as −1.
const toSavedUs = (us: number) => (us === Number.POSITIVE_INFINITY ? -1 : us);
const fromSavedUs = (us: number) => (us < 0 ? Number.POSITIVE_INFINITY : us);

/** The broker's I/O interface. */
interface BrokerPort {
  clockUs(): number;
  /** Queues bytes on a stream and returns how many were accepted. */
  write(stream: number, bytes: Uint8Array): number;
  /** Closes a stream; no further events follow for it. */
  close(stream: number): void;
  /** (Re)starts the broker's only timer. */
  startTimer(delayUs: number): void;
  /** Delivers a published message or will to the application. */
  message(topic: string, payload: Uint8Array): void;
  /** Reports invalid bytes or a protocol violation. */
  malformed(): void;
  /** Reports a message dropped from a full queue. */
  overflow(): void;
  /** Reports a message dropped with its session, or a packet with its connection. */
  sessionLost?(): void;
  /** Reports a message that was passed on, but not retained for lack of room. */
  notRetained?(): void;
  /** Reports a message that no client got. Not called if there are other brokers, whose clients may have. */
  unsubscribed?(topic: string): void;
  /** Set if there are other brokers. */
  readonly bridge?: Bridge | undefined;
}

export interface BrokerSettings extends OutboxLimits {
  /** Time allowed from opening a stream to CONNECT. */
  readonly connectTimeoutUs: number;
}

// A client's session, which can outlive its connection.

interface SessionState {
  readonly clientId: string;
  readonly cleanSession: boolean;
  readonly stream: number;
  readonly subscriptions: readonly Subscription[];
  readonly outbox: PlainData;
  readonly received: readonly (readonly [messageId: number, content: string])[];
}

type NewSession = Pick<SessionState, "clientId" | "cleanSession" | "stream"> & Partial<SessionState>;

/** Our choice: bounds the memory that corrupt or forged client IDs can use. */
const SESSIONS_MAX = 65_536;
const NO_STREAM = -1;

class BrokerSession {
  readonly clientId: string;
  readonly outbox: Outbox;
  readonly cleanSession: boolean;
  /** The current connection, or {@link NO_STREAM}. */
  stream: number;
  readonly subscriptions: SubscriptionSet;
  /** The QoS 2 messages awaiting PUBREL: by ID, their {@link contentKey}. */
  readonly received: Map<number, string>;

  constructor({ clientId, cleanSession, stream, ...saved }: NewSession, limits: OutboxLimits) {
    this.clientId = clientId;
    this.cleanSession = cleanSession;
    this.stream = stream;
    this.outbox = new Outbox(limits, saved.outbox);
    this.subscriptions = new SubscriptionSet(saved.subscriptions);
    this.received = new Map(saved.received);
  }

  snapshot(): SessionState {
    const subscriptions = this.subscriptions.snapshot();
    const { clientId, cleanSession, stream } = this;
    return {
      clientId,
      cleanSession,
      stream,
      subscriptions,
      outbox: this.outbox.snapshot(),
      received: [...this.received],
    };
  }
}

/**
 * Tells a copy of a message from another with the same ID, as from a client that has rebooted into its old session (Mosquitto,
 * handle_publish.c: `handle__accepted_publish`).
 */
function contentKey({ topic, payload }: PublishPacket): string {
  return xxh3Hex([payload]) + topic;
}

/** Above the session limit, evicts the oldest disconnected session. */
function evictExcessSession(sessions: Map<string, BrokerSession>): void {
  if (sessions.size <= SESSIONS_MAX) return;
  for (const { clientId, stream } of sessions.values()) {
    if (stream !== NO_STREAM) continue;
    sessions.delete(clientId);
    return;
  }
}

// Retained messages: the last one of each topic (clause 3.3.1.3).

/** Our choice: about 100 bytes for each of half a million topics. */
const RETAINED_BYTES_MAX = 64 * 1024 * 1024;

class RetainedMessages {
  readonly #byTopic = new Map<string, Message>();
  #bytes = 0;
  /** Restored topics that have had no message since. */
  readonly #staleTopics = new Set<string>();

  constructor(state?: PlainData) {
    for (const message of (state as unknown as readonly Message[] | undefined) ?? []) {
      this.store(message);
      this.#staleTopics.add(message.topic);
    }
  }

  isCurrent(topic: string): boolean {
    return this.#byTopic.has(topic) && !this.#staleTopics.has(topic);
  }

  /** Replaces the topic's message; an empty payload deletes it. Returns false if there is no room. */
  store(message: Message): boolean {
    const previous = this.#byTopic.get(message.topic);
    if (previous !== undefined) this.#bytes -= retainedSize(previous);
    this.#byTopic.delete(message.topic);
    this.#staleTopics.delete(message.topic);
    if (message.payload.length === 0) return true;
    if (this.#bytes + retainedSize(message) > RETAINED_BYTES_MAX) return false;
    this.#bytes += retainedSize(message);
    // Copy, since the payload may be a view that keeps a large buffer alive.
    this.#byTopic.set(message.topic, { ...message, payload: copyBytes(message.payload) });
    return true;
  }

  /** Messages matching a well-formed filter, least recently updated first. */
  matching(filter: string): readonly Message[] {
    if (!hasWildcard(filter)) return this.#byTopic.has(filter) ? [this.#byTopic.get(filter)!] : [];
    return [...this.#byTopic.values()].filter(({ topic }) => topicMatches(filter, topic));
  }

  snapshot(): PlainData {
    return [...this.#byTopic.values()] as unknown as PlainData;
  }
}

function retainedSize({ topic, payload }: Message): number {
  return topic.length + payload.length;
}

// CONNACK return codes (clause 3.2.2.3).

const ACCEPTED = 0;
const UNACCEPTABLE_PROTOCOL = 1;
const IDENTIFIER_REJECTED = 2;

function connackReturnCode(packet: ConnectPacket): number {
  if (packet.protocolLevel !== PROTOCOL_LEVEL) return UNACCEPTABLE_PROTOCOL;
  return packet.clientId === "" && !packet.cleanSession ? IDENTIFIER_REJECTED : ACCEPTED;
}

type BrokerState = {
  readonly connections: readonly { readonly stream: number; readonly connection: ConnectionState }[];
  readonly sessions: readonly SessionState[];
  readonly retained: PlainData;
  /** −1: the timer is off. */
  readonly timerAtUs: number;
};

/** Clause 3.1.2.10: a silent client is disconnected after one and a half times its keep-alive. */
const KEEP_ALIVE_GRACE = 1.5;
/** SUBACK's return code for a failure (clause 3.9.3). */
const SUBSCRIPTION_REFUSED = 128;

export class Broker {
  readonly #settings: BrokerSettings;
  readonly #port: BrokerPort;
  readonly #connections = new Map<number, BrokerConnection>();
  readonly #sessions = new Map<string, BrokerSession>();
  /** The sessions with subscriptions, in order, and perhaps some that have ended; `undefined` after a new subscription. */
  #subscribers: readonly BrokerSession[] | undefined;
  /** Cache of {@link mergeFilters}; `undefined` after a new subscription. */
  #filters: SubscriptionSet | undefined;
  readonly #retained: RetainedMessages;
  #timerAtUs = Number.POSITIVE_INFINITY;

  constructor(settings: BrokerSettings, port: BrokerPort, state?: PlainData) {
    this.#settings = settings;
    this.#port = port;
    const saved = state as unknown as BrokerState | undefined;
    this.#retained = new RetainedMessages(saved?.retained);
    if (saved === undefined) return;
    for (const { stream, connection } of saved.connections) this.#connections.set(stream, createConnection(connection));
    for (const session of saved.sessions) this.#sessions.set(session.clientId, new BrokerSession(session, settings));
    this.#timerAtUs = fromSavedUs(saved.timerAtUs);
  }

  /** Number of connected clients. */
  get clientCount(): number {
    return [...this.#connections.values()].filter(({ clientId }) => clientId !== null).length;
  }

  /**
   * At boot, drops old connections but keeps persistent sessions, and publishes the wills that the failure deferred (clause 3.1.2.5). With
   * other brokers it discards them, since their clients may have moved.
   */
  start(): void {
    const wills = this.#port.bridge ? [] : [...this.#connections.values()].flatMap(({ will }) => will ?? []);
    for (const [stream, connection] of [...this.#connections]) {
      connection.will = null;
      this.onClose(stream);
    }
    for (const will of wills) this.#dispatch(will);
    this.#timerAtUs = Number.POSITIVE_INFINITY;
    this.#port.bridge?.send({ kind: "started", gateway: this.#port.bridge.gateway });
  }

  /** Handles an event from another broker. */
  onBridge(event: BridgeEvent): void {
    const { bridge } = this.#port;
    if (event.kind === "published") this.#dispatchBridged(event.message);
    else if (event.kind === "connected") this.#releaseClient(event.clientId);
    else if (event.kind === "started") bridge?.send({ kind: "summary", to: event.gateway, ...this.#summarise() });
    else if (event.to === bridge?.gateway) {
      for (const clientId of event.clientIds) this.#releaseClient(clientId);
      for (const message of event.retained)
        if (!this.#retained.isCurrent(message.topic)) this.#dispatchBridged(message);
    }
  }

  onOpen(stream: number): void {
    const timeoutUs = this.#settings.connectTimeoutUs;
    const connection = createConnection({ clientId: null, lastHeardUs: this.#port.clockUs(), timeoutUs, will: null });
    this.#connections.set(stream, connection);
    this.#armTimer(deadlineUs(connection));
  }

  onData(stream: number, bytes: Uint8Array): void {
    const connection = this.#connections.get(stream);
    if (connection === undefined) return;
    const { packets, failure } = connection.decoder.push(bytes);
    // Clause 3.1.2.10 counts only whole packets: with a corrupt length, a packet may never end.
    if (packets.length > 0) connection.lastHeardUs = this.#port.clockUs();
    for (const packet of packets) {
      if (this.#connections.has(stream) && !this.#handlePacket(stream, connection, packet)) this.#dropMalformed(stream);
    }
    if (failure !== undefined && this.#connections.has(stream)) this.#dropMalformed(stream);
  }

  onWritable(stream: number): void {
    const connection = this.#connections.get(stream);
    if (connection === undefined) return;
    connection.backlog.drain((bytes) => this.#port.write(stream, bytes));
    const session = this.#sessionOf(connection);
    if (session !== undefined) this.#flush(session, connection);
  }

  /** Handles a closed stream; publishes the will unless the client sent DISCONNECT (clause 3.1.2.5). */
  onClose(stream: number): void {
    const connection = this.#connections.get(stream);
    if (connection === undefined) return;
    this.#connections.delete(stream);
    const session = this.#sessionOf(connection);
    if (session?.stream === stream) {
      session.stream = NO_STREAM;
      session.outbox.connectionLost();
      if (session.cleanSession) this.#endSession(session.clientId);
    }
    if (!connection.backlog.isEmpty) this.#port.sessionLost?.();
    if (connection.will !== null) this.#dispatch(connection.will);
  }

  /** Disconnects clients whose idle timeout has expired. */
  onTimer(): void {
    this.#timerAtUs = Number.POSITIVE_INFINITY;
    const nowUs = this.#port.clockUs();
    for (const [stream, connection] of [...this.#connections]) if (deadlineUs(connection) <= nowUs) this.#drop(stream);
    let earliestUs = Number.POSITIVE_INFINITY;
    for (const connection of this.#connections.values()) earliestUs = Math.min(earliestUs, deadlineUs(connection));
    this.#armTimer(earliestUs);
  }

  /** Sends a message to the subscribers of this broker and of all others. */
  publish(message: Message): void {
    this.#port.bridge?.send({ kind: "published", message });
    this.#publishLocally(message);
  }

  /** Sends a message to every subscriber in session order, and retains it if flagged. */
  #publishLocally({ topic, payload, qos, retain }: Message): void {
    if (retain && !this.#retained.store({ topic, payload, qos, retain })) this.#port.notRetained?.();
    this.#subscribers ??= [...this.#sessions.values()].filter(({ subscriptions }) => subscriptions.size > 0);
    let isWanted = this.#port.bridge !== undefined;
    for (const session of this.#subscribers) {
      if (this.#sessions.get(session.clientId) !== session) continue;
      const maxQos = session.subscriptions.qosFor(topic);
      if (maxQos === undefined) continue;
      if (this.#enqueue(session, { topic, payload, qos: Math.min(maxQos, qos) as Qos })) isWanted = true;
    }
    if (!isWanted) this.#port.unsubscribed?.(topic);
  }

  snapshot(): PlainData {
    return {
      connections: Array.from(this.#connections, ([stream, connection]) => ({
        stream,
        connection: saveConnection(connection),
      })),
      sessions: Array.from(this.#sessions.values(), (session) => session.snapshot()),
      retained: this.#retained.snapshot(),
      timerAtUs: toSavedUs(this.#timerAtUs),
    } satisfies BrokerState as unknown as PlainData;
  }

  /** Returns false on a protocol violation. */
  #handlePacket(stream: number, connection: BrokerConnection, packet: MqttPacket): boolean {
    const session = this.#sessionOf(connection);
    if (session === undefined) return packet.cmd === "connect" && this.#connect(stream, connection, packet);
    switch (packet.cmd) {
      case "publish":
        this.#handlePublish(stream, session, packet);
        return true;
      case "pubrel":
        session.received.delete(packet.messageId);
        this.#send(stream, { cmd: "pubcomp", messageId: packet.messageId });
        return true;
      case "pubrec":
        if (!session.outbox.acknowledge(packet)) return false;
        this.#send(stream, { cmd: "pubrel", messageId: packet.messageId });
        return true;
      case "puback":
      case "pubcomp":
        if (!session.outbox.acknowledge(packet)) return false;
        this.#flush(session, connection);
        return true;
      case "subscribe":
        this.#subscribe(stream, session, packet);
        return true;
      case "unsubscribe":
        for (const filter of packet.filters) session.subscriptions.delete(filter);
        this.#send(stream, { cmd: "unsuback", messageId: packet.messageId });
        return true;
      case "pingreq":
        this.#send(stream, { cmd: "pingresp" });
        return true;
      case "disconnect":
        connection.will = null;
        this.#drop(stream);
        return true;
      default:
        return false;
    }
  }

  #connect(stream: number, connection: BrokerConnection, packet: ConnectPacket): boolean {
    const returnCode = connackReturnCode(packet);
    if (returnCode !== ACCEPTED) {
      this.#send(stream, { cmd: "connack", sessionPresent: false, returnCode });
      this.#drop(stream);
      return true;
    }
    // An empty client ID is replaced by a unique one (clause 3.1.3.1).
    const clientId = packet.clientId === "" ? `\0${stream}` : packet.clientId;
    const previous = this.#sessions.get(clientId);
    // Clause 3.1.4: a client's new connection replaces its old one.
    if (previous !== undefined && previous.stream !== NO_STREAM) this.#drop(previous.stream);
    if (packet.cleanSession) this.#endSession(clientId);
    const stored = this.#sessions.get(clientId);
    const session =
      stored ?? new BrokerSession({ clientId, cleanSession: packet.cleanSession, stream }, this.#settings);
    session.stream = stream;
    this.#sessions.set(clientId, session);
    evictExcessSession(this.#sessions);
    if (packet.clientId !== "") this.#port.bridge?.send({ kind: "connected", clientId });
    connection.clientId = clientId;
    connection.will = packet.will ?? null;
    connection.timeoutUs =
      packet.keepAliveS === 0 ? Number.POSITIVE_INFINITY : packet.keepAliveS * US_PER_S * KEEP_ALIVE_GRACE;
    this.#armTimer(deadlineUs(connection));
    this.#send(stream, { cmd: "connack", sessionPresent: stored !== undefined, returnCode });
    this.#flush(session, connection);
    return true;
  }

  #handlePublish(stream: number, session: BrokerSession, packet: PublishPacket): void {
    const { topic, payload, qos, retain, messageId } = packet;
    // Clause 4.3.3: a QoS 2 message is dispatched once.
    const content = qos === 2 ? contentKey(packet) : undefined;
    const isNew = content === undefined || session.received.get(messageId) !== content;
    if (content !== undefined) session.received.set(messageId, content);
    if (qos > 0) this.#send(stream, { cmd: qos === 1 ? "puback" : "pubrec", messageId });
    if (isNew) this.#dispatch({ topic, payload, qos, ...(retain && { retain }) });
  }

  /** Passes a message to the application and the subscribers. */
  #dispatch(message: Message): void {
    this.#port.message(message.topic, message.payload);
    this.publish(message);
  }

  #dispatchBridged(message: Message): void {
    if (this.#port.bridge?.isSubscribed(message.topic)) this.#port.message(message.topic, message.payload);
    this.#filters ??= mergeFilters(this.#sessions.values());
    if (message.retain || this.#filters.qosFor(message.topic) !== undefined) this.#publishLocally(message);
  }

  /** Ends the session of a client that has moved to another broker. Its will would contradict its newer birth message. */
  #releaseClient(clientId: string): void {
    const stream = this.#sessions.get(clientId)?.stream ?? NO_STREAM;
    this.#endSession(clientId);
    if (this.#connections.delete(stream)) this.#port.close(stream);
  }

  /** Deletes a session, and counts the messages that it held. */
  #endSession(clientId: string): void {
    for (let held = this.#sessions.get(clientId)?.outbox.size ?? 0; held > 0; held--) this.#port.sessionLost?.();
    this.#sessions.delete(clientId);
  }

  #summarise(): BrokerSummary {
    const clientIds = [...this.#connections.values()].flatMap(({ clientId }) => clientId ?? []);
    return { clientIds, retained: this.#retained.matching("#") };
  }

  #subscribe(stream: number, session: BrokerSession, { messageId, subscriptions }: SubscribePacket): void {
    const valid = subscriptions.filter(({ filter }) => isTopicFilter(filter));
    for (const { filter, qos } of valid) session.subscriptions.add(filter, qos);
    this.#subscribers = undefined;
    this.#filters = undefined;
    const granted = subscriptions.map((subscription) =>
      isTopicFilter(subscription.filter) ? subscription.qos : SUBSCRIPTION_REFUSED,
    );
    this.#send(stream, { cmd: "suback", messageId, granted });
    for (const { filter, qos } of valid)
      for (const stored of this.#retained.matching(filter))
        this.#enqueue(session, { ...stored, qos: Math.min(qos, stored.qos) as Qos });
  }

  /** Returns false if the client is absent, and nothing is kept for it. */
  #enqueue(session: BrokerSession, message: Message): boolean {
    const connection = this.#connections.get(session.stream);
    // QoS 0 is not queued for disconnected clients (clause 4.3.1: at most once).
    if (connection === undefined && message.qos === 0) return false;
    if (!session.outbox.offer(message)) this.#port.overflow();
    else if (connection !== undefined) this.#flush(session, connection);
    return true;
  }

  #flush(session: BrokerSession, connection: BrokerConnection): void {
    while (connection.backlog.isEmpty && this.#connections.has(session.stream)) {
      const packet = session.outbox.next();
      if (packet === undefined) return;
      this.#send(session.stream, packet);
    }
  }

  #send(stream: number, packet: MqttPacket): void {
    const connection = this.#connections.get(stream);
    if (connection === undefined) return;
    connection.backlog.send(encodeAndCache(packet), (bytes) => this.#port.write(stream, bytes));
    // Drop a client that does not read its responses, to bound memory.
    if (connection.backlog.bytes.length > PACKET_LIMIT) this.#drop(stream);
  }

  #sessionOf(connection: BrokerConnection): BrokerSession | undefined {
    return connection.clientId === null ? undefined : this.#sessions.get(connection.clientId);
  }

  #dropMalformed(stream: number): void {
    this.#port.malformed();
    this.#drop(stream);
  }

  #drop(stream: number): void {
    this.onClose(stream);
    this.#port.close(stream);
  }

  /** One timer serves all connections; it is only ever moved earlier. */
  #armTimer(atUs: number): void {
    if (atUs >= this.#timerAtUs) return;
    this.#timerAtUs = atUs;
    this.#port.startTimer(atUs - this.#port.clockUs());
  }
}
