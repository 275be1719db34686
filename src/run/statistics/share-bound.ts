/** A confidence limit for a share that holds far out in the tail, where Wilson's does not. */

import { ln } from "../../../models/base/maths.ts";

const HALVINGS = 30;

/** The Kullback–Leibler divergence of two shares. By the Chernoff bound, n trials give the first with a probability under exp(−n × it). */
export function shareDivergence(observed: number, truth: number): number {
  const term = (a: number, b: number): number => (a === 0 ? 0 : a * ln(a / b));
  return term(observed, truth) + term(1 - observed, 1 - truth);
}

/** The highest true share under which independent trials give so low a one with a probability of `alpha`. */
export function upperShareBound(share: number, trials: number, alpha: number): number {
  let low = share;
  let high = 1;
  for (let step = 0; step < HALVINGS && low < high; step++) {
    const middle = (low + high) / 2;
    if (trials * shareDivergence(share, middle) < -ln(alpha)) low = middle;
    else high = middle;
  }
  return high;
}
