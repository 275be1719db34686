/** Judges a filter on messages that its setting was not fitted to. */
import { sumOf } from "../../../../models/base/sums.ts";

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

/** The totals of several runs, with their distinct settings. */
export function totalOf(runs: readonly FilterRun[]): FilterRun {
  const sum = (key: Exclude<keyof FilterRun, "setting">) => sumOf(runs.map((run) => run[key]));
  return {
    setting: [...new Set(runs.map(({ setting }) => setting))].sort().join(", "),
    texts: sum("texts"),
    sent: sum("sent"),
    delivered: sum("delivered"),
    alarms: sum("alarms"),
    missed: sum("missed"),
    energyJ: sum("energyJ"),
  };
}

/** The totals of the first setting that misses the fewest alarms in these runs, and then delivers the fewest messages. */
export function findBest(runs: readonly FilterRun[]): FilterRun {
  const totals = Array.from(Map.groupBy(runs, ({ setting }) => setting).values(), totalOf);
  return totals.sort((a, b) => a.missed - b.missed || a.delivered - b.delivered)[0];
}

/** Cross-validation: each part's run with the setting that is best on all other parts. */
export function crossValidate(parts: readonly (readonly FilterRun[])[]): readonly FilterRun[] {
  return parts.map((judged, at) => {
    const best = findBest(parts.toSpliced(at, 1).flat());
    return judged.find(({ setting }) => setting === best.setting)!;
  });
}
