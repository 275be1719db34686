/** Judges a filter on messages that its setting was not fitted to. */

/** What a filter did with a log, or with a part of it. */
export interface FilterRun {
  /** A threshold, or the name of a rule. */
  readonly setting: string;
  readonly texts: number;
  readonly sent: number;
  readonly delivered: number;
  readonly alarms: number;
  readonly missed: number;
  readonly energyJ: number;
}

/** The result on `judged` of the first setting that misses the fewest alarms in `fitted`, and then delivers the fewest messages. */
function holdOut(fitted: readonly FilterRun[], judged: readonly FilterRun[]): FilterRun {
  const [best] = fitted.toSorted((a, b) => a.missed - b.missed || a.delivered - b.delivered);
  return judged.find(({ setting }) => setting === best.setting)!;
}

/** Two-fold cross-validation: the totals of both halves, each with the setting that is best on the other. */
export function crossValidate(first: readonly FilterRun[], second: readonly FilterRun[]): FilterRun {
  const [a, b] = [holdOut(second, first), holdOut(first, second)];
  return {
    setting: `${a.setting}, ${b.setting}`,
    texts: a.texts + b.texts,
    sent: a.sent + b.sent,
    delivered: a.delivered + b.delivered,
    alarms: a.alarms + b.alarms,
    missed: a.missed + b.missed,
    energyJ: a.energyJ + b.energyJ,
  };
}
