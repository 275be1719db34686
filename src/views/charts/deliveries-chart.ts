/** Chart of the deliveries before and after injected faults. */

import type { Chart } from "../../../reports/charts/chart.ts";
import { chooseTimeUnit, groupRowIndices, joinSentences, orZero } from "../../../reports/charts/chart-values.ts";
import { timeSeriesChart } from "../../../reports/charts/time-series-chart.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";

/** Most sentences on faults in the caption. */
const FAULTS_MAX = 3;

/** Charts the running total, since the rate of a protocol that filters is mostly zero anyway; `undefined` without faults other than those of clocks. */
export function deliveriesChart(result: RunResult, { timeline }: RunTables): Chart | undefined {
  const { faults = [], happened = [], protocols, durationS } = result;
  if (faults.every(({ kind }) => kind === "clock") || !timeline.deliveries.some((deliveries) => deliveries > 0))
    return undefined;
  const time = chooseTimeUnit(durationS);
  const lines = Array.from(groupRowIndices(timeline.protocol), ([protocol, rows]) => {
    const value = [0];
    for (const row of rows) value.push(value.at(-1)! + orZero(timeline.deliveries[row]));
    const timesS = [timeline.startS[rows[0]], ...rows.map((row) => timeline.endS[row])];
    return { protocol, t: timesS.map((atS) => atS / time.seconds), value };
  });
  return timeSeriesChart(lines, {
    id: "deliveries",
    title: "Deliveries over time",
    description: joinSentences(
      "Messages delivered since the start of the run. Where a line is flat, nothing arrives.",
      ...happened.slice(0, Math.min(faults.length, FAULTS_MAX)),
      Math.min(faults.length, happened.length) > FAULTS_MAX ? "Further faults are not listed." : "",
    ),
    valueTitle: "deliveries so far",
    unit: "",
    time,
    protocols,
    interpolate: "linear",
  });
}
