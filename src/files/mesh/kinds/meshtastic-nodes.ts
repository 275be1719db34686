/** The table printed by `meshtastic --nodes`. */
import type { MeshNode, MeshPosition } from "../../site/mesh.ts";
import type { MeshFormat } from "../mesh-kind.ts";
import type { MeshText } from "../mesh-text.ts";
import { framedRows } from "./framed-table.ts";
import { isPowered, parseRole } from "./meshtastic.ts";

type Row = { readonly [column: string]: string };

export const meshtasticNodes: MeshFormat = {
  name: "the output of meshtastic --nodes",
  is: (file) => findRows(file).length > 0,
  read: (file) => ({ nodes: findRows(file).map(rowNode), links: [] }),
};

function findRows({ text }: MeshText): readonly Row[] {
  if (!/[|│]\s*(?:User|ID)\s*[|│]/u.test(text)) return [];
  return framedRows(text).filter((row) => /^![\da-f]{8}$/u.test(row.id ?? ""));
}

function rowNode(row: Row): MeshNode {
  const id = row.id!;
  return {
    name: row.user || id,
    ids: [id, row.aka || id],
    where: id,
    place: rowPosition(row),
    role: parseRole(row.role),
    hardware: row.hardware,
    isOnMains: isPowered(row.battery),
  };
}

/** "48.3012°", "230m", "N/A". */
function rowPosition({ latitude = "", longitude = "", altitude = "" }: Row): MeshPosition | undefined {
  const [x, y, heightM] = [longitude, latitude, altitude].map(Number.parseFloat) as [number, number, number];
  if (Number.isNaN(x) || Number.isNaN(y)) return undefined;
  return { x, y, isGeographic: true, heightM: Number.isNaN(heightM) ? undefined : heightM };
}
