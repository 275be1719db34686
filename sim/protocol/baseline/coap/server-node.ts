/**
 * A CoAP sensor node: a server with one resource (RFC 7252), observed by the gateway (RFC 7641).
 * On its first reading it registers with the gateway's resource directory (RFC 9176 §5). The gateway then sends a GET with Observe, and
 * each later reading becomes a notification. Readings queue while there is no observer or a confirmable message is outstanding.
 * A restarted gateway has lost its observations and answers notifications with RST (RFC 7252 §1.2). The node then registers again and
 * resends its last reading.
 */

import { US_PER_DAY, US_PER_S } from "../../../../models/base/units.ts";
import type { Address, Host, PlainData } from "../../../host.ts";
import type { Comparison } from "../../framework/change-comparison.ts";
import { heartbeatDelayUs } from "../../semantic-filter/report-rate-limit.ts";
import { decodeReadings } from "../payload.ts";
import { type PayloadSink, ReportingNode, type SampleReporterSettings } from "../sample-reporter.ts";
import { ConfirmableExchange, MAX_TRANSMIT_WAIT_US } from "./confirmable-exchange.ts";
import {
  CODE,
  type CoapMessage,
  decodeMessage,
  emptyMessage,
  encodeMessage,
  isRequest,
  isSuccess,
  OPTION,
  piggybackedResponse,
  readUintOption,
  readUriPath,
} from "./message.ts";
import { buildNotification, type ContentSettings, contentResponse } from "./notification.ts";
import { buildRegistration } from "./resource-directory.ts";

/** Configuration shared by all CoAP nodes. */
export interface ServerSettings extends SampleReporterSettings, ContentSettings {
  /** Path of the resource, without a leading slash. */
  readonly path: string;
  readonly confirmable: boolean;
  /** Without `confirmable`, a notification is confirmable once none has been acknowledged for this long. */
  readonly confirmAfterUs: number;
  /** Whether that time is short, to test the gateway. Its first period then has a random length, since nodes register together. */
  readonly testsGateway: boolean;
  readonly queueReadings: number;
}

/** Spacing of non-confirmable notifications until an RTT is measured (RFC 7641 §4.5.1). */
const INITIAL_RTT_US = 3_000_000;
/** Round trips between two measurements under a backlog. Our choice, after libcoap, which confirms every 5th notification. */
const MEASURE_EVERY_RTTS = 5;

interface ServerState {
  nextId: number;
  /** The newest reading, sent or not. */
  latest: Uint8Array | null;
  /** The observer's token, or `null`. */
  observer: Uint8Array | null;
  /** The observer's address. Without one, messages go to the gateway that the node's route leads to. */
  gateway: Address | null;
  /** Observe value of the last notification. */
  sequence: number;
  /** The reading in the outstanding message; `null` for a registration or when idle. */
  inFlight: Uint8Array | null;
  /** First transmission time of the outstanding message. */
  sentUs: number;
  /** ID of the last non-confirmable notification, for matching an RST; −1 if none. */
  lastNonId: number;
  /** ID of the last Observe request; −1 if none. */
  lastRequestId: number;
  /** Whether to notify even without a new reading. */
  isNotificationDue: boolean;
  /** When the value was last repeated or reported. */
  lastReportUs: number;
  registeredUs: number;
  /** No registration before this instant. */
  holdOffUntilUs: number;
  /** When the observation began or a notification was last acknowledged. */
  confirmedUs: number;
  rttUs: number;
  /** No notification is made confirmable to measure the RTT before this instant. */
  measureFromUs: number;
  /** No further non-confirmable notification before this instant. */
  pausedUntilUs: number;
}

const INITIAL_SERVER_STATE: ServerState = {
  nextId: 0,
  latest: null,
  observer: null,
  gateway: null,
  sequence: 0,
  inFlight: null,
  sentUs: 0,
  lastNonId: -1,
  lastRequestId: -1,
  isNotificationDue: false,
  lastReportUs: Number.MIN_SAFE_INTEGER,
  registeredUs: 0,
  holdOffUntilUs: 0,
  confirmedUs: 0,
  rttUs: INITIAL_RTT_US,
  measureFromUs: 0,
  pausedUntilUs: 0,
};

type ServerSnapshot = {
  readonly server: ServerState;
  readonly reporter: PlainData;
  readonly queue: readonly Uint8Array[];
  readonly exchange: PlainData;
};

