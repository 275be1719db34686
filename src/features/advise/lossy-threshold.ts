/** The finest threshold at which suppression misses alarms, computed from the log alone. */
import { count } from "../../../reports/number-format.ts";
import type { SweptValue } from "../../scenario/sweep/axis.ts";
import { thresholdChoice } from "./choice.ts";
import type { Evaluation } from "./evaluation.ts";
import { isWithin } from "./log-parts.ts";

export interface LossyThreshold {
  /** The threshold, and its scenario path and value. */
  readonly change: number;
  readonly path: string;
  readonly value: SweptValue;
  /** Alarms of the log missed even with lossless delivery. */
  readonly missed: number;
  readonly total: number;
}

/** The protocol examined, since it relies on suppression. */
export const SUPPRESSION_PROTOCOL = "resonance";

/** Finds the finest threshold at which Resonance misses a simulated alarm; `undefined` if there is none, or no such protocol. */
export function findLossyThreshold({
  question,
  parts,
}: Pick<Evaluation, "question" | "parts">): LossyThreshold | undefined {
  const { alarms } = question.readings;
  const isSimulated = alarms.map(({ startUs }) => isWithin(parts, startUs));
  const { tried = [], written, path = "" } = thresholdChoice(question, SUPPRESSION_PROTOCOL) ?? {};
  const first = tried.find(({ noticed }) => noticed.some((isNoticed, alarm) => !isNoticed && isSimulated[alarm]));
  if (first === undefined || written === undefined) return undefined;
  const { change, noticed } = first;
  const missed = noticed.filter((isNoticed) => !isNoticed).length;
  return { change, path, value: written(change), missed, total: alarms.length };
}

/** "With Resonance, reporting only changes above 0.2 °C would miss 3 of the log’s 55 alarms, even if every message arrived." */
export function lossyThresholdText(
  { change, missed, total: of }: LossyThreshold,
  sensorUnit: string | undefined,
): string {
  const unit = sensorUnit === undefined ? "" : ` ${sensorUnit}`;
  return `With Resonance, reporting only changes above ${change}${unit} would miss ${count(missed)} of the log’s ${count(of)} alarms, even if every message arrived.`;
}
