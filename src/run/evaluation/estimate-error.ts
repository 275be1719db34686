/** Integrates the error, age of information (AoI) and age of incorrect information (AoII) of one subscriber's estimate of one node. */

import type { TimeQuantiles } from "../base/metric-types.ts";
import { NumberColumn } from "../base/number-column.ts";
import type { UpdateSeries } from "../truth/detection.ts";
import { Seams } from "../truth/seams.ts";
import type { StateTally } from "../truth/state-tally.ts";
import type { ReadingErrors } from "./reading-errors.ts";

/** A change in the number of repeated ramps that cover a value. */
interface RampStep {
  readonly value: number;
  readonly change: number;
}

/** Exact time-weighted distribution of a sawtooth quantity such as AoI, from its zero stretches and unit-slope ramps. */
export class TimeDistribution {
  readonly #low = new NumberColumn();
  readonly #high = new NumberColumn();
  #zero = 0;
  /** Ramps that occur several times are stored once. */
  readonly #repeated: { readonly low: number; readonly high: number; readonly count: number }[] = [];

  addZero(length: number): void {
    this.#zero += length;
  }

  /** Adds a ramp from `low` to `high`, lasting high − low. */
  addRamp(low: number, high: number): void {
    if (high <= low) return;
    this.#low.push(low);
    this.#high.push(high);
  }

  /** Adds `count` equal ramps, in constant time and memory. */
  addRamps(low: number, high: number, count: number): void {
    if (high <= low || count <= 0) return;
    this.addRamp(low, high);
    if (count > 1) this.#repeated.push({ low, high, count: count - 1 });
  }

  /** Statistics divided by `unit`; `null` if no time passed. Quantile p is the smallest value not exceeded for a fraction p of the time. */
  quantiles(unit: number): TimeQuantiles | null {
    const low = this.#low.values().toSorted();
    const high = this.#high.values().toSorted();
    let total = this.#zero;
    let area = 0;
    for (let i = 0; i < low.length; i++) {
      total += high[i] - low[i];
      area += ((high[i] - low[i]) * (high[i] + low[i])) / 2;
    }
    const steps: RampStep[] = [];
    for (const ramp of this.#repeated) {
      total += ramp.count * (ramp.high - ramp.low);
      area += (ramp.count * (ramp.high - ramp.low) * (ramp.high + ramp.low)) / 2;
      steps.push({ value: ramp.low, change: ramp.count }, { value: ramp.high, change: -ramp.count });
    }
    steps.sort((a, b) => a.value - b.value);
    if (total === 0) return null;
    const at = (share: number) => this.#quantile(low, high, steps, share * total) / unit;
    const max = high.length === 0 ? 0 : high[high.length - 1] / unit;
    return { mean: area / total / unit, p50: at(0.5), p90: at(0.9), p99: at(0.99), max };
  }

