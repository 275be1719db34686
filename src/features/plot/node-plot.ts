/** One run's results for each node or hop count, as a table, as CSV and as a figure. */
import { type Answer, type Cell, createAnswer, type Table, textColumn } from "../../../reports/answer/answer.ts";
import { columnTitle } from "../../../reports/answer/cell-text.ts";
import { groupRowIndices } from "../../../reports/charts/chart-values.ts";
import { shortenLabels } from "../../../reports/charts/short-labels.ts";
import { type CsvTable, csvTable } from "../../../reports/csv.ts";
import type { Figure } from "../../../reports/figure/vega-specs.ts";
import { printable } from "../../../reports/terminal-text.ts";
import { rawColumn } from "../../run/metrics/metric-columns.ts";
import { describeMetric, LIFETIME } from "../../run/metrics/registry.ts";
import type { TabulatedRun } from "../../run/run.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import type { Study } from "../../study/study.ts";
import { lifeNotes } from "../../views/conclusion/life-notes.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { answerDiagnostics, columnFor, type ScaledColumn, studyFacts } from "../answer/index.ts";
import { PlotError } from "./layout.ts";
import { type NodeSummary, resolveNodeMetrics, summariseNodes } from "./node-metrics.ts";
import { lineColours, unmeasuredError } from "./plot.ts";

/** A run with its tables. */
export interface NodeSource extends TabulatedRun {
  /** For an example run: its sweep, which names and colours the protocols, and the phrases that place it there. */
  readonly sweep?: { readonly study: Study; readonly facts: readonly string[] };
}

/** One protocol's node, or its nodes at one hop count. */
interface NodePoint {
  readonly protocol: string;
  readonly line: string;
  /** The name of the first node. */
  readonly node: string;
  /** NaN without a route. */
  readonly hops: number;
  /** That of the first node; NaN without floors. */
  readonly floor: number;
  readonly nodes: number;
  readonly values: { readonly [metric: string]: NodeSummary | undefined };
}

export interface NodePlot {
  readonly name: string;
  readonly by: "node" | "hops";
  readonly run: Study;
  readonly sweep: NodeSource["sweep"];
  readonly columns: readonly ScaledColumn[];
  readonly points: readonly NodePoint[];
}

/**
 * @param metric default: the main ones
 * @throws {PlotError} if no node has a value
 */
export function buildNodePlot({ result, tables, sweep }: NodeSource, by: NodePlot["by"], metric?: string): NodePlot {
  const { nodes } = tables;
  const metrics = resolveNodeMetrics(metric, by);
  const run = { ...runAsStudy(result), ...(sweep && { title: sweep.study.title }) };
  const names = new ArmNames(sweep?.study ?? run);
  // A node whose depth after the warm-up is not known counts at its final one.
  const hopsOf = (row: number) => (nodes.hopsAfterWarmup[row] >= 0 ? nodes.hopsAfterWarmup : nodes.hopsToGateway)[row];
  const depthOf = (row: number) => (hopsOf(row) >= 0 ? hopsOf(row) : nodes.node.length);
  const points = [...groupRowIndices(nodes.protocol)].flatMap(([protocol, all]) => {
    // A gateway is listed only as a source of messages.
    const rows = all.filter((row) => nodes.isGateway[row] !== 1 || nodes.expectedDeliveries[row] > 0);
    const groups = [...Map.groupBy(rows, by === "node" ? (row) => row : depthOf)].sort(([a], [b]) => a - b);
    const line = names.protocol(protocol);
    return groups.map(([, own]) => ({
      protocol,
      line,
      node: nodes.node[own[0]],
      hops: hopsOf(own[0]),
      floor: nodes.floor[own[0]],
      nodes: own.length,
      values: Object.fromEntries(metrics.map((path) => [path, summariseNodes(nodes, own, path)])),
    }));
  });
  const columns = metrics.flatMap((path) => {
    const means = points.flatMap(({ values }) => values[path]?.mean ?? []);
    return means.length === 0 ? [] : { ...columnFor(storedPath(path), means), metric: path };
  });
  if (columns.length === 0) throw unmeasuredError(metric ?? metrics[0]);
  return { name: `${metric === undefined ? "results" : metrics[0]}-by-${by}`, by, run, sweep, columns, points };
}

/** The table of nodes holds fields as they are stored. */
const storedPath = (path: string): string => rawColumn(path)?.path ?? path;

const HOPS_TITLE = "hops to the gateway";
const HOPS_NOTE =
  "Hops are those of the routing tree at the end of the warm-up, or at the end of the run for a node that joins later; floods may take other paths.";
const METHOD = "These are the values of one run, so they have no confidence intervals.";
const METRIC_NOTES: { readonly [metric: string]: string | undefined } = {
  deliveryRatio:
    "The raw PDR is that of the messages that the nodes originated. It counts those still under way as lost, unlike --metric settled-pdr.",
  [LIFETIME]: "A node has no lifetime if it is mains-powered, was kept down by a fault, or never runs out.",
};

const showsFloors = ({ by, points }: Pick<NodePlot, "by" | "points">): boolean =>
  by === "node" && points.some(({ floor }) => !Number.isNaN(floor));

