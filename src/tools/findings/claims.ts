/** The published claims, judged as by `npm run claims`. Their catalogue needs the add-ons. */
import { chapters } from "../validation/claims/catalogue.ts";
import { judged, type TriedTrial, verdictOf } from "../validation/claims/judge.ts";
import { type ClaimResult, currentProvenance, hashStudy, type Summary, type TrialResult } from "./summary.ts";

function summariseTrial(trial: TriedTrial): TrialResult {
  const { what, unit, claimed } = trial;
  const cases = trial.cases.map(({ when, found, isBeside }) => ({
    when,
    value: found.value,
    ...(isBeside && { isBeside }),
  }));
  return { what, unit, ...(claimed && { claimed, verdict: verdictOf(trial) }), cases };
}

export async function summariseClaims(): Promise<Summary> {
  const claims = chapters.flatMap(({ claims }) => claims).sort((a, b) => a.number - b.number);
  const cases = claims.flatMap(({ trials = [] }) => trials.flatMap(({ cases }) => cases));
  const files = [...new Set(cases.flatMap(({ command }) => command?.match(/scenarios\/\S+\.yaml/g) ?? []))];
  const provenance = currentProvenance(hashStudy("claims", files));
  const results: ClaimResult[] = [];
  for (const claim of claims) {
    const { number, says, later, standIn, verdict, trials, untried } = await judged(claim);
    // A missing model must not replace a stored result.
    if (untried !== claim.untried) throw new Error(`Claim ${number} was not tested. ${untried!.reason}`);
    results.push({
      number,
      says,
      later,
      standIn,
      verdict,
      whyUntested: untried?.reason,
      trials: trials.map(summariseTrial),
    });
  }
  return { provenance, files, results };
}
