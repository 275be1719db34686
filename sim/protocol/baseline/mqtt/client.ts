/**
 * An MQTT 3.1.1 client state machine, driven by stream and timer events; all I/O goes through a {@link ClientPort}.
 * After a lost connection it reconnects with randomised exponential back-off and resends unacknowledged messages with DUP. Clause 4.4
 * requires that for persistent sessions; MQTT.js, Eclipse Paho and libmosquitto do it for clean ones too.
 * If nothing is queued it republishes its state, as ESPHome does (mqtt_client.cpp, `check_connected`): the last QoS 0 message may be lost,
 * or the broker may have restarted.
 */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { Host, PlainData } from "../../../host.ts";
import { heartbeatDelayUs } from "../../semantic-filter/report-rate-limit.ts";
import { backoffUs } from "../reconnect-backoff.ts";
import { encodeAndCache, PacketDecoder } from "./codec.ts";
import { Outbox, type OutboxLimits } from "./outbox.ts";
import {
  type ConnackPacket,
  type Login,
  type Message,
  type MqttPacket,
  PROTOCOL_LEVEL,
  type PublishPacket,
  type Subscription,
} from "./packet.ts";
import type { StatusMessages } from "./status-messages.ts";
import { WriteBacklog } from "./write-backlog.ts";

/** The client's timer IDs. */
export const CLIENT_TIMERS = { keepAlive: 0, response: 1, reconnect: 2 } as const;
export const TIMER_NAMES = ["MQTT keep-alive", "MQTT response timeout", "MQTT reconnect back-off"] as const;
export type ClientTimer = (typeof CLIENT_TIMERS)[keyof typeof CLIENT_TIMERS];

/** The session's I/O interface. */
export interface ClientPort extends Pick<Host, "heartbeatDelayUs"> {
  readonly clientId: string;
  readonly login?: Login | undefined;
  clockUs(): number;
  /** A draw in [0, 1). */
  random(): number;
  /** Opens a stream to the broker; the session's `onOpen` or `onClose` follows. */
  open(): void;
  /** Queues bytes and returns how many were accepted. */
  write(bytes: Uint8Array): number;
  /** Closes the stream; no further events follow for it. */
  close(): void;
  startTimer(timer: ClientTimer, delayUs: number): void;
  stopTimer(timer: ClientTimer): void;
  /** Delivers a message from the broker. */
  message(topic: string, payload: Uint8Array): void;
  /** Called after reconnecting with an empty queue, so that the node can republish its state. */
  onReconnected(): void;
  /** Reports invalid bytes or a protocol violation. */
  malformed(): void;
  /** Reports a packet that a full socket had not taken when its connection ended. */
  sessionLost?(): void;
  /** Reports the return code of each CONNACK. */
  onConnack?(returnCode: number): void;
  /** Reports each PINGREQ. */
  onPing?(): void;
}

export interface ClientSettings extends OutboxLimits {
  /** 0 switches the keep-alive off. */
  readonly keepAliveUs: number;
  readonly cleanSession: boolean;
  /** Brief mode: connect for each message and then disconnect, instead of staying connected. */
  readonly isBrief?: true | undefined;
  /** CONNACK timeout. PINGRESP may take until the next keep-alive, if that is later. */
  readonly responseTimeoutUs: number;
  readonly reconnectMinUs: number;
  readonly reconnectMaxUs: number;
  /** Subscribed after every CONNACK. */
  readonly subscriptions: readonly Subscription[];
  /** Birth and last-will messages, if any. */
  readonly status?: StatusMessages;
}

type Phase = "off" | "opening" | "connecting" | "connected" | "waiting";

type ClientState = {
  readonly phase: Phase;
  readonly attempts: number;
  readonly lastSentUs: number;
  readonly lastHeardUs: number;
  readonly pingedUs: number | null;
  readonly pending: Uint8Array;
  readonly backlog: Uint8Array;
  readonly outbox: PlainData;
  readonly received: readonly number[];
};

