/** From what was found to a verdict: the one rule, for all claims. */
import { EncoderError, UnusableEncoderError } from "../../../models/encoder/encoder-model.ts";
import { ScenarioError } from "../../../src/platform/node/load-scenario.ts";
import { lastDigit, MISSED_FROM } from "../compare.ts";
import type { Case, Claim, Figure, Found, Trial } from "./claim.ts";

export const VERDICTS = [
  "holds",
  "holds if",
  "holds for a stand-in",
  "holds in part",
  "contradicted by arithmetic",
  "contradicted by simulation",
  "cannot be tested here",
  "not known",
  "open",
] as const;
export type Verdict = (typeof VERDICTS)[number];

/** Whether the figure is met with certainty, missed with certainty, or neither. */
export type Outcome = "met" | "missed" | "unclear";

export interface TriedCase extends Case {
  readonly found: Found;
  /** Left out where nothing is claimed. */
  readonly outcome?: Outcome;
}

export interface TriedTrial extends Trial {
  readonly cases: readonly TriedCase[];
  readonly turnsAt?: number;
}

export interface JudgedClaim extends Claim {
  readonly trials: readonly TriedTrial[];
  readonly verdict: Verdict;
  /** The circumstances in which it holds, a clause for each trial that depends on them. */
  readonly holdsIf: readonly string[];
  /** Circumstances next to each other with different outcomes. */
  readonly turns: readonly string[];
}

/** Rounding of what was computed. */
const SLACK = 1e-9;

/** Whether all of the interval is on the claimed side, or none of it. "About" is within 15 %, as on the page of validation. */
export function outcomeOf({ is, printed, isReading }: Figure, { low, high }: Found): Outcome {
  const claimed = Number(printed);
  // Who printed a figure may have rounded it; a limit that is our own reading of words is exact.
  const room = (isReading === true ? 0 : lastDigit(printed) / 2) + SLACK * Math.abs(claimed);
  const [least, most] = {
    "at least": [claimed - room, Number.POSITIVE_INFINITY],
    "at most": [Number.NEGATIVE_INFINITY, claimed + room],
    about: [claimed * (1 - MISSED_FROM), claimed * (1 + MISSED_FROM)],
  }[is] as [number, number];
  if (low >= least && high <= most) return "met";
  return high < least || low > most ? "missed" : "unclear";
}

/** Tries all circumstances of a claim, and judges it. It is not known where an encoder that it takes is not installed. */
export async function judged(claim: Claim): Promise<JudgedClaim> {
  const trials: TriedTrial[] = [];
  try {
    for (const trial of claim.trials ?? []) trials.push(await tried(trial));
  } catch (error) {
    const reason = unusableEncoder(error);
    if (reason === undefined) throw error;
    return judged({ ...claim, trials: [], untried: { because: "not known", reason } });
  }
  const decisive = trials.filter(({ claimed }) => claimed !== undefined);
  const verdicts = decisive.map(verdictOf);
  const gravest = claim.untried?.because ?? GRAVEST_FIRST.find((one) => verdicts.includes(one)) ?? "not known";
  const holdsIf = gravest === "holds if" ? [...new Set(decisive.flatMap((trial) => clauseOf(trial) ?? []))] : [];
  const verdict = qualified(gravest, claim, verdicts);
  return { ...claim, trials, verdict, holdsIf, turns: decisive.flatMap(turnsOf) };
}

const holds = (verdict: Verdict): boolean => verdict === "holds" || verdict === "holds if";

/** Limits a verdict to what was tried, and credits the parts that hold. */
function qualified(gravest: Verdict, { standIn, hasParts }: Claim, verdicts: readonly Verdict[]): Verdict {
  if (holds(gravest)) return standIn === undefined ? gravest : "holds for a stand-in";
  return hasParts === true && verdicts.some(holds) ? "holds in part" : gravest;
}

/** A claim holds if all of its trials do, so the gravest verdict on one is that on the claim. */
const GRAVEST_FIRST: readonly Verdict[] = [
  "contradicted by arithmetic",
  "contradicted by simulation",
  "not known",
  "holds if",
  "holds",
];

async function tried(trial: Trial): Promise<TriedTrial> {
  const cases: TriedCase[] = [];
  for (const one of trial.cases) {
    const found = clipped(await one.find(), trial.within);
    cases.push({ ...one, found, ...(trial.claimed && { outcome: outcomeOf(trial.claimed, found) }) });
  }
  return { ...trial, cases, ...(trial.turn && { turnsAt: trial.turn.find() }) };
}

function clipped(found: Found, within: Trial["within"]): Found {
  if (within === undefined) return found;
  return { ...found, low: Math.max(found.low, within[0]), high: Math.min(found.high, within[1]) };
}

/** The rule, for one quantity. Circumstances beside the stated ones have no say. */
export function verdictOf({ cases }: Pick<TriedTrial, "cases">): Verdict {
  const stated = cases.filter(({ isBeside }) => !isBeside);
  const some = (outcome: Outcome) => stated.filter((one) => one.outcome === outcome);
  if (some("met").length > 0) return some("met").length === stated.length ? "holds" : "holds if";
  if (some("unclear").length > 0) return "not known";
  const by = (means: Case["by"]) => some("missed").some((one) => one.by === means);
  if (by("arithmetic")) return "contradicted by arithmetic";
  // A measurement says what this machine does, and contradicts nobody who measured on another.
  return by("simulation") ? "contradicted by simulation" : "not known";
}

/** The conditions under which a trial holds, if it depends on them. */
export function clauseOf(trial: TriedTrial): string | undefined {
  if (verdictOf(trial) !== "holds if") return undefined;
  const met = trial.cases.filter(({ isBeside, outcome }) => !isBeside && outcome === "met");
  return met.map(({ when }) => when).join(", or ");
}

/** Where the outcome changes from one case to the next. */
function turnsOf({ cases }: TriedTrial): readonly string[] {
  const sure = cases.filter(({ outcome }) => outcome !== "unclear");
  return sure.slice(1).flatMap((one, i) => {
    const before = sure[i]!;
    if (one.outcome === before.outcome) return [];
    const [met, missed] = one.outcome === "met" ? [one, before] : [before, one];
    return [`met if ${met.when}, missed if ${missed.when}`];
  });
}

/** Why a claim cannot be tried, and what to install; `undefined` for an error that has nothing to do with a missing encoder. */
function unusableEncoder(error: unknown): string | undefined {
  const problem =
    error instanceof EncoderError
      ? new UnusableEncoderError(error.message, [], error.hint)
      : error instanceof ScenarioError && error.problems.find(({ path }) => path === "encoder");
  return problem ? `It takes ${problem.found}. ${problem.hint}.` : undefined;
}
