/** Analyses an uploaded mesh like `resonance advise`, without simulating, and drafts its scenario. */

import {
  analyzeMesh,
  formatMeshAssumptions,
  type MeshAnalysis,
  readMeshText,
  topologyQuestions,
  whyNotSimulated,
} from "../../../advise/page-api.ts";
import { pageScenario } from "../../embed/page-scenario.ts";
import { setFiles } from "../../platform/node/fs.ts";
import type { MeshDescription, RunSpec, UploadedMesh } from "../messages.ts";

const SCENARIO_NAME = "scenario.yaml";
/** The two files may have the same name. */
const POSITIONS_FOLDER = "places";

/**
 * Analyses the files; `undefined` if none describes a mesh.
 * @throws {SettingError | OptionError | ScenarioError} if the mesh is invalid
 */
export function describeUploadedMesh({ files, gateway }: UploadedMesh): MeshDescription | undefined {
  const meshFiles = files.flatMap((file) => {
    const mesh = readMeshText(file.text, file.name);
    return mesh === undefined ? [] : [{ ...file, path: file.name, mesh }];
  });
  const main = meshFiles.find(({ mesh }) => mesh.links.length > 0 && mesh.linksOf === undefined) ?? meshFiles[0];
  if (main === undefined) return undefined;
  const others = meshFiles.filter((file) => file !== main);
  const positionsFile = others.find(({ mesh }) => mesh.nodes.some(({ place }) => place !== undefined)) ?? others[0];
  const positions = positionsFile && { ...positionsFile, path: `${POSITIONS_FOLDER}/${positionsFile.name}` };
  const used = positions === undefined ? [main] : [main, positions];
  const texts = Object.fromEntries(used.map(({ path, text }) => [path, text]));
  setFiles(texts);
  const analysis = analyzeMesh(main, positions, SCENARIO_NAME, { gateway });
  const { plan } = analysis;
  return {
    assumptions: formatMeshAssumptions(analysis),
    answers: topologyQuestions(analysis),
    nodes: plan.nodes.map(({ name }) => name),
    gateways: plan.gateways,
    files: used.map(({ name }) => name),
    lacksPositions: plan.nodes.some(({ place }) => place === undefined),
    asked: meshRunSpec(analysis, texts),
  };
}

function meshRunSpec(analysis: MeshAnalysis, texts: { readonly [path: string]: string }): RunSpec | string {
  if (analysis.scenario === undefined) return whyNotSimulated(analysis);
  const request = { file: SCENARIO_NAME, seed: undefined, set: [] };
  const { scenario, files } = pageScenario(analysis.scenario, request, ({ written }) => texts[written])!;
  return { scenario, files };
}
