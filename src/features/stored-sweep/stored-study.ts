/** Read-only access to a folder of sweep results. */
import { basename, join } from "node:path";
import { currentIdentities } from "../../bundle/code-identity.ts";
import { loadStudyHeader, pickRunMetadata } from "../../platform/node/study-header.ts";
import { readCopies } from "../../platform/node/sweep-copies.ts";
import { type CopyList, InputFiles, loadCopyList } from "../../platform/node/sweep-inputs.ts";
import { upgradeNames } from "../../run/store/renamed-metrics.ts";
import { checkPlan, translateCorruptionError } from "../../study/store/checksums.ts";
import { describeGaps, findResultGaps } from "../../study/store/completeness.ts";
import { exportRuns } from "../../study/store/export-runs.ts";
import type { ResultCache } from "../../study/store/memory-store.ts";
import { readStudy, type StudyHeader } from "../../study/store/read-study.ts";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import { SweepStore, SweepStoreError } from "../../study/store/sweep-store.ts";
import { upgradeStudy } from "../../study/store/upgrade-study.ts";
import { readWorldInfo } from "../../study/store/world-facts.ts";
import type { Arm, Study } from "../../study/study.ts";

/**
 * Loads a study from its folder, without simulating.
 * @param extraMetrics metrics to read in addition to the standard ones
 * @throws {SweepStoreError} if it is missing or corrupt
 */
export function loadStoredStudy(folder: string, extraMetrics: readonly string[] = []): Promise<Study> {
  return withStoredSweep(folder, (store, header) => {
    const stored = readStudy(store, { ...header, ...pickRunMetadata(readWorldInfo(store)) }, extraMetrics);
    const study = upgradeStudy(stored, store);
    const missing = describeGaps(findResultGaps(store, study.code, header));
    return missing === undefined ? study : { ...study, missing };
  });
}

/**
 * Reads from a folder's store, after checking its header and plan.
 * @throws {SweepStoreError} if it is missing or corrupt
 */
export async function withStoredSweep<T>(
  folder: string,
  read: (store: SweepStore, header: StudyHeader) => T | Promise<T>,
): Promise<T> {
  using store = await openResults(folder);
  try {
    const header = loadStudyHeader(store);
    if (header === undefined) throw new SweepStoreError(`The sweep in ${folder} has not started yet: start it again.`);
    checkPlan(store);
    return await read(store, upgradeNames(header));
  } catch (error) {
    throw translateCorruptionError(error, store.path);
  }
}

/**
 * Opens a folder's result store; the caller must close it.
 * @throws {SweepStoreError} if there is none
 */
export function openResults(folder: string): Promise<SweepStore> {
  return SweepStore.open(join(folder, RESULTS_FILE), "read");
}

/** The folder's copies of the input files; `undefined` if it has none, or one is damaged. */
export function loadCopies(folder: string): Promise<CopyList | undefined> {
  return withStoredSweep(folder, (store) => readCopies({ folder, store }));
}

/** The runs of some of a study's arms on some seeds; `undefined` if other code simulated them. */
export async function loadCurrentRuns(
  folder: string,
  { code }: Pick<Study, "code">,
  arms: readonly Arm[],
  seeds: readonly string[],
): Promise<ResultCache | undefined> {
  if (!(await currentIdentities()).has(code)) return undefined;
  const keys = arms.map(({ id, sameAs = id }) => sameAs);
  return await withStoredSweep(folder, (store) => exportRuns(store, code, keys, seeds));
}

/** The files that the sensors of a sweep replay, each with the path of its copy if the folder has one. */
export function loadSensorLogs(folder: string): Promise<readonly { name: string; copy: string | undefined }[]> {
  return withStoredSweep(folder, (store) => {
    const copies = loadCopyList(store)?.files ?? [];
    const rows = store
      .statement(`SELECT DISTINCT atom FROM worlds, json_tree(worlds.settings)
        WHERE worlds.id IN (SELECT world FROM arms WHERE id IN (SELECT arm FROM cell_arms))
          AND type = 'text' AND fullkey LIKE '%.sensor.file%'`)
      .all();
    return rows.map(({ atom }) => ({ name: String(atom), copy: copies.find(({ name }) => name === atom)?.copy }));
  });
}

/** Whether a column of a sweep's log names its nodes. */
export function hasNodeColumn(folder: string): Promise<boolean> {
  const query = "SELECT 1 FROM worlds WHERE json_extract(settings, '$.sensor.node') IS NOT NULL";
  return withStoredSweep(folder, (store) => store.statement(query).get() !== undefined);
}

/** Extracts the possibly quoted scenario path from a study's command. */
const SCENARIO_ARGUMENT = /^npx resonance sweep (?:'((?:[^']|'\\'')*)'|"([^"]*)"|(\S+))/;

/** The path of the scenario in a study's command. */
export function scenarioArgument({ command }: Pick<Study, "command">): string | undefined {
  const [, quoted, doubleQuoted, plain] = SCENARIO_ARGUMENT.exec(command) ?? [];
  return quoted?.replaceAll("'\\''", "'") ?? doubleQuoted ?? plain;
}

/** Where a study's scenario may be: at its original path, in the folder's parent, or in the folder. */
export function scenarioCandidates(folder: string, { command }: Pick<Study, "command">): readonly string[] {
  const scenarioPath = scenarioArgument({ command });
  const originals = scenarioPath === undefined ? [] : [scenarioPath, join(folder, "..", basename(scenarioPath))];
  return [...originals, join(folder, SCENARIO_FILE)];
}

/** Finds a scenario path from which the study's original input files resolve unchanged. */
export async function locateOriginalScenario(folder: string, study: Pick<Study, "command">) {
  using store = await openResults(folder);
  return scenarioCandidates(folder, study).find((file) => new InputFiles(file).compareWith(store) === "same");
}
