/** The question whether a reading that starts or ends an alarm passes the filters. */

import type { LevelLimits } from "../../../models/base/limit-alarm.ts";
import type { ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { profileOf, setsFilter } from "../../scenario/protocol-profile.ts";
import { valueAt } from "../../scenario/shape.ts";
import { levelLimitsOf, type Row, type Site } from "./site.ts";

const PATH = ["reporting", "crossings"];

/**
 * It does not depend on a filter's size, which searches and the page's controls vary in a scenario that has already loaded.
 * @param filtered the rows whose filter `compare` sets
 */
export function askCrossings(site: Site, filtered: readonly string[]) {
  const { root, settings, audience, facts = [] } = site;
  const hasOpenFilter = ({ name, kind, entry }: Row): boolean => {
    const { filter, isUserCode } = profileOf(kind);
    if (filter === undefined || isUserCode || valueAt(entry, ["filter", "crossings"])) return false;
    return !filter.isOptional || setsFilter({ ...entry, kind }) || filtered.includes(name);
  };
  if (valueAt(root, PATH) || !site.rows.some(hasOpenFilter)) return [];
  const isAtStake = [{ node: undefined, alarm: audience.alarm }, ...(audience.perNode ?? [])].some(
    ({ node, alarm }) => {
      const limits = levelLimitsOf(alarm);
      return (
        limits && facts.flatMap(({ summarise }) => summarise?.(node) ?? []).some((own) => creepsAcross(own, limits))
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
    "Is a reading that starts or ends an alarm always sent? These readings can creep across the limit in steps that a filter withholds.";
  // Without a limit on alarms, a search would have no reason to send them.
  const { require = [], by = "" } = settings.verdict ?? {};
  const isSearched = [...require, by].some((asked) => /alarm/iu.test(asked));
  return [{ path: PATH, text, answers, ...(isSearched && { untuned: "filtered" }) }];
}

/** Whether the readings pass a limit, and some lie in the last half of the way to it. Our choice: the others jump across it. */
function creepsAcross(summary: ReadingSummary, limits: LevelLimits): boolean {
  const usual = summary.usualReading(limits);
  if (usual === undefined) return false;
  const { low, high } = limits;
  return (
    (summary.low < low && summary.hasReadingsBetween(low, (usual + low) / 2)) ||
    (summary.high > high && summary.hasReadingsBetween((usual + high) / 2, high))
  );
}
