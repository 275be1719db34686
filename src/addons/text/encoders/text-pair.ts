/** Two texts with a score for their semantic similarity. */
export interface TextPair {
  readonly first: string;
  readonly second: string;
  /** From 0, nothing in common, to {@link SCORE_MAX}, the same meaning. */
  readonly score: number;
}

/** The scale of the STS Benchmark (D. Cer et al., SemEval-2017 Task 1). */
export const SCORE_MAX = 5;
/** From this score on, only unimportant details differ. */
const MIN_SAME_SCORE = 4;
/** Up to this score, at most some details are shared. */
const MAX_DIFFERENT_SCORE = 2;

export const hasSameMeaning = ({ score }: TextPair): boolean => score >= MIN_SAME_SCORE;
export const hasDifferentMeaning = ({ score }: TextPair): boolean => score <= MAX_DIFFERENT_SCORE;

/** The distinct texts of the pairs, in order of appearance. */
export function uniqueTexts(pairs: readonly TextPair[]): ReadonlySet<string> {
  return new Set(pairs.flatMap(({ first, second }) => [first, second]));
}
