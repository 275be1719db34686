/**
 * Asks whether a reading that starts or ends an alarm passes the filters. That does not depend on a filter's size, which searches and the
 * page's controls vary in a scenario that has already loaded.
 */

import type { AlarmLimits } from "../../../models/base/limit-alarm.ts";
import type { ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { concernsAlarms } from "../../run/metrics/registry.ts";
import { setsFilter } from "../../scenario/protocol-profile.ts";
import type { Row } from "../row.ts";
import { answer, type Site } from "../site.ts";
import { siteAlarms } from "./site-alarms.ts";

const PATH = ["reporting", "crossings"];

export function askCrossings(site: Site): void {
  if (!site.isOpen(PATH) || !site.rows.some((row) => hasOpenFilter(site, row))) return;
  const isAtStake = siteAlarms(site).some(({ limits, summaries }) =>
    summaries.some((summary) => creepsAcross(summary, limits)),
  );
  if (!isAtStake) return;
  site.ask({
    path: PATH,
    text: "Is a reading that starts or ends an alarm always sent? These readings can creep across the limit in steps that a filter withholds.",
    answers: [
      answer(PATH, "sent", "no filter withholds an alarm, for a few more messages"),
      answer(PATH, "filtered", "only the size of a change counts, as in the published Resonance"),
    ],
    // Without a limit on alarms, a search would have no reason to send them.
    ...(site.goals.soughtMetrics.some(concernsAlarms) && { untuned: "filtered" }),
  });
}

function hasOpenFilter(site: Site, row: Row): boolean {
  const { filter, isUserCode } = row.profile;
  if (filter === undefined || isUserCode || !site.isOpen(row.path("filter", "crossings"))) return false;
  return (
    !filter.isOptional ||
    setsFilter({ ...row.entry, kind: row.kind }) ||
    site.draft.compared?.includes(row.name) === true
  );
}

/** Whether the readings pass a limit, and some lie in the last half of the way to it. Our choice: the others jump across it. */
function creepsAcross(summary: ReadingSummary, limits: AlarmLimits): boolean {
  if ("change" in limits) return false;
  const usual = summary.usualReading(limits);
  if (usual === undefined) return false;
  const { low, high } = limits;
  return (
    (summary.low < low && summary.hasReadingsBetween(low, (usual + low) / 2)) ||
    (summary.high > high && summary.hasReadingsBetween((usual + high) / 2, high))
  );
}
