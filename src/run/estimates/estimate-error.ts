/** Integrates the error, age of information (AoI) and age of incorrect information (AoII) of one subscriber's estimate of one node. */

import type { TimeQuantiles } from "../metrics/metric-types.ts";
import { NumberColumn } from "../metrics/number-column.ts";
import type { UpdateSeries } from "./estimate-record.ts";

/** Exact time-weighted distribution of a sawtooth quantity such as AoI, from its zero stretches and unit-slope ramps. */
export class TimeDistribution {
  readonly #low = new NumberColumn();
  readonly #high = new NumberColumn();
  #zero = 0;

  addZero(length: number): void {
    this.#zero += length;
  }

  /** Adds a ramp from `low` to `high`, lasting high − low. */
  addRamp(low: number, high: number): void {
    if (high <= low) return;
    this.#low.push(low);
    this.#high.push(high);
  }

  /** Statistics divided by `unit`; `null` if no time passed. Quantile p is the smallest value not exceeded for a fraction p of the time. */
  quantiles(unit: number): TimeQuantiles | null {
    const low = Float64Array.from(this.#low.values()).sort();
    const high = Float64Array.from(this.#high.values()).sort();
    let total = this.#zero;
    let area = 0;
    for (let i = 0; i < low.length; i++) {
      total += high[i] - low[i];
      area += ((high[i] - low[i]) * (high[i] + low[i])) / 2;
    }
    if (total === 0) return null;
    const at = (share: number) => this.#quantile(low, high, share * total) / unit;
    const max = high.length === 0 ? 0 : high[high.length - 1] / unit;
    return { mean: area / total / unit, p50: at(0.5), p90: at(0.9), p99: at(0.99), max };
  }

  /** The least value v for which the time spent at or below v is `wanted`. */
  #quantile(low: Float64Array, high: Float64Array, wanted: number): number {
    let spent = this.#zero;
    if (wanted <= spent) return 0;
    let value = 0;
    let begun = 0;
    let ended = 0;
    while (ended < high.length) {
      const next = begun < low.length && low[begun] <= high[ended] ? low[begun] : high[ended];
      const growing = begun - ended;
      const gain = growing * (next - value);
      if (spent + gain >= wanted && growing > 0) return value + (wanted - spent) / growing;
      spent += gain;
      value = next;
      if (begun < low.length && low[begun] <= high[ended]) begun++;
      else ended++;
    }
    return value;
  }
}

/** Totals over all pairs of a run. Times in µs, values in the sensor's unit. */
export class ErrorTotals {
  readonly aoiUs = new TimeDistribution();
  readonly aoiiUs = new TimeDistribution();
  /** Time with a ground truth, and the part of it with an estimate. */
  judgedUs = 0;
  knownUs = 0;
  /** ∫ (estimate − truth)² dt over the latter. */
  squareUs = 0;
  /** How often an estimate left the tolerance. */
  changes = 0;
  /** Time until an update corrected each; the others ended without an update or not at all. */
  readonly followedUs = new NumberColumn(8);
}

/**
 * Both series are piecewise constant. Simultaneous changes apply together, so an update that arrives as the truth changes causes no error.
 * Gaps in the truth are skipped, and the error restarts after them.
 */
export class ErrorIntegrator {
  readonly #known: UpdateSeries;
  readonly #tolerance: number | undefined;
  readonly #sum: ErrorTotals;
  readonly #warmupUs: number;
  #next = 0;
  #nowUs: number;
  #truth = Number.NaN;
  #belief = Number.NaN;
  /** Sampling time of the newest update; before the first update, that of the node's first sample. */
  #takenUs: number;
  /** Start of the current AoI ramp. */
  #agingUs: number;
  /** Since when the estimate has been wrong, or NaN. */
  #wrongUs = Number.NaN;
  /** Whether an existing estimate went wrong, as opposed to there being none. */
  #isChange = false;

