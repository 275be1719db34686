/**
 * Over-the-air activation (OTAA) on a device. It retries by its stack's strategy (`device-stacks.ts`) until accepted or out of airtime
 * budget, and after that whenever it has data to send.
 */
import type { LorawanHost } from "../../../base/lorawan-radio.ts";
import type { PlainData } from "../../../host.ts";
import { type DeviceStackName, deviceStacks, takeRate } from "./device-stacks.ts";
import { allowanceFrom, type JoinAllowance, spend } from "./join-allowance.ts";
import { encodeRequest, REQUEST_BYTES } from "./join-frame.ts";
import { FIRST_SETTINGS } from "./link-settings.ts";
import { UPLINK_TIMER } from "./uplinks.ts";

const US_PER_S = 1_000_000;
/** From the end of a request to RX2 (LoRaMac-node v4.7, RegionCommon.h). */
const SECOND_WINDOW_US = 6 * US_PER_S;
const TOKEN = 0;

type JoiningState = {
  readonly isJoined: boolean;
  readonly requests: number;
  /** Whether a Join-Accept is awaited. */
  readonly isAsking: boolean;
  /** `null` until joining starts after a boot. */
  readonly allowance: JoinAllowance | null;
  /** Data rate of the last request, and remaining quota per data rate. */
  readonly dataRate: number;
  readonly ratesLeft: readonly number[];
};

const AS_BOOTED = { isAsking: false, allowance: null, dataRate: FIRST_SETTINGS.dataRate, ratesLeft: [] } as const;

/** Join state at first boot, with or without a session. */
export function joiningAtFirst(isJoined: boolean): PlainData {
  return { isJoined, requests: 0, ...AS_BOOTED };
}

/** Join state after losing the session: only the request count (DevNonce) remains. */
export function withoutSession(state: PlainData): PlainData {
  const { requests } = state as JoiningState;
  return { isJoined: false, requests, ...AS_BOOTED };
}

export class Joining {
  readonly #host: LorawanHost;
  readonly #device: number;
  readonly #stack: DeviceStackName;
  #isJoined: boolean;
  #requests: number;
  #isAsking: boolean;
  #allowance: JoinAllowance | null;
  #dataRate: number;
  #ratesLeft: readonly number[];

  constructor(host: LorawanHost, device: number, stack: DeviceStackName, state: PlainData) {
    const { isJoined, requests, isAsking, allowance, dataRate, ratesLeft } = state as JoiningState;
    this.#host = host;
    this.#device = device;
    this.#stack = stack;
    this.#isJoined = isJoined;
    this.#requests = requests;
    this.#isAsking = isAsking;
    this.#allowance = allowance;
    this.#dataRate = dataRate;
    this.#ratesLeft = ratesLeft;
  }

  get isJoined(): boolean {
    return this.#isJoined;
  }

  /** Data rate of the last request, which the device keeps after joining. */
  get dataRate(): number {
    return this.#dataRate;
  }

  /** Starts joining after a boot without a session. */
  start(): void {
    const { firstWithinUs } = deviceStacks[this.#stack];
    this.#host.setServer?.(undefined);
    this.#host.note("joining");
    this.#allowance = allowanceFrom(this.#host.clockUs());
    this.#isAsking = firstWithinUs > 0;
    if (this.#isAsking) this.#host.setTimer(UPLINK_TIMER, Math.floor(firstWithinUs * this.#host.random()));
    else this.ask();
  }

  /** Sends a Join-Request unless one is pending or the budget is spent. */
  ask(): void {
    if (this.#isAsking || this.#allowance === null) return;
    this.#chooseRate();
    const left = spend(this.#allowance, this.#requestUs, this.#host.clockUs());
    if (left === undefined) return;
    this.#allowance = left;
    this.#isAsking = true;
    this.#host.broadcast(encodeRequest(this.#device, this.#requests++), TOKEN);
  }

  /** Schedules the retry after a request's receive windows. */
  transmitted(): void {
    const { againAfterUs } = deviceStacks[this.#stack];
    const againUs = againAfterUs(this.#host.random(), this.#requestUs, this.#upUs);
    this.#host.setTimer(UPLINK_TIMER, SECOND_WINDOW_US + againUs);
  }

  /** No Join-Accept arrived. */
  onTimer(): void {
    this.#isAsking = false;
    this.ask();
  }

  accepted(): void {
    this.#host.cancelTimer(UPLINK_TIMER);
    this.#host.note("joined");
    this.#isJoined = true;
    this.#isAsking = false;
  }

  snapshot(): PlainData {
    return {
      isJoined: this.#isJoined,
      requests: this.#requests,
      isAsking: this.#isAsking,
      allowance: this.#allowance,
      dataRate: this.#dataRate,
      ratesLeft: this.#ratesLeft,
    } satisfies JoiningState;
  }

  get #requestUs(): number {
    return this.#host.airtimeUs?.(REQUEST_BYTES) ?? 0;
  }

  get #upUs(): number {
    return this.#host.clockUs() - this.#allowance!.bootedUs;
  }

  #chooseRate(): void {
    const { lorawan } = this.#host;
    const shares = lorawan?.dataRates.joinShares;
    this.#dataRate = FIRST_SETTINGS.dataRate;
    if (shares !== undefined && this.#upUs < deviceStacks[this.#stack].variesRateUs)
      ({ dataRate: this.#dataRate, left: this.#ratesLeft } = takeRate(shares, this.#ratesLeft, this.#host.random()));
    lorawan?.set(this.#dataRate, FIRST_SETTINGS.power, true);
  }
}
