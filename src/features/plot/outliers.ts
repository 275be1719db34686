/** Finds outlier runs, and builds the commands that repeat them. */
import type { NextCommand } from "../../../reports/answer/answer.ts";
import { significant } from "../../../reports/answer/cell-text.ts";
import { medianOf } from "../../run/statistics/averages.ts";
import { splitOutliers } from "../../run/statistics/outliers.ts";
import { valuesBySeed } from "../../study/estimate.ts";
import type { Arm, Study } from "../../study/study.ts";
import { columnFor } from "../compare/metric-column.ts";

export interface RunCommands {
  readonly folder: string;
  /** The first cell of each arm, by the arm's id. */
  readonly cells: ReadonlyMap<string, number>;
  /** Quotes a word for a shell. */
  readonly quoted: (word: string) => string;
}

/** Least relative deviation of an outlier: if seeds agree closely, a large z-score is still a small difference. Our choice. */
const DEVIATION_MIN = 0.1;
const OUTLIERS_MAX = 10;

export interface Outlier {
  readonly arm: Arm;
  readonly seed: string;
  readonly metric: string;
  /** The run's value divided by the median of its arm's seeds. */
  readonly ratio: number;
}

/** Runs that lie far from the other seeds in one of the metrics, each once, the farthest first. */
export function findOutliers({ arms, seeds }: Study, metrics: readonly string[]): readonly Outlier[] {
  const found = arms.flatMap((arm) =>
    metrics.flatMap((metric) => {
      const values = valuesBySeed(arm, metric);
      const known = values.filter((value): value is number => Number.isFinite(value));
      const { outliers } = splitOutliers(known);
      if (outliers.length === 0) return [];
      const median = medianOf(known);
      return values.flatMap((value, i) =>
        value !== undefined && median > 0 && outliers.includes(value) && Math.abs(value / median - 1) >= DEVIATION_MIN
          ? [{ arm, seed: seeds[i], metric, ratio: value / median }]
          : [],
      );
    }),
  );
  const distance = ({ ratio }: Outlier) => Math.max(ratio, 1 / ratio);
  found.sort((a, b) => distance(b) - distance(a) || 0);
  return [...Map.groupBy(found, ({ arm, seed }) => JSON.stringify([arm.id, seed])).values()].map(([first]) => first);
}

/** The farthest outliers in the primary metric, messages or PDR, with their commands. */
export function outlierCommands(study: Study, primary: string, runs: RunCommands): readonly NextCommand[] {
  return findOutliers(study, [...new Set([primary, "transmissions", "deliveryRatio"])])
    .filter(({ arm }) => runs.cells.has(arm.id))
    .slice(0, OUTLIERS_MAX)
    .map(({ arm, seed, metric, ratio }) => ({
      purpose: `${arm.protocol}, ${columnFor(metric, []).title} ${significant(ratio)} × median`,
      command: `npx resonance run ${runs.quoted(runs.folder)} --cell ${runs.cells.get(arm.id)} --seed ${runs.quoted(seed)}`,
    }));
}
