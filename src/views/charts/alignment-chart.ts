/** Chart of the convergence of embedding alignment. */

import type { Chart } from "../../../reports/charts/chart.ts";
import { groupRowIndices, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { timeSeriesChart } from "../../../reports/charts/time-series-chart.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";

/** Charts the share of aligned nodes over time, one line per protocol that aligns. */
export function alignmentChart(result: RunResult, { alignment }: RunTables): Chart | undefined {
  const lines = Array.from(groupRowIndices(alignment.protocol), ([protocol, rows]) => ({
    protocol,
    t: rows.map((row) => alignment.atS[row]),
    value: rows.map((row) => roundSignificant(alignment.alignedShare[row])),
  }));
  if (lines.length === 0) return undefined;
  return timeSeriesChart(lines, {
    id: "alignment",
    title: "Alignment: nodes in the common space",
    description:
      "Share of the living nodes whose embeddings are aligned with the common space. The time axis is logarithmic.",
    valueTitle: "nodes aligned",
    unit: "",
    time: { unit: "s", seconds: 1 },
    protocols: result.protocols,
    interpolate: "step-after",
    domain: [0, 1],
    isTimeLogarithmic: true,
    format: ".3~%",
  });
}
