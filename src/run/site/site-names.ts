/** Reads node names from a placement or topology file, and determines which are gateways. */

import { type Diagnostic, diagnose, diagnosticText } from "../../../models/base/diagnostics/diagnostic.ts";
import { type MeshHeader, meshHeader, parseMeshHeader, parseMeshTable } from "../../../models/data/site/mesh-table.ts";
import { isNeighbourTable } from "../../../models/data/site/neighbour-table.ts";
import { hasPositions } from "../../../models/data/site/position-table.ts";
import { fileDiagnostics, leftOutWarnings } from "../../../models/data/site/site-notes.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import { readPlacedNodeNames } from "../../../models/placement/file-placement.ts";
import { file, readTopologyNodeNames } from "../../../models/topology/file-topology.ts";
import { largestComponent } from "../../../models/topology/graph.ts";
import type { GraphSettings } from "../../scenario/description.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { PartitionError, SetupError, withSetupErrors } from "../base/setup-error.ts";
import { defaultGatewayNames, placeGateways } from "./gateways.ts";
import { requireNode } from "./node-names.ts";
import { type StatedRoles, statedRoles } from "./stated-roles.ts";

export interface SiteNames {
  /** Sensing nodes; `undefined` if they are named elsewhere. */
  readonly names: readonly string[] | undefined;
  /** `undefined`: the default names. */
  readonly gatewayNames: readonly string[] | undefined;
  /** The names in the placement's file, in its order, if it places the nodes. */
  readonly placedNames?: readonly string[];
  readonly statedRoles?: StatedRoles | undefined;
  /** What the files' readers dropped, assumed or converted. */
  readonly diagnostics?: readonly Diagnostic[];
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

/** Adds the readers' notes to the error for a partitioned network, since they may explain it. */
export function withSiteNotes<T>({ diagnostics = [] }: SiteNames, build: () => T): T {
  try {
    return build();
  } catch (error) {
    if (!(error instanceof PartitionError) || diagnostics.length === 0) throw error;
    const hint = `${error.hint}. ${diagnostics.map(diagnosticText).join(" ").slice(0, -1)}`;
    throw new PartitionError(error.path, error.found, error.expected, hint);
  }
}

/** What a site's files state besides links and positions. */
interface SiteHeaders {
  readonly links: MeshHeader;
  readonly positions: MeshHeader;
  /** The nodes that either marks as gateways. */
  readonly gateways: readonly string[];
}

/**
 * Reads the headers of the topology's and the placement's files.
 * @throws SetupError if a file is unusable
 */
export function readSiteHeaders(
  { nodes, topology }: Pick<Settings, "nodes"> & { readonly topology?: GraphSettings | undefined },
  text: (path: string) => string,
): SiteHeaders {
  const read = (source: GraphSettings | Settings["nodes"]["placement"], part: "links" | "positions"): MeshHeader =>
    source?.kind !== "file"
      ? {}
      : (parseMeshHeader(text(source.path)) ??
        meshHeader(
          parseMeshTable(text(source.path), source.path, {
            links: part === "links",
            // A table of links may list nodes and roles too.
            positions: part === "positions" || (nodes.placement === undefined && hasPositions(text(source.path))),
          }),
        ));
  const links = withSetupErrors(["topology"], () => read(topology, "links"));
  const positions = withSetupErrors(["nodes", "placement"], () => read(nodes.placement, "positions"));
  return { links, positions, gateways: [...new Set([...(links.gateways ?? []), ...(positions.gateways ?? [])])] };
}

/**
 * Reads the names.
 * @param ownNames the names that the sensing nodes already have, if any, which the file must then match
 * @throws SetupError if the file is unusable
 */
export function readSiteNames(
  settings: Settings,
  text: (path: string) => string,
  ownNames: readonly string[] | undefined,
): SiteNames {
  const { nodes, topology } = settings;
  if (topology?.kind !== "file" && nodes.placement?.kind !== "file") return NO_NAMES;
  const [linksPath, positionsPath] = [topology, nodes.placement].map((source) =>
    source?.kind === "file" ? source.path : undefined,
  );
  const { links, positions, gateways: marked } = readSiteHeaders(settings, text);
  const sensing = new Set(ownNames);
  const eligible = marked.filter((name) => !sensing.has(name));
  const site = chooseNames(settings, text, ownNames !== undefined, eligible);
  const simulated = new Set([
    ...(ownNames ?? site.names ?? []),
    ...(site.gatewayNames ?? defaultGatewayNames(nodes.gateways)),
  ]);
  const missing = ({ names }: MeshHeader) => [...new Set(names)].filter((name) => !simulated.has(name));
  const diagnostics = [...(site.diagnostics ?? [])];
  if (linksPath !== undefined) {
    // Without a placement, positions only draw the map, but the warnings about their nodes still hold.
    const ofNodes =
      linksPath === positionsPath ? [] : (links.positionNotes ?? []).filter((note) => typeof note !== "string");
    const notes = [...leftOutWarnings("unlinked-nodes", missing(links)), ...(links.linkNotes ?? []), ...ofNodes];
    diagnostics.push(...fileDiagnostics(linksPath, "topology.path", notes));
  }
  if (positionsPath !== undefined) {
    const reported = new Set(links.names);
    const placed = new Set(site.placedNames);
    const byCause = Map.groupBy(
      missing(positions).filter((name) => !reported.has(name)),
      (name) => (linksPath ? "unlinked-nodes" : placed.has(name) ? "nodes-unused" : "unplaced-nodes"),
    );
    const leftOut = [...byCause].flatMap(([code, names]) => leftOutWarnings(code, names));
    diagnostics.push(
      ...fileDiagnostics(positionsPath, linksPath ? "topology.path" : "nodes.placement.path", leftOut),
      ...fileDiagnostics(positionsPath, "nodes.placement.path", positions.positionNotes),
    );
  }
  const roles = statedRoles([links, positions], settings);
  const listed = new Set(typeof nodes.mains === "object" ? nodes.mains : []);
  const powered = roles.mains.filter((name) => listed.has(name));
  if (powered.length > 0) {
    const note = `${linksPath ?? positionsPath}: Mains-powered, as the file states (nodes.mains): ${shortList(powered)}.`;
    diagnostics.push(diagnose("site-reading", note, { path: "nodes.mains", values: { nodes: powered } }));
  }
  const demoted = marked.filter((name) => sensing.has(name) || site.names?.includes(name));
  if (demoted.length > 0)
    diagnostics.push(
      diagnose(
        "gateways-demoted",
        `Gateways in the file, but ordinary nodes here (nodes.gateways, gatewayNodes): ${shortList(demoted)}.`,
        { path: "nodes.gateways", values: { nodes: demoted } },
      ),
    );
  const usesLinks = (topology ?? settings.channel?.links) !== undefined;
  if (positionsPath && !usesLinks && positions.linksOf === undefined && isNeighbourTable(text(positionsPath)))
    diagnostics.push(
      diagnose(
        "links-unused",
        `${positionsPath}: Its links and radio range are not used, only its positions. To use them, add topology: { kind: file, path: ${positionsPath} }.`,
        { path: "topology", values: { file: positionsPath } },
      ),
    );
  return { ...site, statedRoles: roles, diagnostics };
}

/** @param marked the nodes that the files mark as gateways */
function chooseNames(
  { nodes, topology }: Settings,
  text: (path: string) => string,
  isNamed: boolean,
  marked: readonly string[],
): SiteNames {
  const { placement, gateways } = nodes;
  if (topology?.kind === "file") {
    const { path, gateway } = topology;
    const gatewayNodes = topology.gatewayNodes ?? (placement?.kind === "file" ? placement.gatewayNodes : undefined);
    const names = withSetupErrors(["topology"], () => readTopologyNodeNames(text(path), path));
    const listed = findGateways(names, gatewayNodes, gateway === "first" ? [] : marked, {
      gateways,
      path: topology.gatewayNodes ? ["topology"] : ["nodes", "placement"],
    });
    const isMarked = listed?.some((name) => name !== "gateway" && marked.includes(name));
    if (isNamed) return { names: undefined, gatewayNames: isMarked ? listed : gatewayNodes };
    if (listed !== undefined || gateways === 0) return withoutGateways(names, listed);
    const context = { order: names.length, names, text, random: () => 0 };
    const component = largestComponent(withSetupErrors(["topology"], () => file.build(topology, context)));
    if (component.graph.order <= gateways) return withoutGateways(names, undefined);
    const chosen = [...placeGateways(component.graph, gateways, gateway)].map(
      (vertex) => names[component.vertices[vertex]],
    );
    if (gateway === "first") return withoutGateways(names, chosen);
    const choice = `${shortList(chosen)} ${gateways === 1 ? "was chosen as the graph's centre" : "were chosen from the graph"}`;
    return { ...withoutGateways(names, chosen), diagnostics: [guessWarning(path, "topology", chosen, choice)] };
  }
  if (placement?.kind !== "file") return NO_NAMES;
  const { path, gatewayNodes } = placement;
  const names = withSetupErrors(["nodes", "placement"], () => readPlacedNodeNames(text(path), path));
  const known = findGateways(names, gatewayNodes, marked, { gateways, path: ["nodes", "placement"] });
  const site = { ...withoutGateways(names, known), ...(isNamed && { names: undefined }), placedNames: names };
  if (known !== undefined || gateways === 0) return site;
  const choice = gateways === 1 ? "one was added at the centre" : `${gateways} were spread over the area`;
  return { ...site, diagnostics: [guessWarning(path, "nodes.placement", defaultGatewayNames(gateways), choice)] };
}

/** @param choice what was done instead, as a clause */
function guessWarning(file: string, setting: string, nodes: readonly string[], choice: string): Diagnostic {
  const path = `${setting}.gatewayNodes`;
  const marks = nodes.length === 1 ? "no gateway" : `fewer than ${nodes.length} gateways`;
  const text = `${file} marks ${marks}, so ${choice}. Hop counts and lifetimes depend on this guess: list the file's gateways in ${path}.`;
  return diagnose("gateway-guessed", text, { path, values: { file, nodes } });
}

function withoutGateways(names: readonly string[], gatewayNames: readonly string[] | undefined): SiteNames {
  const chosen = new Set(gatewayNames);
  return { names: names.filter((name) => !chosen.has(name)), gatewayNames };
}

/** The gateways that the scenario lists, or nodes with default gateway names, or the marked ones; else `undefined`. */
function findGateways(
  names: readonly string[],
  requested: readonly string[] | undefined,
  marked: readonly string[],
  { gateways, path }: { readonly gateways: number; readonly path: readonly string[] },
): readonly string[] | undefined {
  if (requested === undefined) {
    const defaults = defaultGatewayNames(gateways);
    const present = [defaults, marked].map((some) => some.filter((name) => names.includes(name)));
    return present.find(({ length }) => gateways > 0 && length >= gateways)?.slice(0, gateways);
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
