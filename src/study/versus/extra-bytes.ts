/** Finds what the extra bytes on air of a pair's costlier side are for. */

import { BYTE_PURPOSES, type BytePurpose } from "../../run/base/metric-types.ts";
import { diagnosticsOfArms } from "../diagnostics.ts";
import { estimateMetric } from "../estimate.ts";
import type { Arm, Study } from "../study.ts";
import type { Claim, Contrast } from "./claim.ts";
import { findLargestExtras } from "./largest-extras.ts";

export interface ExtraBytes {
  /** The side with more bytes on air: 0 for the lead, and 1 for its rival. */
  readonly side: 0 | 1;
  /** The parts that make up most of its excess, the largest first. */
  readonly parts: readonly { readonly purpose: BytePurpose; readonly bytes: number }[];
  /** Present if that side's written hop limit causes most of its flood: the limit, and the one that the site needs. */
  readonly hopLimit?: { readonly ttl: number; readonly needed: number };
}

/** Whether a claim states the difference in bytes, or a higher cost of the side that has more of them. */
function concernsBytes({ subject, main, gains, prices }: Claim, side: 0 | 1): boolean {
  const statesBytes = [main, ...gains, ...prices].some(({ aspect }) => aspect === "bytes");
  return statesBytes || (main.outcome === "better" && subject !== side);
}

/**
 * Explains a claim by bytes on air; `undefined` if they do not clearly differ, do not concern it, or were not counted by purpose.
 * @param arms the lead and its rival
 * @param contrasts those with the lead first
 */
export function findExtraBytes(
  study: Study,
  arms: readonly Arm[],
  contrasts: readonly Contrast[],
  claim: Claim,
): ExtraBytes | undefined {
  const { outcome = "alike", isUncertain } = contrasts.find(({ aspect }) => aspect === "bytes") ?? {};
  const side = outcome === "worse" ? 0 : 1;
  if (outcome === "alike" || isUncertain || !concernsBytes(claim, side)) return undefined;
  const bytesOf = (arm: Arm, purpose: BytePurpose): number =>
    estimateMetric(arm, `bytesByPurpose.${purpose}`, "none")?.mean ?? Number.NaN;
  const parts = findLargestExtras(
    BYTE_PURPOSES.map((purpose) => ({
      purpose,
      bytes: bytesOf(arms[side], purpose) - bytesOf(arms[1 - side], purpose),
    })),
    ({ bytes }) => bytes,
  );
  const wide = diagnosticsOfArms(study, [arms[side]]).find(({ code }) => code === "wide-flood")?.values;
  const hopLimit = wide && { ttl: Number(wide.ttl), needed: Number(wide.needed) };
  return parts.length > 0 ? { side, parts, ...(hopLimit && { hopLimit }) } : undefined;
}
