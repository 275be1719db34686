/** What a result states about its lifetimes and deaths, beside its table and in the page's simulator. */

import { SINGLE_FAULTS_TEXT } from "../../../models/base/diagnostics/setup-codes.ts";
import { count, formatTwoDigits } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { S_PER_DAY } from "../../../models/base/units.ts";
import { chooseTimeUnit } from "../../../reports/charts/chart-values.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { type Arm, completedRuns, type Measures, type Study } from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";

/** Whether a run's lifetimes are those of a followed life. */
export function isFollowed({ followedDays }: Pick<Measures, "followedDays">): boolean {
  return typeof followedDays === "number";
}

/** Whether any run of a study followed its life. */
export function hasFollowedLife({ arms }: Pick<Study, "arms">): boolean {
  return arms.some((arm) => completedRuns(arm).some(isFollowed));
}

/** A metric's label, marked if the metric is a projection among followed lifetimes. */
export function markProjected(label: string, path: string, isAmongFollowed: boolean): string {
  return isAmongFollowed && /\blife(AtWorst|WithoutIdleListening)Days\b/.test(path) ? `projected ${label}` : label;
}

/** The runs behind the figures of a decision's contenders. */
export function quotedArms({ groups }: Decision): readonly Arm[] {
  return groups.flatMap(({ entries }) => entries.map(({ quoted }) => quoted));
}

/** "3 to 5", from the lowest value to the highest; "3" if they print the same. */
function formatSpan(values: readonly number[], format: (value: number) => string): string {
  const sorted = values.toSorted((a, b) => a - b);
  return [...new Set([sorted[0], sorted.at(-1)!].map(format))].join(" to ");
}

/** Names the kind of range, if a text has one. */
const nameSpans = (text: string): string => (/ to \d/.test(text) ? " (lowest to highest run)" : "");

/** "3.1 to 3.9 h". */
function formatTimeSpan(days: readonly number[]): string {
  const { unit, seconds } = chooseTimeUnit(days.reduce((a, b) => Math.max(a, b)) * S_PER_DAY);
  return `${formatSpan(days, (spanDays) => formatTwoDigits((spanDays * S_PER_DAY) / seconds))} ${unit}`;
}

/**
 * Sentences on a followed life, and on the nodes that died or were down in the ordinary run.
 * @param shown the settings whose figures are quoted
 */
export function lifeNotes(study: Study, shown: readonly Arm[]): readonly string[] {
  return [
    ...followedLifeNotes(shown),
    ...singleFaultNotes(study),
    ...deathNotes(study, shown),
    ...downtimeNotes(shown),
  ];
}

function singleFaultNotes({ diagnostics }: Study): readonly string[] {
  // A sweep's own diagnostic also lists the values of `faults` with which it occurs.
  return diagnostics.some(({ code }) => code === "faults-counted-once") ? [SINGLE_FAULTS_TEXT] : [];
}

/** Like dead nodes, those that wait for the sun send nothing and so lose nothing. */
function downtimeNotes(shown: readonly Arm[]): readonly string[] {
  const wereDown = shown.flatMap(completedRuns).some(({ downS }) => (downS ?? 0) > 0);
  return wereDown ? ["Solar nodes were down at times. The PDR counts only what they sent while they were up."] : [];
}

/** Sentences on how much of the lives was simulated, and which figures do not come from them; none without a followed life. */
export function followedLifeNotes(shown: readonly Arm[]): readonly string[] {
  const all = shown.flatMap(completedRuns);
  const runs = all.filter(isFollowed);
  if (runs.length === 0) return [];
  const [simulated, followed] = (["simulatedDays", "followedDays"] as const).map((name) =>
    formatSpan(
      runs.map((run) => run[name]!),
      formatTwoDigits,
    ),
  );
  const some = runs.length < all.length ? ` in ${count(runs.length)} of ${count(all.length)} runs` : "";
  return [
    `The life was followed${some} for ${followed} days, of which ${simulated} were simulated${nameSpans(simulated + followed)}.`,
    ...(runs.some(({ lifeDays }) => lifeDays?.projected) ? ["Deaths after that are projected."] : []),
    "PDR, latency, error, energy, current and the digest describe the ordinary run, not the whole life.",
  ];
}

/** The marks of lost service, the gravest first. A flow's last packet can precede its node's death by a heartbeat interval. */
const SERVICE_MARKS = [
  ["allLost", "all flows"],
  ["halfLost", "half of the flows"],
  ["tenthLost", "a tenth of the flows"],
] as const;

/** Dead nodes send nothing, so the PDR of a dead network can be perfect. */
function deathNotes(study: Study, shown: readonly Arm[]): readonly string[] {
  const names = new ArmNames(study);
  const losses = [...Map.groupBy(shown, ({ protocol }) => protocol)].flatMap(([protocol, arms]) => {
    const runs = arms.flatMap(completedRuns);
    const deaths = runs.map((run) => run.deaths);
    if (!deaths.some((dead) => dead > 0)) return [];
    return { name: names.protocol(protocol), dead: formatSpan(deaths, count), service: serviceClause(runs) };
  });
  if (losses.length === 0) return [];
  const text = Array.from(
    Map.groupBy(losses, ({ dead, service }) => dead + service).values(),
    (equal) => `${equal[0].dead} with ${joinList(equal.map(({ name }) => name))}${equal[0].service}`,
  ).join("; ");
  return [`Nodes died in the run${nameSpans(text)}: ${text}. The PDR counts only what living nodes sent.`];
}

/** The gravest loss of service in any ordinary run. That of a followed life has its own column. */
function serviceClause(runs: readonly Measures[]): string {
  for (const [mark, flows] of SERVICE_MARKS) {
    const days = runs.flatMap((run) => (isFollowed(run) ? [] : (run.serviceDays?.[mark] ?? [])));
    const some = days.length < runs.length ? ` in ${count(days.length)} of ${count(runs.length)} runs` : "";
    if (days.length === 0) continue;
    // Nodes that were never heard say nothing of the deaths.
    return days.every((figure) => figure === 0)
      ? ""
      : `, where ${flows} had delivered their last packet by ${formatTimeSpan(days)}${some}`;
  }
  return "";
}