  /** The least value v for which the time spent at or below v is `target`. */
  #quantile(low: Float64Array, high: Float64Array, steps: readonly RampStep[], target: number): number {
    let cumulative = this.#zero;
    if (target <= cumulative) return 0;
    let value = 0;
    let begun = 0;
    let ended = 0;
    let step = 0;
    let repeated = 0;
    while (ended < high.length) {
      // One copy of each repeated ramp is in `low` and `high`, so the loop stops at every step.
      while (step < steps.length && steps[step].value <= value) repeated += steps[step++].change;
      const next = begun < low.length && low[begun] <= high[ended] ? low[begun] : high[ended];
      const activeRamps = begun - ended + repeated;
      const gain = activeRamps * (next - value);
      if (cumulative + gain >= target && activeRamps > 0) return value + (target - cumulative) / activeRamps;
      cumulative += gain;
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
  evaluatedUs = 0;
  estimatedUs = 0;
  /** The part of it in which the estimate equals the ground truth. */
  exactUs = 0;
  /** The middle of the measured time, and the parts of those three before it. */
  midpointUs = 0;
  readonly early = { evaluatedUs: 0, estimatedUs: 0, exactUs: 0 };
  /** When pairs got their first estimate, if after the warm-up, and the evaluated time that they waited for it. */
  readonly firstEstimatesUs = new NumberColumn();
  waitedUs = 0;
  /** Pairs that never got one. */
  uninformed = 0;
  /** Receives the errors over the time with an estimate; unset where values are subjects. */
  readings: ReadingErrors | undefined;
  /** Set where values are states, numbered from 1. */
  states: StateTally | undefined;
  /** How often an estimate left the tolerance. */
  changes = 0;
  /** Time until an update corrected each; the others ended without an update or not at all. */
  readonly correctionsUs = new NumberColumn();
}

/**
 * Both series are piecewise constant. Simultaneous changes apply together, so an update that arrives as the truth changes causes no error.
 * Gaps in the truth are skipped, and the error restarts after them. An estimate from before a log's seam makes the same jump as
 * the truth, until it is replaced, or is as near to the truth without that jump.
 */
export class ErrorIntegrator {
  /** This pair's part of the totals of the same names. */
  evaluatedUs = 0;
  exactUs = 0;
  readonly #updates: UpdateSeries;
  readonly #tolerance: number | undefined;
  readonly #totals: ErrorTotals;
  readonly #warmupUs: number;
  #next = 0;
  /** Arrival time of that update, or `Infinity`. */
  #nextUs: number;
  #isInformed = false;
  #nowUs: number;
  #truth = Number.NaN;
  /** The newest update's value, and the estimate that is judged. They differ only after a seam. */
  #received = Number.NaN;
  #estimate = Number.NaN;
  readonly #seams: Seams;
  /** The stretch of the log in which `#received` needs no jump. */
  #stretch = 0;
  /** Sampling time of the newest update; before the first update, that of the node's first sample. */
  #takenUs: number;
  /** Start of the current AoI ramp. */
  #aoiStartUs: number;
  /** Since when the estimate has been wrong, or NaN. */
  #wrongSinceUs = Number.NaN;
  /** Whether an existing estimate went wrong, as opposed to there being none. */
  #isChange = false;

  /**
   * @param startUs time of the first sample
   * @param tolerance in the sensor's unit
   * @param warmupUs earlier time is not counted
   */
  constructor(
    updates: UpdateSeries,
    startUs: number,
    tolerance: number | undefined,
    sum: ErrorTotals,
    warmupUs = 0,
    seams = new Seams(),
  ) {
    this.#seams = seams;
    this.#warmupUs = warmupUs;
    this.#updates = updates;
    this.#nextUs = this.#arrivalUs(0);
    this.#tolerance = tolerance;
    this.#totals = sum;
    this.#nowUs = startUs;
    this.#takenUs = startUs;
    this.#aoiStartUs = startUs;
  }

  /** Sets the ground truth from `atUs` on. */
  setTruth(atUs: number, value: number): void {
    this.#applyUpdatesBefore(atUs);
    this.#applyAt(atUs, value);
  }

