/** The table printed by `meshtastic --nodes`. */
import type { MeshNode, Place } from "../../site/mesh.ts";
import type { MeshKind } from "../mesh-kind.ts";
import type { MeshText } from "../mesh-text.ts";
import { framedRows } from "./framed-table.ts";
import { isPowered, roleOf } from "./meshtastic.ts";

type Row = { readonly [column: string]: string };

export const meshtasticNodes: MeshKind = {
  name: "the output of meshtastic --nodes",
  is: (file) => rowsIn(file).length > 0,
  read: (file) => ({ nodes: rowsIn(file).map(nodeOf), links: [] }),
};

function rowsIn({ text }: MeshText): readonly Row[] {
  if (!/[|│]\s*(?:User|ID)\s*[|│]/u.test(text)) return [];
  return framedRows(text).filter((row) => /^![\da-f]{8}$/u.test(row.id ?? ""));
}

function nodeOf(row: Row): MeshNode {
  const id = row.id!;
  return {
    name: row.user || id,
    ids: [id, row.aka || id],
    where: id,
    place: placeOf(row),
    role: roleOf(row.role),
    hardware: row.hardware,
    isOnMains: isPowered(row.battery),
  };
}

/** "48.3012°", "230m", "N/A". */
function placeOf({ latitude = "", longitude = "", altitude = "" }: Row): Place | undefined {
  const [x, y, heightM] = [longitude, latitude, altitude].map(Number.parseFloat) as [number, number, number];
  if (Number.isNaN(x) || Number.isNaN(y)) return undefined;
  return { x, y, isGeographic: true, heightM: Number.isNaN(heightM) ? undefined : heightM };
}
