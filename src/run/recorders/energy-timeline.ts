/** Tracks energy use over time, to detect runs whose total is dominated by a few hours or by the start-up. */

import { sumOf } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { TimedCallback } from "../base/slices.ts";
import type { HalfCharges } from "../energy/chance-charge.ts";

/** Number of equal intervals after the warm-up; a multiple of 10. */
const INTERVALS = 50;
const HALF = INTERVALS / 2;
const TENTH = INTERVALS / 10;

/**
 * Energy drawn by all battery-powered nodes since the start, J. It does not affect the run.
 * @param chargesC receives the charge that each of them drew
 */
export function totalBatteryEnergyJ(world: World, chargesC?: Float64Array): number {
  const { nodes } = world.spec;
  const { nowUs } = world.kernel;
  let sumJ = 0;
  for (let node = 0; node < nodes.length; node++) {
    const { battery, board } = nodes[node];
    if (battery === undefined) continue;
    const chargeC = world.chargeC(node, nowUs);
    if (chargesC !== undefined) chargesC[node] = chargeC;
    sumJ += chargeC * board.supplyV;
  }
  return sumJ;
}

/** Totals since the start of the run. */
interface Snapshot {
  readonly atUs: number;
  readonly bytes: number;
  /** By node; 0 with mains power. Absent at time 0. */
  readonly chargesC?: Float64Array;
}

/** Means over a part of the measured time. */
export interface Rates {
  readonly bytesPerS: number;
  /** Of all battery-powered nodes together, and of the one that draws most. */
  readonly totalA: number;
  readonly busiestA: number;
}

function ratesBetween(from: Snapshot, to: Snapshot, isCounted = (_node: number) => true): Rates {
  const spanS = (to.atUs - from.atUs) / US_PER_S;
  const drawnC = to
    .chargesC!.map((chargeC, node) => chargeC - (from.chargesC?.[node] ?? 0))
    .filter((_, node) => isCounted(node));
  return {
    bytesPerS: (to.bytes - from.bytes) / spanS,
    totalA: sumOf(drawnC) / spanS,
    busiestA: drawnC.reduce((most, chargeC) => Math.max(most, chargeC), 0) / spanS,
  };
}

export class EnergyTimeline {
  /** Cumulative energy at the end of the warm-up and of each interval, J. */
  private readonly drawnJ: number[] = [0];
  private lastTenthStart: Snapshot | undefined;
  /** At the same instants up to the midpoint, then at the end. */
  private readonly snapshots: Snapshot[] = [{ atUs: 0, bytes: 0 }];

  /** Sampling callbacks, in time order. */
  instants(
    { durationUs, warmupUs = 0 }: Pick<WorldSpec, "durationUs" | "warmupUs">,
    bytesSoFar = () => 0,
  ): TimedCallback[] {
    const bounds = Array.from({ length: INTERVALS + 1 }, (_, interval) => ({
      atUs: warmupUs + Math.ceil(((durationUs - warmupUs) * interval) / INTERVALS),
      reached: (world: World) => {
        const startsLastTenth = interval === INTERVALS - TENTH;
        const isKept = interval <= HALF || interval === INTERVALS || startsLastTenth;
        const chargesC = isKept ? new Float64Array(world.spec.nodes.length) : undefined;
        this.drawnJ[interval] = totalBatteryEnergyJ(world, chargesC);
        if (chargesC === undefined) return;
        const snapshot = { atUs: world.kernel.nowUs, bytes: bytesSoFar(), chargesC };
        if (startsLastTenth) this.lastTenthStart = snapshot;
        else this.snapshots[Math.min(interval, HALF + 1)] = snapshot;
      },
    }));
    return bounds.filter(({ atUs }) => atUs > 0);
  }

  /** Rates over the intervals that begin at or after `atUs`, but at least over the second half. */
  ratesFrom(atUs: number, isCounted?: (node: number) => boolean): Rates {
    const from = this.snapshots.find((snapshot, interval) => snapshot.atUs >= atUs || interval === HALF)!;
    return ratesBetween(from, this.snapshots[HALF + 1], isCounted);
  }

  /** Rates in the two halves of the measured time. */
  get halves(): readonly [Rates, Rates] {
    return [ratesBetween(this.snapshots[0], this.snapshots[HALF]), this.ratesFrom(Infinity)];
  }

  /** Rates in the last tenth of the measured time. */
  get lastTenth(): Rates {
    return ratesBetween(this.lastTenthStart!, this.snapshots[HALF + 1]);
  }

  /** A node's charge in the two halves; `undefined` if the run has not reached its end. */
  halfChargesOf(node: number): HalfCharges | undefined {
    const [startC = 0, halfC, endC] = [0, HALF, HALF + 1].map((at) => this.snapshots[at]?.chargesC?.[node]);
    return halfC === undefined || endC === undefined ? undefined : [halfC - startC, endC - halfC];
  }

  get warmupJ(): number {
    return this.drawnJ[0];
  }

  /** Energy drawn in the busiest tenth of the intervals. */
  get busiestTenthJ(): number {
    const intervalsJ = this.drawnJ.slice(1).map((endJ, interval) => endJ - this.drawnJ[interval]);
    return sumOf(intervalsJ.sort((a, b) => b - a).slice(0, TENTH));
  }
}
