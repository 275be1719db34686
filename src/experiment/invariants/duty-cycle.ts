/** Duty-cycle invariant: no node exceeds its band's airtime limit in any hour, however the radio enforces it. */
import { US_PER_S } from "../../../sim/base/units.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { Violations } from "./violation.ts";

/** One minute short of an hour: firmware counts per minute and may expire the oldest early (sim/radio/lora/duty-cycle.ts). */
const WINDOW_US = 59 * 60 * US_PER_S;

/** A node's frames in the last hour. */
interface AirtimeWindow {
  readonly frames: { readonly atUs: number; readonly airtimeUs: number }[];
  sumUs: number;
}

export class DutyCycleChecker implements Observer {
  readonly #violations: Violations;
  #limitUs = Number.POSITIVE_INFINITY;
  #sent: readonly AirtimeWindow[] = [];

  constructor(violations: Violations) {
    this.#violations = violations;
  }

  /** Call before the first event. */
  begin({ spec, medium }: World): void {
    this.#limitUs = medium.hourlyAirtimeUs ?? Number.POSITIVE_INFINITY;
    this.#sent = spec.nodes.map(() => ({ frames: [], sumUs: 0 }));
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number): void {
    if (this.#limitUs === Number.POSITIVE_INFINITY) return;
    const sent = this.#sent[node];
    while (sent.frames.length > 0 && sent.frames[0].atUs <= startUs - WINDOW_US)
      sent.sumUs -= sent.frames.shift()!.airtimeUs;
    // Checked before adding this frame: with per-frame off-times, its off-time is still to come.
    if (sent.sumUs > this.#limitUs) {
      const [s, mostS] = [sent.sumUs, this.#limitUs].map((us) => Number((us / US_PER_S).toPrecision(3)));
      this.#violations.add(
        "duty-cycle",
        node,
        startUs,
        () => `transmitted for ${s} s in an hour; the limit is ${mostS} s`,
      );
    }
    sent.frames.push({ atUs: startUs, airtimeUs });
    sent.sumUs += airtimeUs;
  }
}
