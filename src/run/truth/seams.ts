/** The seams of a replayed log. A jump there is made by the replay, so no rate and no error is measured across it. */

import type { Seam } from "../../../models/sensor/sensor.ts";
import { bisectFirst } from "../statistics/bisect.ts";

export class Seams {
  readonly #seams: readonly Seam[];
  /** By stretch, the sum of the jumps before it. */
  readonly #offsets = [0];

  constructor(seams: readonly Seam[] = []) {
    this.#seams = seams;
    for (const { jump } of seams) this.#offsets.push(this.#offsets.at(-1)! + jump);
  }

  /** Numbers the stretch between seams in which a time lies, from 0. */
  stretchAt(atUs: number): number {
    const seams = this.#seams;
    return seams.length === 0 ? 0 : bisectFirst(-1, seams.length, (at) => seams[at].atUs > atUs);
  }

  /** What the seams between two stretches add to a reading. */
  jumpBetween(from: number, to: number): number {
    return this.#offsets[to] - this.#offsets[from];
  }
}
