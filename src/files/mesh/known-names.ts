import type { Mesh } from "../site/mesh.ts";

/** Renames a mesh's nodes using the names from another file, matched by name or alias. */
export function applyNodeNames({ nodes }: Mesh, mesh: Mesh): Mesh {
  const names = new Map(nodes.flatMap(({ name, ids = [] }) => ids.map((id) => [id, name] as const)));
  for (const { name } of nodes) names.set(name, name);
  const nameOf = (name: string, ids: readonly string[] = []) =>
    [name, ...ids].map((id) => names.get(id)).find((known) => known !== undefined) ?? name;
  return {
    nodes: mesh.nodes.map((node) => ({ ...node, name: nameOf(node.name, node.ids) })),
    links: mesh.links.map((link) => ({ ...link, hearer: nameOf(link.hearer), heard: nameOf(link.heard) })),
  };
}
