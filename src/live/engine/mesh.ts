/** Analyses an uploaded mesh like `resonance advise`, without simulating, and drafts its scenario. */
import type { KnownMesh } from "../../files/mesh/mesh-in.ts";
import { type AdvisedMesh, advisedMesh } from "../../library/mesh/advised-mesh.ts";
import { graphAnswers } from "../../library/mesh/graph-answers.ts";
import { joinedMesh, meshOf } from "../../library/mesh/read-mesh.ts";
import { takenWords, whyNotSimulated } from "../../library/mesh/taken-words.ts";
import { pageScenario } from "../../library/page-scenario.ts";
import type { Asked, GivenMesh, GivenText, MeshShown } from "../messages.ts";
import { setFiles } from "./node/fs.ts";

interface Found {
  readonly file: GivenText;
  readonly mesh: KnownMesh;
}

const FILE = "scenario.yaml";
/** The two files may have the same name. */
const PLACES = "places";

/**
 * Analyses the files; `undefined` if none describes a mesh.
 * @throws {SettingError | SaidError | ScenarioError} if the mesh is invalid
 */
export function meshShown({ files, gateway }: GivenMesh): MeshShown | undefined {
  const found = files.flatMap((file): readonly Found[] => {
    const mesh = meshOf(file.text, file.name);
    return mesh === undefined ? [] : [{ file, mesh }];
  });
  const own = found.find(({ mesh }) => mesh.links.length > 0 && mesh.linksOf === undefined) ?? found[0];
  if (own === undefined) return undefined;
  const others = found.filter((one) => one !== own);
  const places = others.find(({ mesh }) => mesh.nodes.some(({ place }) => place !== undefined)) ?? others[0];
  const mesh = places === undefined ? own.mesh : joinedMesh(own.mesh, places.mesh);
  const texts = {
    [own.file.name]: own.file.text,
    ...(places && { [`${PLACES}/${places.file.name}`]: places.file.text }),
  };
  setFiles(texts);
  const [meshPath, placesPath] = Object.keys(texts);
  const advised = advisedMesh({
    ...{ mesh, title: `The mesh of ${own.file.name}`, file: FILE },
    paths: { mesh: meshPath!, places: placesPath },
    said: { gateway, own: places?.mesh.linksOf },
  });
  const { plan } = advised;
  return {
    taken: takenWords(advised),
    answers: graphAnswers(advised),
    nodes: plan.nodes.map(({ name }) => name),
    gateways: plan.gateways,
    files: [own, ...(places === undefined ? [] : [places])].map(({ file }) => file.name),
    lacksPlaces: plan.nodes.some(({ place }) => place === undefined),
    asked: askedFor(advised, texts),
  };
}

function askedFor(advised: AdvisedMesh, texts: { readonly [path: string]: string }): Asked | string {
  if (advised.scenario === undefined) return whyNotSimulated(advised);
  const request = { file: FILE, seed: undefined, set: [] };
  const { scenario, files } = pageScenario(advised.scenario, request, ({ written }) => texts[written])!;
  return { scenario, files };
}
