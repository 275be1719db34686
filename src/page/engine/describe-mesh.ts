/** Analyses an uploaded mesh like `resonance advise`, without simulating, and drafts its scenario. */

import { formatMeshAssumptions, whyNotSimulated } from "../../features/mesh/assumptions-text.ts";
import { answerTopologyQuestions } from "../../features/mesh/graph-answers.ts";
import { analyzeMesh, type MeshAnalysis } from "../../features/mesh/mesh-analysis.ts";
import { mergeMeshPositions, parseMeshFile } from "../../features/mesh/parse-mesh.ts";
import { pageScenario } from "../../features/page/page-scenario.ts";
import type { ParsedMesh } from "../../input/mesh/parse-mesh.ts";
import { setFiles } from "../../platform/browser/node/fs.ts";
import type { MeshDescription, RunSpec, UploadedMesh, UploadedText } from "../messages.ts";

interface MeshFile {
  readonly file: UploadedText;
  readonly mesh: ParsedMesh;
}

const SCENARIO_NAME = "scenario.yaml";
/** The two files may have the same name. */
const POSITIONS_FOLDER = "places";

/**
 * Analyses the files; `undefined` if none describes a mesh.
 * @throws {SettingError | SaidError | ScenarioError} if the mesh is invalid
 */
export function describeUploadedMesh({ files, gateway }: UploadedMesh): MeshDescription | undefined {
  const found = files.flatMap((file): readonly MeshFile[] => {
    const mesh = parseMeshFile(file.text, file.name);
    return mesh === undefined ? [] : [{ file, mesh }];
  });
  const main = found.find(({ mesh }) => mesh.links.length > 0 && mesh.linksOf === undefined) ?? found[0];
  if (main === undefined) return undefined;
  const others = found.filter((one) => one !== main);
  const places = others.find(({ mesh }) => mesh.nodes.some(({ place }) => place !== undefined)) ?? others[0];
  const mesh = places === undefined ? main.mesh : mergeMeshPositions(main.mesh, places.mesh);
  const texts = {
    [main.file.name]: main.file.text,
    ...(places && { [`${POSITIONS_FOLDER}/${places.file.name}`]: places.file.text }),
  };
  setFiles(texts);
  const [meshPath, placesPath] = Object.keys(texts);
  const analysis = analyzeMesh({
    ...{ mesh, title: `The mesh of ${main.file.name}`, file: SCENARIO_NAME },
    paths: { mesh: meshPath!, places: placesPath },
    said: { gateway, own: places?.mesh.linksOf },
  });
  const { plan } = analysis;
  return {
    taken: formatMeshAssumptions(analysis),
    answers: answerTopologyQuestions(analysis),
    nodes: plan.nodes.map(({ name }) => name),
    gateways: plan.gateways,
    files: [main, ...(places === undefined ? [] : [places])].map(({ file }) => file.name),
    lacksPlaces: plan.nodes.some(({ place }) => place === undefined),
    asked: meshRunSpec(analysis, texts),
  };
}

function meshRunSpec(analysis: MeshAnalysis, texts: { readonly [path: string]: string }): RunSpec | string {
  if (analysis.scenario === undefined) return whyNotSimulated(analysis);
  const request = { file: SCENARIO_NAME, seed: undefined, set: [] };
  const { scenario, files } = pageScenario(analysis.scenario, request, ({ written }) => texts[written])!;
  return { scenario, files };
}
