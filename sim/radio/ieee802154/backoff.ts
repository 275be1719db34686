/** Random back-off, drawn from a counter-based RNG stream per node. */

import type { RngKeyArray } from "../../../models/base/random.ts";
import { type RngKey, uniform, uniformBelow } from "../../../models/base/random.ts";
import * as phy from "./standard.ts";

/** Contiki 3.0, core/net/mac/csma.c: CSMA_MAX_BACKOFF_EXPONENT. */
const MAX_STROBE_EXPONENT = 3;

export class Backoff {
  private keys: RngKeyArray;
  /** Reused to avoid allocation. */
  private readonly key = { k0: 0, k1: 0 };
  private readonly draws: Uint32Array;

  /** @param keys each node's "mac-backoff" key */
  constructor(keys: RngKeyArray) {
    this.keys = keys;
    this.draws = new Uint32Array(keys.length);
  }

  /** Replaces the RNG keys. */
  rekey(keys: RngKeyArray): void {
    this.keys = keys;
  }

  /** Unslotted CSMA-CA: a random number of unit periods below 2^BE, where BE grows with each busy CCA (IEEE Std 802.15.4-2006, 7.5.1.4). */
  unslottedUs(node: number, busyAttempts: number): number {
    const exponent = Math.min(phy.MIN_BACKOFF_EXPONENT + busyAttempts, phy.MAX_BACKOFF_EXPONENT);
    return uniformBelow(this.keyOf(node), this.draws[node]++, 1 << exponent) * phy.UNIT_BACKOFF_US;
  }

  /** Takes back a node's last draw, which was not used. */
  undoDraw(node: number): void {
    this.draws[node]--;
  }

  /**
   * Retry delay for strobes, which can occupy a whole wake interval: one interval, plus up to 2^n more after n unacknowledged transmissions
   * (Contiki 3.0, core/net/mac/csma.c: `packet_sent`).
   */
  strobeDelayUs(node: number, transmissions: number, intervalUs: number): number {
    const most = 1 << Math.min(transmissions, MAX_STROBE_EXPONENT);
    return Math.floor(intervalUs * (1 + uniform(this.keyOf(node), this.draws[node]++) * most));
  }

  private keyOf(node: number): RngKey {
    const { key } = this;
    const { words } = this.keys;
    key.k0 = words[2 * node];
    key.k1 = words[2 * node + 1];
    return key;
  }
}
