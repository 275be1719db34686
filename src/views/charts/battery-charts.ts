/** Charts of battery charge and projected lifetimes over time. */

import type { Chart } from "../../../reports/charts/chart.ts";
import { chooseTimeUnit, groupRowIndices, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { type Line, timeSeriesChart } from "../../../reports/charts/time-series-chart.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";
import { chooseCostMetric, DAYS_PER_YEAR, LIFE_HORIZON_YEARS } from "../../study/conclusion/index.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import { hasFollowedLife } from "../conclusion/life-notes.ts";
import { chooseLifetimeUnit } from "./lifetimes.ts";

const DAY_S = 86_400;
const YEAR_S = DAYS_PER_YEAR * DAY_S;
/** Longest lifetime plotted. */
const LIFE_MAX_S = LIFE_HORIZON_YEARS * YEAR_S;
/** Maximum number of steps per line. */
const STEPS_MAX = 100;

/** Charts the projected fraction of surviving batteries over time; `undefined` if all outlast the plotted range. */
function batteryLivesChart(result: RunResult, { nodes }: RunTables): Chart | undefined {
  const rows = groupRowIndices(nodes.protocol);
  const lives = Object.keys(result.protocols).map((protocol) => {
    const keptDown = findKeptDown(result, protocol);
    const protocolRows = (rows.get(protocol) ?? []).filter(
      (row) => nodes.isGateway[row] !== 1 && !keptDown.has(nodes.node[row]),
    );
    const days = protocolRows.map((row) => nodes.lifeDays[row]);
    const livesS = days.map((nodeDays) => (Number.isNaN(nodeDays) ? Number.POSITIVE_INFINITY : nodeDays * DAY_S));
    return { protocol, livesS: livesS.sort((a, b) => (a === b ? 0 : a - b)) };
  });
  const ending = lives.flatMap(({ livesS }) => livesS).filter((life) => life <= LIFE_MAX_S);
  if (ending.length === 0) return undefined;
  const end = Math.min(LIFE_MAX_S, 1.05 * ending.reduce((a, b) => Math.max(a, b)));
  const { unit, days } = chooseLifetimeUnit(nodes);
  const time = end >= DAY_S ? { unit, seconds: days * DAY_S } : chooseTimeUnit(end);
  const lines = lives.map(({ protocol, livesS }) => survivalLine(protocol, livesS, end, time.seconds));
  return timeSeriesChart(lines, {
    id: "battery",
    title: "Projected node lifetimes",
    description:
      "Share of nodes still alive, projected from each node's mean current in this run. A line leaves the top at the first node death; later steps ignore that deaths change the routes and loads (to simulate that, set “lifetime: followed”).",
    valueTitle: "nodes alive (projected)",
    unit: "",
    time,
    timeTitle: "projected time",
    protocols: result.protocols,
    interpolate: "step-after",
    domain: [0, 1],
    format: ".3~%",
  });
}

/** The nodes that have no lifetime because of faults, and so are neither alive nor dead in a projection. */
function findKeptDown({ diagnostics = [] }: RunResult, protocol: string): ReadonlySet<string> {
  const notes = diagnostics.filter(
    (diagnostic) => diagnostic.code === "lifetime-not-known" && (diagnostic.protocol ?? protocol) === protocol,
  );
  return new Set(notes.flatMap(({ values }) => values.nodes as readonly string[]));
}

function survivalLine(protocol: string, lives: readonly number[], end: number, unitS: number): Line {
  if (lives.length === 0) return { protocol, t: [], value: [] };
  const stride = Math.max(1, Math.ceil(lives.length / STEPS_MAX));
  // Always keep the first step: it is the network lifetime.
  const steps = lives.flatMap((life, i) =>
    life <= end && (i === 0 || (i + 1) % stride === 0 || i + 1 === lives.length)
      ? [{ at: life / unitS, left: 1 - (i + 1) / lives.length }]
      : [],
  );
  const last = steps.at(-1)?.left ?? 1;
  return {
    protocol,
    t: [0, ...steps.map(({ at }) => at), end / unitS],
    value: [1, ...steps.map(({ left }) => roundSignificant(left)), roundSignificant(last)],
  };
}

/** Batteries last years and runs only hours, so the charge differs in late digits. */
const SHARE_DIGITS = 7;
const POINTS_MAX = 100;

/** If more than this fraction of charge remains, lifetimes are projected instead. */
const PROJECTION_THRESHOLD = 0.5;

/** Charts battery depletion: as simulated if the run is long enough, otherwise projected, unless a followed life has its own figure. */
export function batteryChart(result: RunResult, tables: RunTables): Chart | undefined {
  const study = runAsStudy(result);
  if (chooseCostMetric(study) === "bytes") return undefined;
  const { lines, time } = chargeLines(result, tables);
  const charges = lines.flatMap(({ value }) => value.filter((sample) => sample !== null));
  if (charges.length === 0) return undefined;
  if (Math.min(...charges) > PROJECTION_THRESHOLD)
    return hasFollowedLife(study) ? undefined : batteryLivesChart(result, tables);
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

/** Samples the emptiest battery's charge at interval ends, downsampled and starting full. */
function chargeLines(result: RunResult, { timeline }: RunTables) {
  const time = chooseTimeUnit(result.durationS);
  const rows = groupRowIndices(timeline.protocol);
  const lines = Object.keys(result.protocols).map((protocol): Line => {
    const protocolRows = rows.get(protocol) ?? [];
    const stride = Math.max(1, Math.ceil(protocolRows.length / POINTS_MAX));
    const sampled = protocolRows.filter((_, i) => (protocolRows.length - 1 - i) % stride === 0);
    if (sampled.length === 0 || !Number.isFinite(timeline.batteryLeftMin[sampled[0]]))
      return { protocol, t: [], value: [] };
    const timesS = [timeline.startS[protocolRows[0]], ...sampled.map((row) => timeline.endS[row])];
    const value = [1, ...sampled.map((row) => roundSignificant(timeline.batteryLeftMin[row], SHARE_DIGITS))];
    return { protocol, t: timesS.map((at) => at / time.seconds), value };
  });
  return { lines, time };
}
