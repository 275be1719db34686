/** Charts of battery charge, projected lifetime and surviving nodes over time. */
import type { RunResult } from "../../src/experiment/result.ts";
import type { RunTables } from "../../src/experiment/tables/description.ts";
import { chooseCostMetric } from "../../src/verdict/need.ts";
import { runAsStudy } from "../../src/verdict/one-world.ts";
import { batteryLivesChart } from "./battery-lives.ts";
import type { Chart } from "./chart.ts";
import { type Line, timeSeriesChart } from "./lines.ts";
import { roundSignificant, groupRowIndices, type TimeUnit, chooseTimeUnit } from "./values.ts";

type Timeline = RunTables["timeline"];
type Column = "batteryLeftMin" | "aliveNodes";

/** Batteries last years and runs only hours, so the charge differs in late digits. */
const SHARE_DIGITS = 7;
const POINTS_MAX = 100;

/** If more than this fraction of charge remains, lifetimes are projected instead. */
const PROJECTION_THRESHOLD = 0.5;

/** Charts battery depletion: as simulated if the run is long enough, otherwise projected. */
export function batteryChart(result: RunResult, tables: RunTables): Chart | undefined {
  if (chooseCostMetric(runAsStudy(result)) === "bytes") return undefined;
  const protocols = Object.keys(result.protocols);
  const time = chooseTimeUnit(result.durationS);
  const lines = timelineLines(tables.timeline, "batteryLeftMin", protocols, time, 1);
  const least = lines.flatMap(({ value }) => value.filter((one) => one !== null));
  if (least.length === 0) return undefined;
  if (Math.min(...least) > PROJECTION_THRESHOLD) return batteryLivesChart(result, tables);
  return timeSeriesChart(lines, {
    id: "battery",
    title: "Battery over time",
    description: "Charge left in the emptiest battery. The first node dies where a line reaches 0.",
    valueTitle: "left in the emptiest battery",
    unit: "",
    time,
    protocols: result.protocols,
    interpolate: "linear",
    domain: [0, 1],
    format: ".3~%",
  });
}

/** Charts the number of live nodes per protocol, if any node died. */
export function aliveChart(result: RunResult, { timeline }: RunTables): Chart | undefined {
  const protocols = Object.keys(result.protocols);
  const time = chooseTimeUnit(result.durationS);
  const lines = timelineLines(timeline, "aliveNodes", protocols, time, result.nodes);
  if (lines.every(({ value }) => (value.at(-1) ?? result.nodes) >= result.nodes)) return undefined;
  return timeSeriesChart(lines, {
    id: "alive",
    title: "Nodes alive over time",
    description: "Nodes whose battery is not empty yet. A line that falls early leaves parts of the field unwatched.",
    valueTitle: "nodes alive",
    unit: "",
    time,
    protocols: result.protocols,
    interpolate: "step-after",
    domain: [0, result.nodes],
  });
}

/** Samples a timeline column at interval ends, downsampled and starting from `atBegin`. */
function timelineLines(timeline: Timeline, column: Column, protocols: readonly string[], time: TimeUnit, atBegin: number) {
  const rows = groupRowIndices(timeline.protocol);
  return protocols.map((protocol): Line => {
    const own = rows.get(protocol) ?? [];
    const every = Math.max(1, Math.ceil(own.length / POINTS_MAX));
    const kept = own.filter((_, i) => (own.length - 1 - i) % every === 0);
    if (kept.length === 0 || !Number.isFinite(timeline[column][kept[0]!])) return { protocol, t: [], value: [] };
    return {
      protocol,
      t: [timeline.startS[own[0]!]!, ...kept.map((row) => timeline.endS[row]!)].map((at) => at / time.seconds),
      value: [atBegin, ...kept.map((row) => roundSignificant(timeline[column][row], SHARE_DIGITS))],
    };
  });
}
