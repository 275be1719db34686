/** Summarises the nodes and links read from a mesh file, for scenario validation. */

import { sumBy } from "../../../models/base/sums.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { BuiltWorld } from "./built-world.ts";

const MAX_NAMES_LISTED = 6;

/** Returns `undefined` if the nodes do not come from a file. */
export function summariseSite(
  { nodes: nodeSettings, topology }: Settings,
  { world, medium }: BuiltWorld,
): string | undefined {
  const file = [topology, nodeSettings.placement].find((source) => source?.kind === "file") as
    | { readonly path: string }
    | undefined;
  if (file === undefined) return undefined;
  const { nodes } = world;
  const { neighbours } = medium.reachability().graph;
  const gateways = nodes.filter(({ isGateway }) => isGateway).map(({ name }) => name);
  const isolated = nodes.filter((_, node) => neighbours[node].length === 0).map(({ name }) => name);
  const gatewayText =
    gateways.length === 0 ? "no gateway" : `${formatNames(gateways)} as the gateway${gateways.length > 1 ? "s" : ""}`;
  const links = sumBy(neighbours, (adjacent) => adjacent.length) / 2;
  const rest =
    isolated.length === 0 ? "" : `; ${formatNames(isolated)} ${isolated.length === 1 ? "has" : "have"} no links`;
  return `${file.path}: ${nodes.length} nodes, with ${gatewayText}, and ${links} usable links${rest}.`;
}

function formatNames(names: readonly string[]): string {
  const rest = names.length - MAX_NAMES_LISTED;
  return rest > 0 ? `${names.slice(0, MAX_NAMES_LISTED).join(", ")} and ${rest} more` : names.join(", ");
}
