/** Confidence interval for a proportion pooled over several seeds. */
import type { Interval } from "./confidence-sequence.ts";

/** Hits and cases of one seed. */
export interface HitCount {
  readonly hits: number;
  readonly of: number;
}

/** Normal quantile for 95 % confidence. */
const Z = 1.96;

/** The same quantile of Student's t, by its expansion in 1 / freedom; less than 1 % too small from 3 degrees of freedom on. */
function studentT(freedom: number): number {
  if (freedom <= 2) return freedom === 1 ? 12.706 : 4.303;
  const [third, fifth, seventh] = [
    (Z ** 3 + Z) / 4,
    (5 * Z ** 5 + 16 * Z ** 3 + 3 * Z) / 96,
    (3 * Z ** 7 + 19 * Z ** 5 + 17 * Z ** 3 - 15 * Z) / 384,
  ];
  return Z + third / freedom + fifth / freedom ** 2 + seventh / freedom ** 3;
}

/**
 * Returns the 95 % Wilson score interval; `undefined` without cases. If seeds are overdispersed, the sample size is divided by the design
 * effect.
 */
export function wilsonInterval(seeds: readonly HitCount[]): Interval | undefined {
  const nonEmpty = seeds.filter(({ of: total }) => total > 0);
  const cases = nonEmpty.reduce((sum, { of: total }) => sum + total, 0);
  if (cases === 0) return undefined;
  const share = nonEmpty.reduce((sum, { hits }) => sum + hits, 0) / cases;
  const effect = designEffect(nonEmpty, share, cases);
  const n = cases / Math.max(1, effect);
  const z = effect > 1 ? studentT(nonEmpty.length - 1) : Z;
  const square = (z * z) / n;
  const middle = (share + square / 2) / (1 + square);
  const radius = (z / (1 + square)) * Math.sqrt((share * (1 - share)) / n + square / (4 * n));
  return { low: share === 0 ? 0 : Math.max(0, middle - radius), high: share === 1 ? 1 : Math.min(1, middle + radius) };
}

/** Observed variance between seeds, divided by that of independent cases. */
function designEffect(seeds: readonly HitCount[], share: number, cases: number): number {
  const count = seeds.length;
  if (count < 2 || share === 0 || share === 1) return 1;
  const squares = seeds.reduce((sum, { hits, of: total }) => sum + (hits - share * total) ** 2, 0);
  return (squares * count) / (count - 1) / (cases * share * (1 - share));
}
