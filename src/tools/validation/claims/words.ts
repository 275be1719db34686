/** Formats claims, values and results as text. */
import { count } from "../../../../models/base/number-format.ts";
import { joinList } from "../../../../models/base/text-format.ts";
import { printedText } from "../words.ts";
import type { Figure, Trial } from "./claim.ts";
import {
  type ClaimVerdict,
  clauseOf,
  type JudgedClaim,
  type TriedCase,
  type TriedTrial,
  VERDICTS,
  verdictOf,
} from "./judge.ts";

export const VERDICT_MEANS: { readonly [V in ClaimVerdict]: string } = {
  holds: "the figure is met in all circumstances that were tried",
  "holds if": "it is met in some of the circumstances that the document leaves open, but not in all",
  "holds for a stand-in": "it is met by what was tried in place of its subject; for the subject itself it is not known",
  "holds in part": "some of its statements hold, and others do not",
  "contradicted by arithmetic": "it does not follow from the document's own numbers, or from what they imply",
  "contradicted by simulation": "it is not met where the stated circumstances are simulated",
  "cannot be tested here": "neither arithmetic nor a simulation answers it",
  "not known": "it was not computed, or what was simulated or measured does not decide it",
  open: "it belongs to a study that is still to come",
};

/** The result with its conditions: "holds if receivers are always on". */
export function verdictText({ verdict, holdsIf, standIn, trials }: JudgedClaim): string {
  const condition = holdsIf.length === 0 ? "" : ` if ${holdsIf.join("; and if ")}`;
  if (verdict === "holds for a stand-in") return `${verdict} (${standIn})${condition}`;
  if (verdict !== "holds in part") return verdict === "holds if" ? `holds${condition}` : verdict;
  const parts = trials.flatMap((trial) => {
    const clause = clauseOf(trial);
    return trial.claimed ? `${trial.what}: ${clause === undefined ? verdictOf(trial) : `holds if ${clause}`}` : [];
  });
  return `${verdict} (${parts.join("; ")})`;
}

/** The result, with the reason if nothing was computed: "not known: It takes …". */
export function verdictWithReason(claim: JudgedClaim): string {
  const { untried } = claim;
  return `${verdictText(claim)}${untried === undefined ? "" : `: ${untried.reason}`}`;
}

/** The number of claims with each result: "Of 50 published claims, 12 hold, …". */
export function countsText(claims: readonly JudgedClaim[]): string {
  const parts = VERDICTS.flatMap((verdict) => {
    const count = claims.filter((claim) => claim.verdict === verdict).length;
    return count === 0 ? [] : [`${count} ${COUNTED[verdict][count === 1 ? 0 : 1]}`];
  });
  return `Of ${claims.length} published ${claims.length === 1 ? "claim" : "claims"}, ${joinList(parts)}.`;
}

const COUNTED: { readonly [V in ClaimVerdict]: readonly [singular: string, plural: string] } = {
  holds: ["holds", "hold"],
  "holds if": ["holds under a condition", "hold under a condition"],
  "holds for a stand-in": ["holds for a stand-in", "hold for a stand-in"],
  "holds in part": ["holds in part", "hold in part"],
  "contradicted by arithmetic": ["is contradicted by arithmetic", "are contradicted by arithmetic"],
  "contradicted by simulation": ["is contradicted by simulation", "are contradicted by simulation"],
  "cannot be tested here": ["cannot be tested here", "cannot be tested here"],
  "not known": ["is not known", "are not known"],
  open: ["is open", "are open"],
};

/** "claimed: at most 47". */
export function figureText({ is, printed, isReading }: Figure, { unit }: Pick<Trial, "unit">): string {
  const by = isReading === true ? "read as" : "claimed";
  return `${by}: ${withUnit(`${is} ${printedText(printed)}`, unit)}`;
}

/** A value with its interval: "50.2 % (49.1 to 51.3)". */
export function foundText({ found }: Pick<TriedCase, "found">, { unit }: Pick<Trial, "unit">): string {
  const [value, low, high] = [found.value, found.low, found.high].map(shortText) as [string, string, string];
  return low === high ? withUnit(value, unit) : `${withUnit(value, unit)} (${low} to ${high})`;
}

/** Our value for a claim: that of its first deciding quantity, under each of the stated conditions. */
export function oursText({ trials, verdict }: Pick<JudgedClaim, "trials" | "verdict">): string {
  const isQualified = verdict === "holds for a stand-in" || verdict === "holds in part";
  const trial = trials.find((trial) => trial.claimed !== undefined && (isQualified || verdictOf(trial) === verdict));
  if (trial === undefined) return "–";
  const stated = trial.cases.filter(({ isBeside }) => isBeside !== true);
  return `${trial.what}: ${withUnit(
    joinList(
      stated.map(({ found }) => shortText(found.value)),
      "or",
    ),
    trial.unit,
  )}`;
}

/** One clause for each point at which a claim's result changes. */
export function turnTexts({ trials, turns }: Pick<JudgedClaim, "trials" | "turns">): readonly string[] {
  return [...trials.flatMap(calculatedTurn), ...turns];
}

function calculatedTurn({ turn, turnsAt }: TriedTrial): readonly string[] {
  return turn === undefined || turnsAt === undefined
    ? []
    : [`at ${withUnit(shortText(turnsAt), turn.unit)} ${turn.at}`];
}

/** Three significant digits, or all digits of a larger whole number. */
function shortText(value: number): string {
  if (!Number.isFinite(value)) return "n/a";
  const text = Math.abs(value) >= 100 ? count(value) : String(Number(value.toPrecision(3)));
  return text.replace("-", "−");
}

function withUnit(value: string, unit: string): string {
  return unit === "" ? value : `${value} ${unit}`;
}
