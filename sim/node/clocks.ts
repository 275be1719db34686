/** Per-node clocks with constant drift, and a variant with injected clock faults. */

import { US_PER_MS } from "../../models/base/units.ts";
import { type ActiveFault, ActiveFaults, affectedNodeMask, type Calendar } from "../faults/active-faults.ts";
import { type ClockFault, faultsOfKind, type WorldFault } from "../faults/fault.ts";
import type { WorldSpec } from "../world-spec.ts";

const PER_MILLION = 1e6;

export class Clocks {
  /** Copied from the spec for memory locality. */
  private readonly driftsPpm: Float64Array;
  protected readonly epochUs: number;

  constructor(spec: WorldSpec) {
    this.driftsPpm = Float64Array.from(spec.nodes, ({ clockDriftPpm }) => clockDriftPpm);
    this.epochUs = spec.epochMs * US_PER_MS;
  }

  /** Clock drift in ppm; positive is fast. */
  driftPpm(node: number): number {
    return this.driftsPpm[node];
  }

  /**
   * Converts simulation time to a node's local time, integer µs since the Unix epoch. Monotonic.
   * @param _isRead whether the node sees the result, so that a fault has an effect
   */
  localUs(node: number, atUs: number, _isRead?: boolean): number {
    return this.epochUs + atUs + Math.floor((atUs * this.driftsPpm[node]) / PER_MILLION);
  }

  /** The node's current wall-clock time for a local time, µs since the Unix epoch. */
  timeOfDayUs(_node: number, localUs: number): number {
    return localUs;
  }

  /** Converts local time to simulation time, fractional µs. */
  simTimeUs(node: number, localUs: number): number {
    return (localUs - this.epochUs) / this.rate(node);
  }

  /** Converts a local time that recurs with a period to the simulation time of one of its recurrences. */
  recurringSimTimeUs(node: number, localUs: number, _periodUs: number): number {
    return this.simTimeUs(node, localUs);
  }

  /** Converts a simulated duration to a node's local clock, integer µs. */
  elapsedUs(node: number, durationUs: number): number {
    return Math.round(durationUs * this.rate(node));
  }

  /** Clock rate; 1 is nominal. */
  rate(node: number): number {
    return 1 + this.driftPpm(node) / PER_MILLION;
  }
}

// Clock faults. Durations come from the oscillator, which may drift but is never set; the wall-clock time can jump.

/**
 * Creates the clocks of a world.
 * @param effectiveFaults collects the faults that altered a time read by a node
 */
export function createClocks(spec: WorldSpec, kernel: Calendar, effectiveFaults: Set<WorldFault>): Clocks {
  const faults = faultsOfKind(spec.faults, "clock");
  return faults.length === 0 ? new Clocks(spec) : new FaultyClocks(spec, faults, kernel, effectiveFaults);
}

/** Those of a node's active faults that change its clock's rate, in columns. */
class Drifts {
  readonly active: readonly ActiveFault<ClockFault>[];
  readonly ppm: Float64Array;
  private readonly fromUs: Float64Array;
  private readonly faults: readonly ClockFault[];
  private isMarked = false;

  constructor(active: readonly ActiveFault<ClockFault>[]) {
    this.active = active;
    this.faults = active.flatMap(({ fault }) => (fault.driftPpm === 0 ? [] : fault));
    this.ppm = Float64Array.from(this.faults, ({ driftPpm }) => driftPpm);
    this.fromUs = Float64Array.from(this.faults, ({ atUs }) => atUs);
  }

  /** Adds the offset of each fault up to a time, fractional µs. */
  addOffsetsUs(sumUs: number, atUs: number): number {
    let totalUs = sumUs;
    for (let i = 0; i < this.ppm.length; i++) totalUs += driftOffsetUs(this.fromUs[i], this.ppm[i], atUs);
    return totalUs;
  }

  /** Records that a node has read a time that these faults altered. */
  markEffective(effectiveFaults: Set<WorldFault>): void {
    if (this.isMarked) return;
    this.isMarked = true;
    for (const fault of this.faults) effectiveFaults.add(fault);
  }
}

