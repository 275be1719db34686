/** The list of a run's charts, in reading order. */

import type { Chart } from "../../../reports/charts/chart.ts";
import type { NamedProtocol } from "../../../reports/protocol-names.ts";
import { metricValue } from "../../run/metrics/metric-value.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";
import { rankRun } from "../conclusion/run-ranking.ts";
import { alignmentChart } from "./alignment-chart.ts";
import { batteryChart } from "./battery-charts.ts";
import { bytesChart, energyChart, latencyPartsChart, lossesChart } from "./breakdown-charts.ts";
import { deliveriesChart } from "./deliveries-chart.ts";
import { estimateChart } from "./estimate-chart.ts";
import { latencyChart } from "./latency-chart.ts";
import { deliveryMapChart, mapChart } from "./network-map.ts";
import { coherenceChart, phasesChart } from "./phase-charts.ts";
import { statesChart } from "./states-chart.ts";
import { textEventsChart } from "./text-events-chart.ts";
import { tradeOffChart } from "./trade-off-chart.ts";
import { trafficChart } from "./traffic-chart.ts";

/** These label protocols with the names in the result and tables. */
const DETAIL_CHARTS: readonly ((result: RunResult, tables: RunTables) => Chart | undefined)[] = [
  batteryChart,
  energyChart,
  estimateChart,
  statesChart,
  textEventsChart,
  bytesChart,
  latencyChart,
  latencyPartsChart,
  trafficChart,
  deliveriesChart,
  lossesChart,
  alignmentChart,
  coherenceChart,
  phasesChart,
  mapChart,
  deliveryMapChart,
];

/** Below this PDR, the causes of loss are part of the explanation. Our choice. */
const LOSSY_PDR = 0.95;

function isLossy({ protocols }: RunResult): boolean {
  return Object.values(protocols).some(({ metrics }) => (metricValue(metrics, "deliveryRatio") ?? 1) < LOSSY_PDR);
}

const WHY_CHARTS: typeof DETAIL_CHARTS = [
  deliveriesChart,
  (result, tables) => (isLossy(result) ? lossesChart(result, tables) : undefined),
  energyChart,
  batteryChart,
  mapChart,
  deliveryMapChart,
  estimateChart,
  statesChart,
  textEventsChart,
  latencyChart,
  latencyPartsChart,
  alignmentChart,
  coherenceChart,
];

/** Builds a run's charts, the trade-off chart first; charts without data are omitted. */
export function buildRunCharts(result: RunResult, tables: RunTables): readonly Chart[] {
  if (Object.keys(result.protocols).length === 0) return [];
  const answer = rankRun(result);
  const named = answer.rows.map(({ named }) => named);
  const readable = withReadableNames(result, tables, named);
  const details = DETAIL_CHARTS.map((chart) => chart(readable.result, readable.tables));
  return [tradeOffChart(answer), ...details].filter((chart) => chart !== undefined);
}

/**
 * The charts among {@link buildRunCharts} that explain a result, in reading order.
 * @param ofSweep the protocols of the run's sweep, whose colours it keeps
 */
export function whyCharts(
  result: RunResult,
  tables: RunTables,
  ofSweep?: ReadonlyMap<string, NamedProtocol>,
): readonly Chart[] {
  if (Object.keys(result.protocols).length === 0) return [];
  const readable = withReadableNames(
    result,
    tables,
    rankRun(result).rows.map(({ named }) => ({ ...named, colour: (ofSweep?.get(named.protocol) ?? named).colour })),
  );
  return WHY_CHARTS.flatMap((chart) => chart(readable.result, readable.tables) ?? []);
}

/**
 * Copies a result and its tables with the protocols' display names, order and colours.
 * @param named all protocols, in display order
 */
function withReadableNames(result: RunResult, tables: RunTables, named: readonly NamedProtocol[]) {
  const names = new Map(named.map(({ protocol, name }) => [protocol, name]));
  const renamed = Object.entries(tables).map(([table, columns]: [string, object]) => {
    const { protocol } = columns as { readonly protocol?: readonly string[] };
    return [
      table,
      protocol === undefined ? columns : { ...columns, protocol: protocol.map((name) => names.get(name)!) },
    ];
  });
  const protocols = named.map(({ protocol, name, colour }) => [name, { ...result.protocols[protocol], colour }]);
  return {
    result: { ...result, protocols: Object.fromEntries(protocols) } as RunResult,
    tables: Object.fromEntries(renamed) as RunTables,
  };
}
