/** Ideal battery: its capacity is independent of the load. */

import { defineModel, describe, quantity } from "../base/parameters.ts";
import { solar } from "../solar/panel.ts";
import {
  type Ageing,
  ageingSettings,
  type BatteryModel,
  capacityChargeC,
  checkLoad,
  computeAgeing,
  NO_AGEING,
  type PeakResponse,
  type SuppliedBoard,
  WORST_CASE_USABLE_SHARE,
} from "./battery.ts";

/**
 * Creates an ideal battery, whose state is the remaining charge in C.
 * @param capacityC positive
 * @param worstCaseShare see {@link BatteryModel}
 */
export function createLinearBattery(
  capacityC: number,
  ageing: Ageing = NO_AGEING,
  worstCaseShare = 1,
  { pulseA, atPeak, failsFresh }: PeakResponse = {},
): BatteryModel {
  const { leakA, shelfLifeS } = ageing;
  const secondsToEmpty = (remainingC: number, currentA: number): number => {
    if (remainingC <= 0) return 0;
    return currentA > 0 ? remainingC / currentA : Number.POSITIVE_INFINITY;
  };
  return {
    // No spread: an object literal that starts with one is slower to access, and this is a hot path.
    leakA,
    shelfLifeS,
    capacityC,
    leastShare: worstCaseShare,
    pulseA,
    atPeak,
    failsFresh,
    stateNumbers: 1,
    fill(states, at) {
      states[at] = capacityC;
    },
    draw(states, at, { currentA, durationS }) {
      checkLoad(currentA, durationS);
      const remainingC = states[at];
      const drainA = currentA + leakA;
      // Comparing times keeps `draw` and `secondsToEmpty` consistent to the last bit.
      if (durationS >= secondsToEmpty(remainingC, drainA)) states[at] = 0;
      else states[at] = Math.max(0, remainingC - drainA * durationS);
    },
    charge(states, at, { currentA, durationS }) {
      checkLoad(currentA, durationS);
      const beforeC = states[at];
      const afterC = beforeC + (currentA - leakA) * durationS;
      states[at] = Math.min(capacityC, Math.max(0, afterC));
      return afterC <= capacityC ? currentA * durationS : capacityC - beforeC + leakA * durationS;
    },
    secondsToEmpty(states, at, currentA) {
      checkLoad(currentA, 0);
      return secondsToEmpty(states[at], currentA + leakA);
    },
    remainingC: (states, at) => states[at],
    readyShare: (states, at) => states[at] / capacityC,
  };
}

/** The catalogue entry `linear`. */
export const linear = defineModel({
  summary: "Ideal battery: the full capacity is usable at any current.",
  source: "own definition (charge = current × time)",
  parameters: describe({
    capacity: quantity("charge", {
      isMain: true,
      or: "energy",
      default: "2000 mAh",
      exclusiveMinimum: 0,
      doc: "Nominal capacity. An energy is divided by the supply voltage of the node's board.",
      source:
        "V. Rao, G. Singhal, A. Kumar, N. Navet, Battery model for embedded systems, VLSI Design 2005 (2 A h cell)",
    }),
    ...ageingSettings,
    solar,
  }),
  build: ({ capacity, ...ageing }, board: SuppliedBoard) => {
    const capacityC = capacityChargeC(capacity, board);
    return createLinearBattery(capacityC, computeAgeing(capacityC, ageing), WORST_CASE_USABLE_SHARE);
  },
});
