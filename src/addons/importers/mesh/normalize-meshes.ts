/** Converts the mesh exports that a scenario names. */
import type { Mesh } from "../../../../models/data/site/mesh.ts";
import { parseMeshTable } from "../../../../models/data/site/mesh-table.ts";
import type { Importers } from "../../addon.ts";
import { meshToCsv } from "./mesh-csv.ts";
import { applyNodeNames, type ParsedMesh, parseMesh } from "./parse-mesh.ts";

/**
 * Converts mesh exports to plain tables. Topology nodes known only by number get their names from the placement file.
 * @param textOf a file's text by its scenario path; `undefined` if it is not text
 * @returns the changed texts, by path
 * @throws SettingError if a known program's export is unusable
 */
export function normalizeMeshes(
  { links: linksPath, positions: positionsPath }: Parameters<Importers["convertMeshes"]>[0],
  textOf: (path: string) => string | undefined,
): ReadonlyMap<string, string> {
  const read = (path: string | undefined): ParsedMesh | undefined => {
    const text = path === undefined ? undefined : textOf(path);
    return text === undefined ? undefined : parseMesh(text);
  };
  const links = read(linksPath);
  const positions = read(positionsPath);
  const converted = new Map<string, string>();
  if (positionsPath !== undefined && positions !== undefined) converted.set(positionsPath, meshToCsv(positions));
  if (linksPath === undefined || linksPath === positionsPath) return converted;
  const linkMesh: Mesh | undefined =
    links ?? (positions === undefined ? undefined : parseLinkTable(textOf(linksPath), linksPath));
  if (linkMesh !== undefined)
    converted.set(linksPath, meshToCsv(positions === undefined ? linkMesh : applyNodeNames(positions, linkMesh)));
  return converted;
}

function parseLinkTable(text: string | undefined, path: string): Mesh | undefined {
  const mesh = text === undefined ? undefined : parseMeshTable(text, path, { links: true });
  return mesh?.links.length ? mesh : undefined;
}