  /**
   * @param startUs time of the first sample
   * @param tolerance in the sensor's unit
   * @param warmupUs earlier time is not counted
   */
  constructor(known: UpdateSeries, startUs: number, tolerance: number | undefined, sum: ErrorTotals, warmupUs = 0) {
    this.#warmupUs = warmupUs;
    this.#known = known;
    this.#tolerance = tolerance;
    this.#sum = sum;
    this.#nowUs = startUs;
    this.#takenUs = startUs;
    this.#agingUs = startUs;
  }

  /** Sets the ground truth from `atUs` on. */
  truth(atUs: number, value: number): void {
    this.#learnBefore(atUs);
    this.#happens(atUs, value);
  }

  end(atUs: number): void {
    this.#learnBefore(atUs);
    this.#pass(atUs);
    this.#age(atUs);
    if (!Number.isNaN(this.#wrongUs)) this.#bookWrong(atUs);
  }

  #learnBefore(atUs: number): void {
    const { length } = this.#known;
    while (this.#next < length && this.#known.atUs(this.#next) < atUs)
      this.#happens(this.#known.atUs(this.#next), this.#truth);
  }

  /** Applies the new truth and all updates at this instant. */
  #happens(atUs: number, truth: number): void {
    this.#pass(atUs);
    const isNews = this.#next < this.#known.length && this.#known.atUs(this.#next) <= atUs;
    if (isNews || Number.isNaN(truth) !== Number.isNaN(this.#truth)) this.#age(atUs);
    this.#truth = truth;
    for (; this.#next < this.#known.length && this.#known.atUs(this.#next) <= atUs; this.#next++) {
      this.#belief = this.#known.value(this.#next);
      this.#takenUs = this.#known.takenUs(this.#next);
    }
    if (this.#tolerance !== undefined) this.#compare(atUs, this.#tolerance, isNews);
  }

  /** Accumulates the time since the last instant. */
  #pass(atUs: number): void {
    const lastedUs = Math.max(0, atUs - Math.max(this.#nowUs, this.#warmupUs));
    this.#nowUs = atUs;
    if (Number.isNaN(this.#truth)) return;
    this.#sum.judgedUs += lastedUs;
    if (this.#tolerance !== undefined && Number.isNaN(this.#wrongUs)) this.#sum.aoiiUs.addZero(lastedUs);
    if (Number.isNaN(this.#belief)) return;
    const off = this.#belief - this.#truth;
    this.#sum.knownUs += lastedUs;
    this.#sum.squareUs += off * off * lastedUs;
  }

  /** Closes the current AoI ramp. */
  #age(atUs: number): void {
    const fromUs = Math.max(this.#agingUs, this.#warmupUs);
    if (!Number.isNaN(this.#truth)) this.#sum.aoiUs.addRamp(fromUs - this.#takenUs, atUs - this.#takenUs);
    this.#agingUs = atUs;
  }

  /** Closes the current AoII ramp. */
  #bookWrong(atUs: number): void {
    this.#sum.aoiiUs.addRamp(Math.max(0, this.#warmupUs - this.#wrongUs), atUs - this.#wrongUs);
  }

  #compare(atUs: number, tolerance: number, isNews: boolean): void {
    const isWrong = !(Number.isNaN(this.#truth) || Math.abs(this.#belief - this.#truth) <= tolerance);
    const wasWrong = !Number.isNaN(this.#wrongUs);
    if (isWrong === wasWrong) return;
    if (isWrong) {
      this.#wrongUs = atUs;
      this.#isChange = !Number.isNaN(this.#belief) && atUs >= this.#warmupUs;
      if (this.#isChange) this.#sum.changes++;
      return;
    }
    this.#bookWrong(atUs);
    if (this.#isChange && isNews && !Number.isNaN(this.#truth)) this.#sum.followedUs.push(atUs - this.#wrongUs);
    this.#wrongUs = Number.NaN;
  }
}
