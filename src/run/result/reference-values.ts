/** Converts a scenario's `references` to metric values and curves. */
import { US_PER_S } from "../../../models/base/units.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError } from "../base/setup-error.ts";
import { findMetric, metricParts, suggestMetric } from "../metrics/registry.ts";
import { buildBoard } from "../site/board.ts";
import type { Reference, ReferenceCurve } from "./result.ts";

type Entry = NonNullable<Settings["references"]>[number];

const isCurve = ({ label, metric, against, points }: Entry) => (label ?? metric ?? against ?? points) !== undefined;

/**
 * The `references` field of a result or study; absent if the scenario has none.
 * @throws SetupError if an entry names no protocol
 */
export function referenceValues({ references = [], nodes }: Settings): { readonly references?: readonly Reference[] } {
  if (references.every(isCurve)) return {};
  const { supplyV } = buildBoard({ board: nodes.board });
  return {
    references: references.flatMap((entry, index) => {
      const { protocol, source } = entry;
      if (isCurve(entry)) return [];
      if (protocol === undefined)
        throw new SetupError(["references", index], "no protocol", "a protocol with values, or a metric with points");
      return { protocol, source, values: valuesOf(entry, supplyV), supplyV };
    }),
  };
}

function valuesOf({ messages, bytes, pdr, latency, charge, lifetime }: Entry, supplyV: number): Reference["values"] {
  const values = {
    transmissions: messages,
    bytesOnAir: bytes,
    deliveryRatio: pdr,
    "latencyS.p50": latency && latency / US_PER_S,
    energyJ: charge && charge * supplyV,
    "lifeDays.firstDead": lifetime,
  };
  return Object.fromEntries(
    Object.entries(values).filter((entry): entry is [string, number] => entry[1] !== undefined),
  );
}

/**
 * The `curves` field of a study; absent if the scenario has none.
 * @throws SetupError if a curve is incomplete or names an unknown metric
 */
export function referenceCurves({ references = [] }: Settings): { readonly curves?: readonly ReferenceCurve[] } {
  const curves = references.flatMap((entry, index) => (isCurve(entry) ? toCurve(entry, ["references", index]) : []));
  return curves.length === 0 ? {} : { curves };
}

function toCurve(entry: Entry, at: readonly (string | number)[]): ReferenceCurve {
  const { label = "reference", source, protocol, metric, against, points } = entry;
  if (metric === undefined || points === undefined)
    throw new SetupError(at, `a curve without ${points ? "metric" : "points"}`, "metric, against and points");
  if (Object.keys(valuesOf(entry, 1)).length > 0)
    throw new SetupError(at, "both a curve and single values", "an entry for each");
  const unordered = points.findIndex(([x], i) => i > 0 && x <= points[i - 1][0]);
  if (unordered > 0) throw new SetupError([...at, "points", unordered], `x = ${points[unordered][0]}`, "ascending x");
  const common = { label, source, ...(protocol !== undefined && { protocol }), points };
  const [part] = metricParts(metric);
  if (against === undefined && /\.below\d+$/.test(part)) return { ...common, metric: part.split(".")[0] };
  const { path, unit } = findMetric(metric) ?? {};
  const percentage = unit === "share" ? points.findIndex(([, y]) => y > 1) : -1;
  if (percentage >= 0)
    throw new SetupError([...at, "points", percentage], `y = ${points[percentage][1]}`, "a share from 0 to 1");
  if (path === undefined) throw new SetupError([...at, "metric"], metric, "a metric", suggestMetric(part ?? metric));
  if (against === undefined) throw new SetupError(at, "a curve without against", "a swept setting or a metric");
  return { ...common, metric: path, against };
}
