/** The question whether a reading that starts or ends an alarm passes the filters. */

import type { LevelLimits } from "../../../models/base/limit-alarm.ts";
import type { ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { profileOf, setsFilter } from "../protocol-profile.ts";
import { parseQuantity } from "../quantity.ts";
import { valueAt } from "../shape.ts";
import type { WrittenDeadband } from "./deadband-threshold.ts";
import { levelLimitsOf, type Row, type Site } from "./site.ts";

const PATH = ["reporting", "crossings"];

/** @param deadbands Resonance's thresholds in the sensor's unit */
export function askCrossings(site: Site, deadbands: ReadonlyMap<string, WrittenDeadband>) {
  const { root, settings, audience, facts = [] } = site;
  const rows = site.rows.filter(({ kind, entry }) => {
    const { filter, isUserCode } = profileOf(kind);
    if (filter === undefined || isUserCode || valueAt(entry, ["filter", "crossings"])) return false;
    return !filter.isOptional || setsFilter({ ...entry, kind });
  });
  if (valueAt(root, PATH) || rows.length === 0) return [];
  const widest = Math.max(...rows.map((row) => deadbandOf(row, deadbands)));
  const isAtStake = [{ node: undefined, alarm: audience.alarm }, ...(audience.perNode ?? [])].some(
    ({ node, alarm }) => {
      const limits = levelLimitsOf(alarm);
      return (
        limits &&
        facts.flatMap(({ summarise }) => summarise?.(node) ?? []).some((own) => canSlipAcross(own, limits, widest))
      );
    },
  );
  if (!isAtStake) return [];
  const answers = [
    { values: [[PATH, "sent"] as const], comment: "no filter withholds an alarm, for a few more messages" },
    {
      values: [[PATH, "filtered"] as const],
      comment: "only the size of a change counts, as in the published Resonance",
    },
  ];
  const text =
    "Is a reading that starts or ends an alarm always sent? These readings can cross the limit by a change that a filter withholds.";
  // Without a limit on alarms, a search would have no reason to send them.
  const { require = [], by = "" } = settings.verdict ?? {};
  const isSearched = [...require, by].some((asked) => /alarm/iu.test(asked));
  return [{ path: PATH, text, answers, ...(isSearched && { untuned: "filtered" }) }];
}

/** The change of a reading that a row's filter withholds; 0 unless it is written in the sensor's unit. */
function deadbandOf({ name, entry }: Row, deadbands: ReadonlyMap<string, WrittenDeadband>): number {
  const written = deadbands.get(name)?.value ?? entry.delta ?? valueAt(entry, ["report", "delta"]);
  const parsed = parseQuantity("sensor", String(written));
  return parsed.ok ? parsed.value : 0;
}

/**
 * Whether an alarm can begin with a change that a filter withholds: the readings pass a limit, and some lie within a deadband of the usual
 * reading beyond it, or in the last half of the way to it. That half is our choice: other readings jump across the limit.
 */
function canSlipAcross(summary: ReadingSummary, limits: LevelLimits, deadband: number): boolean {
  const usual = summary.usualReading(limits);
  if (usual === undefined) return false;
  const { low, high } = limits;
  return (
    (summary.low < low && summary.hasReadingsBetween(Math.min(low, usual - deadband), (usual + low) / 2)) ||
    (summary.high > high && summary.hasReadingsBetween((usual + high) / 2, Math.max(high, usual + deadband)))
  );
}
