/** How long the batteries of all nodes last, projected from the run. */
import type { RunResult } from "../../src/experiment/result.ts";
import type { RunTables } from "../../src/experiment/tables/description.ts";
import { DAYS_PER_YEAR, LIFE_HORIZON_YEARS } from "../../src/verdict/need.ts";
import type { Chart } from "./chart.ts";
import { type Line, timeSeriesChart } from "./lines.ts";
import { roundSignificant, groupRowIndices, chooseTimeUnit } from "./values.ts";

const DAY_S = 86_400;
const YEAR_S = DAYS_PER_YEAR * DAY_S;
/** Longest lifetime plotted. */
const LIFE_MAX_S = LIFE_HORIZON_YEARS * YEAR_S;
/** Maximum number of steps per line. */
const STEPS_MAX = 100;

/** Charts the projected fraction of surviving batteries over time; `undefined` if all outlast the plotted range. */
export function batteryLivesChart(result: RunResult, { nodes }: RunTables): Chart | undefined {
  const rows = groupRowIndices(nodes.protocol);
  const lives = Object.keys(result.protocols).map((protocol) => {
    const own = (rows.get(protocol) ?? []).filter((row) => nodes.isGateway[row] !== 1);
    const days = own.map((row) => nodes.lifeDays[row]!);
    return {
      protocol,
      lives: days.map((one) => (Number.isNaN(one) ? Number.POSITIVE_INFINITY : one * DAY_S)).sort(byValue),
    };
  });
  const ending = lives.flatMap((one) => one.lives).filter((life) => life <= LIFE_MAX_S);
  if (ending.length === 0) return undefined;
  const end = Math.min(LIFE_MAX_S, 1.05 * ending.reduce((a, b) => Math.max(a, b)));
  const time = end >= 2 * YEAR_S ? { unit: "years", seconds: YEAR_S } : chooseTimeUnit(end);
  const lines = lives.map((one) => survivalLine(one.protocol, one.lives, end, time.seconds));
  return timeSeriesChart(lines, {
    id: "battery",
    title: "How long batteries last",
    description:
      "Share of nodes still alive, projected from this run. A line leaves the top at the first node death; a steep line means that all batteries can be replaced in one visit.",
    valueTitle: "batteries still working",
    unit: "",
    time,
    timeTitle: "time from the start",
    protocols: result.protocols,
    interpolate: "step-after",
    domain: [0, 1],
    format: ".3~%",
  });
}

function byValue(a: number, b: number): number {
  return a === b ? 0 : a - b;
}

function survivalLine(protocol: string, lives: readonly number[], end: number, unitS: number): Line {
  if (lives.length === 0) return { protocol, t: [], value: [] };
  const every = Math.max(1, Math.ceil(lives.length / STEPS_MAX));
  // Always keep the first step: it is the network lifetime.
  const steps = lives.flatMap((life, i) =>
    life <= end && (i === 0 || (i + 1) % every === 0 || i + 1 === lives.length)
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
