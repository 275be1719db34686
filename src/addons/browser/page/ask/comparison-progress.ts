/** Accumulates the engine's results for a what-if comparison, and turns them into table rows and status text. */
import type { ComparisonTableRow, ComparisonUpdate, EngineResponse, Scene } from "../messages.ts";
import type { WhatIfChange } from "./what-if-state.ts";

export interface ComparisonProgress {
  /** Results by number of seeds; 0 is the preview. */
  readonly answers: ReadonlyMap<number, ComparisonUpdate>;
  /** Fraction done. */
  readonly done: number;
  readonly isOver: boolean;
  /** Errors that prevent a result. */
  readonly problems: readonly string[];
}

export const INITIAL_PROGRESS: ComparisonProgress = { answers: new Map(), done: 0, isOver: false, problems: [] };

/** Returns the progress after one more response. */
export function applyResponse(progress: ComparisonProgress, answer: EngineResponse): ComparisonProgress {
  switch (answer.kind) {
    case "judged":
      return { ...progress, answers: new Map(progress.answers).set(answer.worlds, answer) };
    case "progress":
      return { ...progress, done: Math.max(progress.done, answer.done) };
    case "done":
      return { ...progress, done: 1, isOver: true };
    case "refused":
      return { ...progress, isOver: true, problems: answer.problems.map(stripLocation) };
    default:
      return progress;
  }
}

