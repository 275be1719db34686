/** Resolves metric names in expectations: JSON paths, table labels and everyday aliases. */
import { METRICS } from "../metrics/catalogue.ts";
import { METRIC_COLUMNS } from "../metrics/metric-columns.ts";

/** A metric's unit: `share` for fractions from 0 to 1, "" for counts and plain numbers. */
export type MetricUnit = "B" | "J" | "s" | "d" | "µs" | "share" | "";

/** A numeric metric of a result. */
export interface NamedMetric {
  /** Candidate paths in the metrics; the first with a value is used. */
  readonly paths: readonly string[];
  readonly unit: MetricUnit;
  /** The total that this metric is a part of, so that expectations can use percentages. */
  readonly among?: string;
  /** Its worst-case variant, with all unspecified settings unfavourable. */
  readonly atWorst?: string;
  /** Why it is unknown if the total is zero. */
  readonly withoutAny?: string;
}

const MISSED_ALARMS: NamedMetric = {
  paths: ["missedEvents", "unheardEvents"],
  unit: "",
  among: "events",
  withoutAny: "no alarm happened",
};
export const RECOVERY: NamedMetric = { paths: ["recoveryS"], unit: "s" };
/** Explains an unknown recovery time. */
export const UNHEARD = "unheardAfterFaults";

/** Names used in reports and in everyday speech. Our choice. */
const ALIASES: { readonly [name: string]: string | NamedMetric } = {
  missedAlarms: MISSED_ALARMS,
  "alarms missed": MISSED_ALARMS,
  "battery life": "lifeDays.firstDead",
  lifeDays: "lifeDays.firstDead",
  life: "lifeDays.firstDead",
  delivered: "deliveryRatio",
  messages: "transmissions",
  "bytes sent": "bytesOnAir",
  "known after": "detectionDelayS.p50",
  "channel use": "channelLoad.mean",
  "half of the nodes dead": "lifeDays.median",
  energy: "energyJ",
  "first token": "firstTokenS.p50",
  recovery: RECOVERY,
};

/** Row labels of earlier releases, which scenarios may use in `expect`. */
const FORMER_LABELS: { readonly [label: string]: string } = {
  "messages passed on": "forwards",
  "from the sun": "harvestedJ",
  "windows passed in silence": "missedAnomalousWindows",
  "tokens a second": "tokensPerS",
  "energy a token": "answerTokenJ",
  "events for members": "events",
  "believed in after its end median": "staleAlarmS.p50",
  "believed in after its end max": "staleAlarmS.max",
  "age of wrong beliefs mean": "aoiiS.mean",
  "age of wrong beliefs p99": "aoiiS.p99",
  "belief error": "nrmse",
  "time without belief": "unknownShare",
  "beliefs out of tolerance": "changes",
  "death noticed after median": "deathNoticeS.p50",
  "death noticed after max": "deathNoticeS.max",
  "deaths unnoticed": "unnoticedDeaths",
  "taken for dead while alive": "falseDeathNotices",
  "in step after": "lockTimeS",
  "aligned after median": "alignmentS.p50",
  "aligned after max": "alignmentS.max",
};

/** A metric with several values, one of which must be chosen. */
interface MetricGroup {
  readonly members: readonly string[];
}

/** "Missed alarms", "missedAlarms" and "missed-alarms" are equivalent. */
function normaliseName(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
}

/** "latencyS" → "latency". */
function withoutUnit(path: string): string {
  const [metric = "", ...part] = path.split(".");
  return [metric.replace(/(?:Days|Us|S|J)$/, ""), ...part].join(".");
}

function metricAt(path: string): NamedMetric {
  const column = METRIC_COLUMNS.find((one) => one.path === path)!;
  const part = path.split(".")[1];
  const partRows = METRICS[column.metric].rows?.filter(({ at }) => at === part) ?? [];
  const among = partRows.find(({ per }) => per !== undefined)?.per;
  const isShare = partRows.some(({ as, per }) => as === "percent" && per === undefined);
  const unit = isShare ? "share" : (column.unit as MetricUnit);
  const atWorst = column.metric === "lifeDays" ? { atWorst: `lifeAtWorstDays.${part}` } : {};
  return { paths: [path], unit, ...(among !== undefined && { among }), ...atWorst };
}

const METRICS_BY_NAME = new Map<string, { readonly name: string; readonly meant: NamedMetric | MetricGroup }>();

function register(name: string, meant: string | NamedMetric | MetricGroup): void {
  if (METRICS_BY_NAME.has(normaliseName(name))) return;
  METRICS_BY_NAME.set(normaliseName(name), { name, meant: typeof meant === "string" ? metricAt(meant) : meant });
}

for (const [name, one] of Object.entries(ALIASES)) register(name, one);
const numbers = METRIC_COLUMNS.filter(({ isFlag }) => !isFlag);
for (const { path } of numbers) register(path, path);
for (const { path } of numbers) register(withoutUnit(path), path);
for (const [metric, { rows = [] }] of Object.entries(METRICS)) {
  const own = numbers.filter((one) => one.metric === metric).map(({ path }) => path);
  for (const { label, at } of rows) {
    const path = at === undefined ? metric : `${metric}.${at}`;
    if (own.includes(path)) register(label, path);
  }
  if (own.length > 1) for (const name of [metric, withoutUnit(metric)]) register(name, { members: own });
}
for (const [label, path] of Object.entries(FORMER_LABELS)) register(label, path);

/** Looks up a metric by any of its names. */
export function findMetric(name: string): NamedMetric | MetricGroup | undefined {
  return METRICS_BY_NAME.get(normaliseName(name))?.meant;
}

/** All accepted names. */
export function metricNames(): readonly string[] {
  return [...METRICS_BY_NAME.values()].map(({ name }) => name);
}
