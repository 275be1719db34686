/** Inputs for estimating a node's lifetime with a scaled solar panel. */

import { S_PER_DAY, US_PER_S } from "../../../../models/base/units.ts";
import { createFullState } from "../../../../models/battery/battery.ts";
import type { BuiltWorld } from "../../../run/setup/world.ts";

export interface PanelLifetimeOptions {
  /** Lifetime of a full battery without a panel. */
  readonly lifeDays: number;
  /** Time horizon. */
  readonly days: number;
}

/**
 * Lifetime of the first sensing node with a scaled panel.
 * @param share panel size relative to its own
 * @returns days until its initially full battery is empty; `Infinity` if it outlasts the horizon
 */
export function daysWithPanel(
  { world }: Pick<BuiltWorld, "world">,
  share: number,
  { lifeDays, days }: PanelLifetimeOptions,
): number {
  const { battery, panel } = world.nodes.find(({ isGateway }) => !isGateway)!;
  if (battery === undefined || panel === undefined)
    throw new Error("Solar data was requested for a node without a panel.");
  const state = createFullState(battery);
  const drawnA = battery.capacityC / (lifeDays * S_PER_DAY);
  const durationS = panel.stepUs / US_PER_S;
  for (let step = 0; step * durationS < days * S_PER_DAY; step++) {
    const gainA = panel.currentA(step) * share - drawnA;
    if (gainA > 0) battery.charge(state, 0, { currentA: gainA, durationS });
    else if (battery.secondsToEmpty(state, 0, -gainA) <= durationS) return (step * durationS) / S_PER_DAY;
    else battery.draw(state, 0, { currentA: -gainA, durationS });
  }
  return Number.POSITIVE_INFINITY;
}
