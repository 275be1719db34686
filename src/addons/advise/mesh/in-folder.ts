/** Advice on a mesh file with the scenario, results and answers stored in a folder. */

import { basename, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { MS_PER_S, US_PER_S } from "../../../../models/base/units.ts";
import { answerText } from "../../../../reports/answer/terminal.ts";
import { codeIdentity } from "../../../bundle/code-identity.ts";
import { type Run, run } from "../../../features/run/run.ts";
import { ADVICE_FILE, saveAdvice } from "../../../features/sweep/advice-file.ts";
import { type DraftSweepOptions, sweepDraft } from "../../../features/sweep/drafted-sweep.ts";
import { checkStudyFolder } from "../../../features/sweep/study-folder.ts";
import { type LoadedScenario, loadScenario } from "../../../platform/node/load-scenario.ts";
import { writeManaged } from "../../../platform/node/output/managed-files.ts";
import { SCENARIO_FILE } from "../../../study/store/study-files.ts";
import type { Study } from "../../../study/study.ts";
import type { ParsedMesh } from "../../importers/api.ts";
import { scenarioPath } from "../draft/draft-scenario.ts";
import { OptionError } from "../logs/advice-options.ts";
import { ANSWERS_FILE, fullAnswer, type MeshFindings, meshPageAdvice } from "./answer.ts";
import { analyzeMesh, type MeshAnalysis, topologyWithPreset } from "./index.ts";
import { readMeshFile } from "./mesh-file.ts";
import type { MeshOptions } from "./mesh-plan.ts";
import { ARMS } from "./mesh-scenario.ts";
import { analyzeSweep } from "./simulation-findings.ts";
import { solarAnswers } from "./solar-answer.ts";

/**
 * Analyses a mesh for a scenario in `folder`. Writes nothing.
 * @throws {OptionError | SettingError | ScenarioError}
 */
export function openMesh(
  file: string,
  mesh: ParsedMesh,
  folder: string,
  { places, ...options }: MeshOptions & { readonly places: string | undefined },
): MeshAnalysis {
  const toFile = (path: string, mesh: ParsedMesh) => ({ name: basename(path), path: scenarioPath(folder, path), mesh });
  const positions = places === undefined ? undefined : toFile(places, readPositions(places));
  return analyzeMesh(toFile(file, mesh), positions, join(folder, SCENARIO_FILE), options);
}

function readPositions(file: string): ParsedMesh {
  const mesh = readMeshFile(file);
  if (mesh !== undefined) return mesh;
  const expected = "a file with the nodes' positions, such as the output of meshtastic --info";
  throw new OptionError(`--places ${file}: expected ${expected}.`);
}

/** Sweeps the mesh's scenario, if it has one. An abort leaves partial results. */
export async function sweepMesh(
  { scenario }: MeshAnalysis,
  options: Omit<DraftSweepOptions, "code">,
): Promise<Study | undefined> {
  checkStudyFolder(options.folder, [ANSWERS_FILE, ADVICE_FILE]);
  return scenario === undefined ? undefined : await sweepDraft(scenario, { ...options, code: await codeIdentity() });
}

/** Share of the time limit that the run for per-node results may add, as CPU time. Our choice. */
const OVERRUN_SHARE = 0.2;

/** Returns a function that tells whether the time limit and its allowed overrun are used up. Call it when the sweep has ended. */
export function overrunCheck(limitS: number, remainingS: number): () => boolean {
  const startMs = performance.now();
  const startCpu = process.threadCpuUsage();
  return () =>
    performance.now() - startMs > remainingS * MS_PER_S &&
    process.threadCpuUsage(startCpu).user > OVERRUN_SHARE * limitS * US_PER_S;
}

/** Derives the findings from a study, if there is one, and writes the answers into the folder. */
export function concludeMesh(
  analysis: MeshAnalysis,
  study: Study | undefined,
  folder: string,
  isLate = () => false,
): MeshFindings | undefined {
  const findings = study && analyzeResults(analysis, study, join(folder, SCENARIO_FILE), isLate);
  writeManaged(folder, { [ANSWERS_FILE]: answerText(fullAnswer(analysis, findings)) });
  const advice = findings && meshPageAdvice(analysis, findings);
  if (advice !== undefined) saveAdvice(folder, advice);
  return findings;
}

/** A study keeps no per-node results, so the baseline runs once more with the chosen preset. */
function analyzeResults(analysis: MeshAnalysis, study: Study, file: string, isLate: () => boolean): MeshFindings {
  const sweepFindings = analyzeSweep(study);
  const partial = { ...sweepFindings, isSettled: false, presetTopology: undefined, nodes: [], solar: [] };
  if (!sweepFindings.isSettled && sweepFindings.configurations.length === 0) return partial;
  const preset = sweepFindings.preset?.chosen?.preset;
  const set = preset === undefined ? [] : [`radio.preset=${preset}`];
  const loaded = loadScenario(file, { set });
  const { settings } = loaded.scenario;
  const protocols = { [ARMS.baseline]: settings.protocols[ARMS.baseline] };
  const scenario = { ...loaded.scenario, settings: { ...settings, protocols } };
  const tables = runUnlessLate({ ...loaded, scenario }, isLate);
  if (tables === undefined) return partial;
  const { node: names, lifeDays, deliveries, expectedDeliveries } = tables.nodes;
  // NaN marks nodes that send nothing, or have no battery.
  const nodes = names.map((node, row) => ({ node, pdr: deliveries[row] / expectedDeliveries[row] }));
  const lifetimes = names.map((node, row) => [node, lifeDays[row]] as const).filter(([, days]) => !Number.isNaN(days));
  const other = preset === undefined ? undefined : topologyWithPreset(analysis, preset, file);
  return {
    ...sweepFindings,
    presetTopology: isDeepStrictEqual(other?.critical, analysis.topology?.critical) ? undefined : other,
    nodes: nodes.filter(({ pdr }) => !Number.isNaN(pdr)).toSorted((a, b) => a.pdr - b.pdr),
    solar: solarAnswers(analysis.plan, new Map(lifetimes)),
  };
}

function runUnlessLate(scenario: LoadedScenario, isLate: () => boolean): Run["tables"] | undefined {
  const late = new Error("The time limit has passed.");
  const onProgress = (): void => {
    if (isLate()) throw late;
  };
  try {
    return run(scenario, { onProgress }).tables;
  } catch (error) {
    if (error === late) return undefined;
    throw error;
  }
}
