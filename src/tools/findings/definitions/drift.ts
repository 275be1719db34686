/** Resonance's filter against an equal deadband, on a signal that drifts and on two real logs. */
import { meanOf, sumOf } from "../../../../models/base/sums.ts";
import { valuesBySeed } from "../../../study/estimate.ts";
import { parametersOf, type Study } from "../../../study/study.ts";
import { listWarnings } from "../conclusion-summary.ts";
import type { Recording, Studies } from "../definition.ts";

/** The totals and means of one protocol over all seeds and alarm limits. */
function pool({ arms }: Study, protocol: string, crossings: string) {
  const own = arms.filter((arm) => arm.protocol === protocol && parametersOf(arm)["reporting.crossings"] === crossings);
  const values = (metric: string) => own.flatMap((arm) => valuesBySeed(arm, metric).map(Number));
  return {
    alarms: sumOf(values("events")),
    missedAlarms: sumOf(values("missedEvents")),
    falseAlarms: sumOf(values("falseAlarms")),
    updates: sumOf(values("updates")),
    samples: sumOf(values("samples")),
    nrmse: meanOf(values("nrmse")),
    lifeDays: meanOf(values("lifeDays.firstDead")),
  };
}

function measure(study: Study) {
  const both = (crossings: string) => ({
    deadband: pool(study, "mqtt-sn", crossings),
    filter: pool(study, "resonance", crossings),
  });
  return { filtered: both("filtered"), sent: both("sent"), warnings: listWarnings(study) };
}

const temperatures = (name: string): Recording => ({
  variable: "RESONANCE_DATA",
  file: `nab/${name}_temperature_system_failure.csv`,
  setting: "sensor.file",
});

export const DRIFT_STUDIES = {
  drift: { file: "src/tools/findings/scenarios/drift.yaml", measure },
  "machine-log": { file: "src/tools/findings/scenarios/machine-log.yaml", recording: temperatures("machine"), measure },
  "office-log": { file: "src/tools/findings/scenarios/office-log.yaml", recording: temperatures("ambient"), measure },
} satisfies Studies;

export type DriftStudy = keyof typeof DRIFT_STUDIES;
