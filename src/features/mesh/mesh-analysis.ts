/** Derives the connectivity of a user's mesh from its files and drafts a scenario for it. */

import type { MeshNode } from "../../../models/data/site/mesh.ts";
import type { ParsedMesh } from "../../input/mesh/parse-mesh.ts";
import { requireOpened, ScenarioError } from "../../platform/node/load-scenario.ts";
import { openScenarioText, setupProblem } from "../../platform/node/scenario-file.ts";
import { type NetworkConnectivity, networkConnectivity } from "../../run/setup/connectivity.ts";
import { SetupError } from "../../run/setup/setup-error.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { SaidError } from "../advise/advice-options.ts";
import { computeRelayDependence } from "./dominators.ts";
import { type MeshOptions, type MeshPlan, planMesh } from "./mesh-plan.ts";
import { type MeshPaths, renderMeshScenario } from "./mesh-scenario.ts";
import { buildMeshGraph } from "./mesh-summary.ts";
import { selectRelays } from "./relay-selection.ts";
import type { NamedTopology } from "./topology-answers.ts";

export interface MeshAnalysisInput {
  readonly mesh: ParsedMesh;
  /** Relative to the scenario's folder. */
  readonly paths: MeshPaths;
  readonly title: string;
  /** The scenario's path; it is neither read nor written. */
  readonly file: string;
  readonly said: MeshOptions;
}

/**
 * Source of the links. `good`: the file's links that deliver most frames; `all`: all the file's links, as the good ones leave most nodes
 * unreachable; `unrated`: all links of a file without link quality; `town`, `open`: estimated from distances, in a flat town or with line
 * of sight.
 */
export type LinkBasis = "good" | "all" | "unrated" | "town" | "open";

export interface MeshAnalysis {
  readonly plan: MeshPlan;
  readonly ways: NamedTopology;
  readonly basis: LinkBasis;
  /** Best candidate for Meshtastic's ROUTER role, if one is tried. */
  readonly router?: string | undefined;
  /** Scenario text; `undefined` if the mesh cannot be simulated. */
  readonly scenario: string | undefined;
}

/**
 * Analyses a mesh.
 * @throws {SaidError | ScenarioError} if its description is insufficient or invalid
 */
export function analyzeMesh({ mesh, paths, title, file, said }: MeshAnalysisInput): MeshAnalysis {
  const plan = planMesh(mesh, said);
  const bases: readonly LinkBasis[] = candidateLinkBases(plan);
  for (const basis of bases) {
    const draft = { paths, title, isOpen: basis === "open" };
    const heard = simulateConnectivity(renderMeshScenario(plan, draft), file);
    if (heard === undefined) continue;
    const ways = buildTopology(plan, heard);
    // Estimated links are too uncertain for choosing relays, but MeshCore needs some.
    const shouldChooseRelays = plan.hasLinks || plan.system === "meshcore";
    const relays = shouldChooseRelays
      ? selectRelays(ways, ways.isOnMains).relays.map((relay) => ways.names[relay]!)
      : [];
    const router = plan.system === "meshtastic" && plan.hasLinks ? chooseRouter(plan, ways) : undefined;
    return { plan, ways, basis, router, scenario: renderMeshScenario(plan, { ...draft, relays, router }) };
  }
  if (!plan.hasLinks)
    throw new SaidError(
      "Most nodes are too far from each other for their radios: neighbour tables would give the actual links.",
    );
  return {
    plan,
    ways: buildTopology(plan, connectivityFromLinks(plan)),
    basis: plan.isMeasured ? "all" : "unrated",
    scenario: undefined,
  };
}

/** The node on which most others depend, excluding battery nodes, gateways and existing relays. */
function chooseRouter(
  { nodes }: MeshPlan,
  { names, gateways, isOnBattery, ...ways }: NamedTopology,
): string | undefined {
  const { cutOff } = computeRelayDependence({ ...ways, gateways });
  const isRelay = (name: string) => nodes.some((node) => node.name === name && node.role === "relay");
  const candidates = names.flatMap((name, vertex) =>
    gateways.includes(vertex) || isOnBattery(vertex) || isRelay(name) ? [] : [{ name, others: cutOff[vertex]!.length }],
  );
  const best = candidates.toSorted((one, other) => other.others - one.others)[0];
  return best !== undefined && best.others > 0 ? best.name : undefined;
}

/**
 * Recomputes the topology for another LoRa preset, which changes the range.
 * @param file path of the drafted scenario
 */
export function topologyWithPreset(
  { plan, scenario }: MeshAnalysis,
  preset: string,
  file: string,
): NamedTopology | undefined {
  const heard = scenario && simulateConnectivity(scenario, file, [`radio.preset=${preset}`]);
  return heard ? buildTopology(plan, heard) : undefined;
}

/** Whether the links are estimated from distances. */
export function areLinksEstimated({ basis }: Pick<MeshAnalysis, "basis">): boolean {
  return basis === "town" || basis === "open";
}

/** Most likely first. IEEE 802.15.4 meshes seldom span a town. */
function candidateLinkBases({ system, hasLinks, isMeasured }: MeshPlan): readonly LinkBasis[] {
  if (hasLinks) return isMeasured ? ["good"] : [];
  return system === "thread" ? ["open"] : ["town", "open"];
}

/** Connectivity under the simulated radio; `undefined` if most nodes are out of range. */
function simulateConnectivity(
  text: string,
  file: string,
  set: readonly string[] = [],
): NetworkConnectivity | undefined {
  const request = { file, seed: undefined, set };
  const opened = requireOpened(openScenarioText(text, request));
  try {
    return networkConnectivity(buildWorld(opened.scenario, opened.text));
  } catch (error) {
    if (error instanceof SetupError && error.found.includes("out of reach")) return undefined;
    throw new ScenarioError([setupProblem(request, opened.scenario, error)]);
  }
}

function connectivityFromLinks({ mesh, gateways }: MeshPlan): NetworkConnectivity {
  const names = mesh.nodes.map(({ name }) => name);
  return { names, gateways: gateways.map((name) => names.indexOf(name)), graph: buildMeshGraph(mesh) };
}

/** Adds isolated nodes, which belong to the mesh but are not simulated. */
function buildTopology(
  { mesh, system, hasLinks }: MeshPlan,
  { names, gateways, graph }: NetworkConnectivity,
): NamedTopology {
  const known = new Set(names);
  const alone = hasLinks ? mesh.nodes.filter(({ name }) => !known.has(name)).map(({ name }) => name) : [];
  const all = [...names, ...alone];
  const nodes = new Map<string, MeshNode>(mesh.nodes.map((node) => [node.name, node]));
  const roles = all.map((name) => nodes.get(name)?.role);
  // In MeshCore only repeaters forward.
  const onlyRelaysForward = system === "meshcore" && roles.includes("relay");
  return {
    ...{ names: all, gateways },
    graph: { order: all.length, neighbours: [...graph.neighbours, ...alone.map(() => [])] },
    isLeaf: (vertex) => roles[vertex] === "leaf" || (onlyRelaysForward && roles[vertex] !== "relay"),
    isOnBattery: (vertex) => nodes.get(all[vertex]!)?.isOnMains === false,
    isOnMains: (vertex) => nodes.get(all[vertex]!)?.isOnMains === true || roles[vertex] === "relay",
  };
}
