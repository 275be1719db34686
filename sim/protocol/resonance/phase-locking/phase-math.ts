/** Phase arithmetic in cycles: wrapping and the Kuramoto order parameter. */
import { cos, sin, TWO_PI, vectorAngle } from "../../../../models/base/maths.ts";

/** Wraps a phase difference into [−½, ½) cycles. */
export function wrapPhaseDifference(cycles: number): number {
  return cycles - Math.floor(cycles + 0.5);
}

/** Wraps a phase into [0, 1) cycles. */
export function wrapPhase(cycles: number): number {
  const part = cycles - Math.floor(cycles);
  // A value just below a whole cycle may round up to 1.
  return part === 1 ? 0 : part;
}

export interface PhaseCoherence {
  /** Kuramoto's r = |mean of e^{iφ}|: 1 in synchrony, near 0 for uniform phases, NaN if empty. */
  readonly orderParameter: number;
  /** The phase of that mean, in [0, 1) cycles; NaN if undefined. */
  readonly meanPhase: number;
}

/** Order parameter and mean of phases in cycles (Y. Kuramoto 1975; S. Strogatz, Physica D 143, 2000). */
export function phaseCoherence(phases: ArrayLike<number>): PhaseCoherence {
  let x = 0;
  let y = 0;
  for (let i = 0; i < phases.length; i++) {
    x += cos(TWO_PI * phases[i]);
    y += sin(TWO_PI * phases[i]);
  }
  const length = Math.sqrt(x * x + y * y);
  return {
    orderParameter: length / phases.length,
    meanPhase: length === 0 ? Number.NaN : wrapPhase(vectorAngle(x, y) / TWO_PI),
  };
}