  end(atUs: number): void {
    this.#applyUpdatesBefore(atUs);
    this.#advanceTo(atUs);
    if (!this.#isInformed) this.#totals.uninformed++;
    this.#closeAoiRamp(atUs);
    if (!Number.isNaN(this.#wrongSinceUs)) this.#closeAoiiRamp(atUs);
  }

  #applyUpdatesBefore(atUs: number): void {
    while (this.#nextUs < atUs) this.#applyAt(this.#nextUs, this.#truth);
  }

  #arrivalUs(update: number): number {
    return update < this.#updates.length ? this.#updates.atUs(update) : Number.POSITIVE_INFINITY;
  }

  /** Applies the new truth and all updates at this instant. */
  #applyAt(atUs: number, truth: number): void {
    this.#advanceTo(atUs);
    const hasUpdate = this.#nextUs <= atUs;
    if (hasUpdate || Number.isNaN(truth) !== Number.isNaN(this.#truth)) this.#closeAoiRamp(atUs);
    this.#truth = truth;
    while (this.#nextUs <= atUs) this.#takeUpdate();
    this.#estimate = this.#carryOverSeams(atUs);
    if (!this.#isInformed && !Number.isNaN(this.#estimate)) this.#recordFirstEstimate(atUs);
    if (this.#tolerance !== undefined) this.#compare(atUs, this.#tolerance, hasUpdate);
  }

  #takeUpdate(): void {
    this.#received = this.#updates.value(this.#next);
    this.#takenUs = this.#updates.takenUs(this.#next);
    this.#stretch = this.#seams.stretchAt(this.#takenUs);
    this.#nextUs = this.#arrivalUs(++this.#next);
  }

  #carryOverSeams(atUs: number): number {
    const stretch = this.#seams.stretchAt(atUs);
    if (stretch === this.#stretch) return this.#received;
    const carried = this.#seams.carry(this.#received, this.#stretch, stretch);
    if (!(this.#seams.distance(this.#received, this.#truth) <= this.#seams.distance(carried, this.#truth)))
      return carried;
    this.#stretch = stretch;
    return this.#received;
  }

  #recordFirstEstimate(atUs: number): void {
    this.#isInformed = true;
    this.#totals.waitedUs += this.evaluatedUs;
    if (this.evaluatedUs > 0) this.#totals.firstEstimatesUs.push(atUs);
  }

  /** Accumulates the time since the last instant. */
  #advanceTo(atUs: number): void {
    const elapsedUs = Math.max(0, atUs - Math.max(this.#nowUs, this.#warmupUs));
    this.#nowUs = atUs;
    if (Number.isNaN(this.#truth)) return;
    const { early, midpointUs } = this.#totals;
    const earlyUs = Math.max(0, elapsedUs - Math.max(0, atUs - midpointUs));
    early.evaluatedUs += earlyUs;
    this.evaluatedUs += elapsedUs;
    this.#totals.evaluatedUs += elapsedUs;
    if (this.#tolerance !== undefined && Number.isNaN(this.#wrongSinceUs)) this.#totals.aoiiUs.addZero(elapsedUs);
    this.#totals.states?.add(this.#truth - 1, this.#estimate - 1, elapsedUs);
    if (Number.isNaN(this.#estimate)) return;
    this.#totals.estimatedUs += elapsedUs;
    early.estimatedUs += earlyUs;
    if (this.#estimate === this.#truth) {
      this.exactUs += elapsedUs;
      this.#totals.exactUs += elapsedUs;
      early.exactUs += earlyUs;
    }
    this.#totals.readings?.add(this.#estimate, this.#truth, elapsedUs, earlyUs);
  }

  /** Closes the current AoI ramp. */
  #closeAoiRamp(atUs: number): void {
    const fromUs = Math.max(this.#aoiStartUs, this.#warmupUs);
    if (!Number.isNaN(this.#truth)) this.#totals.aoiUs.addRamp(fromUs - this.#takenUs, atUs - this.#takenUs);
    this.#aoiStartUs = atUs;
  }

  /** Closes the current AoII ramp. */
  #closeAoiiRamp(atUs: number): void {
    this.#totals.aoiiUs.addRamp(Math.max(0, this.#warmupUs - this.#wrongSinceUs), atUs - this.#wrongSinceUs);
  }

  #compare(atUs: number, tolerance: number, hasUpdate: boolean): void {
    const isWrong = !(Number.isNaN(this.#truth) || Math.abs(this.#estimate - this.#truth) <= tolerance);
    const wasWrong = !Number.isNaN(this.#wrongSinceUs);
    if (isWrong === wasWrong) return;
    if (isWrong) {
      this.#wrongSinceUs = atUs;
      this.#isChange = !Number.isNaN(this.#estimate) && atUs >= this.#warmupUs;
      if (this.#isChange) this.#totals.changes++;
      return;
    }
    this.#closeAoiiRamp(atUs);
    if (this.#isChange && hasUpdate && !Number.isNaN(this.#truth))
      this.#totals.correctionsUs.push(atUs - this.#wrongSinceUs);
    this.#wrongSinceUs = Number.NaN;
  }
}
