/**
 * Splits seeds into a tuning set and an evaluation set, so that protocols with more settings gain no selection bias. The split depends only
 * on a seed's position, so seeds can be added at any time.
 */

/** Every nth seed, starting with the first, is used for tuning. */
const TUNING_EVERY = 4;

/** Whether the seed at this position is used for tuning, if there is anything to tune. */
export function isTuningSeed(position: number): boolean {
  return position % TUNING_EVERY === 0;
}

/** Returns how many seeds must be run from `position` on to get this many evaluation seeds. */
export function seedsNeededForEvaluation(evaluationSeeds: number, position: number): number {
  let left = evaluationSeeds;
  let next = position;
  for (; left > 0; next++) if (!isTuningSeed(next)) left--;
  return next - position;
}

/** Share of α spent on the first choice; six agreeing seeds then suffice. */
const FIRST_ALPHA_SHARE = 0.85;

/**
 * Returns the share of α spent on the latest choice. The choice may change as seeds are added; each new one gets a geometrically smaller
 * share.
 * @param choices names of the choices, in chronological order
 */
export function alphaShareOfLastChoice(choices: readonly string[]): number {
  const distinct = [...new Set(choices)];
  if (distinct.length === 0) return 1;
  let part = FIRST_ALPHA_SHARE;
  for (let before = distinct.indexOf(choices.at(-1)!); before > 0; before--) part *= 1 - FIRST_ALPHA_SHARE;
  return part;
}
