/** Reads Cooja simulations (.csc): mote positions and directed-graph links. */
import type { MeshLink, MeshNode } from "../../site/mesh.ts";
import type { MeshKind } from "../mesh-kind.ts";
import { elementsOf, textIn, type XmlElement } from "../xml.ts";

export const cooja: MeshKind = {
  name: "a simulation of Cooja",
  is: ({ xml }) => xml?.name === "simconf",
  read: ({ xml }) => ({ nodes: elementsOf(xml, "mote").map(moteOf), links: elementsOf(xml, "edge").flatMap(linkOf) }),
};

/** Coordinates are attributes of `pos`, or sibling elements in older files. */
function moteOf(mote: XmlElement, i: number): MeshNode {
  const settings = elementsOf(mote, "interface_config");
  const id = settings.map((one) => textIn(one, "id")).find((text) => text !== "") ?? String(i + 1);
  const [at] = elementsOf(mote, "pos");
  const around = settings.find((one) => textIn(one, "x") !== "");
  const read = (axis: "x" | "y" | "z") =>
    Number.parseFloat(at?.attributes[axis] ?? (around ? textIn(around, axis) : ""));
  const [x, y, z] = [read("x"), read("y"), read("z")];
  const place = Number.isNaN(x) || Number.isNaN(y) ? undefined : { x, y, isGeographic: false, heightM: z || undefined };
  return { name: `mote-${id}`, ids: [id], where: `mote ${id}`, place };
}

/** An edge's `ratio` is its frame delivery ratio. */
function linkOf(edge: XmlElement): readonly MeshLink[] {
  const [to] = elementsOf(edge, "dest");
  const [heard, hearer] = [textIn(edge, "source"), to === undefined ? "" : textIn(to, "radio")];
  const ratio = Number.parseFloat(to === undefined ? "" : textIn(to, "ratio"));
  if (hearer === "" || !(ratio > 0 && ratio <= 1)) return [];
  return [{ where: `the edge from ${heard} to ${hearer}`, hearer, heard, quality: { kind: "loss", value: 1 - ratio } }];
}
