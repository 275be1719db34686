/** The finest threshold at which suppression misses alarms, computed from the log alone. */
import { count } from "../../../../models/base/number-format.ts";
import type { SweptValue } from "../../../scenario/sweep/axis.ts";
import type { AdviceEvaluation } from "./evaluation.ts";
import { isWithin } from "./log-parts.ts";
import { thresholdParameter } from "./search-space.ts";

export interface LossyThreshold {
  /** The threshold, and its scenario path and value. */
  readonly delta: number;
  readonly path: string;
  readonly value: SweptValue;
  /** Alarms of the log missed even with lossless delivery. */
  readonly missed: number;
  readonly total: number;
}

/** The protocol examined, since it relies on suppression. */
export const SUPPRESSION_PROTOCOL = "resonance";

/** Finds the finest threshold at which Resonance misses a simulated alarm; `undefined` if there is none, or no such protocol. */
export function findLossyThreshold(
  evaluation: Pick<AdviceEvaluation, "question" | "parts">,
): LossyThreshold | undefined {
  const { question, parts } = evaluation;
  const { alarms } = question.readings;
  const isSimulated = alarms.map(({ startUs }) => isWithin(parts, startUs));
  const { trials = [], toValue, path = "" } = thresholdParameter(question, SUPPRESSION_PROTOCOL) ?? {};
  const first = trials.find(({ detected }) => detected.some((isDetected, alarm) => !isDetected && isSimulated[alarm]));
  if (first === undefined || toValue === undefined) return undefined;
  const { delta, detected } = first;
  const missed = detected.filter((isDetected) => !isDetected).length;
  return { delta, path, value: toValue(delta), missed, total: alarms.length };
}

/** "With Resonance, reporting only changes above 0.2 °C would miss 3 of the log’s 55 alarms, even if every message arrived." */
export function lossyThresholdText({ delta, missed, total }: LossyThreshold, sensorUnit: string | undefined): string {
  const unit = sensorUnit === undefined ? "" : ` ${sensorUnit}`;
  return `With Resonance, reporting only changes above ${delta}${unit} would miss ${count(missed)} of the log’s ${count(total)} alarms, even if every message arrived.`;
}
