/** Sensor reporting shared by the Meshtastic, MeshCore and Bluetooth mesh models: the `report` setting, reading selection and timing. */

import { describe, type Quantity, type Values } from "../../base/parameters.ts";
import type { PlainData, Work } from "../../host.ts";
import { floodParameters, meshHeartbeats, heartbeatUs } from "../mesh/flood-parameters.ts";
import type { ProtocolContext, SignOfLife } from "../mesh/protocol-model.ts";
import { requireEncoder, THRESHOLD_PARAMETER, thresholdNotes } from "../mesh/threshold.ts";
import { DELTA_PARAMETER } from "./mqtt/settings.ts";
import { SemanticChangeFilter, type ChangeFilter } from "./reading-choice.ts";
import { deadbandWork, ReportRule, unitSuffix } from "./report-rule.ts";
import { formatInterval } from "./time-words.ts";

const heartbeat = {
  ...floodParameters.heartbeat,
  doc: "Whether a node that has reported nothing for this long reports its next reading, whatever it is. Left out: after reporting.silence.",
} as const;

/**
 * Variants of the `report` setting.
 * @param intervalDefault the firmware's default interval and its source
 */
export function reportCatalogue<const U extends Partial<Quantity>>(intervalDefault: U) {
  return {
    clock: {
      summary: "The newest reading is sent periodically, whatever its value, as the firmware does.",
      parameters: describe({
        interval: {
          type: "quantity",
          dimension: "time",
          doc: "The time between two reports.",
          exclusiveMinimum: 0,
          ...intervalDefault,
        },
      }),
    },
    change: {
      summary: "A reading is sent when it differs from the last one sent by more than delta.",
      parameters: describe({ delta: DELTA_PARAMETER, heartbeat }),
    },
    semantic: {
      summary: "A reading is sent when its meaning has changed: Resonance's filter before the same message.",
      parameters: describe({ threshold: THRESHOLD_PARAMETER, heartbeat }),
    },
  } as const;
}

type Catalogue = ReturnType<typeof reportCatalogue>;

/** The parsed `report` setting. */
export type ReportSetting =
  | { readonly kind: "clock"; readonly interval: number | undefined }
  | {
      [K in "change" | "semantic"]: { readonly kind: K } & Values<Catalogue[K]["parameters"]>;
    }["change" | "semantic"];

/** Report selection and its cost, shared by all nodes. */
export interface ReportingPolicy {
  /** `undefined` for periodic reports. */
  readonly filter: ((state?: PlainData) => ChangeFilter) | undefined;
  /** Maximum time between reports, µs; `undefined` for no limit. */
  readonly silenceUs: number | undefined;
  readonly sampleWork: Work;
}

/**
 * Builds the policy for a `report` setting.
 * @throws ProtocolSettingError for `semantic` without an encoder
 */
export function resolveReportingPolicy(report: ReportSetting, context: ProtocolContext): ReportingPolicy {
  if (report.kind === "clock")
    return { filter: undefined, silenceUs: report.interval, sampleWork: deadbandWork(undefined) };
  const silenceUs = heartbeatUs(report, context);
  if (report.kind === "change") {
    const { delta } = report;
    return { filter: (state) => new ReportRule(delta, state), silenceUs, sampleWork: deadbandWork(delta) };
  }
  const rule = { encoder: requireEncoder("A semantic filter", context), threshold: report.threshold };
  return { filter: (state) => new SemanticChangeFilter(rule, state), silenceUs, sampleWork: rule.encoder.work };
}

/** Describes the setting for the user. */
export function reportNotes(report: ReportSetting, context: ProtocolContext): readonly string[] {
  if (report.kind === "clock") return [];
  if (report.kind === "semantic")
    return thresholdNotes(report.threshold, requireEncoder("A semantic filter", context), context);
  return [`A reading is sent when it differs from the last one sent by more than ${report.delta}${unitSuffix(context)}.`];
}

/** Warns if the report interval is shorter than the sampling period. */
export function reportIntervalWarnings(everyUs: number, { samplePeriodUs = 0 }: ProtocolContext): string[] {
  const [asked, read] = [everyUs, samplePeriodUs].map(formatInterval);
  if (everyUs >= samplePeriodUs || asked === read) return [];
  return [
    `the sensor is read every ${read}, and each reading is sent once: nodes report every ${read}, not every ${asked}. To hear more, read it more often (sensor.every).`,
  ];
}

/** Heartbeat guarantees. Periodic reports give none: a busy channel or large mesh delays them. */
export function reportHeartbeats(report: ReportSetting, context: ProtocolContext): readonly SignOfLife[] {
  return report.kind === "clock" ? [] : meshHeartbeats(report, context);
}