/**
 * With unacknowledged messages and nothing received for this many keep-alives, the connection is dead. Matches Eclipse Paho, which pings
 * after one and gives up after another.
 */
const DEAD_AFTER_KEEP_ALIVES = 2;

/** Our choice: keeps a SUBSCRIBE within `PACKET_LIMIT` for topics of up to 2,000 bytes, at 4 more bytes per packet. */
const FILTERS_PER_SUBSCRIBE = 32;

export class ClientSession {
  readonly #settings: ClientSettings;
  readonly #port: ClientPort;
  readonly #outbox: Outbox;
  #decoder = new PacketDecoder();
  #backlog = new WriteBacklog();
  #phase: Phase = "off";
  /** Connection attempts since the last loss. */
  #attempts = 0;
  #lastSentUs = 0;
  #lastHeardUs = 0;
  /** When the oldest unanswered PINGREQ was sent. */
  #pingedUs: number | null = null;
  /** IDs of incoming QoS 2 messages awaiting PUBREL. Created on demand, since most clients only publish. */
  #received: Set<number> | undefined;

  constructor(settings: ClientSettings, port: ClientPort, state?: PlainData) {
    this.#settings = settings;
    this.#port = port;
    const saved = state as ClientState | undefined;
    this.#outbox = new Outbox(settings, saved?.outbox);
    if (saved === undefined) return;
    this.#phase = saved.phase;
    this.#attempts = saved.attempts;
    this.#lastSentUs = saved.lastSentUs;
    this.#lastHeardUs = saved.lastHeardUs;
    this.#pingedUs = saved.pingedUs;
    if (saved.received.length > 0) this.#received = new Set(saved.received);
    this.#decoder = new PacketDecoder(saved.pending);
    this.#backlog = new WriteBacklog(saved.backlog);
  }

  get isConnected(): boolean {
    return this.#phase === "connected";
  }

  get hasRoom(): boolean {
    return this.#outbox.size < this.#settings.queueMessages;
  }

  /** Messages that are waiting or not yet acknowledged. */
  get outstanding(): number {
    return this.#outbox.size;
  }

