/** Sensor reporting shared by the Meshtastic, MeshCore and Bluetooth mesh models: the `report` setting, reading selection and timing. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatInUnit } from "../../../models/base/durations.ts";
import { type Codeword, codewordBytes, restoreCodeword } from "../../../models/base/encoder.ts";
import type { InactiveRules } from "../../../models/base/inactive-rule.ts";
import type { LevelLimits } from "../../../models/base/limit-alarm.ts";
import { describe, type Quantity, quantity, type Values, variant } from "../../../models/base/parameters.ts";
import { US_PER_MIN, US_PER_S } from "../../../models/base/units.ts";
import type { Host, PlainData, SampleBlock, Work } from "../../host.ts";
import type { Comparison } from "../framework/change-comparison.ts";
import { type Heartbeat, type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";
import type { ProtocolProfile, ProtocolSite, ProtocolUsage } from "../framework/protocol-profile.ts";
import { timeOfDayUs } from "../framework/timestamp-generator.ts";
import { floodParameters, heartbeatUs, meshHeartbeats } from "../gossip/settings.ts";
import { crossedLimitsOf, crossesLimit } from "../semantic-filter/crossings.ts";
import { exceedsThreshold, type SemanticFilterRule } from "../semantic-filter/semantic-filter.ts";
import {
  type FilterSettings,
  requireEncoder,
  THRESHOLD_PARAMETER,
  thresholdNotes,
} from "../semantic-filter/settings.ts";
import { DELTA_PARAMETER, NO_READINGS } from "./mqtt/settings.ts";
import { PeriodicTimer } from "./periodic-timer.ts";
import { deadbandWork, ReportRule, unitSuffix } from "./report-rule.ts";

// Selection of the readings to report: periodic or on change.

/** Change detector: a `ReportRule` with a deadband, or a {@link SemanticChangeFilter}. */
interface ChangeFilter {
  /** Whether the reading has changed enough to report. Pure. */
  isDue(value: number, label: number): boolean;
  /** See {@link Comparing.compare}. */
  compare(value: number, label: number): Comparison | undefined;
  published(value: number, label: number): void;
  snapshot(): PlainData;
}

/** Resonance's filter: passes a value whose embedding is far enough from the last one reported. */
class SemanticChangeFilter implements ChangeFilter {
  readonly #rule: SemanticFilterRule;
  #last: Codeword | undefined;

  constructor(rule: SemanticFilterRule, state?: PlainData) {
    this.#rule = rule;
    const components = state as Uint8Array | null | undefined;
    this.#last = components ? restoreCodeword(rule.encoder, components) : undefined;
  }

