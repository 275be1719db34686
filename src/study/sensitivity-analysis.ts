/**
 * One-at-a-time sensitivity analysis: each setting is varied alone on the same seeds, and ranked by whether and how soon it changes the
 * result.
 */

import {
  type Decision,
  type DecisionEntry,
  decideWithin,
  type GroupDecision,
  isEligible,
  isSettled,
  lacksRival,
  poseQuestion,
  STUDY_ALPHA,
} from "./conclusion/index.ts";
import { type Arm, type FlipRange, parametersKey, parametersOf, type SweptValue } from "./study.ts";

/**
 * `turns`: at some value another protocol wins; `ends`: at some value there is a new tie, or none is eligible; `may`: one of these is likely
 * but not certain; `open`: no value seems to change the result, but that is not certain; `holds`: certainly none does.
 */
export type RangeEffect = "turns" | "ends" | "may" | "open" | "holds";

/** A decision, compared with the one for the scenario's own settings. */
export interface VariedResult {
  readonly group: GroupDecision;
  /** The winner or those that tie, by the seeds so far. Empty if none is eligible; `undefined` if nothing was compared. */
  readonly leaders: readonly DecisionEntry[] | undefined;
  readonly effect: RangeEffect;
}

/** One value that was tried. */
export interface StepResult extends VariedResult {
  readonly value: SweptValue;
  readonly isOwn: boolean;
}

export interface RangeResult extends Pick<FlipRange, "name" | "source" | "isOrdered" | "own"> {
  readonly turn: RangeEffect;
  readonly steps: readonly StepResult[];
}

export interface Sensitivity {
  /** The result with the scenario's own settings. */
  readonly baseline: VariedResult;
  /** Settings that change the result come first, ordered by distance from the scenario's value. */
  readonly ranges: readonly RangeResult[];
  /** Number of values compared; they share the error probability. */
  readonly comparisons: number;
}

const EFFECT_ORDER: readonly RangeEffect[] = ["turns", "ends", "may", "open", "holds"];

/**
 * Runs the analysis; `undefined` if no setting was varied alone, or if the grid, which the variations repeat, leads to another
 * result than the refined settings.
 * @param decision the result with the scenario's own settings
 */
export function analyseSensitivity(decision: Decision): Sensitivity | undefined {
  const { study, rule, groups } = decision;
  const { flip } = study;
  const [own] = groups;
  if (flip === undefined || own === undefined) return undefined;
  const arms = new Map([...study.arms, ...flip.arms].map((arm) => [arm.id, arm]));
  const question = { ...rule.question, objective: poseQuestion({ ...study, arms: [...arms.values()] }).objective };
  // Skip settings that no protocol reads.
  const ranges = flip.ranges.filter(({ steps }) => steps.some((step) => step.arms.join() !== steps[0].arms.join()));
  const comparisons = ranges.reduce((sum, { steps }) => sum + steps.length - 1, 0);
  const test = (some: readonly Arm[], alpha: number): VariedResult =>
    compareWith(
      own,
      decideWithin(
        { ...decision, rule: { ...rule, question, isSequential: true, method: "anytime-valid", alpha } },
        some,
      ),
    );
  const isRefined = own.entries.some(({ simulated }) => study.added?.refined.includes(simulated));
  const onGrid = (): GroupDecision =>
    decideWithin({ ...decision, rule: { ...rule, isSequential: false, method: "student" } }, study.arms);
  if (isRefined && changesResult(compareWith(own, onGrid()), false)) return undefined;
  // "Certain" means the same for the scenario's own values as for the others: it holds on seeds that did not choose.
  const isUpheld = rule.isSequential || study.added !== undefined || test(study.arms, STUDY_ALPHA).effect === "holds";
  const baseline: VariedResult = { ...compareWith(own, own), ...(!isUpheld && { effect: "open" }) };
  // Each comparison has two tests: cost and reliability.
  const alpha = STUDY_ALPHA / comparisons / 2;
  const results = ranges.map((range): RangeResult => {
    const steps = range.steps.map(({ value, arms: ids }, position): StepResult => {
      const isOwn = position === range.own;
      const stepArms = ids.map((id) => arms.get(id)!);
      return { value, isOwn, ...(isOwn ? baseline : test(stepArms, alpha)) };
    });
    return {
      ...range,
      steps,
      turn: EFFECT_ORDER.find((candidate) => steps.some(({ effect }) => effect === candidate))!,
    };
  });
  return {
    baseline,
    ranges: results.toSorted(
      (a, b) =>
        EFFECT_ORDER.indexOf(a.turn) - EFFECT_ORDER.indexOf(b.turn) ||
        stepsToChange(a) - stepsToChange(b) ||
        maxSwing(b) - maxSwing(a),
    ),
    comparisons,
  };
}

