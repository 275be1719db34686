/** Writes a mesh as the CSV read by file topologies and placements: link rows, then position rows. */

import type { QualityKind } from "../../../models/data/site/link-quality.ts";
import type { Mesh, MeshLink, MeshNode } from "../../../models/data/site/mesh.ts";

/** Headings recognised by `neighbour-table.ts` and `position-table.ts`. */
const LINK_COLUMNS = ["node", "neighbour"] as const;
const POSITION_COLUMNS = { geographic: ["latitude", "longitude", "altitude"], plane: ["y", "x", "z"] } as const;

export function meshToCsv({ nodes, links }: Mesh): string {
  const measured = links.filter(({ quality }) => quality !== undefined);
  const kind = commonKind(measured);
  const placed = nodes.filter(({ place }) => place !== undefined);
  const positionColumns = placed.some(({ place }) => place!.isGeographic)
    ? POSITION_COLUMNS.geographic
    : POSITION_COLUMNS.plane;
  const columns = [
    ...(measured.length > 0 ? [...LINK_COLUMNS, kind] : []),
    ...(placed.length > 0 ? ["name", ...positionColumns] : []),
  ];
  const rows = [
    ...measured.filter(({ quality }) => quality!.kind === kind).map(linkRow),
    ...placed.map((node) => [...(measured.length > 0 ? ["", "", ""] : []), ...positionRow(node)]),
  ];
  return [columns, ...rows].map((cells) => cells.map(quoteCell).join(",")).join("\n");
}

/** The most frequent link metric. */
function commonKind(links: readonly MeshLink[]): QualityKind {
  const counts = { snr: 0, rssi: 0, loss: 0 };
  for (const { quality } of links) counts[quality!.kind]++;
  return (Object.keys(counts) as QualityKind[]).reduce((a, b) => (counts[b] > counts[a] ? b : a));
}

function linkRow({ hearer, heard, quality }: MeshLink): readonly string[] {
  return [hearer, heard, String(quality!.value)];
}

function positionRow({ name, place }: MeshNode): readonly string[] {
  const { x, y, heightM } = place!;
  return [name, String(y), String(x), heightM === undefined ? "" : String(heightM)];
}

/** RFC 4180 quoting. Also quotes #, which would start a comment. */
function quoteCell(cell: string): string {
  return /[",\r\n#]|^\s|\s$/u.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}
