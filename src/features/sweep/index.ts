/** Public API for parameter sweeps. */

import { type LoadedScenario, resolveSource, type ScenarioSource } from "../../platform/node/load-scenario.ts";
import { withOutputFolder } from "../../platform/node/output-folder.ts";
import { changesOf, type GivenProtocols } from "../../platform/node/user-modules/protocol-objects.ts";
import { QuestionError } from "../../run/input-error.ts";
import type { SweepProgress } from "../../study/progress.ts";
import type { StudyResult } from "./study-report.ts";

/** The options of `resonance sweep`, by the same names. */
export interface SweepOptions {
  /** Base of a relative path, and of the files that a text or an object names. Default: the working directory. */
  readonly directory?: string | undefined;
  /** Settings to vary or to change: "protocols.resonance.threshold=0.05,0.1", "duration=2 h". */
  readonly set?: readonly string[] | undefined;
  /** Custom protocols, by their names in the scenario and in `set`. Each is the default export of its file. */
  readonly protocols?: GivenProtocols | undefined;
  /** The first seed, overriding the scenario's. */
  readonly seed?: string | undefined;
  /** Number of seeds; default: the scenario's `repeat`, or 1. */
  readonly seeds?: number | undefined;
  /** Stop as soon as the conclusion is certain, or after `seeds` seeds (default 100). */
  readonly until?: "certain" | undefined;
  /** Whether to search for changes that reverse the conclusion. */
  readonly flip?: boolean | undefined;
  /** Whether to test the best protocols under common faults. */
  readonly faults?: boolean | undefined;
  /** Number of worker threads; default: one per core. */
  readonly workers?: number | undefined;
  /** Folder for results and page; a sweep stored there is resumed. By default nothing is saved. */
  readonly out?: string | undefined;
  /** Whether to include the scenario's input files with the page. */
  readonly withLog?: boolean | undefined;
  /** Called after each simulation. */
  readonly onProgress?: ((progress: SweepProgress) => void) | undefined;
  /** Called with each status message of the command: preliminary results, failures, reuse of older results. */
  readonly onNote?: ((sentence: string) => void) | undefined;
  /** Stops the workers. Finished runs stay in `out`, and the same call resumes from them. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs a scenario over many settings and seeds in worker threads, and compares the protocols. Returns what `resonance sweep --json` prints,
 * but with `Infinity` instead of `null` for open bounds.
 * @param scenario what `loadScenario` takes, or what it returns; its overrides then precede `set`
 * @throws {ScenarioError} with all problems in the scenario or `set`
 * @throws {FolderError} if `out` is unusable
 * @throws {QuestionError} if another option is invalid
 * @throws the signal's reason when aborted
 */
export async function sweep(
  scenario: ScenarioSource | LoadedScenario,
  options: SweepOptions = {},
): Promise<StudyResult> {
  const { set = [], seed, seeds, until, flip = false, faults = false, out, withLog, signal } = options;
  for (const name of ["seeds", "workers"] as const) {
    const { [name]: value = 1 } = options;
    if (!(Number.isInteger(value) && value >= 1))
      throw new QuestionError(`${name} has to be a whole number of at least 1.`);
  }
  // Loaded lazily, so that programs without sweeps start faster.
  const { runStudy: swept, addFaultStudy: withFaults } = await import("./run-study.ts");
  const { toStudyResult: resultOf, buildStudyReport: toldOf } = await import("./study-report.ts");
  const { writePageOrWarn: writePageOrTell } = await import("./write-page.ts");
  const note = (sentence: string) => options.onNote?.(sentence);
  const listeners = {
    ...(options.workers !== undefined && { workers: options.workers }),
    ...(options.onProgress && { onProgress: options.onProgress }),
    ...(signal && { signal }),
    onNotes: (sentences: readonly string[]) => sentences.forEach(note),
    onFailure: (sentence: string) => note(`Failed: ${sentence}`),
  };
  const base = isLoaded(scenario) ? scenario.request : { ...resolveSource(scenario, options.directory), seed, set: [] };
  const overrides = [...base.set, ...changesOf(options.protocols, true), ...set];
  const request = { ...base, seed: seed ?? base.seed, set: overrides, seeds, flip };
  return await withOutputFolder({ out, signal }, async (folder) => {
    const { study, unwritten } = await swept(request, folder, { ...listeners, isUntilCertain: until === "certain" });
    signal?.throwIfAborted();
    const calm = toldOf(folder, study);
    const told = faults ? await withFaults(calm, request, folder, listeners) : calm;
    signal?.throwIfAborted();
    if (unwritten !== undefined) note(unwritten);
    const page = { logsOf: withLog ? request.file : undefined, hasNewFaults: faults };
    if (out !== undefined) await writePageOrTell(folder, told.view, page, note);
    return resultOf(told, study);
  });
}

function isLoaded(scenario: ScenarioSource | LoadedScenario): scenario is LoadedScenario {
  return (scenario as Partial<LoadedScenario> | undefined)?.ok === true;
}
