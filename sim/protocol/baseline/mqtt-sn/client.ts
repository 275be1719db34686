/**
 * An MQTT-SN client state machine, driven by packets and timers; all I/O goes through a {@link SnClientPort}.
 * One request is outstanding at a time (CONNECT, REGISTER, SUBSCRIBE, QoS 1 PUBLISH, PINGREQ, DISCONNECT). It is retransmitted until
 * answered; when retries run out, the gateway counts as lost. QoS 0 and −1 are fire-and-forget. A session belongs to the gateway that
 * accepted it. Once that is lost, the client connects to the one that its route leads to, and republishes its state, as with MQTT.
 */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { Address, Host, PlainData, SessionEvent } from "../../../host.ts";
import { heartbeatDelayUs } from "../../semantic-filter/report-rate-limit.ts";
import { hasWildcard } from "../mqtt/topic.ts";
import { backoffUs } from "../reconnect-backoff.ts";
import { type PublishPacket, RETURN_CODE, type SnPacket, type SnQos } from "./packet.ts";

export const SN_TIMERS = { response: 0, keepAlive: 1, reconnect: 2 } as const;
export const TIMER_NAMES = ["MQTT-SN retry", "MQTT-SN keep-alive", "MQTT-SN reconnect back-off"] as const;
type SnTimer = (typeof SN_TIMERS)[keyof typeof SN_TIMERS];

interface SnClientPort extends Pick<Host, "heartbeatDelayUs"> {
  readonly clientId: string;
  clockUs(): number;
  /** A draw in [0, 1). */
  random(): number;
  /** @param to default: the gateway that the node's route leads to */
  send(packet: SnPacket, to?: Address): void;
  /** See {@link Host.forgetKeys}. */
  forgetKeys?(): void;
  startTimer(timer: SnTimer, delayUs: number): void;
  stopTimer(timer: SnTimer): void;
  /** The predefined ID of a topic other than the client's own. */
  predefinedId?(topic: string): number;
  /** Called after reconnecting with an empty queue, so that the node can republish its state. */
  onReconnected(): void;
  sessionEvent?(event: SessionEvent): void;
  /** Turns the receiver off or on again. Absent if it must stay on. */
  restRadio?: ((isResting: boolean) => void) | undefined;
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
  /** Topic filters to subscribe to, one per SUBSCRIBE. */
  readonly filters: readonly string[];
}

type Phase = "off" | "connecting" | "active" | "asleep" | "waiting";

interface PendingRequest {
  readonly packet: SnPacket;
  readonly retriesLeft: number;
}

interface QueuedMessage {
  readonly topic: string;
  readonly payload: Uint8Array;
}

interface SessionState {
  phase: Phase;
  /** The gateway that has accepted the session. */
  gateway: Address | null;
  /** Connection attempts since the last session was lost. */
  attempts: number;
  request: PendingRequest | null;
  queue: QueuedMessage[];
  /** Of the topics that it has registered to publish on. Replaced, never modified. */
  topicIds: { readonly [topic: string]: number };
  /** The number of filters acknowledged in this session. */
  subscribed: number;
  messageId: number;
  lastSentUs: number;
  /** When it last polled for buffered messages. */
  lastPollUs: number;
  /** Asleep, and not polling. */
  isResting: boolean;
}

const NO_TOPICS = {};

const INITIAL_STATE: SessionState = {
  phase: "off",
  gateway: null,
  attempts: 0,
  request: null,
  queue: [],
  topicIds: NO_TOPICS,
  subscribed: 0,
  messageId: 0,
  lastSentUs: 0,
  lastPollUs: 0,
  isResting: false,
};

const MESSAGE_ID_MAX = 65_535;

export class SnClient {
  readonly #settings: SnClientSettings;
  readonly #port: SnClientPort;
  /** The topic on which it publishes by default, and its predefined id. */
  readonly #topic: string;
  readonly #predefinedId: number;
  readonly #topics: Map<number, string>;
  readonly #state: SessionState;

  constructor(settings: SnClientSettings, port: SnClientPort, topic: string, predefinedId: number, state?: PlainData) {
    this.#settings = settings;
    this.#port = port;
    this.#topic = topic;
    this.#predefinedId = predefinedId;
    const { topics, ...saved } = (state ?? INITIAL_STATE) as SessionState & { topics?: [number, string][] };
    this.#state = { ...saved, queue: [...saved.queue] };
    this.#topics = new Map(topics);
  }

