/**
 * An MQTT-SN client state machine, driven by packets and timers; all I/O goes through a {@link SnClientPort}.
 * One request is outstanding at a time (CONNECT, REGISTER, SUBSCRIBE, QoS 1 PUBLISH, PINGREQ, DISCONNECT). It is retransmitted until
 * answered; when retries run out, the gateway counts as lost. QoS 0 and −1 are fire-and-forget. If the gateway has dropped the session
 * (DISCONNECT, §6.12), the client reconnects and republishes its state, as with MQTT.
 */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { PlainData } from "../../../host.ts";
import { backoffUs } from "../reconnect-backoff.ts";
import type { PublishPacket, SnPacket, SnQos } from "./packet.ts";
import { RETURN_CODE } from "./packet.ts";

export const SN_TIMERS = { response: 0, keepAlive: 1, reconnect: 2 } as const;
type SnTimer = (typeof SN_TIMERS)[keyof typeof SN_TIMERS];

interface SnClientPort {
  readonly clientId: string;
  clockUs(): number;
  /** A draw in [0, 1). */
  random(): number;
  send(packet: SnPacket): void;
  startTimer(timer: SnTimer, delayUs: number): void;
  stopTimer(timer: SnTimer): void;
  /** Called after reconnecting with an empty queue, so that the node can republish its state. */
  onReconnected(): void;
  /** Delivers a message from the gateway. */
  message(topic: string, payload: Uint8Array): void;
}

export interface SnClientSettings {
  readonly qos: SnQos;
  readonly keepAliveUs: number;
  /** `undefined`: the client never sleeps. */
  readonly sleepUs: number | undefined;
  readonly queueMessages: number;
  readonly retryAfterUs: number;
  readonly retries: number;
  readonly reconnectMinUs: number;
  readonly reconnectMaxUs: number;
  /** Topic filter to subscribe to, if any. */
  readonly filter: string | undefined;
}

type Phase = "off" | "connecting" | "active" | "asleep" | "waiting";

interface PendingRequest {
  readonly packet: SnPacket;
  readonly retriesLeft: number;
}

type SnClientState = {
  readonly phase: Phase;
  /** Connection attempts since the last session was lost. */
  readonly attempts: number;
  readonly request: PendingRequest | null;
  readonly queue: readonly Uint8Array[];
  readonly topicId: number | null;
  readonly isSubscribed: boolean;
  readonly topics: readonly (readonly [number, string])[];
  readonly messageId: number;
  readonly lastSentUs: number;
  /** When it last polled for buffered messages. */
  readonly lastPollUs: number;
};

const MESSAGE_ID_MAX = 65_535;

export class SnClient {
  readonly #settings: SnClientSettings;
  readonly #port: SnClientPort;
  /** The topic on which it publishes, and its predefined id. */
  readonly #topic: string;
  readonly #predefinedId: number;
  readonly #topics: Map<number, string>;
  #phase: Phase;
  #attempts: number;
  #request: PendingRequest | undefined;
  #queue: Uint8Array[];
  #topicId: number | undefined;
  #isSubscribed: boolean;
  #messageId: number;
  #lastSentUs: number;
  #lastPollUs: number;

  constructor(
    settings: SnClientSettings,
    port: SnClientPort,
    topic: string,
    predefinedId: number,
    state: PlainData | undefined,
  ) {
    this.#settings = settings;
    this.#port = port;
    this.#topic = topic;
    this.#predefinedId = predefinedId;
    const saved = state as unknown as SnClientState | undefined;
    this.#phase = saved?.phase ?? "off";
    this.#attempts = saved?.attempts ?? 0;
    this.#request = saved?.request ?? undefined;
    this.#queue = [...(saved?.queue ?? [])];
    this.#topicId = saved?.topicId ?? undefined;
    this.#isSubscribed = saved?.isSubscribed ?? false;
    this.#topics = new Map(saved?.topics);
    this.#messageId = saved?.messageId ?? 0;
    this.#lastSentUs = saved?.lastSentUs ?? 0;
    this.#lastPollUs = saved?.lastPollUs ?? 0;
  }

  get hasRoom(): boolean {
    return this.#queue.length < this.#settings.queueMessages;
  }

