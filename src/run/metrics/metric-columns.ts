/** Flattens metrics into columns named by path, such as "latencyS.p50", for tables and databases. */
import { METRICS, type MetricName } from "./catalogue.ts";
import type { MetricValueTypes } from "./metric-types.ts";

/** One numeric or boolean component of a metric. */
export interface MetricColumn {
  /** Dotted path in a result's metrics. */
  readonly path: string;
  readonly metric: MetricName;
  /** "" for counts, shares and flags. */
  readonly unit: string;
  readonly doc: string;
  /** Boolean rather than numeric. */
  readonly isFlag: boolean;
}

interface Part {
  readonly doc: string;
  /** Default: the metric's unit. */
  readonly unit?: string;
  readonly isFlag?: true;
}

const TIME_QUANTILES = {
  mean: { doc: "mean" },
  p50: { doc: "median" },
  p90: { doc: "90th percentile" },
  p99: { doc: "99th percentile" },
  max: { doc: "maximum" },
};

/** Components of each value type, in result order. */
const PARTS: {
  readonly [type in Exclude<keyof MetricValueTypes, "number" | "counts">]: {
    readonly [part in keyof Required<MetricValueTypes[type]>]: Part;
  };
} = {
  quantiles: { count: { doc: "count", unit: "" }, ...TIME_QUANTILES },
  timeQuantiles: TIME_QUANTILES,
  byLayer: {
    application: { doc: "application" },
    transport: { doc: "transport" },
    network: { doc: "network" },
    fragmentation: { doc: "fragmentation" },
    link: { doc: "link" },
    acknowledgements: { doc: "acknowledgements" },
    repetitions: { doc: "repetitions" },
  },
  energyByState: {
    sleep: { doc: "sleep" },
    cpu: { doc: "processor" },
    transmit: { doc: "transmit" },
    receive: { doc: "receive" },
    idleListening: { doc: "idle listening" },
    parts: { doc: "sensors and other parts" },
  },
  life: {
    firstDead: { doc: "first node" },
    tenthDead: { doc: "a tenth of the nodes" },
    median: { doc: "half of the nodes" },
    projected: { doc: "whether any is projected", unit: "", isFlag: true },
    atShelfLife: { doc: "whether any is a shelf life", unit: "", isFlag: true },
  },
  load: { mean: { doc: "mean" }, max: { doc: "maximum" } },
  onAir: { frames: { doc: "frames" }, bytes: { doc: "bytes", unit: "B" }, airtimeS: { doc: "airtime", unit: "s" } },
};

/** All columns known before a run, in result order. Excludes counters whose names arise at run time. */
export const METRIC_COLUMNS: readonly MetricColumn[] = (Object.keys(METRICS) as MetricName[]).flatMap(flattenMetric);

const BY_PATH = new Map(METRIC_COLUMNS.map((column) => [column.path, column]));

/** Looks up a column by path, including named counters ("losses.collision"). */
export function metricColumn(path: string): MetricColumn | undefined {
  const column = BY_PATH.get(path);
  const [metric, name] = [path.slice(0, path.indexOf(".")), path.slice(path.indexOf(".") + 1)];
  if (column !== undefined || !Object.hasOwn(METRICS, metric)) return column;
  const { type, doc } = METRICS[metric as MetricName];
  if (type !== "counts") return undefined;
  return { path, metric: metric as MetricName, unit: "", doc: `${doc}: ${name}`, isFlag: false };
}

function flattenMetric(metric: MetricName): readonly MetricColumn[] {
  const { type, unit = "", doc } = METRICS[metric];
  if (type === "counts") return [];
  if (type === "number") return [{ path: metric, metric, unit, doc, isFlag: false }];
  return Object.entries<Part>(PARTS[type]).map(([name, part]) => ({
    path: `${metric}.${name}`,
    metric,
    unit: part.unit ?? unit,
    doc: `${doc}: ${part.doc}`,
    isFlag: part.isFlag === true,
  }));
}
