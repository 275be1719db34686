/**
 * Duty-cycle invariant: no node exceeds its band's airtime limit in any hour, however the radio enforces it. Firmware
 * loses its record of airtime at a reboot, so an excess that spans one is real but no defect: it gets a note.
 */

import { formatInUnit } from "../../../models/base/durations.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { Violations } from "./violation.ts";

/** One minute short of an hour: firmware counts per minute and may expire the oldest early (sim/radio/lora/duty-cycle.ts). */
const WINDOW_US = 59 * 60 * US_PER_S;

/** A node's frames in the last hour. */
interface AirtimeWindow {
  readonly frames: { readonly atUs: number; readonly airtimeUs: number }[];
  sumUs: number;
  bootUs: number;
  /** The part of the sum from before the last boot. */
  forgottenUs: number;
}

export class DutyCycleChecker implements Observer {
  /** The largest excess that a reboot explains. */
  rebootExcess: { readonly node: number; readonly bootUs: number; readonly excessUs: number } | undefined;
  readonly #violations: Violations;
  #limitUs = Number.POSITIVE_INFINITY;
  #windows: readonly AirtimeWindow[] = [];

  constructor(violations: Violations) {
    this.#violations = violations;
  }

  /** Call before the first event. */
  begin({ spec, medium }: World): void {
    this.#limitUs = medium.hourlyAirtimeUs ?? Number.POSITIVE_INFINITY;
    this.#windows = spec.nodes.map(() => ({ frames: [], sumUs: 0, bootUs: 0, forgottenUs: 0 }));
  }

  booted(node: number, atUs: number): void {
    const sent = this.#windows[node];
    sent.bootUs = atUs;
    sent.forgottenUs = sent.sumUs;
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number): void {
    if (this.#limitUs === Number.POSITIVE_INFINITY) return;
    const sent = this.#windows[node];
    while (sent.frames.length > 0 && sent.frames[0].atUs <= startUs - WINDOW_US) {
      const expiredUs = sent.frames.shift()!.airtimeUs;
      sent.sumUs -= expiredUs;
      sent.forgottenUs = Math.max(0, sent.forgottenUs - expiredUs);
    }
    // Checked before adding this frame: with per-frame off-times, its off-time is still to come.
    const excessUs = sent.sumUs - this.#limitUs;
    if (excessUs > sent.forgottenUs) {
      const describe = () =>
        `transmitted for ${formatInUnit(excessUs, 3, ["s"])} more than the limit of ${formatInUnit(this.#limitUs, 3, ["s"])} per hour`;
      this.#violations.add("duty-cycle", node, startUs, describe);
    } else if (excessUs > (this.rebootExcess?.excessUs ?? 0))
      this.rebootExcess = { node, bootUs: sent.bootUs, excessUs };
    sent.frames.push({ atUs: startUs, airtimeUs });
    sent.sumUs += airtimeUs;
  }
}
