/** Mapping from simulation time to the dates of the replayed log. */

import type { LogMapping } from "../../../models/sensor/sensor.ts";
import { US_PER_MS } from "../../../sim/base/units.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { parseZoneOffsets } from "../../files/table/zone.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import type { LogTime } from "./times.ts";

/** Timestamps before 1975 are relative to the log's start, not dates (same rule as in the advice output), µs. */
const FIRST_US = Date.UTC(1975) * US_PER_MS;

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
  if (log === undefined || log.originUs < FIRST_US || (log.source === "" && logs.length > 1)) return undefined;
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
    const changes = zone.map((one) => one.fromUs - log.originUs).filter((us) => us > fromUs && us < untilUs);
    return [firstSampleUs(log, fromUs), ...changes].map((logUs) => ({
      fromUs: beganUs + (logUs - fromUs) / log.speedup,
      logMs: localMs(logUs),
    }));
  });
  return { zone: format?.zone === undefined ? "UTC" : "", stretches, ...replayTiming(log) };
}

function replayTiming({ periodUs, speedup }: LogMapping): Pick<LogTime, "periodMs" | "speedup"> {
  return { periodMs: periodUs / US_PER_MS, speedup };
}

/** Time of the log's first sample at or after `fromUs`. */
function firstSampleUs(log: LogMapping, fromUs: number): number {
  const whole = log.whole();
  const ordinal = whole.countBefore(fromUs);
  return ordinal < whole.count ? whole.timeUs(ordinal) : fromUs;
}
