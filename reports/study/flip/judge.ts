/**
 * What would turn the verdict of a study: each setting that was varied alone, judged in the same worlds, and ranked by whether
 * and where the verdict turns.
 */
import type { Arm, FlipRange, Study, Written } from "../../../src/experiment/sweep/study.ts";
import type { Side } from "../../../src/verdict/contest.ts";
import { type Finding, findingOf } from "../../../src/verdict/finding.ts";
import { kindOf, MARGIN } from "../../../src/verdict/need.ts";
import { ERROR_MAX, type Verdict } from "../../../src/verdict/verdict.ts";
import { factorWords } from "../../verdict/compared.ts";

/** Who needs less; `equal` in practice, or `none` does the work. */
export type Winner = Side | "equal" | "none";

/** One value that was tried. */
export interface JudgedStep {
  readonly value: Written;
  readonly isOwn: boolean;
  readonly finding: Finding;
  /** `undefined` while that is not certain. */
  readonly winner: Winner | undefined;
  /** Who it would be if all worlds were as those seen; `undefined` where there are none. */
  readonly likely: Winner | undefined;
}

/**
 * `turns`: with some value another side needs less, or does the work alone; `ends`: with some value neither side is better;
 * `may`: one of both is likely, but not certain; `open`: it looks the same with all values, but that is not certain for each;
 * `holds`: the verdict is certainly the same with all values.
 */
export type Turn = "turns" | "ends" | "may" | "open" | "holds";

export interface JudgedRange extends Pick<FlipRange, "name" | "source" | "isOrdered" | "own"> {
  readonly turn: Turn;
  readonly steps: readonly JudgedStep[];
}

export interface FlipVerdict {
  /** The verdict that may turn. */
  readonly winner: Winner | undefined;
  readonly isCertain: boolean;
  /** What turns it first, and the soonest from the scenario's own value on. */
  readonly ranges: readonly JudgedRange[];
  /** Values that were compared; the probability of an error is shared by all of them. */
  readonly comparisons: number;
}

const TURNS: readonly Turn[] = ["turns", "ends", "may", "open", "holds"];

/** `undefined` where nothing was varied alone. @param verdict of the study, with the scenario's own settings */
export function flipVerdictOf(study: Study, { circumstances }: Verdict): FlipVerdict | undefined {
  const { flip } = study;
  const [own] = circumstances;
  if (flip === undefined || own === undefined) return undefined;
  const arms = new Map([...study.arms, ...flip.arms].map((arm) => [arm.id, arm]));
  const kind = kindOf({ ...study, arms: [...arms.values()] });
  // What no protocol reads turns nothing.
  const ranges = flip.ranges.filter(({ steps }) => steps.some((step) => step.arms.join() !== steps[0]!.arms.join()));
  const comparisons = ranges.reduce((sum, { steps }) => sum + steps.length - 1, 0);
  // Each has two questions: who needs less, and who does not do the work.
  const rule = { kind, mayMiss: study.verdict?.mayMiss, alpha: ERROR_MAX / comparisons / 2, isSpent: true };
  const reference = { finding: own, winner: winnerOf(own), likely: likelyOf(own) };
  const winner = reference.winner ?? reference.likely;
  const judged = ranges.map(({ steps, ...range }): JudgedRange => {
    const each = steps.map(({ value, arms: ids }, position): JudgedStep => {
      const isOwn = position === range.own;
      if (isOwn) return { value, isOwn, ...reference };
      const finding = findingOf(
        ids.map((id): Arm => arms.get(id)!),
        rule,
      );
      return { value, isOwn, finding, winner: winnerOf(finding), likely: likelyOf(finding) };
    });
    return { ...range, steps: each, turn: turnOf(each, winner) };
  });
  return {
    winner,
    isCertain: reference.winner !== undefined,
    ranges: judged.toSorted(
      (a, b) =>
        TURNS.indexOf(a.turn) - TURNS.indexOf(b.turn) ||
        distanceIn(a, winner) - distanceIn(b, winner) ||
        swingOf(b) - swingOf(a),
    ),
    comparisons,
  };
}

/** Whether more worlds would tell no more of what turns the verdict. */
export function isFlipSettled(study: Study, verdict: Verdict): boolean {
  const ranges = flipVerdictOf(study, verdict)?.ranges ?? [];
  return ranges.every(({ steps }) => steps.every(({ winner }) => winner !== undefined));
}

/** Whether a step has another verdict than the scenario, for certain or as far as it looks. */
export function isTurned(
  { isOwn, winner, likely }: JudgedStep,
  reference: Winner | undefined,
  isSure: boolean,
): boolean {
  const here = isSure ? winner : (winner ?? likely);
  return !isOwn && here !== undefined && here !== reference;
}

function turnOf(steps: readonly JudgedStep[], reference: Winner | undefined): Turn {
  const turned = steps.filter((step) => isTurned(step, reference, true));
  if (turned.some(({ winner }) => winner !== "equal" && winner !== "none")) return "turns";
  if (turned.length > 0) return "ends";
  if (steps.some((step) => isTurned(step, reference, false))) return "may";
  return steps.every(({ winner }) => winner !== undefined) ? "holds" : "open";
}

function winnerOf({ outcome, rivals }: Finding): Winner | undefined {
  const isOneSided = outcome === "none" && rivals.length === 0;
  if (outcome === "open" || outcome === "undecided" || isOneSided) return undefined;
  return outcome === "alone" ? rivals.find(({ state }) => state !== "out")!.side : outcome;
}

function likelyOf({ rivals, comparison }: Finding): Winner | undefined {
  if (comparison === undefined || comparison.worlds === 0) return undefined;
  const able = rivals.filter(({ state }) => state === "counts");
  if (able.length < 2) return able[0]?.side ?? "none";
  return Math.exp(-Math.abs(comparison.mean)) >= 1 - MARGIN ? "equal" : able[0]!.side;
}

/** How many values lie between the scenario's own and the first that turns the verdict; options are all next to each other. */
function distanceIn({ steps, own, isOrdered, turn }: JudgedRange, reference: Winner | undefined): number {
  const isSure = turn === "turns" || turn === "ends";
  const turned = steps.flatMap((step, i) => (isTurned(step, reference, isSure) ? [Math.abs(i - own)] : []));
  return turned.length === 0 ? 0 : isOrdered ? Math.min(...turned) : 1;
}

/** By how much the ratio of what both sides need changes at most, as a logarithm. */
function swingOf({ steps, own }: JudgedRange): number {
  const ratios = steps.map(({ finding }) => ratioOf(finding));
  const changes = ratios.map((ratio) => Math.abs(ratio - ratios[own]!)).filter(Number.isFinite);
  return Math.max(0, ...changes);
}

/** ln(need of MQTT / need of the other side). */
function ratioOf({ rivals, comparison }: Finding): number {
  const mean = comparison?.mean ?? Number.NaN;
  return rivals[0]?.side === "MQTT" || rivals[1]?.side === "Resonance" ? mean : -mean;
}

/** "0.880× energy": the first rival's ratio to the second so far. */
export function leadWords({ comparison, kind }: Finding): string {
  if (comparison === undefined || comparison.worlds === 0) return "";
  return factorWords(comparison.mean, kind);
}
