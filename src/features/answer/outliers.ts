/** Finds outlier runs, and builds the commands that explain them. */

import { medianOf } from "../../../models/base/median.ts";
import { shellCommand } from "../../../models/base/shell-command.ts";
import type { NextCommand } from "../../../reports/answer/answer.ts";
import { significant } from "../../../reports/answer/cell-text.ts";
import { describeMetric } from "../../run/metrics/registry.ts";
import { OUTLIER_MIN_SEEDS, splitOutliers } from "../../run/statistics/outliers.ts";
import { valuesBySeed } from "../../study/estimate.ts";
import type { Arm, Study } from "../../study/study.ts";
import { titleOrKey } from "../../views/protocols/arm-names.ts";

export interface RunCommands {
  readonly folder: string;
  /** The first cell of each arm, by the arm's id. */
  readonly cells: ReadonlyMap<string, number>;
}

/**
 * Least deviation of an outlier, relative to the median: if seeds agree closely, a large z-score is still a small difference.
 * Few seeds often do so by chance, and need a larger one. Our choices.
 */
const deviationMin = (seeds: number) => (seeds < 8 ? 0.25 : 0.1);
/** This multiple of the median is always an outlier: a heavy tail inflates the spread, and so hides from the z-score. Our choice. */
const OUTLIER_FACTOR = 3;
const OUTLIERS_MAX = 10;

export interface Outlier {
  readonly arm: Arm;
  readonly seed: string;
  readonly metric: string;
  /** The run's value divided by the median of its arm's seeds. */
  readonly ratio: number;
}

/** Runs that lie far from the other seeds, each once, the farthest first. */
export function findOutliers({ arms, seeds }: Study, metrics: readonly string[]): readonly Outlier[] {
  const distance = ({ ratio }: Outlier) => Math.max(ratio, 1 / ratio);
  const allOutliers = metrics.flatMap((metric) =>
    arms.flatMap((arm) => {
      const values = valuesBySeed(arm, metric);
      const finiteValues = values.filter((value): value is number => Number.isFinite(value));
      const median = medianOf(finiteValues);
      if (finiteValues.length < OUTLIER_MIN_SEEDS || !(median > 0)) return [];
      const candidates = [
        ...splitOutliers(finiteValues, deviationMin(finiteValues.length) * median).outliers,
        ...finiteValues.filter((value) => value >= OUTLIER_FACTOR * median),
      ];
      // A low maximum only means that a rare event did not occur.
      const outliers = metric.endsWith(".max") ? candidates.filter((value) => value > median) : candidates;
      return values.flatMap((value, i) =>
        value !== undefined && outliers.includes(value) ? [{ arm, seed: seeds[i], metric, ratio: value / median }] : [],
      );
    }),
  );
  allOutliers.sort((a, b) => distance(b) - distance(a) || 0);
  const byRun = Map.groupBy(allOutliers, ({ arm, seed }) => JSON.stringify([arm.id, seed]));
  return Array.from(byRun.values(), ([first]) => first);
}

/** The farthest outliers in these metrics, with their commands. */
export function outlierCommands(study: Study, metrics: readonly string[], runs: RunCommands): readonly NextCommand[] {
  return findOutliers(study, metrics)
    .filter(({ arm }) => runs.cells.has(arm.id))
    .slice(0, OUTLIERS_MAX)
    .map(({ arm, seed, metric, ratio }) => ({
      purpose: `${titleOrKey(study, arm.protocol)}, ${describeMetric(metric).label} ${significant(ratio)} × median`,
      command: shellCommand("npx resonance explain", runs.folder, "--cell", runs.cells.get(arm.id)!, "--seed", seed),
    }));
}
