/** Says what a comparison measures if only Resonance filters. */

import type { Study } from "../../study/study.ts";
import type { VersusPair } from "../../study/versus/versus.ts";
import { amountText } from "../summary/filters.ts";

export function unfilteredRivalLines(study: Study, pairs: readonly VersusPair[]): readonly string[] {
  const plain = pairs.find(({ role }) => role === "plain");
  if (plain === undefined || pairs.some(({ role }) => role === "filtered")) return [];
  const { deadband } = plain.sides[0];
  if (deadband === 0) return [];
  const amount = deadband === undefined ? undefined : amountText(deadband, study.sensorUnit);
  const remedy =
    amount === undefined
      ? "Add a row of mqtt-deadband with a delta."
      : `For equal filters, write compare: { deadband: ${amount} }, or add a row of mqtt-deadband with that delta.`;
  return [`No MQTT row has a filter, so the comparison with MQTT measures the filter, and not the protocol. ${remedy}`];
}