/** Removes the file position or flag, which means nothing on a page. */
function stripLocation(problem: string): string {
  return problem.replace(/^(?:--\S+ (?:"[^"]*"|'[^']*'|\S+)|scenario\.yaml(?::\d+)*) /, "");
}

/** Returns the result with the most seeds, if any. */
export function latestUpdate({ answers }: ComparisonProgress): ComparisonUpdate | undefined {
  return answers.get(Math.max(...answers.keys()));
}

/** Returns the latest pair of results based on the same seeds; other pairs would also differ randomly. */
export function matchUpdatesBySeeds(
  now: ComparisonProgress,
  before: ComparisonProgress,
): { readonly now: ComparisonUpdate; readonly before: ComparisonUpdate } | undefined {
  const seeds = Math.max(...[...now.answers.keys()].filter((one) => before.answers.has(one)));
  if (seeds === -Infinity) return undefined;
  return { now: now.answers.get(seeds)!, before: before.answers.get(seeds)! };
}

const formatPreviewNote = ({ lasts }: ComparisonUpdate) =>
  `Preliminary result: only the first ${lasts} are simulated so far.`;

/** Describes how certain the result is. */
export function formatCertainty(progress: ComparisonProgress): string {
  const update = latestUpdate(progress);
  if (update === undefined) return progress.isOver ? "There is no answer." : "Simulating …";
  if (update.worlds === 0) return formatPreviewNote(update);
  const simulations = formatRunCount(update);
  if (update.isSettled) return `Certain after ${simulations}.`;
  return progress.isOver ? `Still not certain after ${simulations}.` : `Not certain yet, after ${simulations}.`;
}

/** Describes the sample size of a comparison. It claims no certainty, which is only tested for the ranking of protocols. */
export function formatComparisonBasis(update: ComparisonUpdate): string {
  return update.worlds === 0
    ? formatPreviewNote(update)
    : `Compared over ${formatRunCount(update)} of ${update.lasts} each.`;
}

function formatRunCount({ worlds }: ComparisonUpdate): string {
  return `${worlds} ${worlds === 1 ? "simulation" : "simulations"}`;
}

/** One metric of a protocol, after and before the changes. */
export interface BeforeAfterCell {
  readonly now: string;
  /** Absent without changes, or while the baseline is pending. */
  readonly before?: string;
  /** Shown instead of `before`. */
  readonly note?: string;
}

export interface BeforeAfterRow {
  readonly label: string;
  /** Battery life, or whichever metric is compared. */
  readonly cost: BeforeAfterCell;
  readonly missed: BeforeAfterCell;
  /** Only where subscribers hold states. */
  readonly accuracy?: BeforeAfterCell;
  /** A run with a missed alarm, or `null`. */
  readonly scene: Scene | null;
  /** Worst-case battery life as a fraction of the longest; `null` if unknown. */
  readonly bar: number | null;
  readonly barBefore: number | null;
}

const NOT_KNOWN = "not known";
const PLACEHOLDER = "…";

/** Builds rows with only the baseline, so that the layout is stable while new results are pending. */
export function placeholderRows(before: ComparisonUpdate): readonly BeforeAfterRow[] {
  return beforeAfterRows(before, before).map(({ label, cost, missed, accuracy, bar }) => ({
    label,
    cost: { now: PLACEHOLDER, before: cost.now },
    missed: { now: PLACEHOLDER, before: missed.now },
    ...(accuracy && { accuracy: { now: PLACEHOLDER, before: accuracy.now } }),
    scene: null,
    bar: null,
    barBefore: bar,
  }));
}

/**
 * Builds a row per protocol, in the order of `now`.
 * @param before the baseline, if any
 * @param faults set if the faults were changed
 */
export function beforeAfterRows(
  now: ComparisonUpdate,
  before?: ComparisonUpdate,
  faults?: FaultDuration,
): readonly BeforeAfterRow[] {
  const days = [...now.rows, ...(before?.rows ?? [])].map(({ leastDays }) => leastDays ?? 0);
  const maxDays = Math.max(...days);
  const barOf = (own: number | null | undefined) => (own == null || maxDays === 0 ? null : own / maxDays);
  return now.rows.map((row) => {
    const { protocol, label, amount, missed, scene, leastDays } = row;
    const old = before?.rows.find((one) => one.protocol === protocol);
    const toCell = (own: string, former: string | undefined): BeforeAfterCell =>
      before === undefined ? { now: own } : { now: own, before: former ?? NOT_KNOWN };
    const quality = {
      missed: toCell(missed, old?.missed),
      ...(row.accuracy !== undefined && { accuracy: toCell(row.accuracy, old?.accuracy) }),
    };
    if (faults && old) {
      const note = faults === "passing" ? `${formatLostLifetime(row, old, now)} shorter` : "if nothing breaks";
      const cost = { now: old.amount, note };
      return { label, cost, ...quality, scene, bar: barOf(old.leastDays), barBefore: null };
    }
    return {
      label,
      cost: toCell(amount, old?.amount),
      ...quality,
      scene,
      bar: barOf(leastDays),
      barBefore: barOf(old?.leastDays),
    };
  });
}

// Battery life is extrapolated as if the run repeated forever, which is wrong for a one-off fault.

/** "passing": the only change is temporary faults, so their cost can be stated. */
export type FaultDuration = "passing" | "lasting";

const S_PER_H = 3600;

/** Classifies a change of faults; `undefined` if there is none, or battery life is not compared. */
export function classifyFaultChange(
  changes: readonly WhatIfChange[],
  { metric }: Pick<ComparisonUpdate, "metric">,
): FaultDuration | undefined {
  const faults = changes.find(({ isPassing }) => isPassing !== undefined);
  if (faults === undefined || metric !== "life") return undefined;
  return faults.isPassing && changes.length === 1 ? "passing" : "lasting";
}

/** Formats the lifetime that a temporary fault costs, as in `run --faults`: "19 h". */
export function formatLostLifetime(
  now: ComparisonTableRow,
  before: ComparisonTableRow,
  { durationS }: Pick<ComparisonUpdate, "durationS">,
): string {
  // A beaten protocol gets fewer seeds, so only the common ones count.
  const sumJ = (own: ComparisonTableRow, other: ComparisonTableRow) =>
    own.energiesJ.reduce<number>((sum, one, i) => sum + (other.energiesJ[i] == null ? 0 : (one ?? 0)), 0);
  const hours = Math.round(((sumJ(now, before) / sumJ(before, now) - 1) * durationS) / S_PER_H);
  return hours >= 1 ? `${hours.toLocaleString("en")} h` : "less than 1 h";
}
