/** Tracks energy use over time, to detect runs whose total is dominated by a few hours. */
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { TimedCallback } from "../slices.ts";

/** Number of equal intervals after the warm-up; a multiple of 10. */
const INTERVALS = 50;
const BUSIEST_INTERVALS = INTERVALS / 10;

/** Energy drawn by all battery-powered nodes since the start, J. No side effects. */
export function totalBatteryEnergyJ(world: World): number {
  const { nodes } = world.spec;
  const { nowUs } = world.kernel;
  let sumJ = 0;
  for (let node = 0; node < nodes.length; node++) {
    const { battery, board } = nodes[node];
    if (battery !== undefined) sumJ += world.chargeC(node, nowUs) * board.supplyV;
  }
  return sumJ;
}

export class EnergyTimeline {
  /** Cumulative energy at the end of the warm-up and of each interval, J. */
  private readonly drawnJ: number[] = [0];

  /** Sampling callbacks, in time order. */
  instants({ durationUs, warmupUs = 0 }: Pick<WorldSpec, "durationUs" | "warmupUs">): TimedCallback[] {
    const bounds = Array.from({ length: INTERVALS + 1 }, (_, interval) => ({
      atUs: warmupUs + Math.ceil(((durationUs - warmupUs) * interval) / INTERVALS),
      reached: (world: World) => {
        this.drawnJ[interval] = totalBatteryEnergyJ(world);
      },
    }));
    return bounds.filter(({ atUs }) => atUs > 0);
  }

  get warmupJ(): number {
    return this.drawnJ[0];
  }

  /** Energy drawn in the busiest tenth of the intervals. */
  get busiestTenthJ(): number {
    const intervalsJ = this.drawnJ.slice(1).map((endJ, interval) => endJ - this.drawnJ[interval]);
    return intervalsJ
      .sort((a, b) => b - a)
      .slice(0, BUSIEST_INTERVALS)
      .reduce((sum, one) => sum + one, 0);
  }
}
