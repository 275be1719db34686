/** Contrasts and pairs with stated figures, for the tests of their wording. */

/** A cost whose first side has `mean` times the second's 100. The metric is named after the aspect. */
export function cost(aspect, mean, { low, high, ...more } = {}) {
  const outcome = mean > 1 === (aspect === "lifetime") ? "better" : "worse";
  const ratio = { mean, n: 4, ...(low !== undefined && { interval: { low, high } }) };
  const metric = aspect === "lifetime" ? "lifeDays.firstDead" : aspect;
  return { aspect, metric, values: [100 * mean, 100], ratio, outcome, ...more };
}

/** A contrast without a ratio. */
export const measured = (aspect, values, more = {}) => ({ aspect, metric: aspect, values, ...more });

export const side = (protocol, more = {}) => ({ protocol, settings: {}, footing: {}, ...more });

export const claimOf = (main, more = {}) => ({ subject: 0, main, gains: [], prices: [], ...more });

const NO_FACTORS = {};

/** The protocol `lead` against the one that is named after the role. `lead` and `rival` add fields to the two sides. */
export function pairOf({ role = "plain", lead = {}, rival = {}, ...more } = {}) {
  return {
    factors: NO_FACTORS,
    role,
    sides: [side("lead", lead), side(role, rival)],
    contrasts: [],
    unlike: [],
    hasUnequalRadios: false,
    isInAnswer: false,
    ...more,
  };
}

/** The numbers of a text, in order. */
export const figuresIn = (text) =>
  (text.match(/\d+(?:[.,]\d+)*/gu) ?? []).map((figure) => Number(figure.replaceAll(",", "")));
