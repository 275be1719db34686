/** When a run's energy was drawn: whether a few hours decide its total. */
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Instant } from "../slices.ts";

/** The time after the warm-up is split into this many equal parts to find its busiest ones; a tenth of it is a whole number of parts. */
const PARTS = 50;
const BUSIEST = PARTS / 10;

/** The energy that all battery-powered nodes have drawn since the start of the run, J. Pure. */
export function drawnSoFarJ(world: World): number {
  const { nodes } = world.spec;
  const { nowUs } = world.kernel;
  let sumJ = 0;
  for (let node = 0; node < nodes.length; node++) {
    const { battery, board } = nodes[node];
    if (battery !== undefined) sumJ += world.chargeC(node, nowUs) * board.supplyV;
  }
  return sumJ;
}

export class EnergyCourse {
  /** Drawn up to the end of the warm-up, and up to the end of each part, J. */
  private readonly drawnJ: number[] = [0];

  /** The instants at which it has to look at the world, in the order of time. */
  instants({ durationUs, warmupUs = 0 }: Pick<WorldSpec, "durationUs" | "warmupUs">): Instant[] {
    const bounds = Array.from({ length: PARTS + 1 }, (_, part) => ({
      atUs: warmupUs + Math.ceil(((durationUs - warmupUs) * part) / PARTS),
      reached: (world: World) => {
        this.drawnJ[part] = drawnSoFarJ(world);
      },
    }));
    return bounds.filter(({ atUs }) => atUs > 0);
  }

  /** What was drawn during the warm-up. */
  get warmupJ(): number {
    return this.drawnJ[0];
  }

  /** What was drawn in the parts that took most, a tenth of all. */
  get busiestTenthJ(): number {
    const parts = this.drawnJ.slice(1).map((endJ, part) => endJ - this.drawnJ[part]);
    return parts
      .sort((a, b) => b - a)
      .slice(0, BUSIEST)
      .reduce((sum, one) => sum + one, 0);
  }
}
