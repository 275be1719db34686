/** Writes a study's report page into its folder. */
import { renderStudyFiles } from "../../../reports/study/page.ts";
import type { StudyView } from "../../../reports/study/view.ts";
import { writeManaged } from "../own-files.ts";
import { pageSimulator } from "../page-simulator.ts";
import { FolderError } from "../result-folder.ts";
import { systemReason } from "../system-reason.ts";
import { saveFaultSummary } from "./kept-faults.ts";
import { findMissedAlarmScene } from "./missed-world.ts";
import { studyPageScenario } from "./study-scenario.ts";

export interface StudyPageOptions {
  /** The scenario file whose logs are embedded in the page, if any. */
  readonly logsOf?: string | undefined;
  /** A fault study has just run; save its summary for later pages. */
  readonly hasNewFaults?: boolean | undefined;
}

/**
 * Writes the page.
 * @throws {FolderError} if the folder is not writable
 * @throws {SweepStoreError} if user files are in the way
 */
export async function writeStudyPage(
  folder: string,
  view: StudyView,
  { logsOf, hasNewFaults = false }: StudyPageOptions = {},
): Promise<void> {
  const { study, broken } = view;
  const best = view.sites.flatMap((site) => site.best);
  const scenes = best.flatMap((one) => findMissedAlarmScene(one, best, study.seeds) ?? []);
  const files = await renderStudyFiles(view, await pageSimulator(studyPageScenario(folder, view, logsOf), scenes));
  try {
    if (hasNewFaults && broken !== undefined) saveFaultSummary(folder, { code: study.code, broken });
    writeManaged(folder, files);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw new FolderError(
      `The page could not be written to ${folder}: ${systemReason(error)}. All results are there; once this is fixed, rebuild it with: npx resonance report ${folder}`,
    );
  }
}

/** Like {@link writeStudyPage}, but only warns if the folder is not writable. */
export async function writePageOrWarn(
  folder: string,
  view: StudyView,
  options: StudyPageOptions,
  warn: (sentence: string) => void,
): Promise<void> {
  try {
    await writeStudyPage(folder, view, options);
  } catch (error) {
    if (!(error instanceof FolderError)) throw error;
    warn(error.message);
  }
}
