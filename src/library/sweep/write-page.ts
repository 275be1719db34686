/** Writes the page of a study into its folder. */
import { filesOf } from "../../../reports/study/page.ts";
import type { StudyView } from "../../../reports/study/view.ts";
import { writeOwn } from "../own-files.ts";
import { pageSimulator } from "../page-simulator.ts";
import { FolderError } from "../result-folder.ts";
import { systemReason } from "../system-reason.ts";
import { keepFaults } from "./kept-faults.ts";
import { missedWorld } from "./missed-world.ts";
import { studyScenario } from "./study-scenario.ts";

export interface StudyPageOptions {
  /** The scenario file whose logs travel with the page; left out: none do. */
  readonly logsOf?: string | undefined;
  /** Whether faults were tried just now: what they do is then kept for the next page. */
  readonly hasNewFaults?: boolean | undefined;
}

/**
 * @throws {FolderError} where the folder takes nothing: it says how to have the page later
 * @throws {SweepStoreError} where somebody else's files are in the way
 */
export async function writeStudyPage(
  folder: string,
  view: StudyView,
  { logsOf, hasNewFaults = false }: StudyPageOptions = {},
): Promise<void> {
  const { study, broken } = view;
  const best = view.sites.flatMap((site) => site.best);
  const scenes = best.flatMap((one) => missedWorld(one, best, study.seeds) ?? []);
  const files = await filesOf(view, await pageSimulator(studyScenario(folder, view, logsOf), scenes));
  try {
    if (hasNewFaults && broken !== undefined) keepFaults(folder, { code: study.code, broken });
    writeOwn(folder, files);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw new FolderError(
      `The page could not be written to ${folder}: ${systemReason(error)}. All results are there; once this is fixed, rebuild it with: npx resonance report ${folder}`,
    );
  }
}

/** The same; where the folder takes nothing, that is told, and what was found is not lost. @throws {SweepStoreError} as above */
export async function writePageOrTell(
  folder: string,
  view: StudyView,
  options: StudyPageOptions,
  tell: (sentence: string) => void,
): Promise<void> {
  try {
    await writeStudyPage(folder, view, options);
  } catch (error) {
    if (!(error instanceof FolderError)) throw error;
    tell(error.message);
  }
}
