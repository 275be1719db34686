/** Reads a mesh file and summarises it. */

import type { Diagnostic } from "../../../../models/base/diagnostics/diagnostic.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import type { Mesh, MeshRole } from "../../../../models/data/site/mesh.ts";
import { meshDiagnostics } from "../../../../models/data/site/site-notes.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import { projectToPlane } from "../../../../models/placement/file-placement.ts";
import { hopDistances, largestComponent } from "../../../../models/topology/graph.ts";
import type { Graph } from "../../../../models/topology/topology.ts";
import { openLog } from "../../../platform/node/open-log.ts";
import type { ParsedMesh } from "../../importers/api.ts";
import { parseMeshFile, readMeshText } from "./parse-mesh.ts";

export interface MeshSummary {
  readonly file: string;
  /** The file format. */
  readonly kind: string;
  readonly nodes: readonly string[];
  /** Node names by declared role. */
  readonly roles: { readonly [role in MeshRole]: readonly string[] };
  /** Number of nodes with a position. */
  readonly placed: number;
  /** Width and height of the field; `null` without positions. */
  readonly extentM: readonly [x: number, y: number] | null;
  /** The floors that the file names, in ascending order; absent if it names none. */
  readonly floors?: readonly number[];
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
  /** What reading dropped, assumed or converted. */
  readonly diagnostics: readonly Diagnostic[];
}

export function summarizeMesh({ kind, ...mesh }: ParsedMesh, file: string): MeshSummary {
  const { nodes, links } = mesh;
  const names = nodes.map(({ name }) => name);
  const graph = buildMeshGraph(mesh);
  const hasAllLinks = links.length > 0 && mesh.linksOf === undefined;
  const isolated = !hasAllLinks ? [] : names.filter((_, node) => graph.neighbours[node].length === 0);
  const hardware: Record<string, number> = {};
  for (const { hardware: board } of nodes) if (board !== undefined) hardware[board] = (hardware[board] ?? 0) + 1;
  const withRole = (role: MeshRole) => nodes.filter((node) => node.role === role).map(({ name }) => name);
  const meshPositions = nodes.flatMap(({ place }) => place ?? []);
  const positions = meshPositions.length === 0 ? [] : projectToPlane(meshPositions);
  const span = (axis: "x" | "y") => {
    const sorted = Float64Array.from(positions, (position) => position[axis]).sort();
    return sorted.at(-1)! - sorted[0];
  };
  const floors = [...new Set(meshPositions.flatMap(({ floor }) => floor ?? []))].sort((a, b) => a - b);
  return {
    ...{ file, kind, nodes: names, placed: meshPositions.length },
    extentM: meshPositions.length === 0 ? null : [span("x"), span("y")],
    ...(floors.length > 0 && { floors }),
    roles: { gateway: withRole("gateway"), relay: withRole("relay"), leaf: withRole("leaf") },
    links: sumBy(graph.neighbours, (adjacent) => adjacent.length) / 2,
    quality: links.find(({ quality }) => quality !== undefined)?.quality?.kind ?? null,
    linksOf: mesh.linksOf ?? null,
    alone: isolated,
    apart: hasAllLinks ? findDisconnected(graph, names, new Set(isolated)) : [],
    hardware,
    onMains: nodes.filter(({ isOnMains }) => isOnMains === true).map(({ name }) => name),
    diagnostics: meshDiagnostics(mesh).map((diagnostic) => ({ ...diagnostic, values: { file, ...diagnostic.values } })),
  };
}

/** Builds the undirected link graph. */
export function buildMeshGraph({ nodes, links }: Mesh): Graph {
  const vertices = new Map(nodes.map(({ name }, vertex) => [name, vertex]));
  const neighbours = nodes.map(() => new Set<number>());
  for (const { receiver, heard } of links) {
    const a = vertices.get(receiver)!;
    const b = vertices.get(heard)!;
    neighbours[a].add(b);
    neighbours[b].add(a);
  }
  return { order: nodes.length, neighbours: neighbours.map((adjacent) => [...adjacent].sort((a, b) => a - b)) };
}

function findDisconnected(graph: Graph, names: readonly string[], isolated: ReadonlySet<string>): readonly string[] {
  const [first] = largestComponent(graph).vertices;
  if (first === undefined) return [];
  const hops = hopDistances(graph, first);
  return names.filter((name, node) => hops[node] < 0 && !isolated.has(name));
}

/** Longer files are treated as logs. Our choice: a map of a million nodes. */
const MAX_MESH_CHARS = 2 ** 28;

/**
 * Reads a mesh file; `undefined` if the file is not one.
 * @throws {SettingError} if it is unreadable or invalid
 */
export function readMeshFile(file: string, parse = parseMeshFile): ParsedMesh | undefined {
  const text = openLog(file);
  return text.length > MAX_MESH_CHARS ? undefined : readMeshText(text.slice(0, text.length), baseName(file), parse);
}
