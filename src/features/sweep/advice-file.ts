/** Stores a recommendation next to its results, so that their page can be rendered again. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeManaged } from "../../platform/node/output/managed-files.ts";
import type { Study } from "../../study/study.ts";
import { type StudyAdvice, selectAdvisedArms } from "../../views/study/advice.ts";

export const ADVICE_FILE = "advice.json";

export function saveAdvice(folder: string, advice: StudyAdvice): void {
  writeManaged(folder, { [ADVICE_FILE]: `${JSON.stringify(advice, undefined, 2)}\n` });
}

/** Loads a folder's recommendation and the part of the study that it covers; the study alone if none matches these results. */
export function loadAdvice(folder: string, study: Study): { readonly study: Study; readonly advice?: StudyAdvice } {
  const file = join(folder, ADVICE_FILE);
  if (!existsSync(file)) return { study };
  const advice = JSON.parse(readFileSync(file, "utf8")) as StudyAdvice;
  const part = selectAdvisedArms(study, advice);
  return part === undefined ? { study } : { study: asAdvised(part), advice };
}

/** A folder's whole study, with the statistic of its recommendation if it has one. */
export function withAdvisedStatistic(folder: string, study: Study): Study {
  return loadAdvice(folder, study).advice ? asAdvised(study) : study;
}

/** Advice stops once it is certain, so all figures of its results are medians. */
const asAdvised = (study: Study): Study => ({ ...study, isUntilCertain: true });
