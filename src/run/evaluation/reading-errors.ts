/** The normalised error of the subscribers' estimates, for sensors with one quantity or several. */
import type { Quantities } from "../../../models/base/quantities.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { type FarLimits, isFar } from "../../../models/sensor/far-readings.ts";
import type { LogMapping } from "../../../models/sensor/sensor.ts";

/** Above this `unknownShare`, `nrmse` flatters a protocol enough for a warning. Our choice. */
export const UNKNOWN_SHARE_MAX = 0.02;

/** Totals of one quantity, in its unit. */
class QuantityTotals {
  /** ∫ (estimate − truth)² dt over the time with an estimate. */
  squareUs = 0;
  /** Its part in the first half of the measured time. */
  earlySquareUs = 0;
  #low = Number.POSITIVE_INFINITY;
  #high = Number.NEGATIVE_INFINITY;
  /** The same of the readings that are no far events. */
  #usualLow = Number.POSITIVE_INFINITY;
  #usualHigh = Number.NEGATIVE_INFINITY;
  #count = 0;
  #mean = 0;
  #squares = 0;

  /** Welford's update, which stays accurate for readings far from zero. */
  observe(reading: number, eventLimits: FarLimits | undefined): void {
    if (reading < this.#low) this.#low = reading;
    if (reading > this.#high) this.#high = reading;
    if (eventLimits === undefined || !isFar(reading, eventLimits)) {
      if (reading < this.#usualLow) this.#usualLow = reading;
      if (reading > this.#usualHigh) this.#usualHigh = reading;
    }
    const deviation = reading - this.#mean;
    this.#mean += deviation / ++this.#count;
    this.#squares += deviation * (reading - this.#mean);
  }

  addError(error: number, elapsedUs: number, earlyUs: number): void {
    this.squareUs += error * error * elapsedUs;
    this.earlySquareUs += error * error * earlyUs;
  }

  /** Far events would make any error look small, so they count only if nothing else varies. */
  get range(): number {
    return this.#usualHigh > this.#usualLow ? this.#usualHigh - this.#usualLow : this.#high - this.#low;
  }

  get variance(): number {
    return this.#squares / this.#count;
  }
}

/** Totals over all pairs of a run. Values are samples: readings, or several packed into one number. */
export class ReadingErrors {
  readonly #packing: Quantities | undefined;
  readonly #quantities: readonly QuantityTotals[];
  /** Reused for unpacking. */
  readonly #truth: Float64Array;
  readonly #estimate: Float64Array;

  constructor(packing?: Quantities) {
    this.#packing = packing;
    this.#quantities = Array.from({ length: packing?.all.length ?? 1 }, () => new QuantityTotals());
    this.#truth = new Float64Array(this.#quantities.length);
    this.#estimate = new Float64Array(this.#quantities.length);
  }

  /** Adds a true sample to the range and variance; NaN is a data gap. */
  observeTruth(value: number, eventLimits?: LogMapping["eventLimits"]): void {
    if (Number.isNaN(value)) return;
    if (this.#packing === undefined) this.#quantities[0].observe(value, eventLimits?.[0]);
    else {
      const truth = this.#packing.readingsOf(value, this.#truth);
      for (let i = 0; i < truth.length; i++) this.#quantities[i].observe(truth[i], eventLimits?.[i]);
    }
  }

  /** The range of each quantity's true samples. */
  get ranges(): readonly number[] {
    return this.#quantities.map(({ range }) => range);
  }

  /** Adds a time for which an estimate and the truth were constant, of which `earlyUs` is in the first half. */
  add(estimate: number, truth: number, elapsedUs: number, earlyUs = 0): void {
    if (this.#packing === undefined) this.#quantities[0].addError(estimate - truth, elapsedUs, earlyUs);
    else {
      const estimates = this.#packing.readingsOf(estimate, this.#estimate);
      const truths = this.#packing.readingsOf(truth, this.#truth);
      for (let i = 0; i < truths.length; i++)
        this.#quantities[i].addError(estimates[i] - truths[i], elapsedUs, earlyUs);
    }
  }

  /**
   * The RMS over the quantities of each one's RMS error divided by its range; `null` without time, or if no quantity varies.
   * @param unknownUs time without an estimate to include. It scores like an infinitely old estimate, which is independent of the truth and
   * so has a mean squared error of twice the variance.
   * @param half the half of the measured time that both times refer to; default: all of it
   */
  nrmse(estimatedUs: number, unknownUs = 0, half?: 0 | 1): number | null {
    const totalUs = estimatedUs + unknownUs;
    const errors = this.#quantities
      .filter(({ range }) => range > 0)
      .map(({ squareUs, earlySquareUs, variance, range }) => {
        const ownUs = half === undefined ? squareUs : [earlySquareUs, squareUs - earlySquareUs][half];
        return Math.sqrt((ownUs + 2 * variance * unknownUs) / totalUs) / range;
      });
    if (totalUs === 0 || errors.length === 0) return null;
    return Math.sqrt(sumBy(errors, (error) => error * error) / errors.length);
  }

  /** The RMS error in the sensor's unit; `null` without time, or with several quantities. */
  rmse(estimatedUs: number, unknownUs = 0): number | null {
    if (this.#quantities.length !== 1 || estimatedUs + unknownUs === 0) return null;
    const [{ squareUs, variance }] = this.#quantities;
    return Math.sqrt((squareUs + 2 * variance * unknownUs) / (estimatedUs + unknownUs));
  }
}
