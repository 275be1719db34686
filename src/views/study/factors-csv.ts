/** The verdict at each combination of factors, as CSV. */

import type { CsvTable } from "../../../reports/csv.ts";
import { type Decision, listedDecisions, listedFactors } from "../../study/conclusion/index.ts";
import { isFindingSettled, toFinding } from "../../study/conclusion/released/verdict.ts";
import { numberColumns, sweptCell, valuesByPath } from "../../study/swept-values.ts";

export const FACTORS_FILE = "circumstances.csv";

/** The quotient is the leader's cost ÷ its rival's. `undefined` if no factor was varied. */
export function factorsCsv(decision: Decision): CsvTable | undefined {
  const factors = listedFactors(decision.study);
  if (!factors.some(({ steps }) => steps.length > 1)) return undefined;
  const paths = factors.flatMap((axis) => axis.paths);
  const numbers = numberColumns(valuesByPath(factors));
  const results = ["outcome", "isSettled", "leader", "rival", "quotient", "quotientLow", "quotientHigh", "worlds"];
  const bound = (log: number | undefined) => (Number.isFinite(log) ? Math.exp(log!) : undefined);
  return {
    columns: [...paths, ...results, ...numbers.names],
    rows: listedDecisions(decision)
      .map(toFinding)
      .map((finding) => {
        const { circumstances, outcome, rivals, comparison } = finding;
        return [
          ...paths.map((path) => sweptCell(circumstances[path])),
          outcome,
          isFindingSettled(finding),
          rivals[0]?.arm.protocol,
          rivals[1]?.arm.protocol,
          comparison === undefined || Number.isNaN(comparison.mean) ? undefined : Math.exp(comparison.mean),
          bound(comparison?.interval.low),
          bound(comparison?.interval.high),
          comparison?.worlds,
          ...numbers.cells(circumstances),
        ];
      }),
  };
}
