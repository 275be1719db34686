/** The paper's table of published claims. */
import { count, formatTwoDigits } from "../../../reports/number-format.ts";
import type { ClaimResult } from "./summary.ts";
import { table } from "./tables.ts";

/** What we found for each quoted claim, from its values by trial and case. */
const EVIDENCE: { readonly [claim: number]: (values: readonly (readonly number[])[]) => string } = {
  6: ([[oracle, real], [, missed]]) =>
    `${formatTwoDigits(oracle)} % with the published encoder, which reads the ground truth. A real one saves ${formatTwoDigits(real)} %, but misses ${formatTwoDigits(missed)} % of the anomalies.`,
  7: ([[anomalies, packets]]) =>
    `Its benchmark has ${count(anomalies)} separate anomalies to report, and sends ${count(packets)} packets.`,
  8: ([[published, , trits]]) =>
    `${formatTwoDigits(-published)} % more by its own result file; ${formatTwoDigits(trits)} % less with ternary vectors and real headers.`,
  10: ([[formula, alwaysOn, dutyCycled]]) =>
    `Its own energy formula gives ${formatTwoDigits(formula)} times as long. Simulated: ${alwaysOn.toFixed(1)} times if the radio always listens, and ${dutyCycled.toFixed(1)} times with duty cycling.`,
  17: () => "Between rotated copies of one encoder.",
  28: ([[bytes]]) => `${count(bytes)} bytes.`,
  29: ([[, ternary, , gaussian]]) =>
    `${count(Math.round(ternary))} bytes for ternary values, ${count(Math.round(gaussian))} for Gaussian ones.`,
  48: () => "The rule pulls unrelated vectors together too (tested on synthetic vectors).",
};

function claimRow({ number, says, verdict, found }: ClaimResult): readonly string[] {
  const values = found.map((cases) => cases.map(({ value }) => value));
  return [says, verdict === "holds if" ? "holds conditionally" : verdict, EVIDENCE[number](values)];
}

export const claimsTable = (claims: readonly ClaimResult[]) =>
  table(["Claim", "Verdict", "We find"], claims.map(claimRow));
