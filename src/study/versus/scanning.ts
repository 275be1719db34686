/**
 * Finds how much scanning ends the lead of a row on TSCH over a row in another mode. A node that has lost its synchronisation scans with its
 * receiver on, which is too rare for a run to show, and costly enough to decide a lifetime.
 */

import { S_PER_DAY } from "../../../models/base/units.ts";
import { LIFETIME, MEAN_CURRENT } from "../../run/metrics/registry.ts";
import { type Decision, EQUIVALENCE_MARGIN, factorsOf, groupByFactors } from "../conclusion/index.ts";
import { estimateMetric } from "../estimate.ts";
import { completedRuns, type Parameters, type Study } from "../study.ts";
import { contrast } from "./claim.ts";
import { footingOf } from "./footing.ts";
import { findGain } from "./objection.ts";
import { type Contender, type NamedSide, nameSide, simulatedOf } from "./pairs.ts";

export interface Scanning {
  readonly factors: Parameters;
  /** The longest-lasting row on TSCH, and the longest-lasting row in another mode that it outlasts. */
  readonly sides: readonly [NamedSide, NamedSide];
  /** The further scanning at which their first nodes to die draw the same mean current. */
  readonly perDayS: number;
}

const meanOf = ({ arm }: Contender, metric: string): number => estimateMetric(arm, metric, "none")?.mean ?? Number.NaN;

function outlasts(study: Study, own: Contender, other: Contender): boolean {
  const lifetimes = contrast(own.arm, other.arm, ["lifetime", LIFETIME], {
    method: "none",
    margin: EQUIVALENCE_MARGIN,
  });
  return findGain(study, [own, other], lifetimes).ratio?.outcome === "better";
}

function findAt(study: Study, factors: Parameters, contenders: readonly Contender[]): Scanning | undefined {
  const rows = contenders
    .filter((side) => !side.arm.readsTruth && completedRuns(side.arm).length > 0 && meanOf(side, LIFETIME) > 0)
    .sort((a, b) => meanOf(b, LIFETIME) - meanOf(a, LIFETIME))
    .map((side) => ({ side, ...footingOf(study, simulatedOf(side)) }));
  // A protocol's weaker settings in the same mode are no rivals.
  const byMode = Map.groupBy(rows, ({ side, listening }) => `${listening} ${side.arm.protocol}`);
  const best = Array.from(byMode.values(), ([row]) => row);
  const rivals = best.filter(({ listening }) => listening !== undefined && listening !== "tsch");
  for (const { side, scanA } of best) {
    if (scanA === undefined) continue;
    const rival = rivals.find((row) => outlasts(study, side, row.side))?.side;
    if (rival === undefined) continue;
    const share = (meanOf(rival, MEAN_CURRENT) - meanOf(side, MEAN_CURRENT)) / scanA;
    if (share > 0 && share < 1)
      return { factors, sides: [nameSide(side, factors), nameSide(rival, factors)], perDayS: share * S_PER_DAY };
  }
  return undefined;
}

/** With a question, the rows are the chosen settings. Of several combinations of factors, it takes the one with the least scanning. */
export function findScanning({ study, groups, isAsked }: Decision): Scanning | undefined {
  const found = isAsked
    ? groups.map(({ factors, entries }) =>
        findAt(
          study,
          factors,
          entries.map((entry) => ({ arm: entry.quoted, entry })),
        ),
      )
    : groupByFactors(study.arms).map((arms) =>
        findAt(
          study,
          factorsOf(arms),
          arms.map((arm) => ({ arm })),
        ),
      );
  return found
    .filter((scanning) => scanning !== undefined)
    .sort((a, b) => a.perDayS - b.perDayS)
    .at(0);
}
