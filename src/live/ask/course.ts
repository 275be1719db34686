/** An answer that grows surer simulation by simulation, and what is said of it. */
import type { Answer, Judged, JudgedRow, Scene } from "../messages.ts";
import type { Change } from "./state.ts";

/** How far a question has come. */
export interface Course {
  /** The answers so far, by how many worlds they rest on: 0 for a first look. */
  readonly answers: ReadonlyMap<number, Judged>;
  /** Share of the simulation that is done, 0 … 1. */
  readonly done: number;
  readonly isOver: boolean;
  /** Why there is no answer. */
  readonly problems: readonly string[];
}

export const BEGUN: Course = { answers: new Map(), done: 0, isOver: false, problems: [] };

/** The course after one more answer of the engine. */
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

/** Without the place in a file or command, which a page does not have. */
function plainly(problem: string): string {
  return problem.replace(/^(?:--\S+ (?:'[^']*'|\S+)|scenario\.yaml(?::\d+)*) /, "");
}

/** The surest answer; `undefined` before the first. */
export function latest({ answers }: Course): Judged | undefined {
  return answers.get(Math.max(...answers.keys()));
}

/** Two answers that rest on the same worlds, the surest that there are: others differ by chance, too. */
export function matched(now: Course, before: Course): { readonly now: Judged; readonly before: Judged } | undefined {
  const worlds = Math.max(...[...now.answers.keys()].filter((one) => before.answers.has(one)));
  const [a, b] = [now.answers.get(worlds), before.answers.get(worlds)];
  return a && b && { now: a, before: b };
}

const roughly = ({ lasts }: Judged) => `A rough answer: only the first ${lasts} are simulated. It grows surer here.`;

/** How sure the answer is, in a sentence. */
export function sureness(course: Course): string {
  const judged = latest(course);
  if (judged === undefined) return course.isOver ? "There is no answer." : "Simulating …";
  if (judged.worlds === 0) return roughly(judged);
  const simulations = simulationsIn(judged);
  if (judged.isSettled) return `Certain after ${simulations}.`;
  return course.isOver ? `Still not certain after ${simulations}.` : `Not certain yet, after ${simulations}.`;
}

/** What a comparison with the old answer rests on. Verdicts are certain of who is best, not of what a change changes. */
export function comparisonBasis(judged: Judged): string {
  return judged.worlds === 0 ? roughly(judged) : `Compared over ${simulationsIn(judged)} of ${judged.lasts} each.`;
}

function simulationsIn({ worlds }: Judged): string {
  return `${worlds} ${worlds === 1 ? "simulation" : "simulations"}`;
}

/** One figure of a protocol, now and before. */
export interface Compared {
  readonly now: string;
  /** Left out: nothing was changed, or the old answer is not there yet. */
  readonly before?: string;
  /** To be said instead of that. */
  readonly note?: string;
}

export interface ComparedRow {
  readonly label: string;
  /** Battery life, or what else is compared. */
  readonly cost: Compared;
  readonly missed: Compared;
  /** Where the protocol misses an alarm now; `null`: nowhere. */
  readonly scene: Scene | null;
  /** Lengths of bars, 0 … 1 of the longest: how long batteries last at least; `null`: not known. */
  readonly bar: number | null;
  readonly barBefore: number | null;
}

const NOT_KNOWN = "not known";
/** Stands where there is no answer yet. */
const AWAITED = "…";

/** The old answer while there is no new one: nothing jumps about. */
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
 * Each protocol with what it does now and did before, in today's order.
 * @param before left out: there is nothing to compare with
 * @param broken left out: nothing else breaks than before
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

// What is said of batteries where something breaks. How long they last is reckoned from a run as if all of it came back again and again:
// that says nothing of what breaks once.

/** "passing": it is over after a while, and all that was changed: what it costs can be said. */
export type Broken = "passing" | "lasting";

const S_PER_H = 3600;

/** `undefined` where nothing else breaks than before, or nothing is said of batteries. */
export function brokenIn(changes: readonly Change[], { metric }: Pick<Judged, "metric">): Broken | undefined {
  const broken = changes.find(({ isPassing }) => isPassing !== undefined);
  if (broken === undefined || metric !== "life") return undefined;
  return broken.isPassing && changes.length === 1 ? "passing" : "lasting";
}

/** How long the network lives on what a passing fault takes, as `run --faults` has it: "19 h". */
export function lostLife(now: JudgedRow, before: JudgedRow, { durationS }: Pick<Judged, "durationS">): string {
  const hours = Math.round(((now.energyJ / before.energyJ - 1) * durationS) / S_PER_H);
  return hours >= 1 ? `${hours.toLocaleString("en")} h` : "less than 1 h";
}