  get queued(): number {
    return this.#state.queue.length;
  }

  get hasRoom(): boolean {
    return this.queued < this.#settings.queueMessages;
  }

  /** Connects, at boot or after a crash. A client that only publishes with QoS −1 never does. */
  start(): void {
    this.#state.attempts = this.#state.phase === "off" ? 0 : 1;
    this.#resetSession();
    if (this.#needsConnection) this.#connect();
  }

  /** Queues a message's payload, and sends it as soon as that is possible. */
  publish(payload: Uint8Array, topic = this.#topic): void {
    this.#state.queue.push({ topic, payload });
    this.#advance();
  }

  onTimer(timer: SnTimer): void {
    if (timer === SN_TIMERS.response) this.#retransmit();
    else if (timer === SN_TIMERS.reconnect) this.#connect();
    else this.#onKeepAliveTimer();
  }

  onPacket(packet: SnPacket, from: Address): void {
    // Another gateway's topic IDs mean other topics.
    if ((this.#state.gateway ?? from) !== from) return;
    this.#extendPollTimeout(packet);
    switch (packet.cmd) {
      case "connack":
        if (this.#completeRequest("connect")) this.#onConnack(packet.returnCode, from);
        else this.#renewSession();
        break;
      case "regack":
        if (!this.#completeRequest("register", packet.messageId)) break;
        if (packet.returnCode === RETURN_CODE.accepted) this.#onRegistered(packet.topicId);
        else this.#onSessionLost();
        break;
      case "suback":
        if (!this.#completeRequest("subscribe", packet.messageId)) break;
        if (packet.returnCode === RETURN_CODE.accepted) this.#onSubscribed(packet.topicId);
        else this.#onSessionLost();
        break;
      case "puback":
        this.#onPuback(packet.messageId, packet.returnCode);
        break;
      case "pingresp":
        if (this.#completeRequest("pingreq") && this.#state.phase === "asleep") this.#setResting(true);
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
    const queueLimits = { queue: this.#settings.queueMessages };
    return {
      ...this.#state,
      queueLimits,
      queue: [...this.#state.queue],
      topics: [...this.#topics],
    } as unknown as PlainData;
  }

  get #needsConnection(): boolean {
    return this.#settings.qos >= 0 || this.#settings.filters.length > 0;
  }

  /** Takes the next step unless a request is outstanding. */
  #advance(): void {
    const { qos, filters, sleepUs } = this.#settings;
    if (qos === -1) this.#sendUnacknowledged();
    if (this.#state.request !== null) return;
    const filter = filters.at(this.#state.subscribed);
    const hasWork = this.#state.queue.length > 0 || filter !== undefined;
    // "off": it has published without a connection so far, but a forked run may change the QoS.
    if ((this.#state.phase === "asleep" || this.#state.phase === "off") && hasWork) this.#connect();
    if (this.#state.phase !== "active" || this.#state.request !== null) return;
    if (filter !== undefined) {
      this.#sendRequest({ cmd: "subscribe", messageId: this.#nextId(), qos: qos === 1 ? 1 : 0, topic: filter });
      return;
    }
    if (qos === 0) this.#sendUnacknowledged();
    const next = this.#state.queue.at(0);
    if (next === undefined) {
      if (sleepUs !== undefined) this.#sendRequest({ cmd: "disconnect", durationS: Math.ceil(sleepUs / US_PER_S) });
    } else if (this.#topicIdOf(next.topic) === undefined)
      this.#sendRequest({ cmd: "register", topicId: 0, messageId: this.#nextId(), topic: next.topic });
    else this.#sendRequest(this.#buildPublish(next, this.#nextId()));
  }

  /** Sends the queued messages, up to the first whose topic is not registered yet. */
  #sendUnacknowledged(): void {
    const { queue } = this.#state;
    while (queue.length > 0 && this.#topicIdOf(queue[0].topic) !== undefined)
      this.#send(this.#buildPublish(queue.shift()!, 0));
  }

  #topicIdOf(topic: string): number | undefined {
    if (this.#settings.qos === -1) return topic === this.#topic ? this.#predefinedId : this.#port.predefinedId?.(topic);
    return Object.hasOwn(this.#state.topicIds, topic) ? this.#state.topicIds[topic] : undefined;
  }

  /** The topic is that of the next message, which has waited for it. */
  #onRegistered(topicId: number): void {
    const { topicIds, queue } = this.#state;
    this.#state.topicIds = { ...topicIds, [queue.at(0)?.topic ?? this.#topic]: topicId };
    if (Object.keys(topicIds).length === 0) this.#port.sessionEvent?.("connected");
  }

  #buildPublish({ topic, payload }: QueuedMessage, messageId: number): PublishPacket {
    const { qos } = this.#settings;
    const topicKind = qos === -1 ? "predefined" : "registered";
    const topicId = this.#topicIdOf(topic)!;
    return { cmd: "publish", topicKind, topicId, messageId, qos, dup: false, payload };
  }

  #connect(): void {
    const { keepAliveUs } = this.#settings;
    this.#port.stopTimer(SN_TIMERS.keepAlive);
    // A waking client resumes its session; after a loss it starts a clean one.
    const cleanSession = this.#state.phase !== "asleep";
    if (cleanSession) {
      this.#resetSession();
      this.#state.lastPollUs = this.#port.clockUs();
    }
    this.#state.phase = "connecting";
    const { clientId } = this.#port;
    this.#sendRequest({ cmd: "connect", clientId, durationS: Math.ceil(keepAliveUs / US_PER_S), cleanSession });
  }

  #onConnack(returnCode: number, from: Address): void {
    if (returnCode !== RETURN_CODE.accepted) {
      this.#onSessionLost();
      return;
    }
    this.#state.phase = "active";
    this.#state.gateway = from;
    const shouldRepublish = this.#state.attempts > 0 && this.#state.queue.length === 0;
    this.#state.attempts = 0;
    const { keepAliveUs } = this.#settings;
    if (keepAliveUs > 0) this.#port.startTimer(SN_TIMERS.keepAlive, heartbeatDelayUs(this.#port, keepAliveUs));
    if (shouldRepublish) this.#port.onReconnected();
  }

  /**
   * Registers and subscribes again. A late copy of a clean CONNECT empties the session at the gateway, and the client learns of that only
   * from a surplus CONNACK or a rejected topic ID.
   */
  #renewSession(): void {
    if (this.#state.request?.packet.cmd === "subscribe") this.#clearRequest();
    this.#state.topicIds = NO_TOPICS;
    this.#state.subscribed = 0;
  }

  /** For a topic without a wildcard, SUBACK carries its ID (§6.9). */
  #onSubscribed(topicId: number): void {
    const filter = this.#settings.filters[this.#state.subscribed++];
    if (topicId !== 0 && !hasWildcard(filter)) this.#topics.set(topicId, filter);
    // Under QoS −1 no topic is registered, so the last subscription completes the session.
    const { qos, filters } = this.#settings;
    if (qos === -1 && this.#state.subscribed === filters.length) this.#port.sessionEvent?.("connected");
  }

  #onPuback(messageId: number, returnCode: number): void {
    const { packet } = this.#state.request ?? {};
    if (returnCode === RETURN_CODE.congestion) return; // retransmitted on timeout
    if (returnCode === RETURN_CODE.unknownTopic) this.#renewSession();
    if (packet?.cmd !== "publish" || packet.messageId !== messageId) return;
    this.#clearRequest();
    if (returnCode !== RETURN_CODE.unknownTopic) this.#state.queue.shift();
  }

  #onPublish({ topicId, qos, messageId, payload }: PublishPacket): void {
    const topic = this.#topics.get(topicId);
    const returnCode = topic === undefined ? RETURN_CODE.unknownTopic : RETURN_CODE.accepted;
    if (qos === 1 || topic === undefined) this.#send({ cmd: "puback", topicId, messageId, returnCode });
    if (topic !== undefined) this.#port.message(topic, payload);
  }

  /** A subscriber polls on time, however often it wakes to publish. */
  #fallAsleep(): void {
    const { filters, sleepUs } = this.#settings;
    this.#state.phase = "asleep";
    const elapsedUs = filters.length === 0 ? 0 : this.#port.clockUs() - this.#state.lastPollUs;
    this.#port.startTimer(
      SN_TIMERS.keepAlive,
      Math.max(1, heartbeatDelayUs(this.#port, sleepUs!, elapsedUs) - elapsedUs),
    );
    this.#setResting(true);
  }

  #setResting(isResting: boolean): void {
    if (isResting === this.#state.isResting) return;
    this.#state.isResting = isResting;
    this.#port.restRadio?.(isResting);
  }

  /** Sends PINGREQ: a keep-alive if active and idle, a poll if asleep. */
  #onKeepAliveTimer(): void {
    const { keepAliveUs, sleepUs } = this.#settings;
    // A forked run may have turned sleep off.
    if (this.#state.phase === "asleep" && sleepUs === undefined) {
      this.#connect();
      return;
    }
    const periodUs = this.#state.phase === "asleep" ? sleepUs! : keepAliveUs;
    const idleUs = this.#state.phase === "asleep" ? periodUs : this.#port.clockUs() - this.#state.lastSentUs;
    const dueUs = heartbeatDelayUs(this.#port, periodUs, idleUs);
    this.#port.startTimer(SN_TIMERS.keepAlive, idleUs < dueUs ? dueUs - idleUs : periodUs);
    if (idleUs < dueUs || this.#state.request !== null) return;
    if (this.#state.phase === "asleep") this.#state.lastPollUs = this.#port.clockUs();
    this.#port.sessionEvent?.("ping");
    this.#sendRequest({ cmd: "pingreq", clientId: this.#state.phase === "asleep" ? this.#port.clientId : "" });
  }

  #sendRequest(packet: SnPacket): void {
    this.#setResting(false);
    this.#state.request = { packet, retriesLeft: this.#settings.retries };
    this.#send(packet);
    this.#port.startTimer(SN_TIMERS.response, this.#settings.retryAfterUs);
  }

  /** Restarts the PINGRESP timeout while buffered messages are arriving. */
  #extendPollTimeout({ cmd }: SnPacket): void {
    if (this.#state.request?.packet.cmd !== "pingreq" || (cmd !== "publish" && cmd !== "register")) return;
    this.#state.request = { ...this.#state.request, retriesLeft: this.#settings.retries };
    this.#port.startTimer(SN_TIMERS.response, this.#settings.retryAfterUs);
  }

  #retransmit(): void {
    if (this.#state.request === null) return;
    const { packet, retriesLeft } = this.#state.request;
    if (retriesLeft === 0) {
      this.#port.forgetKeys?.();
      this.#onSessionLost();
      return;
    }
    this.#state.request = { packet, retriesLeft: retriesLeft - 1 };
    this.#send(packet.cmd === "publish" ? { ...packet, dup: true } : packet);
    this.#port.startTimer(SN_TIMERS.response, this.#settings.retryAfterUs);
  }

  /** Clears the outstanding request if it matches; returns whether it did. */
  #completeRequest(cmd: SnPacket["cmd"], messageId?: number): boolean {
    const packet = this.#state.request?.packet;
    if (packet?.cmd !== cmd || (messageId !== undefined && (packet as { messageId?: number }).messageId !== messageId))
      return false;
    this.#clearRequest();
    return true;
  }

  #clearRequest(): void {
    this.#state.request = null;
    this.#port.stopTimer(SN_TIMERS.response);
  }

  #onSessionLost(): void {
    if (!this.#needsConnection || this.#state.phase === "waiting") return;
    const { reconnectMinUs, reconnectMaxUs } = this.#settings;
    this.#resetSession();
    this.#state.phase = "waiting";
    const delayUs = backoffUs(this.#state.attempts++, reconnectMinUs, reconnectMaxUs, this.#port.random());
    this.#port.startTimer(SN_TIMERS.reconnect, delayUs);
  }

  /** Clears the session state but keeps queued messages. */
  #resetSession(): void {
    this.#clearRequest();
    this.#port.stopTimer(SN_TIMERS.keepAlive);
    this.#port.stopTimer(SN_TIMERS.reconnect);
    this.#state.phase = "off";
    this.#state.gateway = null;
    this.#state.topicIds = NO_TOPICS;
    this.#state.subscribed = 0;
    this.#topics.clear();
  }

  #nextId(): number {
    this.#state.messageId = (this.#state.messageId % MESSAGE_ID_MAX) + 1;
    return this.#state.messageId;
  }

  #send(packet: SnPacket): void {
    // An unacknowledged publication would not reveal a lost session, so it postpones no ping, as in RIOT's emCute (`emcute_run`).
    if (packet.cmd !== "publish" || packet.qos > 0) this.#state.lastSentUs = this.#port.clockUs();
    const hasSession = packet.cmd !== "publish" || packet.qos >= 0;
    this.#port.send(packet, (hasSession ? this.#state.gateway : null) ?? undefined);
  }
}
