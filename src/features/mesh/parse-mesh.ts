/** Parses a mesh from a tool's export, a neighbour table or a list of positions. */

import type { MeshNode } from "../../../models/data/site/mesh.ts";
import { isNeighbourTable, neighbourTable } from "../../../models/data/site/neighbour-table.ts";
import { hasPositions, parsePositions } from "../../../models/data/site/position-table.ts";
import { hasStationHeader } from "../../input/log/station-header.ts";
import { applyNodeNames, type ParsedMesh, parseMesh } from "../../input/mesh/parse-mesh.ts";

/**
 * Parses a mesh; `undefined` if the text is not one.
 * @param fileName for error messages
 * @throws SettingError if the mesh is invalid
 */
export function parseMeshFile(text: string, fileName: string): ParsedMesh | undefined {
  const parsed = parseMesh(text);
  if (parsed !== undefined) return parsed;
  if (hasStationHeader(text)) return undefined;
  const isGeoJson = /^\uFEFF?\s*\{[^{}]*"type"\s*:\s*"Feature/u.test(text);
  const places: readonly MeshNode[] =
    isGeoJson || hasPositions(text)
      ? parsePositions(text, fileName).map(({ name, where, ...place }) => ({ name, where, place }))
      : [];
  const links = !isGeoJson && isNeighbourTable(text) ? neighbourTable(text, fileName)! : [];
  const nodes = new Map(places.map((node) => [node.name, node]));
  // Repeated node names indicate a sensor log with position columns.
  if (nodes.size < places.length && links.length === 0) return undefined;
  if (places.length === 0 && links.length === 0) return undefined;
  for (const { where, hearer, heard } of links)
    for (const name of [hearer, heard]) if (!nodes.has(name)) nodes.set(name, { name, where });
  const kind = isGeoJson ? "GeoJSON" : links.length > 0 ? "a neighbour table" : "a list of positions";
  return { kind, nodes: [...nodes.values()], links };
}

/** Combines a mesh with a file of positions. Links come from `mesh` and names from `places`; on other conflicts `mesh` wins. */
export function mergeMeshPositions(mesh: ParsedMesh, places: ParsedMesh): ParsedMesh {
  const { nodes, links } = applyNodeNames(places, mesh);
  const byName = new Map<string, MeshNode>(places.nodes.map((node) => [node.name, node]));
  for (const node of nodes) byName.set(node.name, mergeNode(node, byName.get(node.name)));
  const exporterIndex = mesh.nodes.findIndex(({ name }) => name === mesh.linksOf);
  return { kind: mesh.kind, nodes: [...byName.values()], links, linksOf: nodes[exporterIndex]?.name };
}

function mergeNode(node: MeshNode, other: MeshNode | undefined): MeshNode {
  if (other === undefined) return node;
  const defined = Object.fromEntries(Object.entries(node).filter(([, value]) => value !== undefined));
  return { ...other, ...defined } as MeshNode;
}
