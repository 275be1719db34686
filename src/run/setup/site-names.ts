/** Reads node names from a placement or topology file, and determines which are gateways. */
import { readPlacedNodeNames } from "../../../models/placement/file-placement.ts";
import { file, readTopologyNodeNames } from "../../../models/topology/file-topology.ts";
import { largestComponent } from "../../../models/topology/graph.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { defaultGatewayNames, placeGateways } from "./gateways.ts";
import { requireNode } from "./node-names.ts";
import { SetupError, withSetupErrors } from "./setup-error.ts";

export interface SiteNames {
  /** Sensing nodes; `undefined` if they are named elsewhere. */
  readonly names: readonly string[] | undefined;
  /** `undefined`: the default names. */
  readonly gatewayNames: readonly string[] | undefined;
}

const NO_NAMES: SiteNames = { names: undefined, gatewayNames: undefined };

/** Notes which of the file's nodes became gateways, unless their names show it. */
export function siteAssumptions({ gatewayNames = [] }: SiteNames): readonly string[] {
  if (gatewayNames.every((name) => /^gateway(-\d+)?$/u.test(name))) return [];
  const [verb, what] = gatewayNames.length === 1 ? ["is", "the gateway"] : ["are", "gateways"];
  return [
    `${gatewayNames.join(", ")} ${verb} ${what}: mains-powered, and without a sensor (gatewayNodes names others).`,
  ];
}

/**
 * Reads the names.
 * @param isNamed whether the nodes already have names, which the file must then match
 * @throws SetupError if the file is unusable
 */
export function readSiteNames(
  { nodes, topology }: Settings,
  text: (path: string) => string,
  isNamed: boolean,
): SiteNames {
  const { placement, gateways } = nodes;
  if (topology?.kind === "file") {
    const { path, gatewayNodes, gateway } = topology;
    const names = withSetupErrors(["topology"], () => readTopologyNodeNames(text(path), path));
    const listed = findGateways(names, gatewayNodes, { gateways, path: ["topology"] });
    if (isNamed) return { names: undefined, gatewayNames: gatewayNodes };
    if (listed !== undefined || gateways === 0) return withoutGateways(names, listed);
    const context = { order: names.length, names, text, random: () => 0 };
    const component = largestComponent(withSetupErrors(["topology"], () => file.build(topology, context)));
    if (component.graph.order <= gateways) return withoutGateways(names, undefined);
    const chosen = [...placeGateways(component.graph, gateways, gateway)].map(
      (vertex) => names[component.vertices[vertex]!]!,
    );
    return withoutGateways(names, chosen);
  }
  if (placement?.kind !== "file") return NO_NAMES;
  const { path, gatewayNodes } = placement;
  const names = withSetupErrors(["nodes", "placement"], () => readPlacedNodeNames(text(path), path));
  const known = findGateways(names, gatewayNodes, { gateways, path: ["nodes", "placement"] });
  return isNamed ? { names: undefined, gatewayNames: gatewayNodes } : withoutGateways(names, known);
}

function withoutGateways(names: readonly string[], gatewayNames: readonly string[] | undefined): SiteNames {
  const chosen = new Set(gatewayNames);
  return { names: names.filter((name) => !chosen.has(name)), gatewayNames };
}

/** The gateways that the scenario lists, or nodes with default gateway names; `undefined` if neither. */
function findGateways(
  names: readonly string[],
  requested: readonly string[] | undefined,
  { gateways, path }: { readonly gateways: number; readonly path: readonly string[] },
): readonly string[] | undefined {
  if (requested === undefined) {
    const defaults = defaultGatewayNames(gateways);
    return gateways > 0 && defaults.every((name) => names.includes(name)) ? defaults : undefined;
  }
  const nameSet = new Set(names);
  for (const [index, name] of requested.entries()) requireNode(name, [...path, "gatewayNodes", index], nameSet);
  if (requested.length === gateways) return requested;
  throw new SetupError(
    [...path, "gatewayNodes"],
    `${requested.length} of them`,
    `${gateways}, as many as nodes.gateways`,
    `set nodes.gateways to ${requested.length}`,
  );
}