/** A table with a group of rows for each protocol. */
export function nodeAnswer({ name, by, run, sweep, columns, points }: NodePlot): Answer {
  const isSingle = columns.length === 1;
  const statistics = by === "hops" && isSingle ? (["mean", "min", "max"] as const) : (["mean"] as const);
  const shown = columns.flatMap((column) => statistics.map((statistic) => ({ ...column, statistic })));
  const cell = (value = Number.NaN, perBase = 1): Cell => (Number.isNaN(value) ? null : { value: value * perBase });
  const metrics = columns.map(({ metric }) => metric);
  const hasFloors = showsFloors({ by, points });
  const table: Table = {
    id: name,
    caption: `Results${isSingle ? ` for ${columnTitle(columns[0])}` : ""} by ${by === "node" ? by : HOPS_TITLE}`,
    labelTitle: by,
    columns: [
      ...(hasFloors ? [textColumn("floor")] : []),
      { title: by === "node" ? "hops" : "nodes", unit: "" },
      ...shown.map(({ title, unit, statistic }) => ({ title: statistic === "mean" ? title : statistic, unit })),
    ],
    groups: Array.from(
      Map.groupBy(points, ({ line }) => line),
      ([heading, own]) => ({
        heading,
        rows: own.map(({ node, hops, floor, nodes, values }) => ({
          label: by === "node" ? printable(node) : Number.isNaN(hops) ? "no route" : String(hops),
          cells: [
            ...(hasFloors ? [String(floor)] : []),
            cell(by === "node" ? hops : nodes),
            ...shown.map(({ metric, statistic, perBase }) => cell(values[metric]?.[statistic], perBase)),
          ],
        })),
      }),
    ),
    notes: [
      ...(by === "hops" ? ["A row has the mean of its nodes that have a value."] : []),
      HOPS_NOTE,
      ...metrics.flatMap((metric) => METRIC_NOTES[metric] ?? []),
      ...lifeNotes(run, run.arms),
    ],
  };
  return createAnswer({
    title: run.title,
    facts: studyFacts(run).toSpliced(-1, 0, ...(sweep?.facts ?? [])),
    tables: [table],
    method: METHOD,
    ...answerDiagnostics(run, [], run.arms, isSingle ? [storedPath(metrics[0])] : []),
    validation: run.validation?.text,
  });
}

/** A row for each point and metric, in the metric's own unit. */
export function nodeCsv({ by, columns, points }: NodePlot): CsvTable {
  const rows = points.flatMap((point) => columns.map(({ metric }) => ({ ...point, metric, ...point.values[metric] })));
  type Row = (typeof rows)[number];
  const fields = (...keys: readonly Exclude<keyof Row, "values">[]) =>
    Object.fromEntries(keys.map((key) => [key, (row: Row) => row[key]]));
  return csvTable<Row>(rows, {
    ...(by === "node"
      ? { ...fields("protocol", "node", "hops", "metric"), value: ({ mean }) => mean }
      : fields("protocol", "hops", "metric", "mean", "min", "max", "n")),
    unit: ({ metric }) => describeMetric(metric).unit,
    ...(showsFloors({ by, points }) && fields("floor")),
  });
}

/** So many upright names fit across a page. Our choices. */
const NAMES = { max: 50, pitchPx: 9, length: 24 };
const PERCENTILES = Array.from({ length: 21 }, (_, i) => 5 * i);

/**
 * The first metric against the hop count or the nodes. Where these are too many to name, it is their distribution.
 * @throws {PlotError} by hops, if no node has a route
 */
export function nodeFigure({ by, run, sweep, columns: [column], points }: NodePlot): Figure {
  const { metric, perBase } = column;
  const drawn = points.flatMap(({ values: { [metric]: value }, ...point }) =>
    value === undefined || (by === "hops" && Number.isNaN(point.hops))
      ? []
      : { ...point, mean: value.mean * perBase, low: value.min * perBase, high: value.max * perBase },
  );
  if (drawn.length === 0) throw new PlotError("No node has a route to a gateway, and so a hop count: use --by node.");
  const byLine = Map.groupBy(drawn, ({ line }) => line);
  const gaps = `Nodes without a value${by === "hops" ? " or a route" : ""} are not drawn.`;
  const frame = (...notes: readonly string[]) => ({
    yTitle: columnTitle(column),
    panels: [""],
    lines: [...byLine.keys()],
    colours: lineColours(sweep?.study ?? run, drawn),
    note: [`One run, with seed ${run.seeds[0]}.`, ...notes, ...(drawn.length < points.length ? [gaps] : [])].join(" "),
  });
  if (by === "hops")
    return {
      ...frame("Lines are means over the nodes, and bands span the lowest to the highest node.", HOPS_NOTE),
      x: { title: HOPS_TITLE, values: [...new Set(drawn.map(({ hops }) => hops))] },
      marks: drawn.map(({ line, hops, mean, low, high }) => ({ panel: "", line, x: hops, mean, low, high })),
    };
  const names = [...new Set(drawn.map(({ node }) => node))];
  if (names.length > NAMES.max)
    return {
      ...frame("Each protocol's nodes are sorted by their value; --format table names them."),
      x: { title: "percentile of the nodes", values: PERCENTILES },
      marks: [...byLine].flatMap(([line, own]) => {
        const sorted = own.map(({ mean }) => mean).sort((a, b) => a - b);
        const rankOf = (percent: number) => Math.max(1, Math.ceil((percent * sorted.length) / 100));
        return PERCENTILES.map((x) => ({ panel: "", line, x, mean: sorted[rankOf(x) - 1] }));
      }),
    };
  const categories = shortenLabels(names.map(printable), NAMES.length);
  return {
    ...frame(),
    x: { title: "node", categories },
    marks: drawn.map(({ line, node, mean }) => ({ panel: "", line, x: categories[names.indexOf(node)], mean })),
    size: { width: Math.max(200, NAMES.pitchPx * names.length), height: 125 },
  };
}
