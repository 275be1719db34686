/**
 * Over-the-air activation (OTAA) on a device. It retries by its stack's strategy (`join-strategies.ts`) until accepted or out of airtime
 * budget, and after that whenever it has data to send.
 */

import { US_PER_DAY, US_PER_S } from "../../../../models/base/units.ts";
import type { PlainData } from "../../../host.ts";
import { DEFAULT_LINK_SETTINGS } from "../../../lorawan/link-adr-commands.ts";
import { receiveDelaysUs } from "../../../lorawan/receive-delays.ts";
import type { LorawanHost } from "../../../lorawan-host.ts";
import { UPLINK_TIMER } from "./class-a-mac.ts";
import { encodeJoinRequest, JOIN_REQUEST_BYTES } from "./frame.ts";
import { type DeviceStackName, deviceStacks, drawDataRate } from "./join-strategies.ts";

// Airtime budget for Join-Requests, which protects a network when all devices reboot (LoRaWAN 1.0.3, clause 7). As in LoRaMac-node v4.7
// (RegionCommon.c: `UpdateTimeCredits`), a period's budget may be spent at once.

const HOUR_US = 3600 * US_PER_S;
/** Start after boot and budget of each period; the latest repeats daily. */
const JOIN_BUDGET_PERIODS = [
  { fromUs: 11 * HOUR_US, budgetUs: 8.7 * US_PER_S },
  { fromUs: HOUR_US, budgetUs: 36 * US_PER_S },
  { fromUs: 0, budgetUs: 36 * US_PER_S },
] as const;

type JoinBudget = {
  readonly bootedUs: number;
  /** Start of the last request's period, µs since boot, and the airtime used in it. */
  readonly periodUs: number;
  readonly spentUs: number;
};

export function createJoinBudget(bootedUs: number): JoinBudget {
  return { bootedUs, periodUs: 0, spentUs: 0 };
}

/** The budget after one more request; `undefined` if it would be exceeded. */
export function spendJoinBudget(budget: JoinBudget, airtimeUs: number, nowUs: number): JoinBudget | undefined {
  const { bootedUs } = budget;
  const uptimeUs = nowUs - bootedUs;
  const { fromUs, budgetUs } = JOIN_BUDGET_PERIODS.find((period) => period.fromUs <= uptimeUs)!;
  const periodUs = fromUs === JOIN_BUDGET_PERIODS[0].fromUs ? uptimeUs - ((uptimeUs - fromUs) % US_PER_DAY) : fromUs;
  const spentUs = (periodUs === budget.periodUs ? budget.spentUs : 0) + airtimeUs;
  return spentUs > budgetUs ? undefined : { bootedUs, periodUs, spentUs };
}

const TOKEN = 0;

type JoiningState = {
  isJoined: boolean;
  requests: number;
  /** Whether a Join-Accept is awaited. */
  isPending: boolean;
  /** `null` until joining starts after a boot. */
  budget: JoinBudget | null;
  /** Data rate of the last request, and remaining quota per data rate. */
  dataRate: number;
  ratesLeft: readonly number[];
};

const BOOT_STATE: Omit<JoiningState, "isJoined" | "requests"> = {
  isPending: false,
  budget: null,
  dataRate: DEFAULT_LINK_SETTINGS.dataRate,
  ratesLeft: [],
};

/** Join state at first boot, with or without a session. */
export function initialJoinState(isJoined: boolean): PlainData {
  return { isJoined, requests: 0, ...BOOT_STATE };
}

/** Join state after losing the session: only the request count (DevNonce) remains. */
export function withoutSession(state: PlainData): PlainData {
  const { requests } = state as JoiningState;
  return { isJoined: false, requests, ...BOOT_STATE };
}

export class JoinProcedure {
  readonly #host: LorawanHost;
  readonly #devAddr: number;
  readonly #stack: DeviceStackName;
  readonly #state: JoiningState;

  constructor(host: LorawanHost, device: number, stack: DeviceStackName, state: PlainData) {
    this.#host = host;
    this.#devAddr = device;
    this.#stack = stack;
    this.#state = { ...(state as JoiningState) };
  }

  get isJoined(): boolean {
    return this.#state.isJoined;
  }

  /** Data rate of the last request, which the device keeps after joining. */
  get dataRate(): number {
    return this.#state.dataRate;
  }

  /** Starts joining after a boot without a session. */
  start(): void {
    const { firstWithinUs } = deviceStacks[this.#stack];
    this.#host.setServer?.(undefined);
    this.#host.note("joining");
    this.#state.budget = createJoinBudget(this.#host.clockUs());
    this.#state.isPending = firstWithinUs > 0;
    if (this.#state.isPending)
      this.#host.setTimer(UPLINK_TIMER, Math.floor(firstWithinUs * this.#host.random()), "LoRaWAN join back-off");
    else this.requestJoin();
  }

  /** Sends a Join-Request unless one is pending or the budget is spent. */
  requestJoin(): void {
    if (this.#state.isPending || this.#state.budget === null) return;
    this.#chooseRate();
    const budget = spendJoinBudget(this.#state.budget, this.#requestAirtimeUs, this.#host.clockUs());
    if (budget === undefined) return;
    this.#state.budget = budget;
    this.#state.isPending = true;
    this.#host.broadcast(encodeJoinRequest(this.#devAddr, this.#state.requests++), TOKEN);
  }

  /** Schedules the retry after a request's receive windows. */
  onTransmitted(): void {
    const retryUs = deviceStacks[this.#stack].againAfterUs(this.#host.random(), this.#requestAirtimeUs, this.#uptimeUs);
    this.#host.setTimer(UPLINK_TIMER, receiveDelaysUs(undefined)[1] + retryUs, "LoRaWAN join back-off");
  }

  /** No Join-Accept arrived. */
  onTimer(): void {
    this.#state.isPending = false;
    this.requestJoin();
  }

  onAccepted(): void {
    this.#host.cancelTimer(UPLINK_TIMER);
    this.#host.note("joined");
    this.#state.isJoined = true;
    this.#state.isPending = false;
  }

  snapshot(): PlainData {
    return { ...this.#state };
  }

  get #requestAirtimeUs(): number {
    return this.#host.airtimeUs?.(JOIN_REQUEST_BYTES) ?? 0;
  }

  get #uptimeUs(): number {
    return this.#host.clockUs() - this.#state.budget!.bootedUs;
  }

  #chooseRate(): void {
    const { lorawan } = this.#host;
    const quotas = lorawan?.dataRates.joinShares;
    this.#state.dataRate = DEFAULT_LINK_SETTINGS.dataRate;
    if (quotas !== undefined && this.#uptimeUs < deviceStacks[this.#stack].variesRateUs) {
      const { dataRate, left } = drawDataRate(quotas, this.#state.ratesLeft, this.#host.random());
      this.#state.dataRate = dataRate;
      this.#state.ratesLeft = left;
    }
    lorawan?.set(this.#state.dataRate, DEFAULT_LINK_SETTINGS.power, true);
  }
}