  /** Connects, at boot or after a crash. A client that only publishes with QoS −1 never does. */
  start(): void {
    this.#attempts = this.#phase === "off" ? 0 : 1;
    this.#resetSession();
    if (this.#needsConnection) this.#connect();
  }

  /** Queues a message's payload, and sends it as soon as that is possible. */
  publish(payload: Uint8Array): void {
    this.#queue.push(payload);
    this.#advance();
  }

  onTimer(timer: SnTimer): void {
    if (timer === SN_TIMERS.response) this.#retransmit();
    else if (timer === SN_TIMERS.reconnect) this.#connect();
    else this.#onKeepAliveTimer();
  }

  onPacket(packet: SnPacket): void {
    this.#extendPollTimeout(packet);
    switch (packet.cmd) {
      case "connack":
        if (this.#completeRequest("connect")) this.#onConnack(packet.returnCode);
        break;
      case "regack":
        if (!this.#completeRequest("register", packet.messageId)) break;
        if (packet.returnCode === RETURN_CODE.accepted) this.#topicId = packet.topicId;
        else this.#onSessionLost();
        break;
      case "suback":
        if (!this.#completeRequest("subscribe", packet.messageId)) break;
        if (packet.returnCode === RETURN_CODE.accepted) this.#isSubscribed = true;
        else this.#onSessionLost();
        break;
      case "puback":
        this.#onPuback(packet.messageId, packet.returnCode);
        break;
      case "pingresp":
        this.#completeRequest("pingreq");
        break;
      case "disconnect":
        if (this.#completeRequest("disconnect")) this.#fallAsleep();
        else this.#onSessionLost();
        break;
      case "register":
        this.#topics.set(packet.topicId, packet.topic);
        this.#send({ ...packet, cmd: "regack", returnCode: RETURN_CODE.accepted });
        break;
      case "publish":
        this.#onPublish(packet);
    }
    this.#advance();
  }

  snapshot(): PlainData {
    const state: SnClientState = {
      phase: this.#phase,
      attempts: this.#attempts,
      request: this.#request ?? null,
      queue: [...this.#queue],
      topicId: this.#topicId ?? null,
      isSubscribed: this.#isSubscribed,
      topics: [...this.#topics],
      messageId: this.#messageId,
      lastSentUs: this.#lastSentUs,
      lastPollUs: this.#lastPollUs,
    };
    return state as unknown as PlainData;
  }

  get #needsConnection(): boolean {
    return this.#settings.qos >= 0 || this.#settings.filter !== undefined;
  }

  /** Takes the next step unless a request is outstanding. */
  #advance(): void {
    const { qos, filter, sleepUs } = this.#settings;
    if (qos === -1) this.#sendAll();
    if (this.#request !== undefined) return;
    // "off": it has published without a connection so far, but a forked run may change the QoS.
    if ((this.#phase === "asleep" || this.#phase === "off") && this.#queue.length > 0) this.#connect();
    if (this.#phase !== "active" || this.#request !== undefined) return;
    if (filter !== undefined && !this.#isSubscribed) {
      this.#sendRequest({ cmd: "subscribe", messageId: this.#nextId(), qos: qos === 1 ? 1 : 0, topic: filter });
    } else if (qos >= 0 && this.#queue.length > 0 && this.#topicId === undefined) {
      this.#sendRequest({ cmd: "register", topicId: 0, messageId: this.#nextId(), topic: this.#topic });
    } else if (qos === 1 && this.#queue.length > 0)
      this.#sendRequest(this.#buildPublish(this.#queue[0], this.#nextId()));
    else {
      this.#sendAll();
      if (sleepUs !== undefined) this.#sendRequest({ cmd: "disconnect", durationS: Math.ceil(sleepUs / US_PER_S) });
    }
  }

  #sendAll(): void {
    for (const payload of this.#queue) this.#send(this.#buildPublish(payload, 0));
    this.#queue = [];
  }

  #buildPublish(payload: Uint8Array, messageId: number): PublishPacket {
    const { qos } = this.#settings;
    const topicKind = qos === -1 ? "predefined" : "registered";
    const topicId = qos === -1 ? this.#predefinedId : this.#topicId!;
    return { cmd: "publish", topicKind, topicId, messageId, qos, dup: false, payload };
  }

  #connect(): void {
    const { keepAliveUs } = this.#settings;
    this.#port.stopTimer(SN_TIMERS.keepAlive);
    // A waking client resumes its session; after a loss it starts a clean one.
    const cleanSession = this.#phase !== "asleep";
    if (cleanSession) {
      this.#resetSession();
      this.#lastPollUs = this.#port.clockUs();
    }
    this.#phase = "connecting";
    const { clientId } = this.#port;
    this.#sendRequest({ cmd: "connect", clientId, durationS: Math.ceil(keepAliveUs / US_PER_S), cleanSession });
  }

  #onConnack(returnCode: number): void {
    if (returnCode !== RETURN_CODE.accepted) {
      this.#onSessionLost();
      return;
    }
    this.#phase = "active";
    const shouldRepublish = this.#attempts > 0 && this.#queue.length === 0;
    this.#attempts = 0;
    if (this.#settings.keepAliveUs > 0) this.#port.startTimer(SN_TIMERS.keepAlive, this.#settings.keepAliveUs);
    if (shouldRepublish) this.#port.onReconnected();
  }

  #onPuback(messageId: number, returnCode: number): void {
    const { packet } = this.#request ?? {};
    if (returnCode === RETURN_CODE.congestion) return; // retransmitted on timeout
    if (returnCode === RETURN_CODE.unknownTopic) this.#topicId = undefined;
    if (packet?.cmd !== "publish" || packet.messageId !== messageId) return;
    this.#clearRequest();
    if (returnCode !== RETURN_CODE.unknownTopic) this.#queue.shift();
  }

  #onPublish({ topicId, qos, messageId, payload }: PublishPacket): void {
    const topic = this.#topics.get(topicId);
    const returnCode = topic === undefined ? RETURN_CODE.unknownTopic : RETURN_CODE.accepted;
    if (qos === 1 || topic === undefined) this.#send({ cmd: "puback", topicId, messageId, returnCode });
    if (topic !== undefined) this.#port.message(topic, payload);
  }

  /** A subscriber polls on time, however often it wakes to publish. */
  #fallAsleep(): void {
    const { filter, sleepUs } = this.#settings;
    this.#phase = "asleep";
    const elapsedUs = filter === undefined ? 0 : this.#port.clockUs() - this.#lastPollUs;
    this.#port.startTimer(SN_TIMERS.keepAlive, Math.max(1, sleepUs! - elapsedUs));
  }

  /** Sends PINGREQ: a keep-alive if active and idle, a poll if asleep. */
  #onKeepAliveTimer(): void {
    const { keepAliveUs, sleepUs } = this.#settings;
    const periodUs = this.#phase === "asleep" ? sleepUs! : keepAliveUs;
    const idleUs = this.#phase === "asleep" ? periodUs : this.#port.clockUs() - this.#lastSentUs;
    this.#port.startTimer(SN_TIMERS.keepAlive, idleUs < periodUs ? periodUs - idleUs : periodUs);
    if (idleUs < periodUs || this.#request !== undefined) return;
    if (this.#phase === "asleep") this.#lastPollUs = this.#port.clockUs();
    this.#sendRequest({ cmd: "pingreq", clientId: this.#phase === "asleep" ? this.#port.clientId : "" });
  }

  #sendRequest(packet: SnPacket): void {
    this.#request = { packet, retriesLeft: this.#settings.retries };
    this.#send(packet);
    this.#port.startTimer(SN_TIMERS.response, this.#settings.retryAfterUs);
  }

  /** Restarts the PINGRESP timeout while buffered messages are arriving. */
  #extendPollTimeout({ cmd }: SnPacket): void {
    if (this.#request?.packet.cmd !== "pingreq" || (cmd !== "publish" && cmd !== "register")) return;
    this.#request = { ...this.#request, retriesLeft: this.#settings.retries };
    this.#port.startTimer(SN_TIMERS.response, this.#settings.retryAfterUs);
  }

  #retransmit(): void {
    if (this.#request === undefined) return;
    const { packet, retriesLeft } = this.#request;
    if (retriesLeft === 0) {
      this.#onSessionLost();
      return;
    }
    this.#request = { packet, retriesLeft: retriesLeft - 1 };
    this.#send(packet.cmd === "publish" ? { ...packet, dup: true } : packet);
    this.#port.startTimer(SN_TIMERS.response, this.#settings.retryAfterUs);
  }

  /** Clears the outstanding request if it matches; returns whether it did. */
  #completeRequest(cmd: SnPacket["cmd"], messageId?: number): boolean {
    const packet = this.#request?.packet;
    if (packet?.cmd !== cmd || (messageId !== undefined && (packet as { messageId?: number }).messageId !== messageId))
      return false;
    this.#clearRequest();
    return true;
  }

  #clearRequest(): void {
    this.#request = undefined;
    this.#port.stopTimer(SN_TIMERS.response);
  }

  #onSessionLost(): void {
    if (!this.#needsConnection || this.#phase === "waiting") return;
    const { reconnectMinUs, reconnectMaxUs } = this.#settings;
    this.#resetSession();
    this.#phase = "waiting";
    const delayUs = backoffUs(this.#attempts++, reconnectMinUs, reconnectMaxUs, this.#port.random());
    this.#port.startTimer(SN_TIMERS.reconnect, delayUs);
  }

  /** Clears the session state but keeps queued messages. */
  #resetSession(): void {
    this.#clearRequest();
    this.#port.stopTimer(SN_TIMERS.keepAlive);
    this.#port.stopTimer(SN_TIMERS.reconnect);
    this.#phase = "off";
    this.#topicId = undefined;
    this.#isSubscribed = false;
    this.#topics.clear();
  }

  #nextId(): number {
    this.#messageId = (this.#messageId % MESSAGE_ID_MAX) + 1;
    return this.#messageId;
  }

  #send(packet: SnPacket): void {
    // QoS −1 does not count as keep-alive: it would not reveal a lost session.
    if (packet.cmd !== "publish" || packet.qos >= 0) this.#lastSentUs = this.#port.clockUs();
    this.#port.send(packet);
  }
}
