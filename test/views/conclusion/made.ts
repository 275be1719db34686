/** Synthetic results for the tests of a run's conclusion. */

import { verdictOf } from "../../../src/features/compare/index.ts";
import type { Metrics, ProtocolResult, RunResult } from "../../../src/run/result.ts";
import { mqttMetrics, sample } from "../../reports/sample.ts";

export type Made = Partial<Metrics> & { readonly kind: string; readonly readsTruth?: boolean };

/** A result with these protocols; omitted metrics are those of the sample's MQTT. */
export function resultOf(protocols: { readonly [name: string]: Made }): RunResult {
  const made = Object.entries(protocols).map(([name, { kind, readsTruth = false, ...metrics }]) => {
    const { expectedDeliveries } = mqttMetrics;
    const delivered =
      metrics.deliveryRatio === undefined ? {} : { deliveries: expectedDeliveries * (metrics.deliveryRatio ?? 0) };
    const one: ProtocolResult = {
      ...sample.protocols.mqtt!,
      kind,
      readsTruth,
      metrics: { ...mqttMetrics, ...delivered, ...metrics },
    };
    return [name, one];
  });
  return { ...sample, protocols: Object.fromEntries(made) };
}

/** Lifetime metrics of a network whose nodes all last this many years. */
export const lives = (years: number) => {
  const days = 365 * years;
  return { lifeDays: { firstDead: days, tenthDead: days, median: days, projected: true, atShelfLife: false } };
};

/** The full conclusion of a run, one sentence per line. */
export const all = (result: RunResult) => {
  const { headline, reasons, confidence, caveats } = verdictOf(result);
  return [headline, ...reasons, confidence, ...caveats].join("\n");
};
