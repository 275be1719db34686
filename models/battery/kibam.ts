/**
 * The kinetic battery model: charge waits in two wells, and only one of them can be drawn from.
 *
 * Source: J. Manwell, J. McGowan, "Lead acid battery storage model for hybrid energy systems", Solar Energy 50 (1993).
 * The wells y₁ (available, fraction c) and y₂ (bound) follow y₁' = −I + k(h₂ − h₁), y₂' = −k(h₂ − h₁) with heights
 * h₁ = y₁/c, h₂ = y₂/(1 − c); the battery is empty once y₁ = 0. In the coordinates of M. Jongerden and B. Haverkort
 * ("Which battery model to use?", IET Software 3, 2009), total charge γ = y₁ + y₂ and gap δ = h₂ − h₁, a constant current
 * has the closed form γ(t) = γ₀ − It, δ(t) = δ₀ + (I/(ck') − δ₀)(1 − e^(−k't)) with k' = k/(c(1 − c)), and
 * y₁ = c(γ − (1 − c)δ). Both are exact over any time: steps need not be short.
 */

import { exp, expm1, ln } from "../base/maths.ts";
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
  type SuppliedBoard,
  WORST_CASE_USABLE_SHARE,
} from "./battery.ts";

/** State layout: total charge γ and height gap δ, both in C. */
const CHARGE = 0;
const GAP = 1;
const STATE_LENGTH = 2;

/** The cell: {@link availableFraction} is c in (0, 1], {@link recoveryPerS} is k' in 1/s (not k = k'c(1 − c)). */
export interface KibamCell {
  readonly capacityC: number;
  readonly availableFraction: number;
  readonly recoveryPerS: number;
}

/** 2^-52, the relative spacing of doubles. */
const EPSILON = 2.220446049250313e-16;
/** Newton's method needs about six steps; this many give full precision even with pure bisection. */
const MAXIMUM_STEPS = 128;

/**
 * Creates a KiBaM battery. Self-discharge drains the available well.
 * @param isRechargeable if true, the bound well keeps its charge when the node dies
 * @param worstCaseShare see {@link BatteryModel}
 */
export function createKibam(
  cell: KibamCell,
  ageing: Ageing = NO_AGEING,
  isRechargeable = false,
  worstCaseShare = 1,
): BatteryModel {
  const { leakA, shelfLifeS } = ageing;
  const { capacityC, availableFraction, recoveryPerS } = cell;
  const boundFraction = 1 - availableFraction;

  /** y₁/c. Along a constant current it falls, or rises once and then falls: it never comes back from below zero. */
  const available = (chargeC: number, gapC: number): number => chargeC - boundFraction * gapC;
  const gapAfter = (gapC: number, currentA: number, durationS: number): number =>
    gapC - (currentA / (availableFraction * recoveryPerS) - gapC) * expm1(-recoveryPerS * durationS);

  const timeToEmpty = (chargeC: number, gapC: number, currentA: number): number => {
    const availableAt = (seconds: number) => available(chargeC - currentA * seconds, gapAfter(gapC, currentA, seconds));
    const slopeAt = (seconds: number) => {
      const gapToCloseC = currentA / (availableFraction * recoveryPerS) - gapC;
      return -currentA - boundFraction * gapToCloseC * recoveryPerS * exp(-recoveryPerS * seconds);
    };
    // The root lies between y₁/I and total charge ÷ I. After charging (δ < 0), the bound well also drains y₁, so the search starts at 0.
    const early = gapC < 0 ? 0 : (availableFraction * available(chargeC, gapC)) / currentA;
    const late = chargeC / currentA;
    return late < Number.POSITIVE_INFINITY ? findRoot(availableAt, slopeAt, early, late) : late;
  };

  /** Sets the state after the available well has emptied. Only a rechargeable battery keeps its bound charge. */
  const setEmpty = (states: Float64Array, at: number, chargeC: number, gapC: number): void => {
    const boundC = isRechargeable ? Math.max(0, boundFraction * (chargeC + availableFraction * gapC)) : 0;
    states[at + CHARGE] = boundC;
    // Rounded up, so that the available well reads as empty.
    states[at + GAP] = boundC === 0 ? 0 : (boundC / boundFraction) * (1 + 4 * EPSILON);
  };

  /** Seconds until the available well is full under a charging current. */
  const timeToFull = (chargeC: number, gapC: number, currentA: number): number => {
    const headroomAt = (seconds: number) =>
      capacityC - available(chargeC + currentA * seconds, gapAfter(gapC, -currentA, seconds));
    const slopeAt = (seconds: number) => {
      const gapToCloseC = -currentA / (availableFraction * recoveryPerS) - gapC;
      return -currentA + boundFraction * gapToCloseC * recoveryPerS * exp(-recoveryPerS * seconds);
    };
    // With a weak current, the available well may first drain into the bound well.
    const sinkingA = boundFraction * recoveryPerS * (-currentA / (availableFraction * recoveryPerS) - gapC);
    const lowestS = sinkingA > currentA ? ln(sinkingA / currentA) / recoveryPerS : 0;
    return headroomAt(lowestS) > 0 ? findRoot(headroomAt, slopeAt, lowestS, (capacityC - chargeC) / currentA) : lowestS;
  };

  return {
    // No spread: an object literal that starts with one is slower to access, and this is a hot path.
    leakA,
    shelfLifeS,
    capacityC,
    leastShare: worstCaseShare,
    stateNumbers: STATE_LENGTH,
    fill(states, at) {
      states[at + CHARGE] = capacityC;
      states[at + GAP] = 0;
    },
    draw(states, at, { currentA, durationS }) {
      checkLoad(currentA, durationS);
      const drainA = currentA + leakA;
      const chargeC = states[at + CHARGE] - drainA * durationS;
      const gapC = gapAfter(states[at + GAP], drainA, durationS);
      // An empty battery stays empty under a load, however small.
      const isEmpty = available(states[at + CHARGE], states[at + GAP]) <= 0 || !(available(chargeC, gapC) > 0);
      if (isEmpty) setEmpty(states, at, chargeC, gapC);
      else {
        states[at + CHARGE] = chargeC;
        states[at + GAP] = gapC;
      }
    },
    charge(states, at, { currentA, durationS }) {
      checkLoad(currentA, durationS);
      const chargeC = states[at + CHARGE];
      const gapC = states[at + GAP];
      const netA = currentA - leakA;
      const fullAfterS = netA > 0 ? timeToFull(chargeC, gapC, netA) : Number.POSITIVE_INFINITY;
      if (durationS <= fullAfterS) {
        const afterC = chargeC + netA * durationS;
        const afterGapC = gapAfter(gapC, -netA, durationS);
        states[at + CHARGE] = afterC;
        states[at + GAP] = afterGapC;
        if (available(afterC, afterGapC) < 0) setEmpty(states, at, afterC, afterGapC);
        return currentA * durationS;
      }
      // Once full, charging only replaces what flows into the bound well: the gap closes at rate ck'.
      const decay = exp(-availableFraction * recoveryPerS * (durationS - fullAfterS));
      const leftC = Math.min(0, gapAfter(gapC, -netA, fullAfterS)) * decay;
      states[at + CHARGE] = capacityC + boundFraction * leftC;
      states[at + GAP] = leftC;
      return states[at + CHARGE] - chargeC + leakA * durationS;
    },
    secondsToEmpty(states, at, currentA) {
      checkLoad(currentA, 0);
      const chargeC = states[at + CHARGE];
      const gapC = states[at + GAP];
      if (available(chargeC, gapC) <= 0) return 0;
      const drainA = currentA + leakA;
      return drainA > 0 ? timeToEmpty(chargeC, gapC, drainA) : Number.POSITIVE_INFINITY;
    },
    remainingC: (states, at) => (available(states[at + CHARGE], states[at + GAP]) > 0 ? states[at + CHARGE] : 0),
    readyShare: (states, at) =>
      Math.max(0, availableFraction * available(states[at + CHARGE], states[at + GAP])) / capacityC,
  };
}

