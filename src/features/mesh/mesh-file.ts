/** Reads a mesh file and summarises it, as a JSON object and as text. */

import { baseName } from "../../../models/data/recording/windows-file.ts";
import type { Mesh, MeshRole } from "../../../models/data/site/mesh.ts";
import { hopDistances, largestComponent } from "../../../models/topology/graph.ts";
import type { Graph } from "../../../models/topology/topology.ts";
import { count } from "../../../reports/number-format.ts";
import type { ParsedMesh } from "../../input/mesh/parse-mesh.ts";
import { openLog } from "../../platform/node/open-log.ts";
import { parseMeshFile } from "./parse-mesh.ts";

export interface MeshSummary {
  readonly file: string;
  /** The file format. */
  readonly kind: string;
  readonly nodes: readonly string[];
  /** Node names by declared role. */
  readonly roles: { readonly [role in MeshRole]: readonly string[] };
  /** Number of nodes with a position. */
  readonly placed: number;
  /** Number of node pairs with a link in either direction. */
  readonly links: number;
  /** Set if only this node's neighbours are known. */
  readonly linksOf: string | null;
  /** The link quality metric, if any. */
  readonly quality: string | null;
  /** Nodes without links, in a file that has links. */
  readonly alone: readonly string[];
  /** Nodes with links that are disconnected from the largest component. */
  readonly apart: readonly string[];
  /** Node count by hardware name. */
  readonly hardware: { readonly [name: string]: number };
  readonly onMains: readonly string[];
}

export function summarizeMesh({ kind, ...mesh }: ParsedMesh, file: string): MeshSummary {
  const { nodes, links } = mesh;
  const names = nodes.map(({ name }) => name);
  const graph = buildMeshGraph(mesh);
  const hasAllLinks = links.length > 0 && mesh.linksOf === undefined;
  const isolated = !hasAllLinks ? [] : names.filter((_, node) => graph.neighbours[node]!.length === 0);
  const hardware: Record<string, number> = {};
  for (const { hardware: own } of nodes) if (own !== undefined) hardware[own] = (hardware[own] ?? 0) + 1;
  const withRole = (role: MeshRole) => nodes.filter((node) => node.role === role).map(({ name }) => name);
  return {
    ...{ file, kind, nodes: names, placed: nodes.filter(({ place }) => place !== undefined).length },
    roles: { gateway: withRole("gateway"), relay: withRole("relay"), leaf: withRole("leaf") },
    links: graph.neighbours.reduce((sum, own) => sum + own.length, 0) / 2,
    quality: links.find(({ quality }) => quality !== undefined)?.quality?.kind ?? null,
    ...{
      linksOf: mesh.linksOf ?? null,
      alone: isolated,
      apart: hasAllLinks ? findDisconnected(graph, names, new Set(isolated)) : [],
      hardware,
    },
    onMains: nodes.filter(({ isOnMains }) => isOnMains === true).map(({ name }) => name),
  };
}

/** Builds the undirected link graph. */
export function buildMeshGraph({ nodes, links }: Mesh): Graph {
  const vertices = new Map(nodes.map(({ name }, vertex) => [name, vertex]));
  const neighbours = nodes.map(() => new Set<number>());
  for (const { hearer, heard } of links) {
    const [a, b] = [vertices.get(hearer)!, vertices.get(heard)!];
    neighbours[a]!.add(b);
    neighbours[b]!.add(a);
  }
  return { order: nodes.length, neighbours: neighbours.map((own) => [...own].sort((a, b) => a - b)) };
}

function findDisconnected(graph: Graph, names: readonly string[], isolated: ReadonlySet<string>): readonly string[] {
  const [first] = largestComponent(graph).vertices;
  if (first === undefined) return [];
  const hops = hopDistances(graph, first);
  return names.filter((name, node) => hops[node]! < 0 && !isolated.has(name));
}

const QUALITY_LABELS: { readonly [kind: string]: string } = {
  snr: "SNR",
  rssi: "RSSI",
  loss: "frame loss",
};

export function formatMeshSummary(mesh: MeshSummary): string {
  const { file, kind, nodes, links, linksOf, quality, placed, roles, alone: isolated, apart, hardware, onMains } = mesh;
  const boards = Object.entries(hardware).toSorted((a, b) => b[1] - a[1]);
  const scopeText = linksOf === null ? "" : `; only the neighbours of ${linksOf}`;
  const lines = [
    ["nodes", formatNames(nodes)],
    ["position", placed === nodes.length ? "known for all" : placed === 0 ? "not known" : `known for ${count(placed)}`],
    [
      "links",
      links === 0 ? "not known" : `${count(links)}, by ${QUALITY_LABELS[quality ?? ""] ?? "no quality"}${scopeText}`,
    ],
    ["gateway", roles.gateway.length === 0 ? "not named (gatewayNodes names one)" : formatNames(roles.gateway)],
    ...(roles.relay.length === 0 ? [] : [["relays", formatNames(roles.relay)]]),
    ...(roles.leaf.length === 0 ? [] : [["leaves", formatNames(roles.leaf)]]),
    ...(onMains.length === 0 ? [] : [["on mains", formatNames(onMains)]]),
    ...(boards.length === 0 ? [] : [["boards", boards.map(([name, total]) => `${count(total)} ${name}`).join(", ")]]),
    ...(isolated.length === 0 ? [] : [["isolated", `${formatNames(isolated)}: no link is known`]]),
    ...(apart.length === 0 ? [] : [["apart", `${formatNames(apart)}: disconnected from the largest component`]]),
  ];
  const body = lines.map(([name, text]) => `  ${name!.padEnd(8)} ${text}\n`).join("");
  return `${file}: ${kind}, with ${count(nodes.length)} ${nodes.length === 1 ? "node" : "nodes"}.\n${body}`;
}

const MAX_LISTED_NAMES = 8;

function formatNames(names: readonly string[]): string {
  const rest = names.length - MAX_LISTED_NAMES;
  return rest > 0 ? `${names.slice(0, MAX_LISTED_NAMES).join(", ")} and ${count(rest)} more` : names.join(", ");
}

/** Longer files are treated as logs. Our choice: a map of a million nodes. */
const MAX_MESH_CHARS = 2 ** 28;

/**
 * Reads a mesh file; `undefined` if the file is not one.
 * @throws {SettingError} if it is unreadable or invalid
 */
export function readMeshFile(file: string): ParsedMesh | undefined {
  const text = openLog(file);
  return text.length > MAX_MESH_CHARS ? undefined : parseMeshFile(text.slice(0, text.length), baseName(file));
}
