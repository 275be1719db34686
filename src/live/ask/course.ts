/** Accumulates the engine's results for a what-if comparison, and turns them into table rows and status text. */
import type { Answer, Judged, JudgedRow, Scene } from "../messages.ts";
import type { Change } from "./state.ts";

export interface Course {
  /** Results by number of seeds; 0 is the preview. */
  readonly answers: ReadonlyMap<number, Judged>;
  /** Fraction done. */
  readonly done: number;
  readonly isOver: boolean;
  /** Errors that prevent a result. */
  readonly problems: readonly string[];
}

export const BEGUN: Course = { answers: new Map(), done: 0, isOver: false, problems: [] };

/** Returns the progress after one more response. */
export function further(course: Course, answer: Answer): Course {
  switch (answer.kind) {
    case "judged":
      return { ...course, answers: new Map(course.answers).set(answer.worlds, answer) };
    case "progress":
      return { ...course, done: Math.max(course.done, answer.done) };
    case "done":
      return { ...course, done: 1, isOver: true };
    case "refused":
      return { ...course, isOver: true, problems: answer.problems.map(plainly) };
    default:
      return course;
  }
}

/** Removes the file position or flag, which means nothing on a page. */
function plainly(problem: string): string {
  return problem.replace(/^(?:--\S+ (?:'[^']*'|\S+)|scenario\.yaml(?::\d+)*) /, "");
}

/** Returns the result with the most seeds, if any. */
export function latest({ answers }: Course): Judged | undefined {
  return answers.get(Math.max(...answers.keys()));
}

/** Returns the latest pair of results based on the same seeds; other pairs would also differ randomly. */
export function matched(now: Course, before: Course): { readonly now: Judged; readonly before: Judged } | undefined {
  const worlds = Math.max(...[...now.answers.keys()].filter((one) => before.answers.has(one)));
  const [a, b] = [now.answers.get(worlds), before.answers.get(worlds)];
  return a && b && { now: a, before: b };
}

const roughly = ({ lasts }: Judged) => `A rough answer: only the first ${lasts} are simulated. It grows surer here.`;

/** Describes how certain the result is. */
export function sureness(course: Course): string {
  const judged = latest(course);
  if (judged === undefined) return course.isOver ? "There is no answer." : "Simulating …";
  if (judged.worlds === 0) return roughly(judged);
  const simulations = simulationsIn(judged);
  if (judged.isSettled) return `Certain after ${simulations}.`;
  return course.isOver ? `Still not certain after ${simulations}.` : `Not certain yet, after ${simulations}.`;
}

/** Describes the sample size of a comparison. It claims no certainty, which is only tested for the ranking of protocols. */
export function comparisonBasis(judged: Judged): string {
  return judged.worlds === 0 ? roughly(judged) : `Compared over ${simulationsIn(judged)} of ${judged.lasts} each.`;
}

function simulationsIn({ worlds }: Judged): string {
  return `${worlds} ${worlds === 1 ? "simulation" : "simulations"}`;
}

/** One metric of a protocol, after and before the changes. */
export interface Compared {
  readonly now: string;
  /** Absent without changes, or while the baseline is pending. */
  readonly before?: string;
  /** Shown instead of `before`. */
  readonly note?: string;
}

export interface ComparedRow {
  readonly label: string;
  /** Battery life, or whichever metric is compared. */
  readonly cost: Compared;
  readonly missed: Compared;
  /** A run with a missed alarm, or `null`. */
  readonly scene: Scene | null;
  /** Worst-case battery life as a fraction of the longest; `null` if unknown. */
  readonly bar: number | null;
  readonly barBefore: number | null;
}

const NOT_KNOWN = "not known";
const AWAITED = "…";

/** Builds rows with only the baseline, so that the layout is stable while new results are pending. */
export function awaiting(before: Judged): readonly ComparedRow[] {
  return compared(before, before).map(({ label, cost, missed, bar }) => ({
    label,
    cost: { now: AWAITED, before: cost.now },
    missed: { now: AWAITED, before: missed.now },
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
export function compared(now: Judged, before?: Judged, broken?: Broken): readonly ComparedRow[] {
  const days = [...now.rows, ...(before?.rows ?? [])].map(({ leastDays }) => leastDays ?? 0);
  const longest = Math.max(...days);
  const barOf = (own: number | null | undefined) => (own == null || longest === 0 ? null : own / longest);
  return now.rows.map((row) => {
    const { protocol, label, amount, missed, scene, leastDays } = row;
    const old = before?.rows.find((one) => one.protocol === protocol);
    const beside = (own: string, former: string | undefined): Compared =>
      before === undefined ? { now: own } : { now: own, before: former ?? NOT_KNOWN };
    if (broken && old) {
      const note = broken === "passing" ? `${lostLife(row, old, now)} shorter` : "if nothing breaks";
      const cost = { now: old.amount, note };
      return { label, cost, missed: beside(missed, old.missed), scene, bar: barOf(old.leastDays), barBefore: null };
    }
    return {
      label,
      cost: beside(amount, old?.amount),
      missed: beside(missed, old?.missed),
      scene,
      bar: barOf(leastDays),
      barBefore: barOf(old?.leastDays),
    };
  });
}

// Battery life is extrapolated as if the run repeated forever, which is wrong for a one-off fault.

/** "passing": the only change is temporary faults, so their cost can be stated. */
export type Broken = "passing" | "lasting";

const S_PER_H = 3600;

/** Classifies a change of faults; `undefined` if there is none, or battery life is not compared. */
export function brokenIn(changes: readonly Change[], { metric }: Pick<Judged, "metric">): Broken | undefined {
  const broken = changes.find(({ isPassing }) => isPassing !== undefined);
  if (broken === undefined || metric !== "life") return undefined;
  return broken.isPassing && changes.length === 1 ? "passing" : "lasting";
}

/** Formats the lifetime that a temporary fault costs, as in `run --faults`: "19 h". */
export function lostLife(now: JudgedRow, before: JudgedRow, { durationS }: Pick<Judged, "durationS">): string {
  const hours = Math.round(((now.energyJ / before.energyJ - 1) * durationS) / S_PER_H);
  return hours >= 1 ? `${hours.toLocaleString("en")} h` : "less than 1 h";
}
