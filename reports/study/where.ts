import type { Study, SweptAxis } from "../../src/experiment/sweep/study.ts";
import type { Finding } from "../../src/verdict/finding.ts";
import { isSettled, type Verdict } from "../../src/verdict/verdict.ts";
import { type NamedProtocol, namedProtocols } from "../protocols/names.ts";
import type { CsvTable } from "./csv.ts";
import type { NamedAxis, SettingNames } from "./settings.ts";

/** The result at one combination of factors. */
export interface GridPoint {
  readonly finding: Finding;
  /** Its step on each axis. */
  readonly steps: readonly number[];
  /** The leading protocol so far; `undefined` if nothing can be compared. */
  readonly leader: NamedProtocol | undefined;
  /** The leader's cost ÷ that of the runner-up. */
  readonly quotient: number | undefined;
}

/** The results at all combinations of factors. */
export interface FactorGrid {
  /** The metric compared. */
  readonly kind: Verdict["kind"];
  readonly axes: readonly NamedAxis[];
  readonly places: readonly GridPoint[];
}

/** Places the results on the factor axes that have more than one step. */
export function factorGrid(study: Study, verdict: Verdict, words: SettingNames): FactorGrid {
  const swept = study.axes.filter(({ isChoice, steps }) => !isChoice && steps.length > 1);
  const names = namedProtocols(study.arms);
  const places = verdict.circumstances.flatMap((finding): GridPoint[] => {
    const steps = swept.map((axis) => stepAt(axis, finding));
    if (steps.includes(-1)) return [];
    const { comparison, rivals, outcome } = finding;
    const [first] = outcome === "alone" ? rivals.filter(({ state }) => state !== "out") : rivals;
    const mean = comparison?.mean ?? Number.NaN;
    return [
      {
        finding,
        steps,
        leader: outcome === "none" || first === undefined ? undefined : names.get(first.arm.protocol),
        quotient: Number.isNaN(mean) ? undefined : Math.exp(mean),
      },
    ];
  });
  return { kind: verdict.kind, axes: swept.map((axis) => words.axis(axis)), places };
}

function stepAt({ paths, steps }: SweptAxis, { circumstances }: Finding): number {
  return steps.findIndex((values) => values.every((value, i) => Object.is(circumstances[paths[i]!], value)));
}

/** The data behind the map and the ratio line. */
export function gridCsv(study: Study, { places }: FactorGrid): CsvTable {
  const paths = study.axes.filter(({ isChoice }) => !isChoice).flatMap((axis) => axis.paths);
  return {
    columns: [...paths, "outcome", "isSettled", "leader", "rival", "quotient", "quotientLow", "quotientHigh", "worlds"],
    rows: places.map(({ finding, quotient }) => {
      const { circumstances, outcome, rivals, comparison } = finding;
      const bound = (value: number | undefined) => (Number.isFinite(value) ? Math.exp(value!) : undefined);
      return [
        ...paths.map((path) => circumstances[path]),
        outcome,
        isSettled(finding),
        rivals[0]?.arm.protocol,
        rivals[1]?.arm.protocol,
        quotient,
        bound(comparison?.interval.low),
        bound(comparison?.interval.high),
        comparison?.worlds,
      ];
    }),
  };
}
