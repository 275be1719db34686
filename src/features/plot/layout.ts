/** Assigns swept parameters to the x axis, panels and lines of a plot. */

import { shellCommand } from "../../../models/base/shell-command.ts";
import { numericSteps } from "../../loader/sweep/numeric-steps.ts";
import { readMetricValue } from "../../run/expect/parse-amount.ts";
import { operandsOf } from "../../run/metrics/metric-columns.ts";
import {
  describeMetric,
  findErrorShare,
  findMetric,
  isRecorded,
  metricParts,
  readingUnitOf,
  type SensorUnits,
  suggestMetric,
} from "../../run/metrics/registry.ts";
import { didYouMean } from "../../scenario/value-error.ts";
import type { MatchTarget } from "../../study/conclusion/index.ts";
import type { SweptAxis } from "../../study/study.ts";

/** A table or figure that cannot be made as requested. The message gives cause and remedy. */
export class PlotError extends Error {
  override readonly name = "PlotError";
}

export interface PlotRequest {
  readonly metric: string;
  /** A swept parameter, or a metric. */
  readonly by?: string | undefined;
  /** Empty: all parameters that are not on the x axis. "none": one panel. */
  readonly facets: readonly string[];
}

export interface PlotLayout {
  /** `undefined` where nothing is left to put on it. Of zipped parameters, `path` gives the positions. */
  readonly x: { readonly axis: SweptAxis; readonly path: string } | undefined;
  readonly panels: readonly SweptAxis[];
  /** Parameters with a line for each value. */
  readonly lines: readonly SweptAxis[];
}

/**
 * Chooses the layout for a request.
 * @throws {PlotError} if the metric is unknown, or a parameter is not swept
 */
export function chooseLayout(axes: readonly SweptAxis[], { metric, by, facets }: PlotRequest): PlotLayout {
  resolveMetric(metric);
  const facetAxes = findFacetAxes(axes, facets);
  const freeAxes = axes.filter((axis) => !facetAxes.includes(axis));
  const axis =
    by === undefined
      ? (freeAxes.find((axis) => numericSteps(axis, axis.paths[0]) !== undefined) ?? freeAxes.at(0))
      : findAxis(axes, "--by", by);
  if (axis !== undefined && facetAxes.includes(axis))
    throw new PlotError(`${by} cannot be both on the x axis and in panels: give --facet another parameter.`);
  const rest = freeAxes.filter((freeAxis) => freeAxis !== axis);
  const x = axis && { axis, path: by ?? axis.paths[0] };
  return facets.length === 0 ? { x, panels: rest, lines: [] } : { x, panels: facetAxes, lines: rest };
}

/** The value of `--facet` that asks for a single panel. */
const NO_FACET = "none";

/**
 * The axes that `--facet` names.
 * @throws {PlotError} if one is not swept, or stands beside "none"
 */
export function findFacetAxes(axes: readonly SweptAxis[], facets: readonly string[]): readonly SweptAxis[] {
  const paths = facets.filter((path) => path !== NO_FACET);
  if (paths.length > 0 && paths.length < facets.length)
    throw new PlotError(`--facet ${NO_FACET} gives one panel, but --facet ${paths[0]} several: omit one of them.`);
  return [...new Set(paths.map((path) => findAxis(axes, "--facet", path)))];
}

/** Joins the parts of a figure's file name, which may be paths of metrics and settings. */
export function figureName(parts: readonly string[]): string {
  return parts
    .flatMap((part) => operandsOf(part).join("-per-"))
    .join("-")
    .replace(/[^\w.-]/g, "_");
}

/** The part of a figure's name that lists its facets. */
export function facetNameParts(panels: readonly SweptAxis[]): readonly string[] {
  return ["facet", ...(panels.length === 0 ? [NO_FACET] : panels.map(({ paths }) => paths[0]))];
}

/**
 * The path of a metric that is given by its path or its heading, such as "pdr" or "missed-alarms".
 * @throws {PlotError} if it is unknown
 */
export function resolveMetric(metric: string, flag = "--metric"): string {
  const entry = findMetric(metric);
  if (entry !== undefined) return entry.path;
  const parts = metricParts(metric);
  const hint =
    parts.length > 0
      ? `choose one of ${parts.join(", ")}.`
      : (suggestMetric(metric) ??
        "use a heading of the table, such as pdr or lifetime, a numeric column of `resonance results`, such as latencyS.p99, or a quotient of two, such as energy/deliveries.");
  throw new PlotError(`${flag} ${metric} is not a metric: ${hint}`);
}

/** The metric that `by` names; `undefined` if it names a swept parameter, or nothing known. */
export function metricOnXAxis(axes: readonly SweptAxis[], by: string | undefined): string | undefined {
  return by === undefined || axes.some(({ paths }) => paths.includes(by)) ? undefined : findMetric(by)?.path;
}

/**
 * Parses the value of `--at`, such as "error=0.5 °C" or "pdr=95 %".
 * @param site gives the unit that an error must have, once it is known
 * @throws {PlotError} if it has another form, or the metric is unknown
 */
export function parseTarget(text: string, site?: SensorUnits): MatchTarget {
  const [name, amount, ...rest] = text.split("=").map((part) => part.trim());
  if (amount === undefined || name === "" || rest.length > 0)
    throw new PlotError(`--at ${text} is not a metric with one value: write it like --at rmse=0.5.`);
  const parsed = readMetricValue(name, amount, describeMetric(findErrorShare(name) ?? resolveMetric(name, "--at")));
  if ("expected" in parsed)
    throw new PlotError(
      `--at ${text}: expected ${parsed.expected}${parsed.hint === undefined ? "." : ` (${parsed.hint}).`}`,
    );
  const { metric, value, sensorUnit } = parsed;
  if (value < 0 && !isRecorded(metric)) throw new PlotError(`--at ${text}: no built-in metric is negative.`);
  const unit = site && readingUnitOf(metric, site);
  if (site && sensorUnit !== undefined && sensorUnit !== unit)
    throw new PlotError(
      `--at ${text}: the readings ${unit ? `are in ${unit}` : "have no unit"}. Write --at ${metric}=NUMBER.`,
    );
  return { metric, value };
}

/** @throws {PlotError} if the parameter is not swept */
function findAxis(axes: readonly SweptAxis[], flag: string, path: string): SweptAxis {
  const axis = axes.find(({ paths }) => paths.includes(path));
  if (axis !== undefined) return axis;
  const sweptPaths = axes.flatMap(({ paths }) => paths);
  const suffixMatch = sweptPaths.find((swept) => swept.endsWith(`.${path}`));
  const takesMetric = flag === "--by";
  const hint =
    didYouMean(suffixMatch ?? path, takesMetric ? [...sweptPaths, "node", "hops"] : sweptPaths) ??
    (takesMetric ? suggestMetric(path) : undefined) ??
    `sweep it with ${shellCommand("--set", `${path}=A,B`)}.`;
  const list = sweptPaths.length === 0 ? "" : ` Swept: ${sweptPaths.join(", ")}.`;
  throw new PlotError(`${flag} ${path} is not a swept parameter${takesMetric ? " or a metric" : ""}: ${hint}${list}`);
}
