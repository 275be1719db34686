/** Public API for recommendations. */

import { withOutputFolder } from "../../platform/node/output-folder.ts";
import type { StudyAdvice } from "../../views/study/advice.ts";
import type { AdviseOptions, RadioComparison } from "./log-advice.ts";

/** The return type of `advise`, depending on the `radio` option. */
export type AdviceOn<Radio extends string> = string extends Radio
  ? StudyAdvice | RadioComparison
  : Radio extends "any"
    ? RadioComparison
    : StudyAdvice;

/**
 * Recommends a protocol and settings for the nodes that produced a log. Returns what `resonance advise --json` prints.
 * @param log the log's path
 * @throws {QuestionError} if the log is unreadable, an option is invalid, or the network cannot be built
 * @throws {FolderError} if `out` is unusable
 * @throws the signal's reason when aborted
 */
export async function advise<const Radio extends string = "">(
  log: string,
  options: AdviseOptions<Radio> = {},
): Promise<AdviceOn<Radio>> {
  const startMs = performance.now();
  // Loaded lazily, so that other programs start faster.
  const { adviseOnLog: adviceFor } = await import("./log-advice.ts");
  return (await withOutputFolder(options, (folder) => adviceFor(log, { options, folder, startMs }))) as AdviceOn<Radio>;
}
