/** Results made up for the tests of what is said of a run. */

import { verdictOf } from "../../../src/features/compare/index.ts";
import type { Metrics, ProtocolResult, RunResult } from "../../../src/run/result.ts";
import { mqttMetrics, sample } from "../../reports/sample.ts";

export type Made = Partial<Metrics> & { readonly kind: string; readonly readsTruth?: boolean };

/** A result of these protocols; what is not said is like the sample's MQTT. */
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

/** Batteries that last so long, all of them alike. */
export const lives = (years: number) => {
  const days = 365.25 * years;
  return { lifeDays: { firstDead: days, tenthDead: days, median: days, projected: true, atShelfLife: false } };
};

/** Everything that is said of a run, a sentence a line. */
export const all = (result: RunResult) => {
  const { headline, reasons, confidence, caveats } = verdictOf(result);
  return [headline, ...reasons, confidence, ...caveats].join("\n");
};
