/** Phrases simulation times as dates of the replayed log or the scenario, or else as time since the start. */
import { US_PER_S } from "../../../sim/base/units.ts";
import { scenarioDescription } from "../../scenario/description.ts";
import { type DatedRun, buildLogTime } from "./log-time.ts";
import { type TimeFormatter, createTimeFormatter, type LogTime, formatRoundedDuration } from "./times.ts";

const SECONDS_PER_UNIT = { d: 86_400, h: 3600, min: 60, s: 1 } as const;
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
  const ofScenario = { zone: "UTC", stretches: [{ fromUs: 0, logMs: epochMs }], periodMs: 1000, speedup: 1 } as const;
  return buildLogTime(built) ?? (hasCustomEpoch ? ofScenario : undefined);
}

/**
 * Creates the time formatters for a run.
 * @param dates if absent, times count from the run's start
 */
export function createTimePhrases(dates: LogTime | undefined): TimePhrases {
  return dates === undefined ? buildTimePhrases(formatElapsedTime, "after") : buildTimePhrases(createTimeFormatter(dates), "at");
}

function buildTimePhrases(text: TimeFormatter, before: "at" | "after"): TimePhrases {
  const at = (atUs: number) => `${before} ${text(atUs)}`;
  return {
    text,
    at,
    from: (fromUs, toUs = Number.POSITIVE_INFINITY) =>
      toUs === Number.POSITIVE_INFINITY ? `from ${text(fromUs)} on` : `${at(fromUs)}, for ${formatRoundedDuration(toUs - fromUs)}`,
    near: (nearUs) => {
      const [day] = DAY.exec(text(nearUs)) ?? [];
      if (day === undefined) return buildTimePhrases(text, before);
      const short = (atUs: number) =>
        text(atUs)
          .replace(day, "")
          .replace(/^(\d\d:\d\d) UTC$/, "$1");
      return buildTimePhrases(short, before);
    },
  };
}

/** Formats the time since the start in whole seconds: "1 d 4 h 20 min", "5 min 13 s". */
export function formatElapsedTime(atUs: number): string {
  let left = Math.floor(atUs / US_PER_S);
  const parts = Object.entries(SECONDS_PER_UNIT).flatMap(([unit, length]) => {
    const count = Math.floor(left / length);
    left -= count * length;
    return count === 0 ? [] : [`${count} ${unit}`];
  });
  return parts.length === 0 ? "0 s" : parts.join(" ");
}
