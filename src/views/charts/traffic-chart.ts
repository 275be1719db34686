/** Chart of traffic over time. */

import { sumBy } from "../../../models/base/sums.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import {
  chooseTimeUnit,
  groupRowIndices,
  joinSentences,
  orZero,
  roundSignificant,
  type TimeUnit,
} from "../../../reports/charts/chart-values.ts";
import { type Line, timeSeriesChart } from "../../../reports/charts/time-series-chart.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";

/** Few enough points to be legible and to average out noise. */
const POINTS_MAX = 72;

/** Charts bytes on air per second, one line per protocol. */
export function trafficChart(result: RunResult, { timeline }: RunTables): Chart | undefined {
  const protocols = Object.keys(result.protocols);
  const time = chooseTimeUnit(result.durationS);
  const rows = groupRowIndices(timeline.protocol);
  const lines = protocols.map((protocol) => binnedLine(timeline, protocol, rows.get(protocol) ?? [], time));
  if (lines.every(({ value }) => value.every((sample) => orZero(sample) === 0))) return undefined;
  const isBinned = [...rows.values()].some(({ length }) => length > POINTS_MAX);
  return timeSeriesChart(lines, {
    id: "traffic",
    title: "Traffic over time",
    description: joinSentences(
      "Total bytes sent per second by all nodes. Peaks occur when many report at once.",
      isBinned ? `Intervals are averaged to at most ${POINTS_MAX} points per line.` : "",
    ),
    valueTitle: "bytes on air per second",
    unit: "B/s",
    time,
    protocols: result.protocols,
    interpolate: "linear",
    isWide: true,
  });
}

/** Averages groups of adjacent intervals, each plotted at its midpoint. */
function binnedLine(timeline: RunTables["timeline"], protocol: string, rows: readonly number[], time: TimeUnit): Line {
  const size = Math.max(1, Math.ceil(rows.length / POINTS_MAX));
  const t: number[] = [];
  const value: (number | null)[] = [];
  for (let first = 0; first < rows.length; first += size) {
    const group = rows.slice(first, first + size);
    const startS = timeline.startS[group[0]];
    const endS = timeline.endS[group.at(-1)!];
    if (!(endS > startS)) continue;
    const bytes = sumBy(group, (row) => orZero(timeline.bytesOnAir[row]));
    t.push((startS + endS) / 2 / time.seconds);
    value.push(roundSignificant(bytes / (endS - startS)));
  }
  return { protocol, t, value };
}
