/** Who is struck by a fault, among those whom it may strike. */

import type { Position } from "../../../models/placement/placement.ts";
import { deriveKey, type RngKey, uniform } from "../../../sim/base/chance.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { mainRelay, routingTree } from "../common-faults/relay-loss.ts";
import type { FaultSettings } from "../drawn-fault.ts";
import { SetupError } from "./setup-error.ts";

/** The network into which faults are injected. */
export interface FaultTargetWorld extends Pick<WorldSpec, "seed" | "durationUs" | "nodes" | "medium"> {
  /** `undefined` with a topology. */
  readonly positions: readonly Position[] | undefined;
}

type FaultTarget = FaultSettings["who"];
type Region = Exclude<FaultTarget, string | readonly string[]>;

/** Index of the draw that rounds a fractional node count; draw 0 is the time. */
const ROUNDING_DRAW = 1;

/**
 * The nodes that an entry can affect.
 * @throws SetupError for an invalid region
 */
export function candidateNodes(who: FaultTarget, world: FaultTargetWorld, entry: number): readonly number[] {
  const { nodes } = world;
  const those = (is: (node: number) => boolean) => nodes.flatMap((_, node) => (is(node) ? [node] : []));
  if (who === "gateways") return those((node) => nodes[node]!.isGateway);
  if (who === "all") return those((node) => !nodes[node]!.isGateway);
  if (isList(who)) return nodesNamed(who, world);
  if (typeof who === "string" && !isRoleName(who)) return nodesNamed([who], world);
  if (typeof who !== "string") return those(regionPredicate(who, world, ["faults", entry, "who"]));
  const { parents } = routingTree(world);
  if (who === "main-relay") return mainRelay(parents, (node) => nodes[node]!.isGateway);
  const relays = new Set(parents);
  return those((node) => !nodes[node]!.isGateway && relays.has(node) === (who === "relays"));
}

export function nodesNamed(names: readonly string[], { nodes }: Pick<FaultTargetWorld, "nodes">): readonly number[] {
  const named = new Set(names);
  return nodes.flatMap(({ name }, node) => (named.has(name) ? [node] : []));
}

function isRoleName(who: string): boolean {
  return who === "relays" || who === "leaves" || who === "main-relay";
}

function isList(who: FaultTarget): who is readonly string[] {
  return Array.isArray(who);
}

function regionPredicate(
  { near, within, x, y }: Region,
  { nodes, positions }: FaultTargetWorld,
  path: readonly (string | number)[],
): (node: number) => boolean {
  if (positions === undefined)
    throw new SetupError(
      path,
      "a position",
      "names of nodes",
      "nodes have positions where the scenario has no topology",
    );
  if ((near === undefined) !== (within === undefined) || (near ?? x ?? y) === undefined)
    throw new SetupError(
      path,
      "an incomplete position",
      "{ near: node-3, within: 20 m } or { x: [0 m, 30 m], y: [0 m, 30 m] }",
    );
  const isBetween = (range: readonly [number, number] | undefined, at: number) =>
    range === undefined || (at >= range[0] && at <= range[1]);
  const middle = typeof near === "string" ? positions[nodes.findIndex(({ name }) => name === near)]! : toPosition(near);
  return (node) => {
    const at = positions[node]!;
    const isNear = middle === undefined || (at.x - middle.x) ** 2 + (at.y - middle.y) ** 2 <= within! ** 2;
    return isNear && isBetween(x, at.x) && isBetween(y, at.y);
  };
}

function toPosition(point: readonly number[] | undefined): Position | undefined {
  return point && { x: point[0]!, y: point[1]! };
}

/** Picks the affected nodes. Draws are keyed by name, so adding a node changes no other's draw. */
export function pickTargets(
  among: readonly number[],
  pick: FaultSettings["pick"],
  key: RngKey,
  { nodes }: Pick<FaultTargetWorld, "nodes">,
): readonly number[] {
  if (pick === undefined) return among;
  const wanted = pick < 1 ? pick * among.length : pick;
  const rest = wanted - Math.floor(wanted);
  const count = Math.floor(wanted) + (uniform(key, ROUNDING_DRAW) < rest ? 1 : 0);
  const luck = among.map((node) => ({ node, draw: uniform(deriveKey(key, nodes[node]!.name), 0) }));
  const chosen = luck.sort((a, b) => a.draw - b.draw).slice(0, count);
  return chosen.map(({ node }) => node).sort((a, b) => a - b);
}
