/** Derives the connectivity of a user's mesh from its files and drafts a scenario for it. */
import { type Hearing, hearingIn } from "../../experiment/build/hearing.ts";
import { SetupError } from "../../experiment/build/setup-error.ts";
import { buildWorld } from "../../experiment/build/world.ts";
import type { KnownMesh } from "../../files/mesh/mesh-in.ts";
import type { MeshNode } from "../../files/site/mesh.ts";
import { SaidError } from "../advise/said.ts";
import { required, ScenarioError } from "../load-scenario.ts";
import { openScenarioText, setupProblem } from "../scenario-file.ts";
import { dependenceIn } from "./dependence.ts";
import { type MeshPaths, meshScenario } from "./draft-mesh.ts";
import type { NamedWays } from "./mesh-answers.ts";
import { type MeshPlan, meshPlanOf, type SaidOfMesh } from "./mesh-plan.ts";
import { graphOf } from "./mesh-summary.ts";
import { relaysFor } from "./relays.ts";

export interface AskedMesh {
  readonly mesh: KnownMesh;
  /** Relative to the scenario's folder. */
  readonly paths: MeshPaths;
  readonly title: string;
  /** The scenario's path; it is neither read nor written. */
  readonly file: string;
  readonly said: SaidOfMesh;
}

/**
 * Source of the links. `good`: the file's links that deliver most frames; `all`: all the file's links, as the good ones leave most nodes
 * unreachable; `unrated`: all links of a file without link quality; `town`, `open`: estimated from distances, in a flat town or with line
 * of sight.
 */
export type LinkBasis = "good" | "all" | "unrated" | "town" | "open";

export interface AdvisedMesh {
  readonly plan: MeshPlan;
  readonly ways: NamedWays;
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
export function advisedMesh({ mesh, paths, title, file, said }: AskedMesh): AdvisedMesh {
  const plan = meshPlanOf(mesh, said);
  const bases: readonly LinkBasis[] = basesOf(plan);
  for (const basis of bases) {
    const draft = { paths, title, isOpen: basis === "open" };
    const heard = heardIn(meshScenario(plan, draft), file);
    if (heard === undefined) continue;
    const ways = waysOf(plan, heard);
    // Estimated links are too uncertain for choosing relays, but MeshCore needs some.
    const isChosen = plan.hasLinks || plan.system === "meshcore";
    const relays = isChosen ? relaysFor(ways, ways.isOnMains).relays.map((relay) => ways.names[relay]!) : [];
    const router = plan.system === "meshtastic" && plan.hasLinks ? routerIn(plan, ways) : undefined;
    return { plan, ways, basis, router, scenario: meshScenario(plan, { ...draft, relays, router }) };
  }
  if (!plan.hasLinks)
    throw new SaidError(
      "Most nodes are too far from each other for their radios: neighbour tables would give the actual links.",
    );
  return { plan, ways: waysOf(plan, byLinks(plan)), basis: plan.isMeasured ? "all" : "unrated", scenario: undefined };
}

/** The node on which most others depend, excluding battery nodes, gateways and existing relays. */
function routerIn({ nodes }: MeshPlan, { names, gateways, isOnBattery, ...ways }: NamedWays): string | undefined {
  const { cutOff } = dependenceIn({ ...ways, gateways });
  const isRelay = (name: string) => nodes.some((node) => node.name === name && node.role === "relay");
  const able = names.flatMap((name, vertex) =>
    gateways.includes(vertex) || isOnBattery(vertex) || isRelay(name) ? [] : [{ name, others: cutOff[vertex]!.length }],
  );
  const best = able.toSorted((one, other) => other.others - one.others)[0];
  return best !== undefined && best.others > 0 ? best.name : undefined;
}

/**
 * Recomputes the topology for another LoRa preset, which changes the range.
 * @param file path of the drafted scenario
 */
export function waysWithPreset({ plan, scenario }: AdvisedMesh, preset: string, file: string): NamedWays | undefined {
  const heard = scenario && heardIn(scenario, file, [`radio.preset=${preset}`]);
  return heard ? waysOf(plan, heard) : undefined;
}

/** Whether the links are estimated from distances. */
export function isGuess({ basis }: Pick<AdvisedMesh, "basis">): boolean {
  return basis === "town" || basis === "open";
}

/** Most likely first. IEEE 802.15.4 meshes seldom span a town. */
function basesOf({ system, hasLinks, isMeasured }: MeshPlan): readonly LinkBasis[] {
  if (hasLinks) return isMeasured ? ["good"] : [];
  return system === "thread" ? ["open"] : ["town", "open"];
}

/** Connectivity under the simulated radio; `undefined` if most nodes are out of range. */
function heardIn(text: string, file: string, set: readonly string[] = []): Hearing | undefined {
  const request = { file, seed: undefined, set };
  const opened = required(openScenarioText(text, request));
  try {
    return hearingIn(buildWorld(opened.scenario, opened.text));
  } catch (error) {
    if (error instanceof SetupError && error.found.includes("out of reach")) return undefined;
    throw new ScenarioError([setupProblem(request, opened.scenario, error)]);
  }
}

function byLinks({ mesh, gateways }: MeshPlan): Hearing {
  const names = mesh.nodes.map(({ name }) => name);
  return { names, gateways: gateways.map((name) => names.indexOf(name)), graph: graphOf(mesh) };
}

/** Adds isolated nodes, which belong to the mesh but are not simulated. */
function waysOf({ mesh, system, hasLinks }: MeshPlan, { names, gateways, graph }: Hearing): NamedWays {
  const known = new Set(names);
  const alone = hasLinks ? mesh.nodes.filter(({ name }) => !known.has(name)).map(({ name }) => name) : [];
  const all = [...names, ...alone];
  const nodes = new Map<string, MeshNode>(mesh.nodes.map((node) => [node.name, node]));
  const roles = all.map((name) => nodes.get(name)?.role);
  // In MeshCore only repeaters forward.
  const isSilent = system === "meshcore" && roles.includes("relay");
  return {
    ...{ names: all, gateways },
    graph: { order: all.length, neighbours: [...graph.neighbours, ...alone.map(() => [])] },
    isLeaf: (vertex) => roles[vertex] === "leaf" || (isSilent && roles[vertex] !== "relay"),
    isOnBattery: (vertex) => nodes.get(all[vertex]!)?.isOnMains === false,
    isOnMains: (vertex) => nodes.get(all[vertex]!)?.isOnMains === true || roles[vertex] === "relay",
  };
}
