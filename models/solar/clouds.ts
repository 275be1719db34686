/**
 * Daily clearness index: the fraction of extraterrestrial irradiation that reaches the ground, common to all nodes.
 * Its distribution depends only on its mean (B. Liu, R. Jordan, Solar Energy 4, 1960) and is exponential between an overcast and a clear
 * day (P. Bendt, M. Collares-Pereira, A. Rabl, Solar Energy 27, 1981). The normal scores of successive days form an AR(1) process (V.
 * Graham, K. Hollands, T. Unny, Solar Energy 40, 1988).
 */
import { type RngKey, normal } from "../../sim/base/chance.ts";
import { erfc, exp, expm1, ln } from "../../sim/base/maths.ts";

/** Minimum clearness index (Bendt et al.). */
const OVERCAST = 0.05;
/** Lag-one autocorrelation. Our choice, after Graham et al., who found similar values in all climates. */
const PERSISTENCE = 0.3;
const BISECTIONS = 60;

export class CloudModel {
  private readonly key: RngKey;
  /** Each day's quantile rank: 0 is darkest, 1 clearest. */
  private readonly ranks: number[] = [];
  private score = 0;

  constructor(key: RngKey) {
    this.key = key;
  }

  /**
   * Returns a day's clearness index.
   * @param day 0-based
   * @param mean mean clearness of such days
   * @param clearest clearness under a cloudless sky
   */
  clearnessOf(day: number, mean: number, clearest: number): number {
    return quantile(this.rankOf(day), mean, clearest);
  }

  private rankOf(day: number): number {
    for (let next = this.ranks.length; next <= day; next++) {
      const innovation = normal(this.key, next);
      const share = next === 0 ? 0 : PERSISTENCE;
      this.score = share * this.score + Math.sqrt(1 - share * share) * innovation;
      this.ranks.push(erfc(-this.score / Math.sqrt(2)) / 2);
    }
    return this.ranks[day];
  }
}

/** Inverse CDF of the clearness index. */
function quantile(rank: number, mean: number, clearest: number): number {
  const width = clearest - OVERCAST;
  const at = (mean - OVERCAST) / width;
  if (!(width > 0) || at >= 1) return clearest;
  if (at <= 0) return OVERCAST;
  const slope = exponentForMean(at);
  if (slope === 0) return OVERCAST + width * rank;
  return OVERCAST + (width * ln(1 + rank * expm1(slope))) / slope;
}

/** Solves for the exponent of an exponential density on [0, 1] with this mean. */
function exponentForMean(mean: number): number {
  let [low, high] = [-700, 700];
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2;
    if (meanForExponent(middle) < mean) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

function meanForExponent(slope: number): number {
  if (Math.abs(slope) < 1e-4) return 0.5 + slope / 12;
  return 1 / (1 - exp(-slope)) - 1 / slope;
}
