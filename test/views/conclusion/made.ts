/** Synthetic results for the tests of a run's conclusion. */

import { runAnswer } from "../../../src/features/answer/index.ts";
import type { Metrics, ProtocolResult, RunResult } from "../../../src/run/result/result.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { writeHeadline } from "../../../src/views/conclusion/headline.ts";
import { lifeNotes } from "../../../src/views/conclusion/life-notes.ts";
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
  const { method, sections, warnings } = runAnswer(result);
  const explaining = ["energy", "batteries", "alarms", "caveats", "notes", "other-warnings"];
  const lines = sections.flatMap(({ id, lines }) => (explaining.includes(id) ? lines : []));
  const study = runAsStudy(result);
  return [...writeHeadline(concludeStudy(study)), method, ...lifeNotes(study, study.arms), ...lines, ...warnings].join(
    "\n",
  );
};
