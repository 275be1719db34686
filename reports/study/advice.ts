/** A recommendation for the page of a study: plain data, which is kept beside the results that it rests on. */

import type { FaultsTold } from "../../src/experiment/common-faults/told.ts";
import type { Study } from "../../src/experiment/sweep/study.ts";
import type { LoggedAlarm } from "../../src/verdict/alarms.ts";
import type { Answer } from "../../src/verdict/claim.ts";
import type { Summary } from "../protocols/summary.ts";
import type { Site } from "./sites.ts";

export interface StudyAdvice {
  readonly headline: string;
  /** The questions with their answers, in the order shown. */
  readonly asked?: readonly Answered[];
  /** How sure it is, and what else is known, each a sentence. */
  readonly sentences: readonly string[];
  /** How far it holds, each a sentence. */
  readonly confidence: readonly string[];
  /** Each protocol at its best setting, the best first. */
  readonly arms: readonly AdvisedArm[];
  /** What is claimed, as data; older ones have none. */
  readonly answer?: Answer;
  /** What became of the log's alarms with the protocol that is named first. */
  readonly alarms?: readonly LoggedAlarm[];
  /** The effect of common faults; left out where none was simulated. */
  readonly broken?: FaultsTold;
}

/** What a page without a comparison table begins with. */
export type StudyAnswer = Pick<StudyAdvice, "headline" | "sentences" | "asked">;

/** A question, and its answer in a sentence or two. */
export interface Answered {
  readonly question: string;
  readonly answer: string;
  /** What the answer ends with, one thing a line. */
  readonly lines?: readonly string[];
}

export interface AdvisedArm {
  readonly id: string;
  /** What was chosen, in words. */
  readonly settings: string;
  /** The number of seeds that it was simulated with. */
  readonly worlds: number;
}

/** The part of a study that a recommendation is about; `undefined` where the study has other results by now. */
export function advisedPart(study: Study, { arms, asked }: StudyAdvice): Study | undefined {
  const found = arms.flatMap(({ id, worlds }) => {
    const arm = study.arms.find((one) => one.id === id);
    return arm?.worlds.filter((world) => world !== undefined).length === worlds ? [arm] : [];
  });
  if (found.length < arms.length) return undefined;
  const last = Math.max(...found.map((arm) => arm.worlds.findLastIndex((world) => world !== undefined)));
  // The answers themselves report failures of the other arms.
  const isReported = asked !== undefined && !found.some(({ hasFailed }) => hasFailed);
  return { ...study, arms: found, seeds: study.seeds.slice(0, last + 1), ...(isReported && { failures: [] }) };
}

/** The only site of such a part, with its protocols in the order of the recommendation. */
export function advisedSite(site: Site, { arms }: StudyAdvice): Site {
  const placeOf = ({ arm }: Summary) => arms.findIndex(({ id }) => id === arm.id);
  const sorted = site.arms
    .map((one) => ({ ...one, settings: arms[placeOf(one)]?.settings ?? one.settings }))
    .toSorted((a, b) => placeOf(a) - placeOf(b));
  return { ...site, arms: sorted, best: sorted };
}