  isDue(value: number, label: number): boolean {
    return Number.isFinite(value) && exceedsThreshold(this.#rule, this.#rule.encoder.encode(value, label), this.#last);
  }
  compare(value: number, label: number): Comparison | undefined {
    const { encoder, threshold } = this.#rule;
    if (this.#last === undefined) return undefined;
    return { found: encoder.distance(encoder.encode(value, label), this.#last), limit: threshold };
  }
  published(value: number, label: number): void {
    this.#last = this.#rule.encoder.encode(value, label);
  }
  snapshot(): PlainData {
    return this.#last === undefined ? null : codewordBytes(this.#last);
  }
}

const US_PER_HOUR = 60 * US_PER_MIN;
/** Longer intervals are shown in hours. */
const HOURS_FROM_US = 10 * US_PER_HOUR;

/** Formats an interval with two significant digits: "5 min", "12 h". */
export function formatInterval(us: number): string {
  return formatInUnit(us, 2, [us < HOURS_FROM_US ? "min" : "h"]);
}

const heartbeat = {
  ...floodParameters.heartbeat,
  doc: "Heartbeat: after this long without a report, the next reading is sent regardless of value. Default: reporting.silence.",
} as const;

/**
 * The `report` setting.
 * @param intervalDefault the firmware's default interval and its source
 */
export function reportSetting<const U extends Partial<Quantity>>(intervalDefault: U) {
  const catalogue = {
    clock: {
      summary: "The newest reading is sent periodically, whatever its value, as the firmware does.",
      parameters: describe({
        interval: quantity("time", {
          // Periodic reports are also the heartbeat.
          tuning: {
            values: [1 / 64, 1 / 32, 1 / 16, 1 / 8, 1 / 4, 1 / 2, 1],
            times: "heartbeat",
            start: 1 / 8,
            source:
              "Meshtastic's environment_update_interval is in seconds; NimBLE's publish period has up to 63 steps of 100 ms, 1 s, 10 s or 10 min, and other intervals need the application's timer",
          },
          doc: "Reporting interval.",
          exclusiveMinimum: 0,
          ...intervalDefault,
        }),
      }),
    },
    change: {
      summary: "A reading is sent when it differs from the last one sent by more than delta.",
      parameters: describe({ delta: DELTA_PARAMETER, heartbeat }),
    },
    semantic: {
      summary: "A reading is sent, in the same message format, when it passes Resonance's semantic filter.",
      parameters: describe({ threshold: THRESHOLD_PARAMETER, heartbeat }),
    },
  } as const;
  return variant(catalogue, {
    tuning: {
      values: ["clock", "change"],
      start: "change",
      site: { readings: true },
      source: "own choice: reporting changes takes application code; we know no stock option for it",
    },
    doc: "Which readings a node sends.",
    default: "clock",
  });
}

type Catalogue = ReturnType<typeof reportSetting>["catalogue"];

/** The parsed `report` setting. */
export type ReportSetting =
  | { readonly kind: "clock"; readonly interval: number | undefined }
  | {
      [K in "change" | "semantic"]: { readonly kind: K } & Values<Catalogue[K]["parameters"]>;
    }["change" | "semantic"];

/** What these meshes have in common. Each adds its own to the profile. */
export const MESH_PROFILE: ProtocolProfile = {
  transport: "own-mesh",
  filter: { paths: ["report.threshold", "report.delta"], isOptional: true },
};

/** The part of a definition that follows from `report`. */
export const meshModel = {
  route: () => undefined,
  usage: ({ report }: { readonly report: ReportSetting }): ProtocolUsage => ({
    encodes: report.kind === "semantic",
    hasOwnHeartbeat: report.kind === "clock" || report.heartbeat !== undefined,
  }),
  inactiveSettings: (
    _: unknown,
    site: ProtocolSite,
  ): InactiveRules<FilterSettings & { readonly report: ReportSetting }> => [
    [site.hasOnlyTraffic, ["filter"], NO_READINGS],
    [site.hasOnlyTraffic, ["report.interval"], "the traffic generator times the messages"],
  ],
  carriesTraffic: true,
} as const;

/** Report selection and its cost, shared by all nodes. */
export interface ReportingPolicy {
  /** `undefined` for periodic reports. */
  readonly filter: ((state?: PlainData) => ChangeFilter) | undefined;
  /** Maximum time between reports, µs; `undefined` for no limit. */
  readonly maxIntervalUs: number | undefined;
  readonly sampleWork: Work;
  /** Set for generated traffic: every sample is sent, and its value is the payload size in bytes. */
  readonly isTraffic?: true;
  /** The limits whose crossings a node reports whatever else selects its readings. */
  readonly crossedOf?: (node: string) => LevelLimits | undefined;
}

/**
 * Builds the policy for a `report` setting.
 * @param payloadBytesMax the most generated traffic that one packet holds
 * @throws ProtocolSettingError for `semantic` without an encoder, or for traffic that does not fit
 */
export function resolveReportingPolicy(
  report: ReportSetting,
  context: ProtocolContext,
  payloadBytesMax: number,
): ReportingPolicy {
  const { trafficBytes } = context;
  if (trafficBytes !== undefined) {
    if (trafficBytes > payloadBytesMax)
      throw new ProtocolSettingError(
        `a message takes ${trafficBytes} bytes, but one packet holds ${payloadBytesMax}, and segmentation is not simulated`,
        [],
        `reduce traffic.size to ${payloadBytesMax} B`,
      );
    return { filter: undefined, maxIntervalUs: undefined, sampleWork: deadbandWork(undefined), isTraffic: true };
  }
  return { ...selectionOf(report, context), crossedOf: (node) => crossedLimitsOf(context, node) };
}

function selectionOf(report: ReportSetting, context: ProtocolContext): ReportingPolicy {
  if (report.kind === "clock")
    return { filter: undefined, maxIntervalUs: report.interval, sampleWork: deadbandWork(undefined) };
  const maxIntervalUs = heartbeatUs(report, context);
  if (report.kind === "change") {
    const { delta } = report;
    return { filter: (state) => new ReportRule(delta, state), maxIntervalUs, sampleWork: deadbandWork(delta) };
  }
  const rule = { encoder: requireEncoder("A semantic filter", context), threshold: report.threshold };
  return { filter: (state) => new SemanticChangeFilter(rule, state), maxIntervalUs, sampleWork: rule.encoder.work };
}

/** Describes the setting for the user. */
export function reportNotes(report: ReportSetting, context: ProtocolContext): readonly string[] {
  if (context.trafficBytes !== undefined) return [];
  if (report.kind === "clock")
    return context.reportTimes?.sendsCrossings
      ? []
      : ["Readings are sent periodically: alarms between readings are missed."];
  if (report.kind === "semantic")
    return thresholdNotes(report.threshold, requireEncoder("A semantic filter", context), context);
  return [
    `A reading is sent when it differs from the last one sent by more than ${report.delta}${unitSuffix(context)}.`,
  ];
}

/** Warns if the report interval is shorter than the sampling period. */
export function reportIntervalWarnings(
  everyUs: number,
  { samplePeriodUs = 0, trafficBytes }: ProtocolContext,
): Diagnostic[] {
  const [requested, actual] = [everyUs, samplePeriodUs].map(formatInterval);
  if (trafficBytes !== undefined || everyUs >= samplePeriodUs || requested === actual) return [];
  const text = `the sensor is read every ${actual}, and each reading is sent once: nodes report every ${actual}, not every ${requested}. For more reports, sample more often (sensor.every).`;
  return [diagnose("slow-sensor", text, { path: "sensor.every", values: { everyUs, samplePeriodUs } })];
}

/** Heartbeat guarantees. Periodic reports give none: a busy channel or large mesh delays them. */
export function reportHeartbeats(report: ReportSetting, context: ProtocolContext): readonly Heartbeat[] {
  return report.kind === "clock" ? [] : meshHeartbeats(report, context);
}

// Selection of readings, periodic reporting timer and whole-second timestamps of a mesh node.

/** ID of the node timer reserved for reporting. */
export const REPORT_TIMER = 2;

export type MeshReporterState = {
  /** Timestamp of the last reading, Unix seconds. */
  readonly lastStampS: number;
  /** Last timestamp before a memory loss, so that timestamps stay unique. */
  readonly usedStampS?: number;
  readonly choice: { readonly isForced: boolean; readonly isInAlarm?: true; readonly filter: PlainData };
  readonly clock: PlainData;
};

export class MeshReporter {
  readonly #host: Host;
  /** Without one, only the timer makes a reading due. */
  readonly #filter: ChangeFilter | undefined;
  /** Whether the next reading is due regardless of value. */
  #isForced: boolean;
  readonly #sendsAll: boolean;
  readonly #crossed: LevelLimits | undefined;
  /** Of the last reported reading, if crossings are sent. */
  #isInAlarm: boolean;
  /** Forces the next report regardless of value. */
  readonly #timer: PeriodicTimer | undefined;
  readonly #usedStampS: number;
  #lastStampS: number;

  /** @param scaledUs scales the maximum report interval to current conditions */
  constructor(
    host: Host,
    { filter, maxIntervalUs, isTraffic, crossedOf }: ReportingPolicy,
    saved?: MeshReporterState,
    scaledUs = (us: number) => us,
  ) {
    this.#host = host;
    this.#filter = filter?.(saved?.choice?.filter);
    this.#isForced = saved?.choice?.isForced ?? true;
    this.#sendsAll = isTraffic === true;
    this.#crossed = crossedOf?.(host.name);
    this.#isInAlarm = saved?.choice?.isInAlarm ?? false;
    const clock = saved?.clock ?? undefined;
    if (maxIntervalUs !== undefined && !isTraffic)
      this.#timer = new PeriodicTimer(host, REPORT_TIMER, "report interval", () => scaledUs(maxIntervalUs), clock);
    this.#usedStampS = saved?.usedStampS ?? 0;
    this.#lastStampS = saved?.lastStampS ?? 0;
  }

  start(): void {
    if (this.#lastStampS > 0) this.#timer?.start();
  }

  /** See {@link ProtocolNode.scanSamples}. */
  scan({ values, labels }: SampleBlock, from: number, to: number): number {
    if (!this.#isForced && (this.#filter ?? this.#crossed) === undefined) return to;
    for (let i = from; i < to; i++) {
      const isSelected = this.#isForced ? Number.isFinite(values[i]) : this.#filter?.isDue(values[i], labels[i]);
      if (isSelected || crossesLimit(values[i], this.#crossed, this.#isInAlarm)) return i;
    }
    return to;
  }

  /** See {@link Comparing.compare}. */
  compare(value: number, label: number): Comparison | undefined {
    return this.#isForced ? undefined : this.#filter?.compare(value, label);
  }

  isDue(block: SampleBlock, index: number): boolean {
    return this.scan(block, index, index + 1) === index;
  }

  /** Marks a due reading as reported and returns its timestamp, Unix seconds. */
  report({ values, labels }: SampleBlock, index: number, takenAtUs: number): number {
    if (this.#isForced && this.#filter?.isDue(values[index], labels[index]) === false)
      this.#host.sessionEvent?.("heartbeat");
    const isBetweenReports = !this.#isForced && this.#filter === undefined;
    this.#isForced = this.#sendsAll;
    if (crossesLimit(values[index], this.#crossed, this.#isInAlarm)) this.#isInAlarm = !this.#isInAlarm;
    this.#filter?.published(values[index], labels[index]);
    // Desynchronise nodes that boot together after their first report.
    if (this.#lastStampS === 0) this.#timer?.restart(this.#host.random());
    else if (this.#filter !== undefined) this.#timer?.restart();
    else if (!isBetweenReports) this.#timer?.restartInPhase();
    const takenS = Math.floor(timeOfDayUs(this.#host, takenAtUs) / US_PER_S);
    this.#lastStampS = Math.max(this.#lastStampS + 1, this.#usedStampS + 1, takenS);
    return this.#lastStampS;
  }

  /** {@link REPORT_TIMER} has fired. */
  onTimer(): void {
    if (this.#timer?.isDue() !== true) return;
    this.#isForced = true;
    this.#host.rescanSamples();
  }

  snapshot(): MeshReporterState {
    const clock = this.#timer?.snapshot() ?? null;
    const alarm = this.#isInAlarm && { isInAlarm: true as const };
    const choice = { isForced: this.#isForced, ...alarm, filter: this.#filter?.snapshot() ?? null };
    return { lastStampS: this.#lastStampS, usedStampS: this.#usedStampS, choice, clock };
  }
}
