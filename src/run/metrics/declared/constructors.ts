/** Constructors for the declarations of metrics. */
import type {
  MetricDeclaration,
  MetricFormat,
  MetricRow,
  MetricType,
  StoredCounts,
  TimeQuantiles,
} from "../../base/metric-types.ts";

type Unit = NonNullable<MetricDeclaration<never>["unit"]> | "";

/** Declares a metric that always has a value. The unit of counts and shares is "". */
export function metric<Input, Type extends MetricType>(
  type: Type,
  unit: Unit,
  details: Omit<MetricDeclaration<Input, NoInfer<Type>, never>, "type" | "unit" | "isOptional">,
): MetricDeclaration<Input, Type, never> {
  return { type, ...(unit && { unit }), ...details };
}

/** Declares a metric that may be `null`. */
export function optionalMetric<Input, Type extends MetricType>(
  type: Type,
  unit: Unit,
  details: Omit<MetricDeclaration<Input, NoInfer<Type>>, "type" | "unit" | "isOptional">,
): MetricDeclaration<Input, Type> & { readonly isOptional: true } {
  return { type, ...(unit && { unit }), isOptional: true, ...details };
}

/** A row for each quantile. */
export function quantileRows(as: MetricFormat, quantiles: (keyof TimeQuantiles)[]): MetricRow[] {
  return quantiles.map((at) => ({ at, as }));
}

/** The trials of a share of the nodes. If a stored result lacks their number, each seed is one trial. */
export const nodeTrials = ({ nodes = 1 }: StoredCounts): number => nodes;
