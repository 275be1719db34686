/**
 * A CoAP sensor node: a server with one resource (RFC 7252), observed by the gateway (RFC 7641).
 * On its first reading it registers with the gateway's resource directory (RFC 9176 §5). The gateway then sends a GET with Observe, and
 * each later reading becomes a notification. Readings queue while there is no observer or a confirmable message is outstanding.
 * A restarted gateway has lost its observations and answers notifications with RST (RFC 7252 §1.2). The node then registers again and
 * resends its last reading.
 */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { Host, PlainData } from "../../../host.ts";
import type { Comparison } from "../../mesh/change-comparison.ts";
import type { PayloadSink, SampleReporterSettings } from "../sample-reporter.ts";
import { ReportingNode } from "../sample-reporter.ts";
import { ConfirmableExchange, MAX_TRANSMIT_WAIT_US } from "./confirmable-exchange.ts";
import type { CoapMessage } from "./message.ts";
import {
  CODE,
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
import type { ContentSettings } from "./notification.ts";
import { buildNotification, contentResponse } from "./notification.ts";
import { buildRegistration, CONFIRM_EARLY_US, DAY_US } from "./resource-directory.ts";

// Bounded queue of readings awaiting notification, plus the resource's latest value.

type ReadingQueueState = {
  readonly waiting: readonly Uint8Array[];
  readonly latest: Uint8Array | null;
};

class ReadingQueue {
  readonly #limit: number;
  readonly #queue: Uint8Array[];
  #latest: Uint8Array | undefined;

  constructor(limit: number, state?: PlainData) {
    const saved = state as ReadingQueueState | undefined;
    this.#limit = limit;
    this.#queue = [...(saved?.waiting ?? [])];
    this.#latest = saved?.latest ?? undefined;
  }

  /** The newest reading, sent or not. */
  get latest(): Uint8Array | undefined {
    return this.#latest;
  }

  /** Whether any reading is unsent. */
  get hasPending(): boolean {
    return this.#queue.length > 0;
  }

  /** Appends a reading. Returns false if the oldest was dropped, since observers want the newest state. */
  add(reading: Uint8Array): boolean {
    this.#latest = reading;
    this.#queue.push(reading);
    return this.#enforceLimit();
  }

  take(): Uint8Array | undefined {
    return this.#queue.shift();
  }

  /** Requeues an undelivered reading; returns false if there is no room. */
  requeue(reading: Uint8Array): boolean {
    this.#queue.unshift(reading);
    return this.#enforceLimit();
  }

  snapshot(): PlainData {
    return { waiting: [...this.#queue], latest: this.#latest ?? null } satisfies ReadingQueueState;
  }

  #enforceLimit(): boolean {
    if (this.#queue.length <= this.#limit) return true;
    this.#queue.shift();
    return false;
  }
}

// Configuration shared by all CoAP nodes.

export interface ServerSettings extends SampleReporterSettings, ContentSettings {
  /** Path of the resource, without a leading slash. */
  readonly path: string;
  readonly confirmable: boolean;
  readonly queueReadings: number;
}

/** Spacing of non-confirmable notifications until an RTT is measured (RFC 7641 §4.5.1). */
const INITIAL_RTT_US = 3_000_000;

interface ServerState {
  nextId: number;
  /** The observer's token, or `null`. */
  observer: Uint8Array | null;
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
  /** No further non-confirmable notification before this instant. */
  pausedUntilUs: number;
}

const INITIAL_SERVER_STATE: ServerState = {
  nextId: 0,
  observer: null,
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
  pausedUntilUs: 0,
};

type ServerSnapshot = {
  readonly server: ServerState;
  readonly reporter: PlainData;
  readonly readings: PlainData;
  readonly exchange: PlainData;
};

const SERVER_TIMERS = { exchange: 0, silence: 1, pace: 2 } as const;
const MESSAGE_ID_COUNT = 65_536;
/** An Observe option has up to three bytes. */
const SEQUENCE_LIMIT = 0x1_00_00_00;

export class CoapServerNode extends ReportingNode {
  readonly #settings: ServerSettings;
  readonly #readings: ReadingQueue;
  readonly #exchange: ConfirmableExchange;
  readonly #s: ServerState;
  protected readonly sink: PayloadSink = {
    hasRoom: () => true,
    publish: (reading) => {
      this.#s.lastReportUs = this.host.clockUs();
      if (!this.#readings.add(reading)) this.host.note("crowded-out");
      this.#sendNext();
    },
  };

  constructor(host: Host, settings: ServerSettings, state?: PlainData) {
    const saved = state as ServerSnapshot | undefined;
    super(host, settings, saved?.reporter);
    this.#settings = settings;
    this.#readings = new ReadingQueue(settings.queueReadings, saved?.readings);
    this.#exchange = new ConfirmableExchange(
      {
        random: () => host.random(),
        send: (datagram) => host.sendDatagram!(datagram),
        startTimer: (delayUs) => {
          host.setTimer(SERVER_TIMERS.exchange, delayUs);
          host.expectAnswer?.(true);
        },
        stopTimer: () => {
          host.cancelTimer(SERVER_TIMERS.exchange);
          host.expectAnswer?.(false);
        },
      },
      saved?.exchange,
    );
    this.#s = { ...(saved?.server ?? INITIAL_SERVER_STATE) };
  }

  /** Whether the gateway observes the resource. */
  get isObserved(): boolean {
    return this.#s.observer !== null;
  }

  /** After a reboot, sends any retained reading at once, since Max-Age may have expired. */
  override start(): void {
    this.#s.nextId = Math.floor(this.host.random() * MESSAGE_ID_COUNT);
    this.reporter.start();
    if (this.#readings.latest === undefined) return;
    this.#s.isNotificationDue = this.isObserved;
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

  onDatagram(datagram: Uint8Array): void {
    const message = decodeMessage(datagram);
    if (message === undefined) this.host.note("malformed");
    else if (message.type === "ack" || message.type === "rst") this.#onAckOrReset(message);
    else if (message.type === "con") this.#handleRequest(message);
  }

  override onTimer(timer: number): void {
    if (timer === SERVER_TIMERS.exchange) {
      if (!this.#exchange.retransmit()) this.#giveUp();
    } else if (timer === SERVER_TIMERS.silence || timer === SERVER_TIMERS.pace) {
      if (timer === SERVER_TIMERS.silence && this.isObserved && !this.#exchange.isBusy)
        this.#s.isNotificationDue = true;
      this.#sendNext();
    } else this.reporter.onTimer(timer, this.sink);
  }

  snapshot(): PlainData {
    return {
      server: { ...this.#s },
      reporter: this.reporter.snapshot(),
      readings: this.#readings.snapshot(),
      exchange: this.#exchange.snapshot(),
    } satisfies ServerSnapshot;
  }

  /** Sends what is due, if nothing is outstanding. */
  #sendNext(): void {
    if (this.#exchange.isBusy) return;
    const nowUs = this.host.clockUs();
    const needsRegistration = !this.isObserved || nowUs - this.#s.registeredUs >= DAY_US;
    if (needsRegistration && nowUs >= this.#s.holdOffUntilUs) this.#register();
    else if (this.isObserved && (this.#readings.hasPending || this.#s.isNotificationDue)) this.#notify(nowUs);
  }

  #register(): void {
    this.#sendConfirmable(buildRegistration(this.#nextId(), this.host.name, this.#settings.path), null);
  }

  #notify(nowUs: number): void {
    const isConfirmable = this.#needsConfirmable(nowUs);
    if (!isConfirmable && nowUs < this.#s.pausedUntilUs) {
      this.host.setTimer(SERVER_TIMERS.pace, this.#s.pausedUntilUs - nowUs);
      return;
    }
    const reading = this.#takeReading();
    const id = this.#nextId();
    if (isConfirmable) {
      this.#sendConfirmable(this.#notification("con", id, reading), reading);
      return;
    }
    this.#s.lastNonId = id;
    this.#s.pausedUntilUs = nowUs + this.#s.rttUs;
    this.#send(this.#notification("non", id, reading));
    this.#sendNext();
  }

  #needsConfirmable(nowUs: number): boolean {
    return this.#settings.confirmable || nowUs + CONFIRM_EARLY_US >= this.#s.confirmedUs + DAY_US;
  }

  /**
   * The oldest queued reading, or else a heartbeat. A recent reading is resent unchanged, since a repeated request needs no new message.
   */
  #takeReading(): Uint8Array {
    this.#s.isNotificationDue = false;
    if (this.#readings.hasPending) return this.#readings.take()!;
    const nowUs = this.host.clockUs();
    const freshUs = Math.min(MAX_TRANSMIT_WAIT_US, this.#settings.maxAgeS * US_PER_S);
    if (nowUs - this.#s.lastReportUs < freshUs) return this.#readings.latest!;
    this.#s.lastReportUs = nowUs;
    this.reporter.sendHeartbeat({ hasRoom: () => true, publish: (reading) => this.#readings.add(reading) });
    return this.#readings.take()!;
  }

  #notification(type: "con" | "non" | "ack", id: number, payload: Uint8Array): CoapMessage {
    const maxAgeUs = this.#settings.maxAgeS * US_PER_S;
    const untilDueUs = type === "con" ? maxAgeUs : this.#s.confirmedUs + DAY_US - this.host.clockUs();
    this.host.setTimer(SERVER_TIMERS.silence, Math.max(0, Math.min(maxAgeUs, untilDueUs)));
    this.#s.sequence = (this.#s.sequence + 1) % SEQUENCE_LIMIT;
    return buildNotification(this.#settings, {
      type,
      id,
      token: this.#s.observer!,
      sequence: this.#s.sequence,
      payload,
    });
  }

  #sendConfirmable(message: CoapMessage, reading: Uint8Array | null): void {
    this.#s.inFlight = reading;
    this.#s.sentUs = this.host.clockUs();
    this.#exchange.begin(message);
  }

  #onAckOrReset({ type, code, id }: CoapMessage): void {
    const isRejected = type === "rst";
    if (isRejected && id === this.#s.lastNonId) {
      this.#dropObserver();
      this.#registerSoon();
    }
    if (!this.#exchange.matches(id)) return;
    const nowUs = this.host.clockUs();
    if (this.#exchange.isFirstTry) this.#s.rttUs = nowUs - this.#s.sentUs;
    this.#exchange.end();
    const { inFlight } = this.#s;
    this.#s.inFlight = null;
    if (inFlight === null) this.#registrationEnded(isSuccess(code));
    else if (isRejected) {
      this.#requeue(inFlight);
      this.#dropObserver();
    } else this.#s.confirmedUs = nowUs;
    if (isRejected) this.#registerSoon();
    else this.#sendNext();
  }

  /** Retransmissions are exhausted: drop the observer (RFC 7641 §4.5). */
  #giveUp(): void {
    this.host.note("given-up");
    const { inFlight } = this.#s;
    this.#s.inFlight = null;
    if (inFlight !== null) {
      this.#requeue(inFlight);
      this.#dropObserver();
    }
    this.#registrationEnded(false);
  }

  /** Waits MAX_TRANSMIT_WAIT for the gateway's request, or for the network to recover. */
  #registrationEnded(isRegistered: boolean): void {
    const nowUs = this.host.clockUs();
    if (isRegistered) this.#s.registeredUs = nowUs;
    this.#s.holdOffUntilUs = nowUs + MAX_TRANSMIT_WAIT_US;
    this.host.setTimer(SERVER_TIMERS.silence, MAX_TRANSMIT_WAIT_US);
  }

  /** Registers now, or when the hold-off after the last registration ends. */
  #registerSoon(): void {
    const waitUs = this.#s.holdOffUntilUs - this.host.clockUs();
    if (waitUs > 0) this.host.setTimer(SERVER_TIMERS.silence, waitUs);
    else this.#sendNext();
  }

  #requeue(reading: Uint8Array): void {
    if (!this.#readings.requeue(reading)) this.host.note("crowded-out");
  }

  #dropObserver(): void {
    this.#s.observer = null;
    this.#s.isNotificationDue = false;
  }

  #handleRequest(message: CoapMessage): void {
    if (!isRequest(message.code)) this.#send(emptyMessage("rst", message.id));
    else if (readUriPath(message) !== this.#settings.path)
      this.#send(piggybackedResponse(message, { code: CODE.notFound }));
    else if (message.code !== CODE.get) this.#send(piggybackedResponse(message, { code: CODE.methodNotAllowed }));
    else if (this.#readings.latest === undefined)
      this.#send(piggybackedResponse(message, { code: CODE.serviceUnavailable }));
    else if (readUintOption(message, OPTION.observe) === 0) this.#observe(message);
    else this.#send(piggybackedResponse(message, contentResponse(this.#settings, this.#readings.latest)));
  }

  #observe({ id, token }: CoapMessage): void {
    const isRepeated = id === this.#s.lastRequestId;
    this.#s.lastRequestId = id;
    if (!this.isObserved) this.#s.confirmedUs = this.host.clockUs();
    this.#s.observer = token.slice();
    // An Observe request implies that the registration arrived.
    if (this.#exchange.isBusy && this.#s.inFlight === null) {
      this.#exchange.end();
      this.#registrationEnded(true);
    }
    if (!this.#needsConfirmable(this.host.clockUs())) {
      this.#send(this.#notification("ack", id, this.#takeReading()));
    } else {
      // Use a separate confirmable response, since ACKs are not retransmitted (RFC 7252 §5.2.2).
      this.#send(emptyMessage("ack", id));
      if (!isRepeated && !this.#exchange.isBusy) this.#s.isNotificationDue = true;
    }
    this.#sendNext();
  }

  #nextId(): number {
    const id = this.#s.nextId;
    this.#s.nextId = (id + 1) % MESSAGE_ID_COUNT;
    return id;
  }

  #send(message: CoapMessage): void {
    this.host.sendDatagram!(encodeMessage(message));
  }
}