/**
 * Finds the root of a function with f(low) > 0 and exactly one sign change up to `high`, by Newton's method with bisection as a fallback.
 * The result is within a few ulps of the root and satisfies f ≤ 0.
 */
function findRoot(f: (x: number) => number, slope: (x: number) => number, low: number, high: number): number {
  let near = low;
  let far = high;
  let x = low;
  for (let step = 0; step < MAXIMUM_STEPS; step++) {
    const value = f(x);
    if (value > 0) near = x;
    else far = x;
    let next = x - value / slope(x);
    if (!(next > near && next < far)) next = Math.abs(next - x) <= x * EPSILON ? x : near + (far - near) / 2;
    const moved = Math.abs(next - x);
    x = next;
    if (moved <= x * EPSILON) break;
  }
  let margin = Math.max(x * EPSILON, Number.MIN_VALUE);
  let answer = x;
  while (f(answer) > 0) {
    answer = x + margin;
    margin *= 2;
  }
  return answer;
}

const CELL_SOURCE =
  "V. Rao, G. Singhal, A. Kumar, N. Navet, Battery model for embedded systems, VLSI Design 2005; parameters as in " +
  "L. Cloth, M. Jongerden, B. Haverkort, Computing battery lifetime distributions, DSN 2007: 7200 A s, c = 0.625, k = 4.5e-5/s";

/** The catalogue entry `kibam`. */
export const kibam = defineModel({
  summary: "Kinetic battery model (KiBaM): two wells model the rate-capacity and recovery effects.",
  source: "J. Manwell, J. McGowan, Lead acid battery storage model for hybrid energy systems, Solar Energy 50, 1993",
  parameters: describe({
    capacity: quantity("charge", {
      or: "energy",
      default: "2000 mAh",
      exclusiveMinimum: 0,
      doc: "Nominal capacity, summed over both wells. An energy is divided by the supply voltage of the node's board.",
      source: CELL_SOURCE,
    }),
    availableFraction: quantity("fraction", {
      default: "62.5 %",
      exclusiveMinimum: 0,
      maximum: 1,
      doc: "Fraction of the capacity in the available well (c).",
      source: CELL_SOURCE,
    }),
    recoveryTime: quantity("time", {
      default: "5208.333333 s",
      exclusiveMinimum: 0,
      doc: "Recovery time constant, 1/k' = c(1 − c)/k.",
      source: `${CELL_SOURCE}; hence c(1 − c)/k = 5208.33 s`,
    }),
    ...ageingSettings,
    solar,
  }),
  build: ({ capacity, availableFraction, recoveryTime, solar, ...ageing }, board: SuppliedBoard) => {
    const capacityC = capacityChargeC(capacity, board);
    return createKibam(
      { capacityC, availableFraction, recoveryPerS: 1e6 / recoveryTime },
      computeAgeing(capacityC, ageing),
      solar !== undefined,
      WORST_CASE_USABLE_SHARE,
    );
  },
});
