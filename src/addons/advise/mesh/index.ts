/** Analyses the graph of a user's mesh and drafts a scenario for it, for the command and the page. `in-folder.ts` simulates it. */

import type { MeshNode } from "../../../../models/data/site/mesh.ts";
import { requireOpened, ScenarioError } from "../../../platform/node/load-scenario.ts";
import { openScenarioText, setupProblem } from "../../../platform/node/scenario-file.ts";
import { PartitionError } from "../../../run/base/setup-error.ts";
import { type NetworkConnectivity, networkConnectivity } from "../../../run/plan/connectivity.ts";
import { buildWorld } from "../../../run/setup/world.ts";
import { refusingOutOfRange } from "../../../scenario/resolved.ts";
import type { ParsedMesh } from "../../importers/api.ts";
import { OptionError } from "../logs/advice-options.ts";
import { buildMeshGraph } from "./mesh-file.ts";
import { type MeshOptions, type MeshPlan, planMesh } from "./mesh-plan.ts";
import { renderMeshScenario } from "./mesh-scenario.ts";
import { mergeMeshPositions } from "./parse-mesh.ts";
import { analyzeTopology, type NamedTopology, type TopologyFindings } from "./topology-findings.ts";

export interface MeshFile {
  readonly name: string;
  /** Relative to the scenario's folder. */
  readonly path: string;
  readonly mesh: ParsedMesh;
}

/**
 * Source of the links. `good`: the file's links that the radio would use; `all`: all the file's links, as the usable ones leave most nodes
 * unreachable; `unrated`: all links of a file without link quality; `town`, `open`: estimated from distances, in a flat town or with line
 * of sight.
 */
export type LinkBasis = "good" | "all" | "unrated" | "town" | "open";

export interface MeshAnalysis {
  readonly title: string;
  readonly plan: MeshPlan;
  /** `undefined` if links are estimated: terrain and buildings determine them, so distances would hide every dependence. */
  readonly topology: TopologyFindings | undefined;
  readonly basis: LinkBasis;
  /** Best candidate for Meshtastic's ROUTER role, if one is tried. */
  readonly router?: string | undefined;
  /** Whether IEEE 802.15.4 leaves are simulated with their receivers on. */
  readonly leavesListen?: boolean;
  /** Scenario text; `undefined` if the mesh cannot be simulated. */
  readonly scenario: string | undefined;
}

/**
 * Analyses a mesh.
 * @param positions a separate file with positions, names and hardware
 * @param file the scenario's path; it is neither read nor written
 * @throws {OptionError | ScenarioError} if the description is insufficient or invalid
 */
export function analyzeMesh(
  main: MeshFile,
  positions: MeshFile | undefined,
  file: string,
  options: MeshOptions,
): MeshAnalysis {
  const mesh = positions === undefined ? main.mesh : mergeMeshPositions(main.mesh, positions.mesh);
  const plan = planMesh(mesh, options, positions?.mesh.linksOf);
  const title = `The mesh of ${main.name}`;
  for (const basis of candidateLinkBases(plan)) {
    const draft = { paths: { mesh: main.path, places: positions?.path }, title, isOpen: basis === "open" };
    const connectivity = simulateConnectivity(renderMeshScenario(plan, { ...draft, leavesListen: true }), file);
    if (connectivity === undefined) continue;
    const topology = analyzeTopology(buildTopology(plan, connectivity));
    // Estimated links are too uncertain for choosing relays, but MeshCore needs some.
    const relays = plan.hasLinks || plan.system === "meshcore" ? topology.relays : [];
    const router = plan.system === "meshtastic" && plan.hasLinks ? chooseRouter(plan, topology) : undefined;
    // A sleepy leaf cannot be simulated without a parent.
    const leavesListen =
      plan.system === "thread" && topology.connected < connectivity.names.length - plan.gateways.length;
    const scenario = renderMeshScenario(plan, { ...draft, relays, router, leavesListen });
    return { title, plan, topology: plan.hasLinks ? topology : undefined, basis, router, scenario, leavesListen };
  }
  if (!plan.hasLinks)
    throw new OptionError(
      "Most nodes are too far from each other for their radios: neighbour tables would give the actual links.",
    );
  const names = mesh.nodes.map(({ name }) => name);
  const gateways = plan.gateways.map((name) => names.indexOf(name));
  const topology = analyzeTopology(buildTopology(plan, { names, gateways, graph: buildMeshGraph(mesh) }));
  return { title, plan, topology, basis: plan.isMeasured ? "all" : "unrated", scenario: undefined };
}

/** The node on which most others depend, excluding battery nodes, gateways and existing relays. */
function chooseRouter({ nodes }: MeshPlan, { critical, gateways, onBattery }: TopologyFindings): string | undefined {
  const excluded = [...gateways, ...onBattery, ...nodes.filter(({ role }) => role === "relay").map(({ name }) => name)];
  return critical.find(({ node }) => !excluded.includes(node))?.node;
}

/**
 * Recomputes the topology of measured links for another LoRa preset, which changes the range.
 * @param file path of the drafted scenario
 */
export function topologyWithPreset({ plan, scenario }: MeshAnalysis, preset: string, file: string) {
  if (scenario === undefined || !plan.hasLinks) return undefined;
  const connectivity = simulateConnectivity(scenario, file, [`radio.preset=${preset}`]);
  return connectivity && analyzeTopology(buildTopology(plan, connectivity));
}

/** Most likely first. IEEE 802.15.4 meshes seldom span a town. */
function candidateLinkBases({ system, hasLinks, isMeasured }: MeshPlan): readonly LinkBasis[] {
  if (hasLinks) return isMeasured ? ["good"] : [];
  return system === "thread" ? ["open"] : ["town", "open"];
}

/** Connectivity under the simulated radio; `undefined` if most nodes are out of range. */
function simulateConnectivity(text: string, file: string, set: string[] = []): NetworkConnectivity | undefined {
  const request = { file, seed: undefined, set };
  const opened = requireOpened(openScenarioText(text, request));
  try {
    return networkConnectivity(buildWorld(refusingOutOfRange(opened.scenario), opened.text));
  } catch (error) {
    if (error instanceof PartitionError) return undefined;
    throw new ScenarioError([setupProblem(request, opened.scenario, error)]);
  }
}

/** Adds isolated nodes, which belong to the mesh but are not simulated. */
function buildTopology({ mesh, system, hasLinks }: MeshPlan, connectivity: NetworkConnectivity): NamedTopology {
  const { names, gateways, graph } = connectivity;
  const simulated = new Set(names);
  const isolated = hasLinks ? mesh.nodes.filter(({ name }) => !simulated.has(name)).map(({ name }) => name) : [];
  const all = [...names, ...isolated];
  const nodes = new Map<string, MeshNode>(mesh.nodes.map((node) => [node.name, node]));
  const roles = all.map((name) => nodes.get(name)?.role);
  // In MeshCore only repeaters forward.
  const onlyRelaysForward = system === "meshcore" && roles.includes("relay");
  return {
    names: all,
    gateways,
    graph: { order: all.length, neighbours: [...graph.neighbours, ...isolated.map(() => [])] },
    isLeaf: (vertex) => roles[vertex] === "leaf" || (onlyRelaysForward && roles[vertex] !== "relay"),
    isOnBattery: (vertex) => nodes.get(all[vertex])?.isOnMains === false,
    isOnMains: (vertex) => nodes.get(all[vertex])?.isOnMains === true || roles[vertex] === "relay",
  };
}
