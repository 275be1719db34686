/** The seams of a replayed log. A jump there is made by the replay, so no rate and no error is measured across it. */

import type { Quantities } from "../../../models/base/quantities.ts";
import type { Seam, SensorSeries } from "../../../models/sensor/sensor.ts";
import { bisectFirst } from "../statistics/bisect.ts";

export class Seams {
  readonly #seams: readonly Seam[];
  readonly #packing: Quantities | undefined;
  /** By stretch and quantity, the sum of the jumps before that stretch. */
  readonly #offsets: Float64Array[];

  constructor({ seams = [], quantities }: Pick<SensorSeries, "seams" | "quantities"> = {}) {
    this.#seams = seams;
    this.#packing = quantities;
    this.#offsets = [new Float64Array(quantities?.all.length ?? 1)];
    for (const seam of seams) {
      const before = this.#readingsOf(seam.before);
      const after = this.#readingsOf(seam.after);
      this.#offsets.push(this.#offsets.at(-1)!.map((sum, i) => sum + (after[i] - before[i])));
    }
  }

  /** Numbers the stretch between seams in which a time lies, from 0. */
  stretchAt(atUs: number): number {
    const seams = this.#seams;
    return seams.length === 0 ? 0 : bisectFirst(-1, seams.length, (at) => seams[at].atUs > atUs);
  }

  /** Whether a seam lies in this time, including its ends. */
  hasSeamIn(fromUs: number, toUs: number): boolean {
    return this.stretchAt(toUs) > this.stretchAt(fromUs - 1);
  }

  /** A sample's value after the jumps between two stretches. Packed quantities stay within the log's extremes. */
  carry(value: number, from: number, to: number): number {
    if (Number.isNaN(value)) return value;
    const offsets = this.#offsets;
    const readings = this.#readingsOf(value).map((reading, i) => reading + (offsets[to][i] - offsets[from][i]));
    return this.#packing?.numberOf(readings) ?? readings[0];
  }

  /** How much two samples differ; NaN if either has no value. */
  distance(a: number, b: number): number {
    return this.#packing?.largestChange(a, b) ?? Math.abs(a - b);
  }

  #readingsOf(value: number): Float64Array {
    return this.#packing?.readingsOf(value) ?? Float64Array.of(value);
  }
}
