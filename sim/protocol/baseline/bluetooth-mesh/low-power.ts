/**
 * A Low Power node polls its Friend periodically and listens only for the response. Friend establishment is not modelled: it uses the
 * strongest neighbour, then the next if that one fails to respond.
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/lpn.c and Kconfig.
 */
import type { Address, Host, PlainData } from "../../../host.ts";
import type { AdvertisingBearer } from "./bearer.ts";
import { RECEIVE_DELAY_US, RECEIVE_WINDOW_US } from "./friend.ts";
import { encodePoll, decodePoll } from "./friend-packets.ts";

export const POLL_TIMER = 3;
/** Polls are sent twice (POLL_XMIT), which counts as 80 ms (adv_legacy.c). */
const POLL_TRANSMIT = { times: 2, interval: 20_000 };
const POLL_DURATION_US = 80_000;
/** Guard time around the receive window (BT_MESH_LPN_SCAN_LATENCY). */
const SCAN_LATENCY_US = 10_000;
/** POLL_RETRY_TIMEOUT and REQ_ATTEMPTS_MAX. */
const POLL_RETRY_US = 100_000;
const POLL_ATTEMPTS_MAX = 6;

type Phase = "asleep" | "asking" | "waiting" | "listening";

type LowPowerState = {
  readonly phase: Phase;
  readonly turn: number;
  readonly attempts: number;
  /** Number of Friends abandoned. */
  readonly givenUp: number;
};

export class LowPowerNode {
  readonly #host: Host;
  readonly #bearer: AdvertisingBearer;
  readonly #address: number;
  readonly #intervalUs: number;
  #state: LowPowerState;

  /** @param intervalUs poll interval */
  constructor(host: Host, bearer: AdvertisingBearer, address: number, intervalUs: number, state?: PlainData) {
    this.#host = host;
    this.#bearer = bearer;
    this.#address = address;
    this.#intervalUs = intervalUs;
    this.#state = (state as LowPowerState | undefined) ?? { phase: "asleep", turn: 0, attempts: 0, givenUp: 0 };
  }

  /** Starts with a random offset, to desynchronise nodes. */
  start(): void {
    this.#sleep(this.#host.random() * this.#intervalUs);
  }

  onTimer(): void {
    const { phase } = this.#state;
    if (phase === "asleep") this.#poll();
    else if (phase === "waiting") this.#listen();
    else if (phase === "listening") this.#onTimeout();
  }

  /** The receive delay starts at a poll's first transmission. */
  onSent(frame: Uint8Array): void {
    if (this.#state.phase !== "asking" || decodePoll(frame) === undefined) return;
    this.#state = { ...this.#state, phase: "waiting" };
    this.#host.setTimer(POLL_TIMER, RECEIVE_DELAY_US - SCAN_LATENCY_US);
  }

  expectsResponseFrom(from: Address): boolean {
    return this.#state.phase === "listening" && from === this.#friend();
  }

  /** @param isMessage more may be queued, so poll again at once */
  onResponse(isMessage: boolean): void {
    this.#state = { ...this.#state, attempts: 0, turn: 1 - this.#state.turn };
    this.#sleep(isMessage ? 0 : this.#intervalUs);
  }

  snapshot(): PlainData {
    return this.#state;
  }

  #friend(): Address | undefined {
    const strength = (neighbour: Address) => this.#host.signalStrengthDbm?.(neighbour) ?? 0;
    const friends = [...this.#host.neighbours()].sort((a, b) => strength(b) - strength(a));
    return friends[this.#state.givenUp % friends.length];
  }

  #poll(): void {
    const friend = this.#friend();
    if (friend === undefined) return;
    const poll = encodePoll({ from: this.#address, turn: this.#state.turn });
    if (this.#bearer.add(poll, POLL_TRANSMIT, false, friend)) this.#state = { ...this.#state, phase: "asking" };
    else this.#sleep(POLL_RETRY_US);
  }

  #listen(): void {
    this.#state = { ...this.#state, phase: "listening" };
    this.#host.restRadio?.(false);
    this.#host.setTimer(POLL_TIMER, POLL_DURATION_US + SCAN_LATENCY_US + RECEIVE_WINDOW_US);
  }

  #onTimeout(): void {
    const attempts = this.#state.attempts + 1;
    const isOver = attempts === POLL_ATTEMPTS_MAX;
    const { givenUp } = this.#state;
    this.#state = { ...this.#state, attempts: isOver ? 0 : attempts, givenUp: givenUp + (isOver ? 1 : 0) };
    this.#sleep(isOver ? this.#intervalUs : POLL_RETRY_US);
  }

  #sleep(forUs: number): void {
    this.#state = { ...this.#state, phase: "asleep" };
    this.#host.restRadio?.(true);
    this.#host.setTimer(POLL_TIMER, Math.floor(forUs));
  }
}