const SERVER_TIMERS = { exchange: 0, silence: 1, pacing: 2 } as const;
const MESSAGE_ID_COUNT = 65_536;
/** An Observe option has up to three bytes. */
const SEQUENCE_LIMIT = 0x1_00_00_00;

export class CoapServerNode extends ReportingNode {
  readonly #settings: ServerSettings;
  /** Readings awaiting notification, oldest first. */
  readonly #queue: Uint8Array[];
  readonly #exchange: ConfirmableExchange;
  readonly #state: ServerState;
  protected readonly sink: PayloadSink = {
    hasRoom: () => true,
    queued: () => this.#queue.length + Number(this.#state.inFlight !== null),
    publish: (reading) => {
      this.#state.lastReportUs = this.host.clockUs();
      this.#enqueue(reading);
      this.#sendNext();
    },
  };

  constructor(host: Host, settings: ServerSettings, state?: PlainData) {
    const saved = state as ServerSnapshot | undefined;
    super(host, settings, saved?.reporter);
    this.#settings = settings;
    this.#queue = [...(saved?.queue ?? [])];
    this.#exchange = new ConfirmableExchange(
      {
        random: () => host.random(),
        send: (datagram) => host.sendDatagram!(datagram, this.#state.gateway ?? undefined),
        startTimer: (delayUs) => {
          host.setTimer(SERVER_TIMERS.exchange, delayUs, "CoAP ACK timeout");
          host.expectAnswer?.(true);
        },
        stopTimer: () => {
          host.cancelTimer(SERVER_TIMERS.exchange);
          host.expectAnswer?.(false);
        },
      },
      saved?.exchange,
    );
    this.#state = { ...(saved?.server ?? INITIAL_SERVER_STATE) };
  }

  /** Whether the gateway observes the resource. */
  get isObserved(): boolean {
    return this.#state.observer !== null;
  }

