/** The formats of numbers and tables in the findings. */
import { count, formatShare } from "../../../models/base/number-format.ts";
import { DAYS_PER_YEAR } from "../../study/conclusion/index.ts";
import type { LimitSummary } from "./conclusion-summary.ts";
import type { Quantity } from "./contest.ts";

/** A ratio, with its interval unless that vanishes in rounding. */
export function ratio({ mean, low = mean, high = mean }: Quantity): string {
  // Near the edge of a tie, two decimals would hide on which side it lies.
  const decimals = ["0.95", "1.05"].includes(mean.toFixed(2)) ? 3 : 2;
  const [centre, from, to] = [mean, low, high].map((figure) => figure.toFixed(decimals));
  return from === to ? centre : `${centre} (${from}–${to})`;
}

/** The least and the greatest of some values, or one value if they are equal after rounding. */
export function range(values: readonly number[], decimals: number, separator = "–"): string {
  const [low, high] = [Math.min(...values), Math.max(...values)].map((end) => end.toFixed(decimals));
  return low === high ? low : `${low}${separator}${high}`;
}

export const times = ({ mean }: Quantity) => `${mean.toFixed(1)} times`;
/** A lifetime in days, as years. */
export const years = ({ mean }: Quantity) => (mean / DAYS_PER_YEAR).toFixed(2);
export const whole = (value: number) => count(Math.round(value));

/** A whole number, with its interval unless that vanishes in rounding. */
export function wholeWithInterval({ mean, low = mean, high = mean }: Quantity): string {
  return whole(low) === whole(high) ? whole(mean) : `${whole(mean)} (${whole(Math.max(0, low))}–${whole(high)})`;
}

export const code = (text: string) => `\`${text}\``;
export const listAll = (texts: readonly string[]) => new Intl.ListFormat("en-GB").format(texts);

/** A Markdown table without its empty columns. Numbers are aligned to the right, and stay on one line with their units. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const rule = head.map((_, i) =>
    rows.every((cells) => !/[a-z]{4}/i.test(cells[i].split("<br>")[0])) && i > 0 ? "--:" : "---",
  );
  const isUsed = (_: string, i: number) => rows.some((cells) => cells[i] !== "");
  const bindUnit = (cell: string) => cell.replace(/^([\d.]+) (?=[%s]( [~†])?$)/, "$1&nbsp;");
  return [head, rule, ...rows].map((cells) => `| ${cells.filter(isUsed).map(bindUnit).join(" | ")} |`).join("\n");
}

export const share = (value: number) => formatShare(value, 1);
const LIMITED: { readonly [metric: string]: readonly [name: string, format: (value: number) => string] } = {
  overallNrmse: ["error", (value) => value.toFixed(3)],
  deliveryRatio: ["PDR", share],
  missedAlarms: ["missed alarms", share],
  "latencyS.p90": ["p90 latency", (value) => `${value.toPrecision(3)} s`],
  lockTimeS: ["time to lock", (value) => `${whole(value / 60)} min`],
  accuracy: ["accuracy", share],
};
type LimitedMean = Pick<LimitSummary, "metric" | "mean">;
export const limitName = ({ metric }: LimitedMean) => LIMITED[metric][0];
export const limitValue = ({ metric, mean }: LimitedMean) => (mean === null ? "n/a" : LIMITED[metric][1](mean));
