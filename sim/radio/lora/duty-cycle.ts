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
  opensUs(node: number, band: number, airtimeUs: number, nowUs: number): number;
  /** Records the start of a frame. */
  sent(node: number, band: number, airtimeUs: number, nowUs: number): void;
  /** Clears a node's history, which a reboot loses (LoRaMac-node v4.7, LoRaMac.c: RegionBands; Meshtastic, airtime.h: utilizationTX). */
  forget(node: number): void;
}

/**
 * Creates the limiter for a rule.
 * @param shares permitted duty cycle per band
 */
export function createDutyCycle(rule: DutyRule, nodes: number, shares: readonly number[]): DutyCycle {
  if (rule === "none" || shares.every((share) => share >= 1)) return { opensUs: () => 0, sent() {}, forget() {} };
  if (rule === "allowance") return new Allowance(nodes, shares);
  return rule === "silence" ? new OffTime(nodes, shares) : new HourlyBudget(nodes, shares);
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

  constructor(nodes: number, shares: readonly number[]) {
    this.shares = shares;
    this.sinceUs = new Float64Array(nodes * shares.length).fill(-OBSERVATION_US);
    this.spentUs = new Float64Array(nodes * shares.length);
  }

  opensUs(node: number, band: number, airtimeUs: number, nowUs: number): number {
    const place = node * this.shares.length + band;
    const roomUs = this.shares[band] * OBSERVATION_US - airtimeUs;
    if (roomUs < 0) return Number.POSITIVE_INFINITY;
    const nextUs = this.sinceUs[place] + OBSERVATION_US;
    return nextUs <= nowUs || this.spentUs[place] <= roomUs ? nowUs : nextUs;
  }

  sent(node: number, band: number, airtimeUs: number, nowUs: number): void {
    const place = node * this.shares.length + band;
    if (this.sinceUs[place] + OBSERVATION_US <= nowUs) {
      this.sinceUs[place] = nowUs;
      this.spentUs[place] = 0;
    }
    this.spentUs[place] += airtimeUs;
  }

  forget(node: number): void {
    const first = node * this.shares.length;
    this.sinceUs.fill(-OBSERVATION_US, first, first + this.shares.length);
  }
}

class OffTime implements DutyCycle {
  private readonly shares: readonly number[];
  private readonly closedUntilUs: Float64Array;

  constructor(nodes: number, shares: readonly number[]) {
    this.shares = shares;
    this.closedUntilUs = new Float64Array(nodes * shares.length);
  }

  opensUs(node: number, band: number): number {
    return this.closedUntilUs[node * this.shares.length + band];
  }

  sent(node: number, band: number, airtimeUs: number, nowUs: number): void {
    const place = node * this.shares.length + band;
    this.closedUntilUs[place] = nowUs + airtimeUs + offTimeUs(airtimeUs, this.shares[band]);
  }

  forget(node: number): void {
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

  constructor(nodes: number, shares: readonly number[]) {
    this.shares = shares;
    this.minutes = new Int32Array(nodes * shares.length * MINUTES).fill(-MINUTES);
    this.sentUs = new Float32Array(this.minutes.length);
  }

  opensUs(node: number, band: number, airtimeUs: number, nowUs: number): number {
    const mostUs = this.shares[band] * OBSERVATION_US - airtimeUs;
    if (mostUs < 0) return Number.POSITIVE_INFINITY;
    const first = (node * this.shares.length + band) * MINUTES;
    const present = Math.floor(nowUs / MINUTE_US);
    let usedUs = 0;
    for (let place = first; place < first + MINUTES; place++)
      if (this.minutes[place] > present - MINUTES) usedUs += this.sentUs[place];
    // The oldest minutes expire first.
    for (let minute = present - MINUTES + 1; minute <= present; minute++) {
      if (usedUs <= mostUs) return minute + MINUTES - 1 <= present ? nowUs : (minute + MINUTES - 1) * MINUTE_US;
      const place = first + (((minute % MINUTES) + MINUTES) % MINUTES);
      if (this.minutes[place] === minute) usedUs -= this.sentUs[place];
    }
    return (present + MINUTES) * MINUTE_US;
  }

  sent(node: number, band: number, airtimeUs: number, nowUs: number): void {
    const minute = Math.floor(nowUs / MINUTE_US);
    const place = (node * this.shares.length + band) * MINUTES + (minute % MINUTES);
    if (this.minutes[place] !== minute) {
      this.minutes[place] = minute;
      this.sentUs[place] = 0;
    }
    this.sentUs[place] += airtimeUs;
  }

  forget(node: number): void {
    const each = this.shares.length * MINUTES;
    this.minutes.fill(-MINUTES, node * each, (node + 1) * each);
  }
}
