/**
 * Client side of CoAP Observe (RFC 7641 §3) for one node's resource: sends the request, processes notifications, and requests again on
 * timeout.
 */

import { isSameBytes } from "../../../../models/base/bytes.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import type { PlainData } from "../../../host.ts";
import { decodeReadings, hasTimestamp, type PayloadFormat, type Reading } from "../payload.ts";
import { isNewerReading } from "../reading-timestamps.ts";
import { ConfirmableExchange, type ExchangePort, MAX_TRANSMIT_WAIT_US } from "./confirmable-exchange.ts";
import {
  CODE,
  type CoapMessage,
  DEFAULT_MAX_AGE_S,
  isSuccess,
  OPTION,
  pathOptions,
  readUintOption,
  request,
  uintOption,
} from "./message.ts";
import { REGISTRATION_LIFETIME_US } from "./resource-directory.ts";

/** Services that the gateway provides. */
export interface ObservationPort extends ExchangePort {
  clockUs(): number;
  nextId(): number;
  deliver(reading: Reading): void;
  /** Timestamp of a bare value, ms; see `recoverTimestamp`. */
  timestampFor(origin: string, value: number, afterMs: number): number;
  note(counter: "duplicate" | "outdated" | "malformed" | "given-up"): void;
}

/** The observed resource and its payload format. */
export interface ObservedResource {
  readonly path: string;
  readonly format: PayloadFormat;
}

interface ObservationState {
  readonly endpoint: string;
  readonly token: Uint8Array;
  registeredUs: number;
  /** Message ID of the last registration, to detect retransmissions. */
  registrationId: number;
  /** Observe value and arrival time of the newest notification; `null` from a registration until its request is answered. */
  newest?: { readonly sequence: number; readonly atUs: number } | null;
  newestMs: number;
  /** The value that was accepted last, if payloads have no timestamp. */
  bareValue?: number;
  /** Timestamp ranges of the most recently accepted notifications. */
  recentRanges?: readonly (readonly [fromMs: number, toMs: number])[];
  /** Max-Age of the last reading. */
  maxAgeUs: number;
  /** Doubles with each failed request since the last notification. */
  backoffFactor: number;
}

/** Our choice: while retransmitting a notification, a node sends no others except responses to requests. */
const RECENT_NOTIFICATIONS = 4;
/** Observe values are 24-bit serial numbers (RFC 7641 §3.4). */
const SEQUENCE_HALF_RANGE = 0x80_00_00;
/** After this time, Observe values no longer order notifications (RFC 7641 §3.4). */
const SEQUENCE_VALIDITY_US = 128 * US_PER_S;

export class Observation {
  readonly #resource: ObservedResource;
  readonly #port: ObservationPort;
  readonly #exchange: ConfirmableExchange;
  readonly #state: ObservationState;

