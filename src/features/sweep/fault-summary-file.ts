/** Stores the summary of a fault study, so that the results page can be redrawn. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeManaged } from "../../platform/node/output/managed-files.ts";
import type { FaultImpactReport } from "../../run/result/fault-impact.ts";
import type { StudyView } from "../../views/study/view.ts";

/** Subfolder of a study for fault results and their summary. */
export const FAULTS_FOLDER = "faults";
const SUMMARY_FILE = "broken.json";

interface StoredFaultSummary {
  /** Hash of the simulator's code. */
  readonly code: string;
  readonly broken: FaultImpactReport;
}

/** For a search without a summary: no setting has a result, or the sweep did not get to the tests. */
export const NO_FAULT_RUNS: FaultImpactReport = {
  protocols: [],
  nodes: 0,
  gateways: 0,
  leftOut: [{ fault: "gateway", reason: "the folder has no such runs of the chosen settings" }],
};

export function saveFaultSummary(folder: string, summary: StoredFaultSummary): void {
  writeManaged(join(folder, FAULTS_FOLDER), { [SUMMARY_FILE]: `${JSON.stringify(summary, undefined, 2)}\n` });
}

/** Loads the summary; `undefined` if it is missing, or the best protocols or the code have changed. */
export function loadFaultSummary(folder: string, view: Pick<StudyView, "study" | "sites">) {
  const { study, sites } = view;
  const file = join(folder, FAULTS_FOLDER, SUMMARY_FILE);
  if (!existsSync(file)) return undefined;
  const { code, broken } = JSON.parse(readFileSync(file, "utf8")) as StoredFaultSummary;
  const best = new Set(sites.flatMap((site) => site.best.map(({ arm }) => arm.id)));
  const isCurrent = [broken, ...(broken.others ?? [])].every(({ protocols }) =>
    protocols.every(({ id }) => best.has(id)),
  );
  return code === study.code && isCurrent ? broken : undefined;
}
