/** Writes a mesh as the CSV read by file topologies and placements: a header comment, link rows, then position rows. */

import type { Mesh, MeshLink, MeshNode } from "../../../../models/data/site/mesh.ts";
import { formatMeshHeader } from "../../../../models/data/site/mesh-table.ts";
import { quoteCsvCell } from "../../../../reports/csv.ts";

/** Headings recognised by `link-table.ts` and `position-table.ts`. */
const LINK_COLUMNS = ["node", "neighbour"] as const;
const DETAIL_COLUMNS = [
  ["deviation", "deviationDb"],
  ["channel", "channel"],
  ["k7Rssi", "levelDbm"],
] as const;
const POSITION_COLUMNS = { geographic: ["latitude", "longitude", "altitude"], plane: ["y (m)", "x (m)", "z"] } as const;

/** @param mesh its links have one metric, or none */
export function meshToCsv(mesh: Mesh): string {
  const { nodes, links } = mesh;
  const kind = links[0]?.quality?.kind;
  const placed = nodes.filter(({ place }) => place !== undefined);
  const positionColumns = placed.some(({ place }) => place!.isGeographic)
    ? POSITION_COLUMNS.geographic
    : POSITION_COLUMNS.plane;
  const lastUsed = DETAIL_COLUMNS.findLastIndex(([, key]) => links.some((link) => link[key] !== undefined));
  const measures = [kind!, ...DETAIL_COLUMNS.slice(0, lastUsed + 1).map(([heading]) => heading)];
  const hasOnlyPositions = links.length === 0 && placed.length > 0;
  const linkColumns = hasOnlyPositions ? [] : [...LINK_COLUMNS, ...(kind === undefined ? [] : measures)];
  const floorColumns = placed[0]?.place?.floor === undefined ? [] : ["floor"];
  const rows = [
    [...linkColumns, ...(placed.length > 0 ? ["name", ...positionColumns, ...floorColumns] : [])],
    ...links.map((link) => linkRow(link).slice(0, linkColumns.length)),
    ...placed.map((node) => [...linkColumns.map(() => ""), ...positionRow(node)]),
  ];
  return [formatMeshHeader(mesh), ...rows.map((cells) => cells.map(quoteCell).join(","))].join("\n");
}

function linkRow({ receiver, heard, quality, ...details }: MeshLink): readonly string[] {
  return quality === undefined
    ? [receiver, heard]
    : [receiver, heard, String(quality.value), ...DETAIL_COLUMNS.map(([, key]) => String(details[key] ?? ""))];
}

function positionRow({ name, place }: MeshNode): readonly string[] {
  const { x, y, heightM, floor } = place!;
  return [
    name,
    String(y),
    String(x),
    heightM === undefined ? "" : String(heightM),
    ...(floor === undefined ? [] : [String(floor)]),
  ];
}

/** Without quotes, # and % would start a comment. */
function quoteCell(cell: string): string {
  return quoteCsvCell(cell, /[#%]/.test(cell));
}
