/** Stores the summary of a fault study, so that the results page can be redrawn. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { StudyView } from "../../../reports/study/view.ts";
import type { FaultsTold } from "../../experiment/common-faults/told.ts";
import { writeOwn } from "../own-files.ts";

/** Subfolder of a study for fault results and their summary. */
export const FAULTS_FOLDER = "faults";
const FILE = "broken.json";

interface KeptFaults {
  /** Hash of the simulator's code. */
  readonly code: string;
  readonly broken: FaultsTold;
}

export function keepFaults(folder: string, kept: KeptFaults): void {
  writeOwn(join(folder, FAULTS_FOLDER), { [FILE]: `${JSON.stringify(kept, undefined, 2)}\n` });
}

/** Loads the summary; `undefined` if it is missing, or the best protocols or the code have changed. */
export function faultsIn(folder: string, { study, sites }: Pick<StudyView, "study" | "sites">): FaultsTold | undefined {
  const file = join(folder, FAULTS_FOLDER, FILE);
  if (!existsSync(file)) return undefined;
  const { code, broken } = JSON.parse(readFileSync(file, "utf8")) as KeptFaults;
  const best = new Set(sites[0]?.best.map(({ arm }) => arm.id));
  const isOfThese = broken.protocols.every(({ id }) => best.has(id));
  return code === study.code && isOfThese ? broken : undefined;
}