/** Clocks with injected faults. Recent past times are converted with the current clock state. */
class FaultyClocks extends Clocks {
  private readonly kernel: Calendar;
  private readonly activeFaults: ActiveFaults<ClockFault>;
  private readonly effectiveFaults: Set<WorldFault>;
  /** Oscillator offset accumulated by ended faults, µs. */
  private readonly gainedUs: Float64Array;
  private readonly drifts: Drifts[];

  constructor(spec: WorldSpec, faults: readonly ClockFault[], kernel: Calendar, effectiveFaults: Set<WorldFault>) {
    super(spec);
    this.kernel = kernel;
    this.effectiveFaults = effectiveFaults;
    this.gainedUs = new Float64Array(spec.nodes.length);
    this.drifts = spec.nodes.map(() => new Drifts([]));
    this.activeFaults = new ActiveFaults(faults, kernel, (fault) => affectedNodeMask(fault, spec.nodes.length), {
      ended: (fault) => {
        for (const node of fault.nodes) this.gainedUs[node] += driftOffsetUs(fault.atUs, fault.driftPpm, fault.untilUs);
      },
    });
  }

  /** The drifts of a node's active faults. Every reading of a clock needs them, so they are kept until those faults change. */
  private driftsAt(node: number): Drifts {
    const active = this.activeFaults.at(node);
    if (this.drifts[node].active !== active) this.drifts[node] = new Drifts(active);
    return this.drifts[node];
  }

  override driftPpm(node: number): number {
    const { ppm } = this.driftsAt(node);
    let sum = super.driftPpm(node);
    for (let i = 0; i < ppm.length; i++) sum += ppm[i];
    return sum;
  }

  override localUs(node: number, atUs: number, isRead = true): number {
    const drifts = this.driftsAt(node);
    if (isRead) drifts.markEffective(this.effectiveFaults);
    const aheadUs = drifts.addOffsetsUs((atUs * super.driftPpm(node)) / PER_MILLION, atUs);
    return this.epochUs + atUs + Math.floor(aheadUs + this.gainedUs[node]);
  }

  /** How far faults have advanced a node's oscillator, fractional µs. */
  readonly gainUs = (node: number, atUs: number): number => {
    const drifts = this.driftsAt(node);
    drifts.markEffective(this.effectiveFaults);
    return drifts.addOffsetsUs(this.gainedUs[node], atUs);
  };

  override simTimeUs(node: number, localUs: number): number {
    if (this.isUndisturbed(node)) return super.simTimeUs(node, localUs);
    const { nowUs } = this.kernel;
    return nowUs + (localUs - this.localUs(node, nowUs)) / this.rate(node);
  }

  /** Takes the latest recurrence, since the clock may have had another rate at an earlier one. */
  override recurringSimTimeUs(node: number, localUs: number, periodUs: number): number {
    if (this.isUndisturbed(node)) return super.simTimeUs(node, localUs);
    const periods = Math.floor((this.localUs(node, this.kernel.nowUs) - localUs) / periodUs);
    return this.simTimeUs(node, localUs + periods * periodUs);
  }

  /** Wall-clock time is correct again once a fault ends, whatever drift accumulated. */
  override timeOfDayUs(node: number, localUs: number): number {
    let aheadUs = 0;
    for (const { fault } of this.activeFaults.at(node)) {
      aheadUs += fault.aheadUs;
      if (fault.aheadUs !== 0) this.effectiveFaults.add(fault);
    }
    return localUs + aheadUs - Math.round(this.gainedUs[node]);
  }

  /** Whether an oscillator runs as it would without faults. Its times must then be rounded in the same way too. */
  private isUndisturbed(node: number): boolean {
    return this.driftsAt(node).ppm.length === 0 && this.gainedUs[node] === 0;
  }
}

/** Oscillator offset caused by a fault up to `untilUs`, fractional µs. */
function driftOffsetUs(fromUs: number, driftPpm: number, untilUs: number): number {
  return (Math.max(0, untilUs - fromUs) * driftPpm) / PER_MILLION;
}
