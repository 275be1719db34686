/** The one reader of a run's metrics. It applies their declarations, so that every output gives a metric the same value. */

import { BoundedCache } from "../../../models/base/bounded-cache.ts";
import type { SimpleUnit, StoredCounts } from "../base/metric-types.ts";
import { DERIVED_METRICS } from "./derived-metrics.ts";
import { absenceOf, declarationOf, metricColumn, RAW, splitGroupPath, splitQuotient } from "./metric-columns.ts";
import { divideUnits } from "./quotient-unit.ts";
import { ALARM_DELAY, describeMetric } from "./registry.ts";

type Fields = { readonly [name: string]: unknown };
type Reader = (run: object) => number | undefined;

/** A study reads the same few hundred paths in every run. The size is our choice. */
const readers = new BoundedCache<Reader>(4096);

/**
 * Reads a metric of one run: `Infinity` for what never happened or never ends, and `undefined` for what is not known.
 * @param path such as "latencyS.p50"; with the prefix "raw.", the field as it is stored
 */
export function metricValue(run: object, path: string): number | undefined {
  return metricReader(path)(run);
}

/** Returns a function that does what {@link metricValue} does, for many runs. */
export function metricReader(path: string): Reader {
  return readers.get(path, () => createReader(path));
}

/** The number of independent trials, or of their outcomes, behind a counted share in a run that has its value. */
export function countTrials(run: object, path: string, counted: "trials" | "outcomes" = "trials"): number {
  const declared = declarationOf(path)!;
  return Math.max(1, (declared[counted] ?? declared.trials!)(valueAt(run, locate(path).owner) as StoredCounts));
}

/**
 * The paths that can decide a limit or an expectation, of which the first with a value does: the worst node's, the metric's own, and the
 * raw one, by which heartbeats stand in for the updates of a quiet sensor.
 */
export function limitedPaths(path: string, comparison: string): readonly string[] {
  const { answeredBy } = (!path.startsWith(RAW) && declarationOf(path)) || {};
  const atWorst = worstPathOf(path);
  return [...(atWorst && comparison.startsWith("<") ? [atWorst] : []), path, ...(answeredBy ? [RAW + path] : [])];
}

/** The figure for which an upper limit on a path must hold. The detection delay leaves out the alarms that were lost. */
export function worstPathOf(path: string): string | undefined {
  if (path === "detectionDelayS.max") return ALARM_DELAY;
  return path.startsWith(RAW) ? undefined : declarationOf(path)?.atWorst;
}

/** The top-level fields of a result that are needed to read a path, and to limit it. */
export function fieldsRead(path: string): readonly string[] {
  const inputs = splitQuotient(path) ?? DERIVED_METRICS.get(path)?.inputs;
  if (inputs !== undefined) return inputs.flatMap(fieldsRead);
  const { owner, field } = locate(path);
  const { answeredBy = [], awaitedIf = [], needs } = declarationOf(path) ?? {};
  if (owner.length > 0) return [owner[0]];
  const atWorst = worstPathOf(path);
  return [
    field,
    answeredBy,
    awaitedIf,
    atWorst ? fieldsRead(atWorst) : [],
    needs === "battery" ? "lifeDays" : [],
  ].flat();
}

/** A path's steps: to the metrics of the network or a group, to one field of them, and to a number within that. */
function locate(path: string): { readonly owner: string[]; readonly field: string; readonly parts: string[] } {
  const stored = path.startsWith(RAW) ? path.slice(RAW.length) : path;
  const inGroup = splitGroupPath(stored);
  const [field, ...rest] = (inGroup?.column.path ?? stored).split(".");
  // A counter's name may contain dots.
  const parts = field === "recorded" || rest.length === 0 ? rest : [rest.join(".")];
  return { owner: inGroup ? ["groups", inGroup.group] : [], field, parts };
}

function valueAt(root: unknown, steps: readonly string[]): unknown {
  let value = root;
  for (const step of steps) value = (value as Fields | null | undefined)?.[step];
  return value;
}

const toNumber = (value: unknown): number | undefined =>
  typeof value === "number" && !Number.isNaN(value) ? value : undefined;

/** A cost that bought nothing is infinite, since leaving that run out would flatter the estimate. */
function createQuotientReader(sides: readonly string[]): Reader {
  const [readTop, readBottom] = sides.map(metricReader);
  const [top, bottom] = sides.map((side) => describeMetric(side).unit as SimpleUnit);
  const { factor } = divideUnits(top, bottom);
  return (run) => toNumber((factor * (readTop(run) ?? Number.NaN)) / (readBottom(run) ?? Number.NaN));
}

function createReader(path: string): Reader {
  const sides = splitQuotient(path);
  if (sides !== undefined) return createQuotientReader(sides);
  const derived = DERIVED_METRICS.get(path);
  if (derived !== undefined) {
    const inputs = derived.inputs.map(metricReader);
    return (run) => derived.derive(inputs.map((read) => read(run)));
  }
  const { owner, field, parts } = locate(path);
  const steps = [...owner, field, ...parts];
  if (path.startsWith(RAW) || metricColumn(path) === undefined) return (run) => toNumber(valueAt(run, steps));
  const { answeredBy = [], awaitedIf = [], waitingNodes, needs } = declarationOf(path)!;
  const absence = absenceOf(path);
  return (run) => {
    const fields = (valueAt(run, owner) ?? {}) as Fields;
    const whole = fields[answeredBy.length === 0 ? field : (findAnswering(fields, answeredBy) ?? field)];
    const value = valueAt(whole, parts);
    // A sum over no batteries is stored as 0. Only a network or group without them has no lifetime.
    if (value === 0 && needs === "battery" && fields.lifeDays === null) return undefined;
    if (absence === "never" && awaitedIf.some((name) => typeof fields[name] === "number")) {
      const done = toNumber(valueAt(whole, ["count"])) ?? 0;
      const isNever = waitingNodes ? fallsOnWaiting(parts[0], done, waitingNodes(fields, done)) : value === null;
      if (isNever) return Number.POSITIVE_INFINITY;
    }
    if (absence === "unlimited" && value === null) return Number.POSITIVE_INFINITY;
    return toNumber(value) ?? (absence === "zero" ? 0 : undefined);
  };
}

/** The first of some fields that has a value, or else the first that exists. Stored results may lack them. */
function findAnswering(fields: Fields, names: readonly string[]): string | undefined {
  const present = names.filter((name) => name in fields);
  return present.find((name) => fields[name] !== null) ?? present.at(0);
}

/** Whether a statistic over nodes depends on one that still waits. The mean and the maximum depend on all. */
function fallsOnWaiting(statistic: string, done: number, waiting: number): boolean {
  const percent = statistic.startsWith("p") ? Number(statistic.slice(1)) : 100;
  return Math.ceil((percent * (done + waiting)) / 100) > done;
}
