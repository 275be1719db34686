/** A mesh from its owner's files, ready to be asked about. */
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
  /** From the scenario's folder. */
  readonly paths: MeshPaths;
  readonly title: string;
  /** Of the scenario: nothing is read or written there. */
  readonly file: string;
  readonly said: SaidOfMesh;
}

/**
 * Which links count. `good`: those of the file over which most frames arrive; `all`: all of the file, since over the good ones most nodes
 * are out of reach; `unrated`: all of the file, which says nothing of their quality; `town`, `open`: guessed from distances in a flat
 * town, or with nothing in the way.
 */
export type LinkBasis = "good" | "all" | "unrated" | "town" | "open";

export interface AdvisedMesh {
  readonly plan: MeshPlan;
  readonly ways: NamedWays;
  readonly basis: LinkBasis;
  /** The node that would help most as a ROUTER of Meshtastic; `undefined` where that is not tried. */
  readonly router?: string | undefined;
  /** The text of a scenario for it; `undefined` where none can be run. */
  readonly scenario: string | undefined;
}

/** @throws {SaidError | ScenarioError} where the mesh cannot be asked about */
export function advisedMesh({ mesh, paths, title, file, said }: AskedMesh): AdvisedMesh {
  const plan = meshPlanOf(mesh, said);
  const bases: readonly LinkBasis[] = basesOf(plan);
  for (const basis of bases) {
    const draft = { paths, title, isOpen: basis === "open" };
    const heard = heardIn(meshScenario(plan, draft), file);
    if (heard === undefined) continue;
    const ways = waysOf(plan, heard);
    // Who should relay is not known from a guess. Meshes of MeshCore need somebody who does.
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

/** On whom most others depend, unless it runs on a battery, is a gateway or relays first already. */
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
 * Who is cut off with another preset, whose links reach less far or further.
 * @param file of the scenario that `advisedMesh` drafted
 */
export function waysWithPreset({ plan, scenario }: AdvisedMesh, preset: string, file: string): NamedWays | undefined {
  const heard = scenario && heardIn(scenario, file, [`radio.preset=${preset}`]);
  return heard ? waysOf(plan, heard) : undefined;
}

/** Whether who hears whom is a guess from distances. */
export function isGuess({ basis }: Pick<AdvisedMesh, "basis">): boolean {
  return basis === "town" || basis === "open";
}

/** What can be simulated, the likeliest first. Meshes of IEEE 802.15.4 are seldom spread over a town. */
function basesOf({ system, hasLinks, isMeasured }: MeshPlan): readonly LinkBasis[] {
  if (hasLinks) return isMeasured ? ["good"] : [];
  return system === "thread" ? ["open"] : ["town", "open"];
}

/** Who hears whom by the simulated radio; `undefined` where most nodes are out of reach. */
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

/** Nodes that nobody hears are in no world, but in the mesh. */
function waysOf({ mesh, system, hasLinks }: MeshPlan, { names, gateways, graph }: Hearing): NamedWays {
  const known = new Set(names);
  const alone = hasLinks ? mesh.nodes.filter(({ name }) => !known.has(name)).map(({ name }) => name) : [];
  const all = [...names, ...alone];
  const nodes = new Map<string, MeshNode>(mesh.nodes.map((node) => [node.name, node]));
  const roles = all.map((name) => nodes.get(name)?.role);
  // In a mesh of MeshCore only repeaters pass messages on.
  const isSilent = system === "meshcore" && roles.includes("relay");
  return {
    ...{ names: all, gateways },
    graph: { order: all.length, neighbours: [...graph.neighbours, ...alone.map(() => [])] },
    isLeaf: (vertex) => roles[vertex] === "leaf" || (isSilent && roles[vertex] !== "relay"),
    isOnBattery: (vertex) => nodes.get(all[vertex]!)?.isOnMains === false,
    isOnMains: (vertex) => nodes.get(all[vertex]!)?.isOnMains === true || roles[vertex] === "relay",
  };
}
