/** The rule that turns the results of trials into a conclusion, the same for all claims. */
import { EncoderError, UnusableEncoderError } from "../../../../models/encoder/encoder-model.ts";
import { ScenarioError } from "../../../platform/node/load-scenario.ts";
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
export type ClaimVerdict = (typeof VERDICTS)[number];

/** Whether the figure is met with certainty, missed with certainty, or neither. */
export type Outcome = "met" | "missed" | "unclear";

export interface TriedCase extends Case {
  readonly found: Found;
  /** Omitted if nothing is claimed. */
  readonly outcome?: Outcome;
}

export interface TriedTrial extends Trial {
  readonly cases: readonly TriedCase[];
  readonly turnsAt?: number;
}

export interface JudgedClaim extends Claim {
  readonly trials: readonly TriedTrial[];
  readonly verdict: ClaimVerdict;
  /** The conditions under which it holds: one clause for each trial that depends on them. */
  readonly holdsIf: readonly string[];
  /** Adjacent cases with different outcomes. */
  readonly turns: readonly string[];
}

/** Relative tolerance for floating-point error. */
const SLACK = 1e-9;

/** Whether the whole interval is on the claimed side, or none of it. "About" means within 15 %, as on the validation page. */
export function outcomeOf({ is, printed, isReading }: Figure, { low, high }: Found): Outcome {
  const claimed = Number(printed);
  // A printed figure may be rounded; a limit that is our own interpretation of the text is exact.
  const tolerance = (isReading === true ? 0 : lastDigit(printed) / 2) + SLACK * Math.abs(claimed);
  const [least, most] = {
    "at least": [claimed - tolerance, Number.POSITIVE_INFINITY],
    "at most": [Number.NEGATIVE_INFINITY, claimed + tolerance],
    about: [claimed * (1 - MISSED_FROM), claimed * (1 + MISSED_FROM)],
  }[is] as [number, number];
  if (low >= least && high <= most) return "met";
  return high < least || low > most ? "missed" : "unclear";
}

/** Runs all cases of a claim and judges it. The result is "not known" if a required encoder is not installed. */
export async function judged(claim: Claim): Promise<JudgedClaim> {
  const trials: TriedTrial[] = [];
  try {
    for (const trial of claim.trials ?? []) trials.push(await runTrial(trial));
  } catch (error) {
    const reason = unusableEncoder(error);
    if (reason === undefined) throw error;
    return judged({ ...claim, trials: [], untried: { because: "not known", reason } });
  }
  const decisive = trials.filter(({ claimed }) => claimed !== undefined);
  const verdicts = decisive.map(verdictOf);
  const worst = claim.untried?.because ?? WORST_FIRST.find((verdict) => verdicts.includes(verdict)) ?? "not known";
  const holdsIf = worst === "holds if" ? [...new Set(decisive.flatMap((trial) => clauseOf(trial) ?? []))] : [];
  const verdict = qualified(worst, claim, verdicts);
  return { ...claim, trials, verdict, holdsIf, turns: decisive.flatMap(turnsOf) };
}

const holds = (verdict: ClaimVerdict): boolean => verdict === "holds" || verdict === "holds if";

/** Qualifies a result for a claim that was tested with a stand-in or holds in part. */
function qualified(worst: ClaimVerdict, { standIn, hasParts }: Claim, verdicts: readonly ClaimVerdict[]): ClaimVerdict {
  if (holds(worst)) return standIn === undefined ? worst : "holds for a stand-in";
  return hasParts === true && verdicts.some(holds) ? "holds in part" : worst;
}

/** A claim holds only if all its trials do, so its result is the worst of theirs. */
const WORST_FIRST: readonly ClaimVerdict[] = [
  "contradicted by arithmetic",
  "contradicted by simulation",
  "not known",
  "holds if",
  "holds",
];

async function runTrial(trial: Trial): Promise<TriedTrial> {
  const cases: TriedCase[] = [];
  for (const variant of trial.cases) {
    const found = clipped(await variant.find(), trial.within);
    cases.push({ ...variant, found, ...(trial.claimed && { outcome: outcomeOf(trial.claimed, found) }) });
  }
  return { ...trial, cases, ...(trial.turn && { turnsAt: trial.turn.find() }) };
}

function clipped(found: Found, within: Trial["within"]): Found {
  if (within === undefined) return found;
  return { ...found, low: Math.max(found.low, within[0]), high: Math.min(found.high, within[1]) };
}

/** Judges one quantity. Cases outside the stated conditions are ignored. */
export function verdictOf({ cases }: Pick<TriedTrial, "cases">): ClaimVerdict {
  const stated = cases.filter(({ isBeside }) => !isBeside);
  const some = (outcome: Outcome) => stated.filter((tried) => tried.outcome === outcome);
  if (some("met").length > 0) return some("met").length === stated.length ? "holds" : "holds if";
  if (some("unclear").length > 0) return "not known";
  const by = (means: Case["by"]) => some("missed").some((tried) => tried.by === means);
  if (by("arithmetic")) return "contradicted by arithmetic";
  // A measurement on this machine cannot contradict one made on another.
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
  return sure.slice(1).flatMap((tried, i) => {
    const before = sure[i];
    if (tried.outcome === before.outcome) return [];
    const [met, missed] = tried.outcome === "met" ? [tried, before] : [before, tried];
    return [`met if ${met.when}, missed if ${missed.when}`];
  });
}

/** Why a claim cannot be tested and what to install; `undefined` if the error is not about a missing encoder. */
function unusableEncoder(error: unknown): string | undefined {
  const problem =
    error instanceof EncoderError
      ? new UnusableEncoderError(error.message, [], error.hint)
      : error instanceof ScenarioError && error.problems.find(({ path }) => path === "encoder");
  return problem ? `It takes ${problem.found}. ${problem.hint}.` : undefined;
}
