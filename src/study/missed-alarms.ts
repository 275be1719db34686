/** Statistics of an arm's missed alarms. A logged alarm counts once, however many nodes and runs replay it. */

import { sumOf } from "../../models/base/sums.ts";
import { countRunMisses } from "../run/metrics/miss-count.ts";
import type { Interval } from "../run/statistics/confidence-sequence.ts";
import { type HitCount, wilsonInterval } from "../run/statistics/wilson-interval.ts";
import { reportsEvents } from "./candidates.ts";
import { quartiles, type Spread } from "./quartiles.ts";
import { type Arm, completedRuns } from "./study.ts";

/** One alarm of a log, aggregated over nodes and runs. */
export interface LoggedAlarm {
  /** Its node in the log; "" if the log has none. */
  readonly source: string;
  /** Onset in the log's time, since the Unix epoch. */
  readonly startMs: number;
  readonly lastsS: number;
  /** How often it was simulated, and how often missed. */
  readonly times: number;
  readonly missed: number;
  /** Worst detection delay, and worst time that the sink's estimate stayed in alarm after its end; `undefined` if never detected. */
  readonly delayS: number | undefined;
  readonly staleS: number | undefined;
}

/** Missed alarms over all runs of an arm. */
export interface MissStatistics {
  /** Counted per node, subscriber and run. */
  readonly missed: number;
  readonly events: number;
  readonly share: number;
  /** Quartiles of the miss rate over runs. */
  readonly spread: Spread;
  /** Number of distinct alarms. */
  readonly alarms: number;
  /** Distinct alarms missed at least once; `undefined` unless they come from a log. */
  readonly everMissed: number | undefined;
  /** 95 % confidence interval of the miss rate; `undefined` for a single synthetic run. */
  readonly interval: Interval | undefined;
}

/** Computes the statistics; `undefined` without events, and for a protocol that reports none. */
export function missStatistics(arm: Arm): MissStatistics | undefined {
  if (!reportsEvents(arm)) return undefined;
  const counts = completedRuns(arm).flatMap((run) => countRunMisses(run) ?? []);
  const spread = quartiles(counts.map(({ missed, total }) => missed / total));
  if (spread === undefined) return undefined;
  const missed = sumOf(counts.map((count) => count.missed));
  const events = sumOf(counts.map((count) => count.total));
  const share = missed / events;
  const logged = aggregateLoggedAlarms(arm);
  if (logged.length > 0) {
    const cases = logged.map((alarm): HitCount => ({ hits: alarm.missed / alarm.times, of: 1 }));
    const everMissed = logged.filter((alarm) => alarm.missed > 0).length;
    return { missed, events, share, spread, alarms: logged.length, everMissed, interval: wilsonInterval(cases) };
  }
  const cases = counts.map(({ missed, total, countsPerEvent: each }) => ({ hits: missed / each, of: total / each }));
  const alarms = Math.round(sumOf(cases.map(({ of }) => of)));
  const interval = counts.length < 2 ? undefined : wilsonInterval(cases);
  return { missed, events, share, spread, alarms, everMissed: undefined, interval };
}

/** Returns a log's distinct alarms in time order; empty for synthetic sensors. */
export function aggregateLoggedAlarms({ fates: outcomesBySeed = [] }: Pick<Arm, "fates">): readonly LoggedAlarm[] {
  const all = outcomesBySeed.flatMap((outcomes) => outcomes ?? []);
  const byAlarm = Map.groupBy(all, ({ source, startMs }) => `${startMs} ${source}`);
  const worst = (values: readonly (number | null)[]) => {
    const delays = values.filter((value) => value !== null);
    return delays.length === 0 ? undefined : Math.max(...delays);
  };
  return [...byAlarm.values()]
    .map((outcomes): LoggedAlarm => {
      const { source, startMs, lastsS } = outcomes[0];
      const missed = outcomes.filter(({ delayS }) => delayS === null).length;
      const delayS = worst(outcomes.map((outcome) => outcome.delayS));
      const staleS = worst(outcomes.map((outcome) => outcome.staleS));
      return { source, startMs, lastsS, times: outcomes.length, missed, delayS, staleS };
    })
    .toSorted((a, b) => a.startMs - b.startMs || (a.source < b.source ? -1 : 1));
}
