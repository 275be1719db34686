/** Measures how many nodes really wake within the guard time of their neighbours, whatever the nodes themselves conclude. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Observer } from "../../../sim/observer.ts";
import { wrapPhaseDifference } from "../../../sim/protocol/resonance/por/phase-math.ts";
import type { World } from "../../../sim/world.ts";

/** Each sample visits every link, so only this many are taken. Our choice. */
const SAMPLES = 20;

/** Our choice: below this share, the lock does not hold. */
const SHARE_MIN = 0.9;

export class GuardRecord implements Observer {
  readonly #beatUs: Float64Array;
  /** 0 while a node has no oscillator. */
  readonly #periodUs: Float64Array;
  /** The longest guard time that a node has declared. */
  #guardUs = 0;
  #isUsed = false;
  #taken = 0;
  #within = 0;
  #running = 0;

  constructor(nodes: number) {
    this.#beatUs = new Float64Array(nodes);
    this.#periodUs = new Float64Array(nodes);
  }

  keptRhythm(node: number, beatUs: number, periodUs: number, guardUs = 0): void {
    this.#beatUs[node] = beatUs;
    this.#periodUs[node] = periodUs;
    this.#guardUs = Math.max(this.#guardUs, guardUs);
    this.#isUsed = true;
  }

  died(node: number): void {
    this.#periodUs[node] = 0;
  }

  /** Takes a sample if one is due; they are evenly spaced from the warm-up to the end. */
  sample({ spec, kernel: { nowUs }, linkLayer }: World): void {
    const { durationUs, warmupUs = 0 } = spec;
    const due = Math.floor((SAMPLES * (nowUs - warmupUs)) / (durationUs - warmupUs));
    if (!this.#isUsed || due <= this.#taken) return;
    this.#taken = due;
    const phaseOf = (node: number) => (nowUs - this.#beatUs[node]) / this.#periodUs[node];
    this.#periodUs.forEach((periodUs, node) => {
      if (periodUs === 0) return;
      const isClose = (other: number) =>
        this.#periodUs[other] === 0 ||
        Math.abs(wrapPhaseDifference(phaseOf(other) - phaseOf(node))) * periodUs <= this.#guardUs;
      this.#running++;
      if (linkLayer.neighbours(node).every(isClose)) this.#within++;
    });
  }

  /**
   * Warns if the nodes believe in a lock that does not hold.
   * @param lockedUs when 95 % first considered themselves locked; after a long start-up, a low share has its own warning
   */
  diagnostics({ durationUs, warmupUs = 0 }: World["spec"], lockedUs: number): Diagnostic[] {
    const { share } = this;
    if (share === null || share >= SHARE_MIN || !(lockedUs <= Math.max(warmupUs, durationUs / SAMPLES))) return [];
    const text = `only ${Math.round(100 * share)} % of the nodes are within the guard time of their neighbours, so strobes miss their receivers. Write a longer phase.guard or a shorter phase.beacon.`;
    return [diagnose("outside-guard", text, { values: { share } })];
  }

  /** The mean over the samples; `null` without oscillators. */
  get share(): number | null {
    return this.#running === 0 ? null : this.#within / this.#running;
  }
}
