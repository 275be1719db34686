/** Phrases simulation times as dates of the replayed log or the scenario, or else as time since the start. */

import { formatDuration, formatRoundedDuration } from "../../../models/base/durations.ts";
import { US_PER_MS, US_PER_S } from "../../../models/base/units.ts";
import { parseZoneOffsets } from "../../../models/data/table/timestamp.ts";
import type { LogMapping } from "../../../models/sensor/sensor.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { scenarioDescription } from "../../scenario/description.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { createTimeFormatter, type LogTime, type TimeFormatter } from "./time-format.ts";

// Mapping from simulation time to the dates of the replayed log.

/** Timestamps before 1975 are relative to the log's start, not dates (same rule as in the advice output), µs. */
const MIN_DATE_US = Date.UTC(1975) * US_PER_MS;

/** The parts of a run that determine its dates. */
export interface DatedRun {
  readonly scenario: Scenario;
  readonly world: Pick<WorldSpec, "nodes">;
}

interface ReplaySettings {
  readonly parts?: readonly (readonly [fromUs: number, untilUs: number])[];
  readonly format?: { readonly zone?: readonly string[] };
}

/** Maps simulation time to log dates. `undefined` if there is no log, it has no dates, or sensors replay different parts of it. */
export function buildLogTime({ world, scenario }: DatedRun): LogTime | undefined {
  const logs = world.nodes.flatMap(({ sensor }) => sensor?.log ?? []);
  const [log] = logs;
  if (log === undefined || log.originUs < MIN_DATE_US || (log.source === "" && logs.length > 1)) return undefined;
  const { parts = [[0, Infinity]], format } = scenario.settings.sensor as ReplaySettings;
  const zone = parseZoneOffsets(format?.zone ?? []);
  const localMs = (logUs: number) => {
    const atUs = log.originUs + logUs;
    return Math.round((atUs + (zone.findLast(({ fromUs }) => fromUs <= atUs)?.offsetUs ?? 0)) / US_PER_MS);
  };
  let playedUs = 0;
  const stretches = parts.flatMap(([fromUs, untilUs]) => {
    const beganUs = playedUs;
    playedUs += (untilUs - fromUs) / log.speedup;
    // A change of UTC offset starts a new segment.
    const changes = zone.map((offset) => offset.fromUs - log.originUs).filter((us) => us > fromUs && us < untilUs);
    return [firstSampleUs(log, fromUs), ...changes].map((logUs) => ({
      fromUs: beganUs + (logUs - fromUs) / log.speedup,
      logMs: localMs(logUs),
    }));
  });
  return {
    zone: format?.zone === undefined ? "UTC" : "",
    stretches,
    periodMs: world.nodes.some(({ sensor }) => sensor?.texts) ? 1000 : log.periodUs / US_PER_MS,
    speedup: log.speedup,
  };
}

/** Time of the log's first sample at or after `fromUs`. */
function firstSampleUs(log: LogMapping, fromUs: number): number {
  const whole = log.whole();
  const ordinal = whole.countBefore(fromUs);
  return ordinal < whole.count ? whole.timeUs(ordinal) : fromUs;
}

const DAY = /^\d{4}-\d\d-\d\d /;

/** Formatters for simulation times given in µs. */
export interface TimePhrases {
  /** "2026-12-15 03:40 UTC"; without dates, the time since the start: "21 h 40 min". */
  readonly text: TimeFormatter;
  /** "at 2026-12-15 03:40 UTC", "after 21 h 40 min". */
  readonly at: TimeFormatter;
  /** An interval: "after 4 min, for 8 min"; without an end, "from 4 min on". */
  readonly from: (fromUs: number, toUs?: number) => string;
  /** Formatters that omit the day if it is that of `atUs`. */
  readonly near: (atUs: number) => TimePhrases;
}

/** Returns the dates of a run, if it has any. */
export function findRunDates(built: DatedRun): LogTime | undefined {
  const { epochMs } = built.scenario.settings;
  // A scenario that sets its epoch is shown with dates.
  const hasCustomEpoch = epochMs !== Date.parse(scenarioDescription.settings.epoch.default);
  const scenarioDates: LogTime = {
    zone: "UTC",
    stretches: [{ fromUs: 0, logMs: epochMs }],
    periodMs: 1000,
    speedup: 1,
  };
  return buildLogTime(built) ?? (hasCustomEpoch ? scenarioDates : undefined);
}

/**
 * Creates the time formatters for a run.
 * @param dates if absent, times count from the run's start
 */
export function createTimePhrases(dates: LogTime | undefined): TimePhrases {
  return dates === undefined
    ? buildTimePhrases(formatElapsedTime, "after")
    : buildTimePhrases(createTimeFormatter(dates), "at");
}

function buildTimePhrases(text: TimeFormatter, preposition: "at" | "after"): TimePhrases {
  const at = (atUs: number) => `${preposition} ${text(atUs)}`;
  return {
    text,
    at,
    from: (fromUs, toUs = Number.POSITIVE_INFINITY) =>
      toUs === Number.POSITIVE_INFINITY
        ? `from ${text(fromUs)} on`
        : `${at(fromUs)}, for ${formatRoundedDuration(toUs - fromUs)}`,
    near: (nearUs) => {
      const [day] = DAY.exec(text(nearUs)) ?? [];
      if (day === undefined) return buildTimePhrases(text, preposition);
      const short = (atUs: number) =>
        text(atUs)
          .replace(day, "")
          .replace(/^(\d\d:\d\d) UTC$/, "$1");
      return buildTimePhrases(short, preposition);
    },
  };
}

/** Formats the time since the start in whole seconds: "1 d 4 h 20 min", "5 min 13 s". */
export function formatElapsedTime(atUs: number): string {
  return formatDuration(atUs - (atUs % US_PER_S));
}