  /** @param state a {@link snapshot}, or for a new observation its endpoint and the token that identifies it */
  constructor(resource: ObservedResource, port: ObservationPort, state: PlainData) {
    const { exchange, ...saved } = state as Pick<ObservationState, "endpoint" | "token"> & { exchange?: PlainData };
    this.#resource = resource;
    this.#port = port;
    this.#state = {
      registeredUs: 0,
      registrationId: -1,
      newestMs: Number.MIN_SAFE_INTEGER,
      maxAgeUs: DEFAULT_MAX_AGE_S * US_PER_S,
      backoffFactor: 1,
      ...saved,
    };
    this.#exchange = new ConfirmableExchange(port, exchange);
  }

  get endpoint(): string {
    return this.#state.endpoint;
  }

  /** Restarts the timers after a reboot. */
  resume(): void {
    if (this.#exchange.isBusy) this.#exchange.resume();
    else this.#armTimeout();
  }

  /**
   * Starts observing a node that has registered.
   * @param id the registration's message ID
   */
  onRegistration(id: number): void {
    if (id === this.#state.registrationId) return;
    this.#state.registrationId = id;
    this.#state.registeredUs = this.#port.clockUs();
    this.#state.newest = null;
    this.#sendObserveRequest();
  }

  /** Handles an ACK (empty or piggybacked) or RST. */
  onAckOrReset(message: CoapMessage): void {
    if (!this.#exchange.matches(message.id)) return;
    this.#exchange.end();
    if (this.#state.newest === null) delete this.#state.newest;
    if (isSuccess(message.code)) this.#processResponse(message);
    else this.#armTimeout();
  }

  /** Handles a notification; returns false if its token does not match. */
  onNotification(message: CoapMessage): boolean {
    if (!isSameBytes(message.token, this.#state.token)) return false;
    // A separate response also ends the request's retransmission (RFC 7252 §5.2.2).
    this.#exchange.end();
    this.#processResponse(message);
    return true;
  }

  /** Returns false if the node's registration has expired. */
  onTimer(): boolean {
    if (this.#exchange.isBusy) {
      if (this.#exchange.retransmit()) return true;
      this.#port.note("given-up");
      this.#state.backoffFactor *= 2;
      this.#armTimeout();
      return true;
    }
    if (this.#port.clockUs() - this.#state.registeredUs > REGISTRATION_LIFETIME_US) return false;
    this.#sendObserveRequest();
    return true;
  }

  snapshot(): PlainData {
    return { ...this.#state, exchange: this.#exchange.snapshot() };
  }

  #sendObserveRequest(): void {
    const options = [uintOption(OPTION.observe, 0), ...pathOptions(this.#resource.path)];
    this.#exchange.begin({ ...request(CODE.get, this.#port.nextId(), options), token: this.#state.token });
  }

  /** Waits for Max-Age plus the retransmission time, doubled after each failed request. */
  #armTimeout(): void {
    this.#port.startTimer((this.#state.maxAgeUs + MAX_TRANSMIT_WAIT_US) * this.#state.backoffFactor, "CoAP Max-Age");
  }

  #processResponse(message: CoapMessage): void {
    this.#state.backoffFactor = 1;
    this.#state.maxAgeUs = (readUintOption(message, OPTION.maxAge) ?? DEFAULT_MAX_AGE_S) * US_PER_S;
    this.#armTimeout();
    const readings = decodeReadings(message.payload, this.#resource.format, this.#state.endpoint, (origin, value) =>
      this.#port.timestampFor(origin, value, this.#state.newestMs),
    );
    if (readings === undefined) {
      this.#port.note("malformed");
      return;
    }
    const sequence = readUintOption(message, OPTION.observe);
    const freshness = this.#classifyFreshness(sequence);
    const accepted = readings.filter((reading) => this.#deliverIfNew(reading, freshness));
    if (accepted.length > 0) {
      const times = [accepted[0].timestampMs, accepted.at(-1)!.timestampMs] as const;
      this.#state.recentRanges = [...(this.#state.recentRanges ?? []).slice(1 - RECENT_NOTIFICATIONS), times];
    }
    if (sequence !== undefined && (freshness === "newer" || accepted.length > 0))
      this.#state.newest = { sequence, atUs: this.#port.clockUs() };
  }

  /** Orders a notification by its Observe value. A plain response, which has none, counts as newer. */
  #classifyFreshness(sequence: number | undefined): "newer" | "older" | "unknown" {
    const { newest } = this.#state;
    // The node may have restarted its Observe values, but an old notification may also still be under way.
    if (newest === null) return "unknown";
    if (sequence === undefined || !newest || isAhead(sequence, newest.sequence)) return "newer";
    return this.#port.clockUs() - newest.atUs > SEQUENCE_VALIDITY_US ? "unknown" : "older";
  }

  /**
   * Delivers a reading unless it is stale. A newer notification may carry an earlier timestamp if the node's clock was set back, so such a
   * reading is stale only if already received. Once Observe values have expired, timestamps decide, or else the order of arrival.
   */
  #deliverIfNew(reading: Reading, freshness: "newer" | "older" | "unknown"): boolean {
    const { timestampMs } = reading;
    const { newestMs, recentRanges = [] } = this.#state;
    const isKnown = () => recentRanges.some(([fromMs, toMs]) => timestampMs >= fromMs && timestampMs <= toMs);
    const isNew =
      freshness === "newer"
        ? timestampMs > newestMs || (timestampMs < newestMs && !isKnown())
        : freshness === "unknown" && isNewerReading(timestampMs, newestMs, this.#port.clockUs());
    const isBare = !hasTimestamp(this.#resource.format.form);
    const seemsNew = isBare && freshness !== "older" && reading.value !== this.#state.bareValue;
    if (!isNew && !seemsNew) {
      this.#port.note(timestampMs === newestMs ? "duplicate" : "outdated");
      return false;
    }
    if (isNew) this.#state.newestMs = timestampMs;
    if (isBare) this.#state.bareValue = reading.value;
    this.#port.deliver(reading);
    return true;
  }
}

/** RFC 7641 §3.4. */
function isAhead(sequence: number, other: number): boolean {
  return sequence > other ? sequence - other < SEQUENCE_HALF_RANGE : other - sequence > SEQUENCE_HALF_RANGE;
}
