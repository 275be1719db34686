/** Resolves the selectors of faults and traffic to nodes. */

import type { Position } from "../../../models/placement/placement.ts";
import type { NodeSpec, WorldSpec } from "../../../sim/world-spec.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import { SetupError } from "../base/setup-error.ts";
import type { FaultSettings } from "./drawn-fault.ts";
import type { NamedGroups } from "./node-groups.ts";
import { mainRelay, routingTree } from "./relay-loss.ts";

/** The network from which nodes are selected. */
export interface SelectableNetwork extends Pick<WorldSpec, "medium"> {
  readonly nodes: readonly Pick<NodeSpec, "name" | "isGateway" | "isLeaf">[];
  /** `undefined` with a topology. */
  readonly positions: readonly Position[] | undefined;
  readonly groups?: NamedGroups;
  /** Each node's next hop in the run, if that is known. It then decides the main relay. */
  readonly surveyedParents?: Int32Array | undefined;
}

export type NodeSelector = FaultSettings["who"];
type Region = Exclude<NodeSelector, string | readonly string[]>;

/**
 * The nodes that a selector matches, ascending.
 * @param path of the setting
 * @throws SetupError for an invalid region
 */
export function selectNodes(who: NodeSelector, world: SelectableNetwork, path: SettingPath): readonly number[] {
  const { nodes } = world;
  const nodesWhere = (predicate: (node: number) => boolean) =>
    nodes.flatMap((_, node) => (predicate(node) ? [node] : []));
  if (who === "gateways") return nodesWhere((node) => nodes[node].isGateway);
  if (who === "all") return nodesWhere((node) => !nodes[node].isGateway);
  if (isList(who)) return nodesNamed(who, world);

  if (typeof who !== "string") return nodesWhere(regionPredicate(who, world, path));
  if (!["relays", "leaves", "main-relay"].includes(who)) {
    const named = nodesNamed([who], world);
    return named.length > 0 ? named : (world.groups?.get(who) ?? []);
  }
  const { parents } = routingTree(world);
  if (who === "main-relay") return mainRelay(world.surveyedParents ?? parents, (node) => nodes[node].isGateway);
  const relays = new Set(parents);
  return nodesWhere((node) => !nodes[node].isGateway && relays.has(node) === (who === "relays"));
}

/** The nodes that have these names, ascending. */
export function nodesNamed(names: readonly string[], { nodes }: Pick<SelectableNetwork, "nodes">): readonly number[] {
  const named = new Set(names);
  return nodes.flatMap(({ name }, node) => (named.has(name) ? [node] : []));
}

function isList(who: NodeSelector): who is readonly string[] {
  return Array.isArray(who);
}

function regionPredicate(
  { near, within, x, y }: Region,
  { nodes, positions }: SelectableNetwork,
  path: SettingPath,
): (node: number) => boolean {
  if (positions === undefined)
    throw new SetupError(
      path,
      "a position",
      "names of nodes",
      "nodes have positions only if the scenario has no topology",
    );
  if ((near === undefined) !== (within === undefined) || (near ?? x ?? y) === undefined)
    throw new SetupError(
      path,
      "an incomplete position",
      "{ near: node-3, within: 20 m } or { x: [0 m, 30 m], y: [0 m, 30 m] }",
    );
  const isBetween = (range: readonly [number, number] | undefined, at: number) =>
    range === undefined || (at >= range[0] && at <= range[1]);
  const centre =
    typeof near === "string"
      ? positions[nodes.findIndex(({ name }) => name === near)]
      : near && { x: near[0], y: near[1] };
  return (node) => {
    const at = positions[node];
    const isNear = centre === undefined || (at.x - centre.x) ** 2 + (at.y - centre.y) ** 2 <= within! ** 2;
    return isNear && isBetween(x, at.x) && isBetween(y, at.y);
  };
}
