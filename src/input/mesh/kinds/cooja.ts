/** Reads Cooja simulations (.csc): mote positions and directed-graph links. */
import type { MeshLink, MeshNode } from "../../../../models/data/site/mesh.ts";
import type { MeshFormat } from "../mesh-format.ts";
import { childText, findElements, type XmlElement } from "../xml.ts";

export const cooja: MeshFormat = {
  name: "a simulation of Cooja",
  matches: ({ xml }) => xml?.name === "simconf",
  read: ({ xml }) => ({
    nodes: findElements(xml, "mote").map(parseMote),
    links: findElements(xml, "edge").flatMap(parseEdge),
  }),
};

/** Coordinates are attributes of `pos`, or sibling elements in older files. */
function parseMote(mote: XmlElement, i: number): MeshNode {
  const settings = findElements(mote, "interface_config");
  const id = settings.map((one) => childText(one, "id")).find((text) => text !== "") ?? String(i + 1);
  const [at] = findElements(mote, "pos");
  const legacyPos = settings.find((one) => childText(one, "x") !== "");
  const read = (axis: "x" | "y" | "z") =>
    Number.parseFloat(at?.attributes[axis] ?? (legacyPos ? childText(legacyPos, axis) : ""));
  const [x, y, z] = [read("x"), read("y"), read("z")];
  const place = Number.isNaN(x) || Number.isNaN(y) ? undefined : { x, y, isGeographic: false, heightM: z || undefined };
  return { name: `mote-${id}`, ids: [id], where: `mote ${id}`, place };
}

/** An edge's `ratio` is its frame delivery ratio. */
function parseEdge(edge: XmlElement): readonly MeshLink[] {
  const [to] = findElements(edge, "dest");
  const [heard, hearer] = [childText(edge, "source"), to === undefined ? "" : childText(to, "radio")];
  const ratio = Number.parseFloat(to === undefined ? "" : childText(to, "ratio"));
  if (hearer === "" || !(ratio > 0 && ratio <= 1)) return [];
  return [{ where: `the edge from ${heard} to ${hearer}`, hearer, heard, quality: { kind: "loss", value: 1 - ratio } }];
}
