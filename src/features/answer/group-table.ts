/** The table of a run's metrics by named group of nodes. */

import { count } from "../../../models/base/number-format.ts";
import type { Table } from "../../../reports/answer/answer.ts";
import { namedProtocols } from "../../../reports/protocol-names.ts";
import { metricValue } from "../../run/metrics/metric-value.ts";
import { LATENCY, LIFETIME } from "../../run/metrics/registry.ts";
import type { RunResult } from "../../run/result/result.ts";
import { columnFor } from "../../views/protocols/metric-column.ts";

const COUNTS = ["nodes", "transmissions"];
const MEASURED = [
  "deliveryRatio",
  LATENCY,
  "latencyS.p99",
  "offeredLoadBps",
  "throughputBps",
  "fairness",
  "energyJ",
  LIFETIME,
];

/** One table with the protocols under each group; none without named groups. */
export function groupTables({ protocols, radio, protocolTitles }: RunResult): Table[] {
  const results = Object.entries(protocols);
  // Stored results may lack the metric.
  const names = Object.keys(results[0]?.[1].metrics.groups ?? {});
  if (names.length === 0) return [];
  const valuesOf = (name: string, path: string) =>
    results.map(([, { metrics }]) => metricValue(metrics, `groups.${name}.${path}`));
  const columns = [...COUNTS, ...MEASURED].flatMap((path) => {
    const known = names.flatMap((name) => valuesOf(name, path)).filter((value) => value !== undefined);
    return known.length === 0 ? [] : [columnFor(path, known)];
  });
  const named = namedProtocols(
    results.map(([protocol, { kind, of, filter, footing }]) => ({
      protocol,
      kind,
      of,
      filter,
      usesAccessPoints: footing?.link === "access-point",
    })),
    radio,
    protocolTitles,
  );
  const groups = names.map((name) => ({
    heading: name,
    rows: results.map(([protocol], i) => ({
      label: named.get(protocol)!.name,
      cells: columns.map(({ metric, perBase }) => {
        const value = valuesOf(name, metric)[i];
        if (value === undefined) return null;
        return COUNTS.includes(metric) ? count(value) : { value: value * perBase };
      }),
    })),
  }));
  const hasHeartbeats = results.some(([, { metrics }]) => metrics.updates < metrics.transmissions);
  const notes = hasHeartbeats
    ? ["A group's messages include heartbeats but not pings, so they do not compare protocols."]
    : [];
  const titles = columns.map(({ title, unit }) => ({ title, unit }));
  return [{ id: "groups", caption: "By group of nodes", columns: titles, groups, notes }];
}
