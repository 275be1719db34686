/** What nodes of a mesh report, as a setting: the same for each protocol that people run on such meshes. */

import { describe, type Quantity, type Values } from "../../base/parameters.ts";
import type { PlainData, Work } from "../../host.ts";
import { floodParameters, heartbeatSigns, heartbeatUs } from "../mesh/flood-parameters.ts";
import type { ProtocolContext, SignOfLife } from "../mesh/protocol-model.ts";
import { requireEncoder, THRESHOLD_PARAMETER, thresholdNotes } from "../mesh/threshold.ts";
import { DELTA_PARAMETER } from "./mqtt/settings.ts";
import { MeaningFilter, type NewsFilter } from "./reading-choice.ts";
import { deadbandWork, ReportRule, unitOf } from "./report-rule.ts";
import { timeWords } from "./time-words.ts";

const heartbeat = {
  ...floodParameters.heartbeat,
  doc: "Whether a node that has reported nothing for this long reports its next reading, whatever it is. Left out: after reporting.silence.",
} as const;

/** The ways to choose. @param usual the interval of the firmware, and where it says so */
export function reportCatalogue<const U extends Partial<Quantity>>(usual: U) {
  return {
    clock: {
      summary: "The newest reading is sent periodically, whatever its value, as the firmware does.",
      parameters: describe({
        interval: {
          type: "quantity",
          dimension: "time",
          doc: "The time between two reports.",
          exclusiveMinimum: 0,
          ...usual,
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

/** The setting as a model receives it. */
export type Report =
  | { readonly kind: "clock"; readonly interval: number | undefined }
  | {
      [K in "change" | "semantic"]: { readonly kind: K } & Values<Catalogue[K]["parameters"]>;
    }["change" | "semantic"];

/** How a network's nodes choose, and what that costs. */
export interface Reporting {
  /** Left out: readings go by the clock. */
  readonly filter: ((state?: PlainData) => NewsFilter) | undefined;
  /** After this silence the next reading is due, whatever it is, µs; `undefined`: silence may last for ever. */
  readonly silenceUs: number | undefined;
  readonly sampleWork: Work;
}

/** @throws ProtocolSettingError where meanings are to be compared and the scenario has no encoder */
export function reportingOf(report: Report, context: ProtocolContext): Reporting {
  if (report.kind === "clock")
    return { filter: undefined, silenceUs: report.interval, sampleWork: deadbandWork(undefined) };
  const silenceUs = heartbeatUs(report, context);
  if (report.kind === "change") {
    const { delta } = report;
    return { filter: (state) => new ReportRule(delta, state), silenceUs, sampleWork: deadbandWork(delta) };
  }
  const rule = { encoder: requireEncoder("A semantic filter", context), threshold: report.threshold };
  return { filter: (state) => new MeaningFilter(rule, state), silenceUs, sampleWork: rule.encoder.work };
}

/** What the choice means in this scenario. */
export function reportNotes(report: Report, context: ProtocolContext): readonly string[] {
  if (report.kind === "clock") return [];
  if (report.kind === "semantic")
    return thresholdNotes(report.threshold, requireEncoder("A semantic filter", context), context);
  return [`A reading is sent when it differs from the last one sent by more than ${report.delta}${unitOf(context)}.`];
}

/**
 * Where nodes are to report more often than they have something new to say.
 * @param everyUs by the clock
 */
export function repeatWarnings(everyUs: number, { samplePeriodUs = 0 }: ProtocolContext): string[] {
  const [asked, read] = [everyUs, samplePeriodUs].map(timeWords);
  if (everyUs >= samplePeriodUs || asked === read) return [];
  return [
    `the sensor is read every ${read}, and each reading is sent once: nodes report every ${read}, not every ${asked}. To hear more, read it more often (sensor.every).`,
  ];
}

/** A clock promises nothing: a busy channel, or a great mesh, delays what it asks for. */
export function reportSigns(report: Report, context: ProtocolContext): readonly SignOfLife[] {
  return report.kind === "clock" ? [] : heartbeatSigns(report, context);
}
