/** Formats the ratio between two protocols, with the same wording everywhere. */

import { formatShare } from "../../../models/base/number-format.ts";
import type { Measured } from "../../../reports/answer/answer.ts";
import { formatMeasured, threeDigits } from "../../../reports/answer/cell-text.ts";
import { describeMetric } from "../../run/metrics/registry.ts";
import { type Comparison, toRatioInterval } from "../../run/statistics/paired-comparison.ts";
import { type CostMetric, EQUIVALENCE_MARGIN, type StudyObjective } from "../../study/conclusion/index.ts";
import { chooseErrorMetric, isEqualError } from "../../study/error-metric.ts";
import { estimateMetric, intervalMethod } from "../../study/estimate.ts";
import type { Arm, Study } from "../../study/study.ts";
import { valueText } from "../protocols/metric-column.ts";

/** The wording for a compared quantity: "A has 2 times the network lifetime of B". */
export interface QuantityTerms {
  readonly verb: "has" | "uses" | "sends";
  readonly noun: string;
  /** The sequential test compares costs, so it holds the reciprocal of such a quantity. */
  readonly isMoreBetter?: boolean;
}

export const QUANTITIES: { readonly [kind in CostMetric]: QuantityTerms } = {
  firstBattery: { verb: "has", noun: "network lifetime", isMoreBetter: true },
  batteries: { verb: "has", noun: "median node lifetime", isMoreBetter: true },
  energy: { verb: "uses", noun: "energy" },
  power: { verb: "uses", noun: "power" },
  bytes: { verb: "sends", noun: "bytes" },
  tokenTime: { verb: "has", noun: "token rate", isMoreBetter: true },
};

/** The wording for any objective. */
export function objectiveTerms({ kind, metric, isMoreBetter }: StudyObjective): QuantityTerms {
  return kind === "other" ? { verb: "has", noun: describeMetric(metric).label, isMoreBetter } : QUANTITIES[kind];
}

/** "Resonance has 1.25 times the network lifetime of MQTT (95 % CI 1.21 to 1.29)". */
export function ratioSentence(subject: string, baseline: string, ratio: Measured, terms: QuantityTerms): string {
  const { verb, noun } = terms;
  if (!Number.isFinite(ratio.value)) return `${subject} and ${baseline} have no finite ratio in ${noun}`;
  const isTie = [ratio.value, ratio.low ?? 1, ratio.high ?? 1].every((figure) => figure === 1);
  if (isTie) return `${subject} ${verb} the same ${noun} as ${baseline}`;
  return `${subject} ${verb} ${formatMeasured(ratio).value} times the ${noun} of ${baseline}${intervalClause(ratio)}`;
}

function intervalClause(ratio: Measured): string {
  const { low, high } = formatMeasured(ratio);
  const includesOne = ratio.low! <= 1 && ratio.high! >= 1 ? ", which includes 1" : "";
  return low === undefined ? "" : ` (95 % CI ${low} to ${high}${includesOne})`;
}

/** A comparison of the sequential test, whose interval may still be unbounded. */
export type CostComparison = Pick<Comparison, "mean"> & Partial<Pick<Comparison, "interval">>;

/** Converts a log cost ratio to the ratio of the displayed quantity. */
export function quantityRatio({ mean, interval }: CostComparison, terms: QuantityTerms): Measured {
  const sign = terms.isMoreBetter ? -1 : 1;
  const value = Math.exp(sign * mean);
  if (interval === undefined || !Number.isFinite(interval.high - interval.low)) return { value };
  return { value, ...toRatioInterval(sign === 1 ? interval : { low: -interval.high, high: -interval.low }) };
}

/** {@link ratioSentence} for a comparison of the sequential test. */
export function comparisonText(subject: string, baseline: string, costs: CostComparison, terms: QuantityTerms): string {
  return ratioSentence(subject, baseline, quantityRatio(costs, terms), terms);
}

/** A share in a conclusion. The result changes at the margin, so a share that would print as the margin gets a third digit. */
export function formatJudgedShare(share: number): string {
  const text = formatShare(share);
  return text === formatShare(EQUIVALENCE_MARGIN) ? `${Number((100 * share).toPrecision(3))} %` : text;
}

/** ", at RMSE 0.57 °C against 0.21 °C" if the errors of two arms differ; otherwise "". */
export function unequalErrorClause(study: Study, arm: Arm, baseline: Arm): string {
  const metric = chooseErrorMetric({ ...study, arms: [arm, baseline] });
  const [a, b] = [arm, baseline].map((arm) =>
    metric === undefined ? undefined : estimateMetric(arm, metric, intervalMethod(study)),
  );
  if (isEqualError(metric, a, b)) return "";
  const [own, other] = [a!, b!].map(({ mean }) => valueText(metric!, mean, study));
  return `, at ${describeMetric(metric!).label} ${own} against ${other}`;
}

/** "0.02 to 0.05", or one number. */
export function rangeText(values: readonly number[]): string {
  return [...new Set([Math.min(...values), Math.max(...values)].map(threeDigits))].join(" to ");
}
