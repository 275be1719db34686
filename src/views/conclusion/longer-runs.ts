/** The remedy for limits that the runs are too short to judge. */

import { DOWNTIME } from "../../run/metrics/registry.ts";
import {
  type DecisionEntry,
  findNeededMultiple,
  findSamplingMultiple,
  writtenLimits,
} from "../../study/conclusion/index.ts";
import { lengthText } from "../../study/settling.ts";
import { hasFind, type Study } from "../../study/study.ts";
import { FORMS } from "./answer-forms.ts";

/** Names the duration that borderline entries need; `undefined` if its length is not the cause. */
export function longerRunLine(entries: readonly DecisionEntry[], study: Study): string | undefined {
  const { durationS, warmupS = 0, search, axes } = study;
  const multiples = entries.flatMap(({ limits, quoted }) =>
    limits.flatMap((one) => findNeededMultiple(quoted, one) ?? []),
  );
  const lacking = entries.flatMap(({ limits }) => limits.filter(({ lackingMultiple }) => lackingMultiple));
  // A weak panel only delays the first outage, so no duration can be promised to show it.
  if (lacking.some(({ limit }) => limit.metric === DOWNTIME)) return FORMS.batteryOutlasts();
  const bySampling = entries.flatMap((entry) =>
    hasFind(study) ? writtenLimits(entry).flatMap((limit) => findSamplingMultiple(entry.quoted, limit) ?? []) : [],
  );
  bySampling.push(...lacking.map(({ lackingMultiple }) => lackingMultiple!));
  // Nearer to the limit, ever longer runs are needed, so the advice is for the value that needs least.
  if (bySampling.length > 0) multiples.push(Math.min(...bySampling));
  if (multiples.length === 0) return undefined;
  const multiple = Math.max(...multiples);
  const isFixed = search === undefined && axes.every(({ paths }) => !paths.includes("duration"));
  const neededS = Math.ceil(warmupS + multiple * (durationS - warmupS));
  const value = isFixed ? `duration: ${lengthText(neededS)}` : `${multiple} times the duration`;
  return FORMS.longerRun({ value });
}