/** Whether no more seeds are needed: every value tried has a certain effect, or there is no result to change. */
export function isSensitivitySettled(decision: Decision): boolean {
  const analysis = analyseSensitivity(decision);
  return (
    analysis?.baseline.leaders === undefined || analysis.ranges.every(({ steps }) => steps.every(hasCertainEffect))
  );
}

/** Whether it is certain that a value changes the result, or that it does not. */
export function hasCertainEffect({ effect }: VariedResult): boolean {
  return effect !== "may" && effect !== "open";
}

/** Whether a value's leaders are certain. A winner can be beaten for certain while its successor is open. */
export function hasCertainLeaders(result: VariedResult): boolean {
  return hasCertainEffect(result) && isSettled(result.group);
}

/** Whether a value changes the result: certainly if `mustBeCertain`, otherwise at least probably. */
export function changesResult({ effect }: VariedResult, mustBeCertain: boolean): boolean {
  return effect === "turns" || effect === "ends" || (effect === "may" && !mustBeCertain);
}

/** A winner holds while it wins alone, and a tie while all its members stay in it. */
function compareWith(own: GroupDecision, group: GroupDecision): VariedResult {
  const [before, leaders] = [own, group].map(likelyLeaders);
  const former = before?.map((entry) => findCounterpart(entry, group));
  if (leaders === undefined || !former?.every((entry) => entry !== undefined))
    return { group, leaders, effect: "open" };
  const fallen = former.filter((entry) => !leaders.includes(entry));
  if (fallen.length === 0 && (former.length > 1 || leaders.length === former.length))
    return { group, leaders, effect: isSettled(group) ? "holds" : "open" };
  // A tie can be settled while a further member is neither in it nor beaten.
  const isSure =
    fallen.some((entry) => isBeaten(entry, group)) ||
    (isSettled(group) && (group.outcome !== "tie" || former.length < 2));
  if (!isSure) return { group, leaders, effect: "may" };
  const isReplaced = leaders.length === 1 || (leaders.length > 1 && former.every((entry) => isBeaten(entry, group)));
  return { group, leaders, effect: isReplaced ? "turns" : "ends" };
}

/** The same candidate in another decision, where its arm has another id. */
function findCounterpart({ arm }: DecisionEntry, { entries, rule }: GroupDecision): DecisionEntry | undefined {
  const keyOf = (arm: Arm): string => (rule.comparesSettings ? parametersKey(parametersOf(arm)) : arm.protocol);
  return entries.find((entry) => keyOf(entry.arm) === keyOf(arm));
}

function isBeaten(entry: DecisionEntry, { entries: [first], leads }: GroupDecision): boolean {
  if (entry.doubtful !== undefined) return false;
  return entry.state === "out" || (isEligible(first) && leads.get(entry)!.outcome === "first");
}

/** A decision's leaders or, while it is undecided, those whose means lie within the margin of the best. */
function likelyLeaders(group: GroupDecision): readonly DecisionEntry[] | undefined {
  const { entries, leads, rule, isPending } = group;
  const { hasObjective, limits } = rule.question;
  if (isPending || !hasObjective || lacksRival(group) || (entries.length < 2 && limits.length === 0)) return undefined;
  if (isSettled(group)) return group.leaders;
  if (leads.get(entries[0])!.worlds === 0) return undefined;
  return entries.filter(isEligible).filter((entry) => {
    const { outcome, mean, margin, losses } = leads.get(entry)!;
    // Where losses decide, the margin does not apply to the delivery ratios.
    return outcome === "equal" || (outcome !== "first" && mean >= (losses ? 0 : -Math.log1p(margin)));
  });
}

/** Steps from the scenario's value to the nearest that changes the result; 1 for unordered options. */
function stepsToChange({ steps, own, isOrdered, turn }: RangeResult): number {
  const changed = steps.flatMap((step, i) => (changesResult(step, turn !== "may") ? [Math.abs(i - own)] : []));
  return changed.length === 0 ? 0 : isOrdered ? Math.min(...changed) : 1;
}

/** The largest change in the gap between the scenario's two best candidates. */
function maxSwing({ steps, own }: RangeResult): number {
  const pair = steps[own].group.entries.slice(0, 2);
  const gaps = steps.map(({ group }) => {
    const [a, b] = pair.map((entry) => group.leads.get(findCounterpart(entry, group)!)?.mean ?? Number.NaN);
    return a - b;
  });
  return Math.max(0, ...gaps.map((gap) => Math.abs(gap - gaps[own])).filter(Number.isFinite));
}
