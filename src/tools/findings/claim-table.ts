/** The compact table of judged claims, in the words of their catalogue. */
import { figureText, foundText } from "../validation/claims/words.ts";
import { table } from "./format.ts";
import type { ClaimResult, TrialResult } from "./summary.ts";

/** How the catalogue words a case that it times. */
const TIMED = "on this machine";

export const verdictText = (verdict: string): string => (verdict === "holds if" ? "holds conditionally" : verdict);

const sentence = (text: string): string => `${text[0].toUpperCase()}${text.slice(1)}.`;

/** A quantity, with its value under each condition that the document allows. */
function describeTrial({ what, unit, claimed, cases }: TrialResult): string {
  const reading = claimed?.isReading ? ` (${figureText(claimed, { unit })})` : "";
  const values = cases.flatMap(({ when, value, isBeside }) =>
    isBeside ? [] : `${foundText({ found: { value, low: value, high: value } }, { unit })} if ${when}`,
  );
  return `${what}${reading}: ${values.join("; ")}`;
}

function describeEvidence({ verdict, trials, standIn, whyUntested }: ClaimResult): string {
  if (whyUntested !== undefined) return whyUntested;
  const found = trials
    .filter(({ claimed }) => claimed !== undefined)
    .map((trial) => describeTrial(trial) + (verdict === "holds in part" ? ` (${verdictText(trial.verdict!)})` : ""))
    .map(sentence);
  return [...(standIn === undefined ? [] : [`We tested ${standIn}.`]), ...found].join(" ");
}

/** One row for each claim. ‡ marks a result that depends on the machine's speed, and ° a claim that was later changed. */
export function claimTable(claims: readonly ClaimResult[]): string {
  const rows = claims.map((claim) => {
    const isTimed = claim.trials.some(({ cases }) => cases.some(({ when }) => when.includes(TIMED)));
    return [
      claim.says + (claim.later === undefined ? "" : " °"),
      verdictText(claim.verdict) + (isTimed ? " ‡" : ""),
      describeEvidence(claim).replaceAll(TIMED, "on our machine"),
    ];
  });
  return table(["Claim", "Result", "We find"], rows);
}
