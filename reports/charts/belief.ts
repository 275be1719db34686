/** Chart of a node's ground truth against the sink's estimate under each protocol. */
import type { RunResult } from "../../src/experiment/result.ts";
import type { RunTables } from "../../src/experiment/tables/description.ts";
import { count, duration } from "../number.ts";
import { printable } from "../text.ts";
import { type EstimateData, buildEstimateData } from "./belief-data.ts";
import { estimateChartSpec } from "./belief-spec.ts";
import type { Chart } from "./chart.ts";
import { joinSentences } from "./prose.ts";
import { chooseTimeUnit } from "./values.ts";

/** Number of ground-truth changes that fit legibly in one window. */
const CHANGES_SHOWN = 70;
/** The same for downsampled lines, so that the omitted points are too narrow to see. */
const DOWNSAMPLED_CHANGES_SHOWN = 400;
/** Selectable window lengths, in addition to the whole run. */
const WINDOWS_S = [
  ...[30, 7, 2, 1].map((days) => 86_400 * days),
  ...[12, 6, 3, 1].map((hours) => 3_600 * hours),
  ...[30, 10, 5, 2, 1].map((minutes) => 60 * minutes),
  ...[30, 10, 5, 2, 1],
];
/** The shortest window is at least the run's duration divided by this. */
const PARTS_MAX = 150;

/** Charts one node's ground truth, estimates and events over time, with selectors for node and window. */
export function estimateChart(result: RunResult, tables: RunTables): Chart | undefined {
  const protocols = Object.keys(result.protocols);
  const time = chooseTimeUnit(result.durationS);
  const data = buildEstimateData(tables, result.durationS, time);
  if (data.nodes.length === 0 || data.truth.every(({ value }) => value.every((one) => one === null))) return undefined;
  const node = nodeWithMostMisses(data);
  const end = result.durationS / time.seconds;
  const unit = result.sensorUnit === null ? null : printable(result.sensorUnit);
  const title = "Ground truth and the sink’s estimate";
  const isThin = hasFewerThanSamples(data, tables.nodes, node);
  return {
    id: "belief",
    title,
    description: joinSentences(
      "What one node measured (thick line), and what was believed of it with each protocol (thin steps). Shaded: an alarm. A cross above it: missed with the protocol of that colour.",
      data.nodes.length < result.nodes
        ? `Courses are kept of ${count(data.nodes.length)} of the ${count(result.nodes)} nodes; the list has these.`
        : "",
      isThin
        ? "Lines are thinned out: not every sample has a point, but peaks have, and what was believed when the next point came."
        : "",
      data.isCut ? "Not all alarms are marked." : "",
    ),
    spec: estimateChartSpec({
      title,
      protocols: result.protocols,
      data,
      node,
      time,
      unit,
      end,
      ...initialWindow(data, { node, durationS: result.durationS, unitS: time.seconds, isThin }),
    }),
    signals: { protocols, node: data.nodes },
    isWide: true,
  };
}

/** Summed over all protocols; the first node on ties. */
function nodeWithMostMisses({ nodes, missed }: EstimateData): string {
  const missedOf = new Map<string, number>();
  for (const one of missed) missedOf.set(one.node, (missedOf.get(one.node) ?? 0) + one.start.length);
  return nodes.reduce((best, node) => ((missedOf.get(node) ?? 0) > (missedOf.get(best) ?? 0) ? node : best));
}

/** With fewer points per sample than this, the downsampling is visible. */
const DOWNSAMPLED_BELOW = 0.9;

function hasFewerThanSamples({ truth }: EstimateData, nodes: RunTables["nodes"], node: string): boolean {
  const points = truth.find((line) => line.node === node)?.t.length ?? 0;
  const samples = nodes.node.reduce(
    (most, name, row) => (name === node ? Math.max(most, nodes.samples[row]!) : most),
    0,
  );
  return points < DOWNSAMPLED_BELOW * samples;
}

interface WindowInput {
  readonly node: string;
  readonly durationS: number;
  /** Seconds per axis unit. */
  readonly unitS: number;
  readonly isThin: boolean;
}

/** Chooses a legible window that starts shortly before the first missed event. */
function initialWindow({ truth, events, missed }: EstimateData, { node, durationS, unitS, isThin }: WindowInput) {
  const changes = truth.find((line) => line.node === node)?.t.length ?? 0;
  const shorter = WINDOWS_S.filter((one) => 1.5 * one <= durationS && PARTS_MAX * one >= durationS);
  const lengthsS = [durationS, ...shorter];
  const most = isThin ? DOWNSAMPLED_CHANGES_SHOWN : CHANGES_SHOWN;
  const [end, ...spans] = lengthsS.map((one) => one / unitS) as [number, ...number[]];
  const span = [end, ...spans].find((one) => (changes * one) / end <= most) ?? spans.at(-1) ?? end;
  const own = [...missed, ...events].filter((one) => one.node === node);
  const firstOf = (spans: readonly { readonly start: readonly (number | null)[] }[]) =>
    Math.min(...spans.flatMap(({ start }) => start.filter((at) => at !== null)));
  const lost = firstOf(own.filter((one) => "protocol" in one));
  const first = Number.isFinite(lost) ? lost : firstOf(own);
  const from = Number.isFinite(first) ? first - span / 4 : 0;
  return {
    span,
    from: Math.max(0, Math.min(end - span, from)),
    spans: [end, ...spans],
    lengths: lengthsS.map(duration),
  };
}