  /** After a reboot, sends any retained reading at once, since Max-Age may have expired. */
  override start(): void {
    this.#state.nextId = Math.floor(this.host.random() * MESSAGE_ID_COUNT);
    this.reporter.start();
    if (this.#state.latest === null) return;
    this.#state.isNotificationDue = this.isObserved;
    if (this.#exchange.isBusy) this.#exchange.resume();
    else if (this.isObserved) this.#sendNext();
    else this.#registerSoon();
  }

  compare(value: number): Comparison | undefined {
    return this.reporter.compare(value);
  }

  /** CoAP uses only datagrams; a raw frame belongs to another protocol. */
  override onFrame(): void {
    this.host.note("malformed");
  }

  onDatagram(datagram: Uint8Array, from: Address): void {
    const message = decodeMessage(datagram);
    if (message === undefined) this.host.note("malformed");
    else if (message.type === "ack" || message.type === "rst") this.#onAckOrReset(message);
    else if (message.type === "con") this.#handleRequest(message, from);
  }

  override onTimer(timer: number): void {
    if (timer === SERVER_TIMERS.exchange) {
      if (!this.#exchange.retransmit()) this.#giveUp();
    } else if (timer === SERVER_TIMERS.silence || timer === SERVER_TIMERS.pacing) {
      if (timer === SERVER_TIMERS.silence && this.isObserved && !this.#exchange.isBusy)
        this.#state.isNotificationDue = true;
      this.#sendNext();
    } else this.reporter.onTimer(timer, this.sink);
  }

  snapshot(): PlainData {
    return {
      server: { ...this.#state },
      reporter: this.reporter.snapshot(),
      queue: [...this.#queue],
      exchange: this.#exchange.snapshot(),
    } satisfies ServerSnapshot;
  }

  /** Sends what is due, if nothing is outstanding. */
  #sendNext(): void {
    if (this.#exchange.isBusy) return;
    const nowUs = this.host.clockUs();
    // Registrations are renewed daily.
    const needsRegistration = !this.isObserved || nowUs - this.#state.registeredUs >= US_PER_DAY;
    if (needsRegistration && nowUs >= this.#state.holdOffUntilUs)
      this.#sendConfirmable(buildRegistration(this.#nextId(), this.host.name, this.#settings.path), null);
    else if (this.isObserved && (this.#queue.length > 0 || this.#state.isNotificationDue)) this.#notify(nowUs);
  }

  #notify(nowUs: number): void {
    const isPaused = nowUs < this.#state.pausedUntilUs;
    const isConfirmable = this.#needsConfirmable(nowUs) || (isPaused && this.#shouldMeasureRtt(nowUs));
    if (!isConfirmable && isPaused) {
      this.host.setTimer(SERVER_TIMERS.pacing, this.#state.pausedUntilUs - nowUs, "CoAP pacing");
      return;
    }
    const reading = this.#takeReading();
    const id = this.#nextId();
    if (isConfirmable) {
      this.#sendConfirmable(this.#notification("con", id, reading), reading);
      return;
    }
    this.#state.lastNonId = id;
    this.#state.pausedUntilUs = nowUs + this.#state.rttUs;
    this.#send(this.#notification("non", id, reading), this.#state.gateway!);
    this.#sendNext();
  }

  /**
   * Whether a notification that pacing would delay is confirmed instead, to measure the RTT. There is no estimate if the registration was
   * retransmitted, and a backlog may be due to an estimate from a congested moment.
   */
  #shouldMeasureRtt(nowUs: number): boolean {
    const { rttUs, measureFromUs } = this.#state;
    return nowUs >= measureFromUs && (rttUs === INITIAL_RTT_US || this.#queue.length > 1);
  }

  #needsConfirmable(nowUs: number): boolean {
    return this.#settings.confirmable || nowUs >= this.#state.confirmedUs + this.#settings.confirmAfterUs;
  }

  /**
   * The oldest queued reading, or else a heartbeat. A recent reading is resent unchanged, since a repeated request needs no new message.
   */
  #takeReading(): Uint8Array {
    this.#state.isNotificationDue = false;
    if (this.#queue.length > 0) return this.#queue.shift()!;
    const nowUs = this.host.clockUs();
    const freshUs = Math.min(MAX_TRANSMIT_WAIT_US, this.#settings.maxAgeS * US_PER_S);
    if (nowUs - this.#state.lastReportUs < freshUs) return this.#state.latest!;
    this.#state.lastReportUs = nowUs;
    this.reporter.sendHeartbeat({ hasRoom: () => true, publish: (reading) => this.#enqueue(reading) });
    return this.#queue.shift()!;
  }

  #notification(type: "con" | "non" | "ack", id: number, payload: Uint8Array): CoapMessage {
    const maxAgeUs = heartbeatDelayUs(this.host, this.#settings.maxAgeS * US_PER_S);
    const untilDueUs = type === "con" ? maxAgeUs : this.#state.confirmedUs + US_PER_DAY - this.host.clockUs();
    this.host.setTimer(SERVER_TIMERS.silence, Math.max(0, Math.min(maxAgeUs, untilDueUs)), "CoAP Max-Age");
    const sequence = (this.#state.sequence + 1) % SEQUENCE_LIMIT;
    this.#state.sequence = sequence;
    return buildNotification(this.#settings, { type, id, token: this.#state.observer!, sequence, payload });
  }

  #sendConfirmable(message: CoapMessage, reading: Uint8Array | null): void {
    this.#state.inFlight = reading;
    this.#state.sentUs = this.host.clockUs();
    this.#exchange.begin(message);
  }

  #onAckOrReset({ type, code, id }: CoapMessage): void {
    const isRejected = type === "rst";
    if (isRejected && id === this.#state.lastNonId) {
      this.#dropObserver();
      this.#registerSoon();
    }
    if (!this.#exchange.matches(id)) return;
    const nowUs = this.host.clockUs();
    const { inFlight, sentUs } = this.#state;
    if (this.#exchange.isFirstTry) {
      this.#state.rttUs = nowUs - sentUs;
      this.#state.pausedUntilUs = Math.min(this.#state.pausedUntilUs, nowUs + this.#state.rttUs);
    }
    if (this.#exchange.isFirstTry || inFlight !== null)
      this.#state.measureFromUs = nowUs + MEASURE_EVERY_RTTS * this.#state.rttUs;
    this.#exchange.end();
    this.#state.inFlight = null;
    if (inFlight === null) this.#registrationEnded(isSuccess(code));
    else if (isRejected) {
      this.#requeue(inFlight);
      this.#dropObserver();
    } else this.#state.confirmedUs = nowUs;
    if (isRejected) this.#registerSoon();
    else this.#sendNext();
  }

  /** Retransmissions are exhausted: drop the observer (RFC 7641 §4.5). */
  #giveUp(): void {
    this.host.note("given-up");
    this.host.forgetKeys?.();
    const { inFlight } = this.#state;
    this.#state.inFlight = null;
    if (inFlight !== null) this.#requeue(inFlight);
    this.#dropObserver();
    this.#registrationEnded(false);
  }

  /** Waits MAX_TRANSMIT_WAIT for the gateway's request, or for the network to recover. */
  #registrationEnded(isRegistered: boolean): void {
    const nowUs = this.host.clockUs();
    if (isRegistered) this.#state.registeredUs = nowUs;
    this.#state.holdOffUntilUs = nowUs + MAX_TRANSMIT_WAIT_US;
    this.host.setTimer(SERVER_TIMERS.silence, MAX_TRANSMIT_WAIT_US, "CoAP hold-off");
  }

  /** Registers now, or when the hold-off after the last registration ends. */
  #registerSoon(): void {
    const waitUs = this.#state.holdOffUntilUs - this.host.clockUs();
    if (waitUs > 0) this.host.setTimer(SERVER_TIMERS.silence, waitUs, "CoAP hold-off");
    else this.#sendNext();
  }

  #requeue(reading: Uint8Array): void {
    // A full queue drops its oldest reading, which is this one.
    if (this.#queue.length < this.#settings.queueReadings) this.#queue.unshift(reading);
    else this.#noteDropped(reading);
  }

  /** Drops the oldest reading on overflow, since observers want the newest state. */
  #enqueue(reading: Uint8Array): void {
    this.#state.latest = reading;
    if (this.#queue.push(reading) > this.#settings.queueReadings) this.#noteDropped(this.#queue.shift()!);
  }

  /** A payload may be a batch of readings. */
  #noteDropped(payload: Uint8Array): void {
    this.host.note("crowded-out", decodeReadings(payload, this.#settings.format, this.host.name, () => 0)?.length ?? 1);
  }

  #dropObserver(): void {
    this.#state.observer = null;
    this.#state.gateway = null;
    this.#state.isNotificationDue = false;
  }

  /** A response goes to the endpoint of the request (RFC 7252 §5.3.2). */
  #handleRequest(message: CoapMessage, from: Address): void {
    const respond = (response: Parameters<typeof piggybackedResponse>[1]): void =>
      this.#send(piggybackedResponse(message, response), from);
    if (!isRequest(message.code)) this.#send(emptyMessage("rst", message.id), from);
    else if (readUriPath(message) !== this.#settings.path) respond({ code: CODE.notFound });
    else if (message.code !== CODE.get) respond({ code: CODE.methodNotAllowed });
    else if (this.#state.latest === null) respond({ code: CODE.serviceUnavailable });
    else if (readUintOption(message, OPTION.observe) === 0) this.#observe(message, from);
    else respond(contentResponse(this.#settings, this.#state.latest));
  }

  /** The node has room for one observer, so the newest request replaces any other. */
  #observe({ id, token }: CoapMessage, from: Address): void {
    const isRepeated = id === this.#state.lastRequestId;
    this.#state.lastRequestId = id;
    if (!this.isObserved) {
      const { testsGateway, confirmAfterUs } = this.#settings;
      this.#state.confirmedUs =
        this.host.clockUs() - (testsGateway ? Math.floor(this.host.random() * confirmAfterUs) : 0);
    }
    this.#state.observer = token.slice();
    this.#state.gateway = from;
    this.host.sessionEvent?.("connected");
    // An Observe request implies that the registration arrived.
    if (this.#exchange.isBusy && this.#state.inFlight === null) {
      this.#exchange.end();
      this.#registrationEnded(true);
    }
    if (!this.#needsConfirmable(this.host.clockUs())) {
      this.#send(this.#notification("ack", id, this.#takeReading()), from);
    } else {
      // Use a separate confirmable response, since ACKs are not retransmitted (RFC 7252 §5.2.2).
      this.#send(emptyMessage("ack", id), from);
      if (!isRepeated && !this.#exchange.isBusy) this.#state.isNotificationDue = true;
    }
    this.#sendNext();
  }

  #nextId(): number {
    const id = this.#state.nextId;
    this.#state.nextId = (id + 1) % MESSAGE_ID_COUNT;
    return id;
  }

  #send(message: CoapMessage, to: Address): void {
    this.host.sendDatagram!(encodeMessage(message), to);
  }
}
