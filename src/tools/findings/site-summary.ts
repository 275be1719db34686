/** What is stored of a comparison at one site: its conclusion, and the ratio of each pair of lifetimes. */
import type { Study } from "../../study/study.ts";
import { type ConclusionSummary, summariseConclusion } from "./conclusion-summary.ts";
import { findArm, listRatios, type PairRatio } from "./contest.ts";

export const MESSAGES = "transmissions";
export const BYTES = "bytesOnAir";
export const MEDIAN_LIFE = "lifeDays.median";

export interface SiteSummary extends ConclusionSummary {
  readonly ratios: readonly PairRatio[];
}

/** Summarises a study without factors. @throws if the study is incomplete */
export function summariseSite(study: Study): SiteSummary {
  const summary = summariseConclusion(study, [MESSAGES, BYTES, MEDIAN_LIFE]);
  const ranked = Object.keys(summary.groups[0].protocols).map((name) => findArm(study, name));
  return { ...summary, ratios: listRatios(ranked) };
}