  /** Connects at boot, discarding any earlier connection. */
  start(): void {
    const wasConnected = this.#phase !== "off";
    this.#resetConnection();
    this.#attempts = wasConnected ? 1 : 0;
    if (this.#settings.isBrief !== true || this.#outbox.size > 0) this.#open();
  }

  /** Queues a message and sends it if connected. Returns false if the queue is full. */
  publish(message: Message): boolean {
    if (!this.#outbox.offer(message)) return false;
    if (this.#settings.isBrief === true) this.retry();
    this.#flush();
    return true;
  }

  /** Reconnects a brief client with queued messages; such clients never retry by themselves. */
  retry(): void {
    if (this.#settings.isBrief === true && this.#phase === "off" && this.#outbox.size > 0) this.#open();
  }

  /** Sends DISCONNECT and stays offline. */
  disconnect(): void {
    if (this.#phase === "connected") this.#send({ cmd: "disconnect" });
    if (this.#phase === "connected" || this.#phase === "connecting") this.#port.close();
    this.#resetConnection();
  }

  onOpen(): void {
    if (this.#phase !== "opening") return;
    this.#phase = "connecting";
    const { clientId, login } = this.#port;
    const { cleanSession, keepAliveUs, responseTimeoutUs, status } = this.#settings;
    const keepAliveS = Math.ceil(keepAliveUs / US_PER_S);
    const optional = { ...(status && { will: status.willMessage(clientId) }), ...(login && { login }) };
    this.#send({ cmd: "connect", clientId, cleanSession, keepAliveS, protocolLevel: PROTOCOL_LEVEL, ...optional });
    this.#port.startTimer(CLIENT_TIMERS.response, responseTimeoutUs);
  }

  onData(bytes: Uint8Array): void {
    const { packets, failure } = this.#decoder.push(bytes);
    if (packets.length > 0) this.#lastHeardUs = this.#port.clockUs();
    for (const packet of packets) {
      if (this.#phase !== "connecting" && this.#phase !== "connected") return;
      if (!this.#handlePacket(packet)) {
        this.#port.malformed();
        this.#abortConnection();
        return;
      }
    }
    if (failure === undefined || this.#phase === "off" || this.#phase === "waiting") return;
    this.#port.malformed();
    this.#abortConnection();
  }

  onWritable(): void {
    this.#backlog.drain((bytes) => this.#port.write(bytes));
    this.#flush();
  }

  /** The stream closed, or could not be opened. */
  onClose(): void {
    if (this.#phase === "off" || this.#phase === "waiting") return;
    this.#resetConnection();
    // A brief client tries again with its next message.
    if (this.#settings.isBrief === true) return;
    const { reconnectMinUs, reconnectMaxUs } = this.#settings;
    const delayUs = backoffUs(this.#attempts++, reconnectMinUs, reconnectMaxUs, this.#port.random());
    this.#phase = "waiting";
    this.#port.startTimer(CLIENT_TIMERS.reconnect, delayUs);
  }

  onTimer(timer: ClientTimer): void {
    if (timer === CLIENT_TIMERS.keepAlive) this.#keepAlive();
    else if (timer === CLIENT_TIMERS.response) this.#abortConnection();
    else if (this.#phase === "waiting") this.#open();
  }

  snapshot(): PlainData {
    return {
      phase: this.#phase,
      attempts: this.#attempts,
      lastSentUs: this.#lastSentUs,
      lastHeardUs: this.#lastHeardUs,
      pingedUs: this.#pingedUs,
      pending: this.#decoder.pending,
      backlog: this.#backlog.bytes,
      outbox: this.#outbox.snapshot(),
      received: [...(this.#received ?? [])],
    } satisfies ClientState;
  }

  /** Returns false on a protocol violation. */
  #handlePacket(packet: MqttPacket): boolean {
    if (this.#phase === "connecting") return packet.cmd === "connack" && this.#connack(packet);
    switch (packet.cmd) {
      case "publish":
        this.#handlePublish(packet);
        return true;
      case "pubrel":
        this.#received?.delete(packet.messageId);
        this.#send({ cmd: "pubcomp", messageId: packet.messageId });
        return true;
      case "pubrec":
        if (!this.#outbox.acknowledge(packet)) return false;
        this.#send({ cmd: "pubrel", messageId: packet.messageId });
        return true;
      case "puback":
      case "pubcomp":
        if (!this.#outbox.acknowledge(packet)) return false;
        this.#flush();
        return true;
      case "pingresp":
        this.#pingedUs = null;
        return true;
      case "suback":
        return true;
      default:
        return false;
    }
  }

  /** Clause 4.3.3: a QoS 2 message is delivered once, however often it arrives before its PUBREL. */
  #handlePublish({ topic, payload, qos, messageId }: PublishPacket): void {
    if (qos > 0) this.#send({ cmd: qos === 1 ? "puback" : "pubrec", messageId });
    if (qos === 2) {
      this.#received ??= new Set();
      if (this.#received.has(messageId)) return;
      this.#received.add(messageId);
    }
    this.#port.message(topic, payload);
  }

  #connack({ returnCode, sessionPresent }: ConnackPacket): boolean {
    this.#port.stopTimer(CLIENT_TIMERS.response);
    this.#port.onConnack?.(returnCode);
    if (returnCode !== 0) {
      this.#abortConnection();
      return true;
    }
    this.#phase = "connected";
    // A new session reuses packet identifiers.
    if (!sessionPresent) this.#received = undefined;
    const shouldRepublish = this.#attempts > 0 && this.#outbox.size === 0;
    this.#attempts = 0;
    const { subscriptions, keepAliveUs, status } = this.#settings;
    if (status !== undefined) this.#outbox.offerFirst(status.birthMessage(this.#port.clientId));
    for (let first = 0; first < subscriptions.length; first += FILTERS_PER_SUBSCRIBE) {
      const some = subscriptions.slice(first, first + FILTERS_PER_SUBSCRIBE);
      this.#send({ cmd: "subscribe", messageId: this.#outbox.allocateMessageId(), subscriptions: some });
    }
    if (keepAliveUs > 0) {
      // The interval began with the last packet, which may be CONNECT (clause 3.1.2.10).
      const leftUs = Math.max(1, this.#lastSentUs + keepAliveUs - this.#port.clockUs());
      this.#port.startTimer(CLIENT_TIMERS.keepAlive, Math.min(leftUs, heartbeatDelayUs(this.#port, keepAliveUs)));
    }
    this.#flush();
    if (shouldRepublish) this.#port.onReconnected();
    return true;
  }

  /**
   * The timer is not reset per packet, so it costs one event per period. A PINGREQ unanswered by the next keep-alive ends the connection,
   * as in Contiki-NG (mqtt.c), whatever else was sent since. While a longer response timeout runs, pings go on (clause 3.1.2.10).
   */
  #keepAlive(): void {
    if (this.#phase !== "connected") return;
    const { keepAliveUs, responseTimeoutUs } = this.#settings;
    const nowUs = this.#port.clockUs();
    const idleUs = nowUs - this.#lastSentUs;
    const dueUs = heartbeatDelayUs(this.#port, keepAliveUs, idleUs);
    const isDead = this.#outbox.awaitsAck && nowUs - this.#lastHeardUs >= DEAD_AFTER_KEEP_ALIVES * keepAliveUs;
    const patienceUs = Math.max(keepAliveUs, responseTimeoutUs);
    if (isDead || (this.#pingedUs !== null && nowUs - this.#pingedUs >= patienceUs)) this.#abortConnection();
    else if (idleUs < dueUs) this.#port.startTimer(CLIENT_TIMERS.keepAlive, dueUs - idleUs);
    else {
      this.#port.startTimer(CLIENT_TIMERS.keepAlive, keepAliveUs);
      this.#pingedUs ??= nowUs;
      this.#port.onPing?.();
      this.#send({ cmd: "pingreq" });
    }
  }

  /** Sends only while the backlog is empty, so that messages wait in the bounded outbox. */
  #flush(): void {
    while (this.#phase === "connected" && this.#backlog.isEmpty) {
      const packet = this.#outbox.next();
      if (packet === undefined) break;
      this.#send(packet);
    }
    const isDone = this.#phase === "connected" && this.#backlog.isEmpty && this.#outbox.size === 0;
    if (this.#settings.isBrief === true && isDone) this.disconnect();
  }

  #send(packet: MqttPacket): void {
    this.#lastSentUs = this.#port.clockUs();
    this.#backlog.send(encodeAndCache(packet), (bytes) => this.#port.write(bytes));
  }

  #open(): void {
    this.#phase = "opening";
    this.#port.open();
    // A brief client times out before TCP would.
    if (this.#settings.isBrief === true)
      this.#port.startTimer(CLIENT_TIMERS.response, this.#settings.responseTimeoutUs);
  }

  #abortConnection(): void {
    if (this.#phase === "off" || this.#phase === "waiting") return;
    this.#port.close();
    this.onClose();
  }

  #resetConnection(): void {
    this.#phase = "off";
    this.#pingedUs = null;
    this.#decoder = new PacketDecoder();
    if (!this.#backlog.isEmpty) this.#port.sessionLost?.();
    this.#backlog.clear();
    this.#outbox.connectionLost();
    this.#port.stopTimer(CLIENT_TIMERS.keepAlive);
    this.#port.stopTimer(CLIENT_TIMERS.response);
    this.#port.stopTimer(CLIENT_TIMERS.reconnect);
  }
}
