/**
 * A CoAP sensor node: a server with one resource (RFC 7252), observed by the gateway (RFC 7641).
 * On its first reading it registers with the gateway's resource directory (RFC 9176 §5). The gateway then sends a GET with Observe, and
 * each later reading becomes a notification. Readings queue while there is no observer or a confirmable message is outstanding.
 * A restarted gateway has lost its observations and answers notifications with RST (RFC 7252 §1.2). The node then registers again and
 * resends its last reading.
 */

import type { Host, PlainData } from "../../../host.ts";
import type { Comparison } from "../../mesh/comparing.ts";
import { type PayloadSink, ReportingNode } from "../sample-reporter.ts";
import { decodeMessage, encodeMessage } from "./codec.ts";
import { ConfirmableExchange, MAX_TRANSMIT_WAIT_US } from "./exchange.ts";
import {
  piggybackedResponse,
  CODE,
  type CoapMessage,
  emptyMessage,
  isRequest,
  isSuccess,
  readNumberOption,
  OPTION,
  readUriPath,
} from "./message.ts";
import { contentResponse, buildNotification } from "./notification.ts";
import { ReadingQueue } from "./readings.ts";
import { DAY_US, CONFIRM_EARLY_US, buildRegistration } from "./registration.ts";
import type { ServerSettings } from "./server-settings.ts";
import { INITIAL_SERVER_STATE, type ServerSnapshot, type ServerState } from "./server-state.ts";

const SERVER_TIMERS = { exchange: 0, silence: 1, pace: 2 } as const;
const US_PER_S = 1_000_000;
const MESSAGE_ID_COUNT = 65_536;
/** An Observe option has up to three bytes. */
const SEQUENCE_LIMIT = 0x1_00_00_00;

export class CoapServerNode extends ReportingNode {
  readonly #settings: ServerSettings;
  readonly #readings: ReadingQueue;
  readonly #exchange: ConfirmableExchange;
  readonly #s: ServerState;
  protected readonly outlet: PayloadSink = {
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
      if (timer === SERVER_TIMERS.silence && this.isObserved && !this.#exchange.isBusy) this.#s.isNotificationDue = true;
      this.#sendNext();
    } else this.reporter.onTimer(timer, this.outlet);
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
    if (needsRegistration && nowUs >= this.#s.quietUntilUs) this.#register();
    else if (this.isObserved && (this.#readings.isWaiting || this.#s.isNotificationDue)) this.#notify(nowUs);
  }

  #register(): void {
    this.#sendConfirmable(buildRegistration(this.#takeId(), this.host.name, this.#settings.path), null);
  }

  #notify(nowUs: number): void {
    const isConfirmable = this.#needsConfirmable(nowUs);
    if (!isConfirmable && nowUs < this.#s.pausedUntilUs) {
      this.host.setTimer(SERVER_TIMERS.pace, this.#s.pausedUntilUs - nowUs);
      return;
    }
    const reading = this.#takeReading();
    const id = this.#takeId();
    if (isConfirmable) {
      this.#sendConfirmable(this.#notification("con", id, reading), reading);
      return;
    }
    this.#s.lastNonId = id;
    this.#s.pausedUntilUs = nowUs + this.#s.roundTripUs;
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
    if (this.#readings.isWaiting) return this.#readings.take()!;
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
    return buildNotification(this.#settings, { type, id, token: this.#s.observer!, sequence: this.#s.sequence, payload });
  }

  #sendConfirmable(message: CoapMessage, reading: Uint8Array | null): void {
    this.#s.sending = reading;
    this.#s.sentUs = this.host.clockUs();
    this.#exchange.begin(message);
  }

  #onAckOrReset({ type, code, id }: CoapMessage): void {
    const isRejected = type === "rst";
    if (isRejected && id === this.#s.lastNonId) {
      this.#loseObserver();
      this.#registerSoon();
    }
    if (!this.#exchange.matches(id)) return;
    const nowUs = this.host.clockUs();
    if (this.#exchange.isFirstTry) this.#s.roundTripUs = nowUs - this.#s.sentUs;
    this.#exchange.end();
    const { sending } = this.#s;
    this.#s.sending = null;
    if (sending === null) this.#registrationEnded(isSuccess(code));
    else if (isRejected) {
      this.#putBack(sending);
      this.#loseObserver();
    } else this.#s.confirmedUs = nowUs;
    if (isRejected) this.#registerSoon();
    else this.#sendNext();
  }

  /** Retransmissions are exhausted: drop the observer (RFC 7641 §4.5). */
  #giveUp(): void {
    this.host.note("given-up");
    const { sending } = this.#s;
    this.#s.sending = null;
    if (sending !== null) {
      this.#putBack(sending);
      this.#loseObserver();
    }
    this.#registrationEnded(false);
  }

  /** Waits MAX_TRANSMIT_WAIT for the gateway's request, or for the network to recover. */
  #registrationEnded(isRegistered: boolean): void {
    const nowUs = this.host.clockUs();
    if (isRegistered) this.#s.registeredUs = nowUs;
    this.#s.quietUntilUs = nowUs + MAX_TRANSMIT_WAIT_US;
    this.host.setTimer(SERVER_TIMERS.silence, MAX_TRANSMIT_WAIT_US);
  }

  /** Registers now, or when the hold-off after the last registration ends. */
  #registerSoon(): void {
    const waitUs = this.#s.quietUntilUs - this.host.clockUs();
    if (waitUs > 0) this.host.setTimer(SERVER_TIMERS.silence, waitUs);
    else this.#sendNext();
  }

  #putBack(reading: Uint8Array): void {
    if (!this.#readings.putBack(reading)) this.host.note("crowded-out");
  }

  #loseObserver(): void {
    this.#s.observer = null;
    this.#s.isNotificationDue = false;
  }

  #handleRequest(message: CoapMessage): void {
    if (!isRequest(message.code)) this.#send(emptyMessage("rst", message.id));
    else if (readUriPath(message) !== this.#settings.path) this.#send(piggybackedResponse(message, { code: CODE.notFound }));
    else if (message.code !== CODE.get) this.#send(piggybackedResponse(message, { code: CODE.methodNotAllowed }));
    else if (this.#readings.latest === undefined) this.#send(piggybackedResponse(message, { code: CODE.serviceUnavailable }));
    else if (readNumberOption(message, OPTION.observe) === 0) this.#observe(message);
    else this.#send(piggybackedResponse(message, contentResponse(this.#settings, this.#readings.latest)));
  }

  #observe({ id, token }: CoapMessage): void {
    const isRepeated = id === this.#s.lastRequestId;
    this.#s.lastRequestId = id;
    if (!this.isObserved) this.#s.confirmedUs = this.host.clockUs();
    this.#s.observer = token.slice();
    // An Observe request implies that the registration arrived.
    if (this.#exchange.isBusy && this.#s.sending === null) {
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

  #takeId(): number {
    const id = this.#s.nextId;
    this.#s.nextId = (id + 1) % MESSAGE_ID_COUNT;
    return id;
  }

  #send(message: CoapMessage): void {
    this.host.sendDatagram!(encodeMessage(message));
  }
}
