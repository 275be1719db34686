/** Sweeps for programs. */
import { QuestionError } from "../experiment/explain/explain.ts";
import { inFolder } from "./in-folder.ts";
import { changesOf, type GivenProtocols } from "./own-module/given.ts";
import type { SweepProgress } from "./sweep/progress.ts";
import type { StudyResult } from "./sweep/told-study.ts";

/** The options of `resonance sweep`, by the same names. */
export interface SweepOptions {
  /** Settings to vary or to change: "protocols.resonance.threshold=0.05,0.1", "duration=2 h". */
  readonly set?: readonly string[] | undefined;
  /** Protocols of your own, by their names in the scenario and in `set`; each is the default export of its file. */
  readonly protocols?: GivenProtocols | undefined;
  /** The first seed, in the stead of the scenario's. */
  readonly seed?: string | undefined;
  /** Number of worlds; left out: the scenario's `repeat`, or 1. */
  readonly seeds?: number | undefined;
  /** Ends it as soon as the verdict is certain, after `seeds` worlds at the latest (100 unless given). */
  readonly until?: "certain" | undefined;
  /** Whether to find out what would turn the verdict. */
  readonly flip?: boolean | undefined;
  /** Whether to find out what common faults do to the best protocols. */
  readonly faults?: boolean | undefined;
  /** Simulations at a time, each in a thread of its own; left out: one for each core. */
  readonly workers?: number | undefined;
  /** Folder for results and page; a sweep that it holds is continued. Left out: nothing is kept. */
  readonly out?: string | undefined;
  /** Whether the files that the scenario names travel with the page. */
  readonly withLog?: boolean | undefined;
  /** Is told after each simulation how far the sweep is. */
  readonly onProgress?: ((progress: SweepProgress) => void) | undefined;
  /** Is told what the command says on the way, a sentence at a time: a first look, what failed, what became of older results. */
  readonly onNote?: ((sentence: string) => void) | undefined;
  /** Ends the threads. What is finished stays in `out`, and the same call goes on from there. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs a scenario with many settings and seeds, in threads, and judges who is better: what `resonance sweep --json` prints. Bounds
 * without end are `Infinity`, where JSON has `null`.
 * @param file the scenario's path
 * @throws {ScenarioError} with everything that is wrong with the scenario, or with `set`
 * @throws {FolderError} where `out` takes no results
 * @throws {QuestionError} where another option is wrong
 * @throws the signal's reason, once it is aborted
 */
export async function sweep(file: string, options: SweepOptions = {}): Promise<StudyResult> {
  const { set = [], seed, seeds, until, flip = false, faults = false, out, withLog, signal } = options;
  for (const name of ["seeds", "workers"] as const) {
    const { [name]: value = 1 } = options;
    if (!(Number.isInteger(value) && value >= 1))
      throw new QuestionError(`${name} has to be a whole number of at least 1.`);
  }
  // Programs that sweep nothing need not wait for these.
  const { swept, withFaults } = await import("./sweep/swept.ts");
  const { resultOf, toldOf } = await import("./sweep/told-study.ts");
  const { writePageOrTell } = await import("./sweep/write-page.ts");
  const note = (sentence: string) => options.onNote?.(sentence);
  const listeners = {
    ...(options.workers !== undefined && { workers: options.workers }),
    ...(options.onProgress && { onProgress: options.onProgress }),
    ...(signal && { signal }),
    onNotes: (sentences: readonly string[]) => sentences.forEach(note),
    onFailure: (sentence: string) => note(`Failed: ${sentence}`),
  };
  const request = { file, seed, set: [...changesOf(options.protocols, true), ...set], seeds, flip };
  return await inFolder({ out, signal }, async (folder) => {
    const { study, unwritten } = await swept(request, folder, { ...listeners, isUntilCertain: until === "certain" });
    signal?.throwIfAborted();
    const calm = toldOf(folder, study);
    const told = faults ? await withFaults(calm, request, folder, listeners) : calm;
    signal?.throwIfAborted();
    if (unwritten !== undefined) note(unwritten);
    const page = { logsOf: withLog ? file : undefined, hasNewFaults: faults };
    if (out !== undefined) await writePageOrTell(folder, told.view, page, note);
    return resultOf(told, study);
  });
}
