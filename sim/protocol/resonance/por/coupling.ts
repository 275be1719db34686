/** Oscillator coupling rules. Each gives a phase shift in cycles from the neighbours' leads, in [−½, ½) cycles. */
import { exp, sin, TWO_PI } from "../../../base/maths.ts";

/** `mean` and `kuramoto` update once per round, `pulse` on each beacon; `root` follows only the gateway's clock. */
export type CouplingRule = "mean" | "kuramoto" | "pulse" | "root";

/** A fraction of the neighbours' mean lead; 0 if there are none. */
export function meanShift(strength: number, ahead: readonly number[]): number {
  let sum = 0;
  for (const difference of ahead) sum += difference;
  return ahead.length === 0 ? 0 : (strength * sum) / ahead.length;
}

/**
 * One Euler step of the Kuramoto model, φ += K · mean sin(φⱼ − φᵢ), in radians. It equals {@link meanShift} near synchrony and vanishes at
 * half a cycle.
 */
export function kuramotoShift(strength: number, ahead: readonly number[]): number {
  let sum = 0;
  for (const difference of ahead) sum += sin(TWO_PI * difference);
  return ahead.length === 0 ? 0 : (strength * sum) / ahead.length / TWO_PI;
}

/** The concavity b of Mirollo and Strogatz, whose example uses 3. */
const DISSIPATION = 3;
/**
 * Refractory fraction of a cycle after firing, which prevents echoes from advancing the phase (R. Mathar, J. Mattfeldt, SIAM J. Appl. Math.
 * 56, 1996). The length is our choice.
 */
export const REFRACTORY = 0.25;

/**
 * Phase advance caused by a pulse, at most to the end of the cycle (R. Mirollo, S. Strogatz, SIAM J. Appl. Math. 50, 1990: φ → min(1, αφ +
 * β) with α = e^{bε}, β = (e^{bε} − 1)/(e^b − 1)).
 * @param strength ε
 * @param phase the receiver's phase at the pulse, in [0, 1)
 */
export function pulseShift(strength: number, phase: number): number {
  if (phase < REFRACTORY) return 0;
  const factor = exp(DISSIPATION * strength);
  const offset = (factor - 1) / (exp(DISSIPATION) - 1);
  return Math.min(1, factor * phase + offset) - phase;
}
