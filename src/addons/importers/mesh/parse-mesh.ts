/** Parses a mesh from any supported file format. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import type { Mesh, MeshLink, MeshNode } from "../../../../models/data/site/mesh.ts";
import { completeMesh } from "../../../../models/data/site/mesh-table.ts";
import { cooja } from "./kinds/cooja.ts";
import { k7 } from "./kinds/k7.ts";
import { gpx, kml } from "./kinds/map-points.ts";
import { meshcore } from "./kinds/meshcore.ts";
import { meshtasticInfo, meshtasticMap, meshtasticNodes, neighbourInfo } from "./kinds/meshtastic.ts";
import { netjson } from "./kinds/netjson.ts";
import { threadNeighbours, threadTopology } from "./kinds/openthread.ts";
import { zha, zigbee2mqtt } from "./kinds/zigbee.ts";
import { type MeshFormat, MeshText } from "./mesh-format.ts";

// Supported formats. A new one needs a reader, an example in its test, and a line here.

export const MESH_FORMATS: readonly MeshFormat[] = [
  meshtasticInfo,
  meshtasticNodes,
  neighbourInfo,
  meshtasticMap,
  meshcore,
  zigbee2mqtt,
  zha,
  threadTopology,
  threadNeighbours,
  netjson,
  kml,
  gpx,
  cooja,
  k7,
];

export interface ParsedMesh extends Mesh {
  /** Name of the file format. */
  readonly kind: string;
}

/**
 * Parses a mesh. Node names are made unique, and links refer to them.
 * @returns `undefined` if the format is not recognised
 * @throws SettingError if it is recognised but the content is invalid
 */
export function parseMesh(text: string): ParsedMesh | undefined {
  const file = new MeshText(text);
  const format = MESH_FORMATS.find((format) => format.matches(file));
  if (format === undefined) return undefined;
  const mesh = completeMesh(resolveNames(format.read(file)));
  if (mesh.nodes.length > 0) return { kind: format.name, ...mesh };
  throw new SettingError({
    path: "path",
    found: `${format.name} without a node`,
    expected: "nodes with names",
    hint: "Export the nodes themselves: in mapping software these are points or waypoints, not tracks.",
  });
}

function resolveNames({ nodes, links, linksOf, ...rest }: Mesh): Mesh {
  const uniqueNodes = withUniqueNames(nodes);
  const names = namesById(uniqueNodes);
  const nameOf = (id: string) => names.get(id) ?? id;
  const unlisted = new Map<string, MeshNode>();
  const resolvedLinks = links.map((link): MeshLink => {
    for (const id of [link.receiver, link.heard]) if (!names.has(id)) unlisted.set(id, { name: id, where: link.where });
    return { ...link, receiver: nameOf(link.receiver), heard: nameOf(link.heard) };
  });
  return {
    ...rest,
    nodes: [...uniqueNodes, ...unlisted.values()],
    links: resolvedLinks.filter(({ receiver, heard }) => receiver !== heard),
    linksOf: linksOf && nameOf(linksOf),
  };
}

/** Maps aliases and names to names; names take precedence. */
function namesById(nodes: readonly MeshNode[]): ReadonlyMap<string, string> {
  const aliases = nodes.flatMap(({ name, ids = [] }) => ids.map((id) => [id, name] as const));
  return new Map([...aliases, ...nodes.map(({ name }) => [name, name] as const)]);
}

/** Appends an id to duplicate node names. */
function withUniqueNames(nodes: readonly MeshNode[]): readonly MeshNode[] {
  const counts = new Map<string, number>();
  for (const { name } of nodes) counts.set(name, (counts.get(name) ?? 0) + 1);
  return nodes.map((node) => {
    const [id] = node.ids ?? [];
    return counts.get(node.name) === 1 || id === undefined ? node : { ...node, name: `${node.name} (${id})` };
  });
}

/** Renames a mesh's nodes using the names from another file, matched by name or alias. */
export function applyNodeNames({ nodes }: Mesh, mesh: Mesh): Mesh {
  const names = namesById(nodes);
  const nameOf = (name: string, ids: readonly string[] = []) =>
    [name, ...ids].map((id) => names.get(id)).find((known) => known !== undefined) ?? name;
  return {
    ...mesh,
    nodes: mesh.nodes.map((node) => ({ ...node, name: nameOf(node.name, node.ids) })),
    links: mesh.links.map((link) => ({ ...link, receiver: nameOf(link.receiver), heard: nameOf(link.heard) })),
  };
}
