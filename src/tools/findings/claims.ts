/** The published claims that the paper quotes, judged as by `npm run claims`. Their catalogue needs the add-ons. */
import { chapters } from "../validation/claims/catalogue.ts";
import { judged } from "../validation/claims/judge.ts";
import { type ClaimResult, currentProvenance, hashStudy, type Summary } from "./summary.ts";

/** Headline claims about each part of the stack. None depends on the speed of the machine. */
const QUOTED = [1, 6, 7, 8, 10, 14, 15, 17, 18, 22, 28, 29, 42, 48, 51];

export async function summariseClaims(): Promise<Summary> {
  const claims = chapters.flatMap(({ claims }) => claims).filter(({ number }) => QUOTED.includes(number));
  const cases = claims.flatMap(({ trials = [] }) => trials.flatMap(({ cases }) => cases));
  const files = [...new Set(cases.flatMap(({ command }) => command?.match(/scenarios\/\S+\.yaml/g) ?? []))];
  const provenance = currentProvenance(hashStudy("claims", files));
  const results: ClaimResult[] = [];
  for (const claim of claims) {
    const { number, says, verdict, trials, untried } = await judged(claim);
    // A missing model must not replace a stored result.
    if (untried) throw new Error(`Claim ${number} was not tested. ${untried.reason}`);
    const found = trials.map(({ cases }) => cases.map(({ when, found }) => ({ when, value: found.value })));
    results.push({ number, says, verdict, found });
  }
  return { provenance, files, results };
}
