/**
 * Regulatory duty-cycle limits: an hourly allowance (LoRaWAN), a sliding hour (meshes), or an off-time proportional to each frame (older
 * LoRaWAN).
 */
import { OBSERVATION_US, offTimeUs } from "./regions.ts";

/** `allowance`: an hourly budget. `silence`: off-time after each frame. `hour`: a sliding hour. `none`: no limit. */
export type DutyRule = "allowance" | "silence" | "hour" | "none";

const MINUTE_US = 60_000_000;
const MINUTES = OBSERVATION_US / MINUTE_US;

export interface DutyCycle {
  /** Earliest time at which a node may send this frame in the band: at once if not after `nowUs`, never if `Infinity`. */
  nextAllowedUs(node: number, band: number, airtimeUs: number, nowUs: number): number;
  /** Records the start of a frame. */
  recordTx(node: number, band: number, airtimeUs: number, nowUs: number): void;
  /** Clears a node's history, which a reboot loses (LoRaMac-node v4.7, LoRaMac.c: RegionBands; Meshtastic, airtime.h: utilizationTX). */
  reset(node: number): void;
}

/**
 * Creates the limiter for a rule.
 * @param dutyCycles permitted duty cycle per band
 */
export function createDutyCycle(rule: DutyRule, nodes: number, dutyCycles: readonly number[]): DutyCycle {
  if (rule === "none" || dutyCycles.every((share) => share >= 1))
    return { nextAllowedUs: () => 0, recordTx() {}, reset() {} };
  if (rule === "allowance") return new Allowance(nodes, dutyCycles);
  return rule === "silence" ? new OffTime(nodes, dutyCycles) : new HourlyBudget(nodes, dutyCycles);
}

/**
 * An hourly allowance that may be spent at once; the first frame after an hour renews it (LoRaMac-node v4.7, RegionCommon.c:
 * `UpdateTimeCredits`).
 */
class Allowance implements DutyCycle {
  private readonly shares: readonly number[];
  /** Per node and band: start of the allowance, and airtime spent. */
  private readonly sinceUs: Float64Array;
  private readonly spentUs: Float64Array;

  constructor(nodes: number, dutyCycles: readonly number[]) {
    this.shares = dutyCycles;
    this.sinceUs = new Float64Array(nodes * dutyCycles.length).fill(-OBSERVATION_US);
    this.spentUs = new Float64Array(nodes * dutyCycles.length);
  }

  nextAllowedUs(node: number, band: number, airtimeUs: number, nowUs: number): number {
    const index = node * this.shares.length + band;
    const budgetUs = this.shares[band] * OBSERVATION_US - airtimeUs;
    if (budgetUs < 0) return Number.POSITIVE_INFINITY;
    const nextUs = this.sinceUs[index] + OBSERVATION_US;
    return nextUs <= nowUs || this.spentUs[index] <= budgetUs ? nowUs : nextUs;
  }

  recordTx(node: number, band: number, airtimeUs: number, nowUs: number): void {
    const index = node * this.shares.length + band;
    if (this.sinceUs[index] + OBSERVATION_US <= nowUs) {
      this.sinceUs[index] = nowUs;
      this.spentUs[index] = 0;
    }
    this.spentUs[index] += airtimeUs;
  }

  reset(node: number): void {
    const first = node * this.shares.length;
    this.sinceUs.fill(-OBSERVATION_US, first, first + this.shares.length);
  }
}

class OffTime implements DutyCycle {
  private readonly shares: readonly number[];
  private readonly closedUntilUs: Float64Array;

  constructor(nodes: number, dutyCycles: readonly number[]) {
    this.shares = dutyCycles;
    this.closedUntilUs = new Float64Array(nodes * dutyCycles.length);
  }

  nextAllowedUs(node: number, band: number): number {
    return this.closedUntilUs[node * this.shares.length + band];
  }

  recordTx(node: number, band: number, airtimeUs: number, nowUs: number): void {
    const index = node * this.shares.length + band;
    this.closedUntilUs[index] = nowUs + airtimeUs + offTimeUs(airtimeUs, this.shares[band]);
  }

  reset(node: number): void {
    const first = node * this.shares.length;
    this.closedUntilUs.fill(0, first, first + this.shares.length);
  }
}

/**
 * A sliding hour in 60 one-minute buckets, including the current one (Meshtastic, airtime.cpp). As there, the oldest expires up to a minute
 * early, so a node can exceed the limit by one minute's traffic.
 */
class HourlyBudget implements DutyCycle {
  private readonly shares: readonly number[];
  /** Per node, band and bucket: the absolute minute, and its airtime. */
  private readonly minutes: Int32Array;
  private readonly sentUs: Float32Array;

  constructor(nodes: number, dutyCycles: readonly number[]) {
    this.shares = dutyCycles;
    this.minutes = new Int32Array(nodes * dutyCycles.length * MINUTES).fill(-MINUTES);
    this.sentUs = new Float32Array(this.minutes.length);
  }

  nextAllowedUs(node: number, band: number, airtimeUs: number, nowUs: number): number {
    const budgetUs = this.shares[band] * OBSERVATION_US - airtimeUs;
    if (budgetUs < 0) return Number.POSITIVE_INFINITY;
    const first = (node * this.shares.length + band) * MINUTES;
    const nowMinute = Math.floor(nowUs / MINUTE_US);
    let usedUs = 0;
    for (let index = first; index < first + MINUTES; index++)
      if (this.minutes[index] > nowMinute - MINUTES) usedUs += this.sentUs[index];
    // The oldest minutes expire first.
    for (let minute = nowMinute - MINUTES + 1; minute <= nowMinute; minute++) {
      if (usedUs <= budgetUs) return minute + MINUTES - 1 <= nowMinute ? nowUs : (minute + MINUTES - 1) * MINUTE_US;
      const place = first + (((minute % MINUTES) + MINUTES) % MINUTES);
      if (this.minutes[place] === minute) usedUs -= this.sentUs[place];
    }
    return (nowMinute + MINUTES) * MINUTE_US;
  }

  recordTx(node: number, band: number, airtimeUs: number, nowUs: number): void {
    const minute = Math.floor(nowUs / MINUTE_US);
    const index = (node * this.shares.length + band) * MINUTES + (minute % MINUTES);
    if (this.minutes[index] !== minute) {
      this.minutes[index] = minute;
      this.sentUs[index] = 0;
    }
    this.sentUs[index] += airtimeUs;
  }

  reset(node: number): void {
    const perNode = this.shares.length * MINUTES;
    this.minutes.fill(-MINUTES, node * perNode, (node + 1) * perNode);
  }
}
