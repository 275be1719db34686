/** Reads Cooja simulations (.csc): mote positions, the root, and the links of a directed graph or a unit disk. */
import { markGateways } from "../../../../../models/data/site/gateway-labels.ts";
import type { MeasuredLink, Mesh, MeshNode } from "../../../../../models/data/site/mesh.ts";
import { childText, findElements, type XmlElement } from "../../xml.ts";
import { directedLinks, type MeshFormat } from "../mesh-format.ts";

export const cooja: MeshFormat = {
  name: "a simulation of Cooja",
  matches: ({ xml }) => xml?.name === "simconf",
  read({ xml }) {
    // Plugins list motes too, by index.
    const motes = parseMotes(findElements(xml, "simulation")[0]);
    // z is 0 in a flat layout, but a height like any other once some motes are raised.
    const isFlat = motes.every(({ place }) => place?.heightM === undefined);
    const nodes = isFlat
      ? motes
      : motes.map(({ place, ...mote }) => ({ ...mote, place: place && { ...place, heightM: place.heightM ?? 0 } }));
    const [medium] = findElements(xml, "radiomedium");
    if (medium?.text.endsWith(".UDGM") && nodes.length <= MAX_DISK_MOTES)
      return { nodes, frameBytes: FRAME_BYTES, ...unitDisk(medium, nodes) };
    const links = directedLinks(findElements(medium, "edge").flatMap(parseEdge));
    const isUnread = medium !== undefined && links.length === 0;
    return {
      nodes,
      links,
      frameBytes: FRAME_BYTES,
      linkNotes: [RATIO_NOTE],
      positionNotes: isUnread ? ["Cooja's radio medium is not used: links follow from the scenario's path loss."] : [],
    };
  },
};

/** Cooja's ratios hold for frames of any length, so each link gets a level at which noise loses none. Our choice. */
const LEVEL_DBM = -60;
/** Other radios than IEEE 802.15.4 ignore that level. Referred to the longest frame, a link is usable if its ratio is 0.5 or more. */
const FRAME_BYTES = 127;
const RATIO_NOTE = `With IEEE 802.15.4, ratios hold for frames of any length, as in Cooja, and all links have ${LEVEL_DBM} dBm. With other radios, they are those of ${FRAME_BYTES}-byte frames.`;

const withRatio = (ratio: number): Pick<MeasuredLink, "quality" | "levelDbm"> => ({
  quality: { kind: "loss", value: 1 - ratio },
  levelDbm: LEVEL_DBM,
});

/** A disk may link all pairs: a million links. Our choice. */
const MAX_DISK_MOTES = 1000;

/** As Cooja's `UDGM.getRxSuccessProbability` at full power: reception falls with the squared distance, to `success_ratio_rx` at the range. */
function unitDisk(medium: XmlElement, nodes: readonly MeshNode[]): Omit<Mesh, "nodes"> {
  const read = (name: string) => Number.parseFloat(childText(medium, name) || "1");
  const rangeM = read("transmitting_range");
  const tx = read("success_ratio_tx");
  const rx = read("success_ratio_rx");
  const links = nodes.flatMap(({ name: heard, where, place: a }) =>
    nodes.flatMap(({ name: receiver, place: b }): MeasuredLink[] => {
      if (a === undefined || b === undefined || a === b) return [];
      const dx = a.x - b.x;
      const dy = a.y - b.y;
      const dz = (a.heightM ?? 0) - (b.heightM ?? 0);
      const reach = (dx * dx + dy * dy + dz * dz) / (rangeM * rangeM);
      const ratio = tx * (1 - reach * (1 - rx));
      return reach <= 1 && ratio > 0 && ratio <= 1 ? [{ where, receiver, heard, ...withRatio(ratio) }] : [];
    }),
  );
  const note = `Links follow from Cooja's range of ${rangeM} m and its success ratios; its interference range is not used.`;
  return links.length > 0
    ? { links, linkNotes: [note, RATIO_NOTE] }
    : { links, positionNotes: [`No motes are within Cooja's range of ${rangeM} m.`] };
}

/** A mote lies within its type, or names it in older files. Only the type shows whether it is the root. */
function parseMotes(simulation: XmlElement | undefined): readonly MeshNode[] {
  const labels = new Map<XmlElement | string, string>();
  for (const type of findElements(simulation, "motetype")) {
    const identifier = childText(type, "identifier");
    // Folders are left out, since clients share them with their root.
    const programs = ["source", "firmware", "contikiapp"].map((key) => childText(type, key).split(/[/\\]/u).at(-1));
    const label = [identifier, childText(type, "description"), ...programs].join("; ");
    if (identifier !== "") labels.set(identifier, label);
    for (const child of type.children) labels.set(child, label);
  }
  const motes = findElements(simulation, "mote");
  const isRoot = markGateways(
    motes.map((mote) => labels.get(mote) ?? labels.get(childText(mote, "motetype_identifier")) ?? ""),
  );
  return motes.map((mote, i) => ({ ...parseMote(mote, i), ...(isRoot[i] && { role: "gateway" }) }));
}

/** Coordinates are attributes of `pos`, or sibling elements in older files. */
function parseMote(mote: XmlElement, i: number): MeshNode {
  const settings = findElements(mote, "interface_config");
  const id = settings.map((setting) => childText(setting, "id")).find((text) => text !== "") ?? String(i + 1);
  const [at] = findElements(mote, "pos");
  const legacyPos = settings.find((setting) => childText(setting, "x") !== "");
  const read = (axis: "x" | "y" | "z") =>
    Number.parseFloat(at?.attributes[axis] ?? (legacyPos ? childText(legacyPos, axis) : ""));
  const x = read("x");
  const y = read("y");
  const z = read("z");
  const place = Number.isNaN(x) || Number.isNaN(y) ? undefined : { x, y, isGeographic: false, heightM: z || undefined };
  return { name: `mote-${id}`, ids: [id], where: `mote ${id}`, place };
}

/** An edge's `ratio` is its frame delivery ratio. */
function parseEdge(edge: XmlElement): readonly MeasuredLink[] {
  const [to] = findElements(edge, "dest");
  const heard = childText(edge, "source");
  const receiver = to === undefined ? "" : childText(to, "radio");
  const ratio = Number.parseFloat(to === undefined ? "" : childText(to, "ratio"));
  if (receiver === "" || !(ratio > 0 && ratio <= 1)) return [];
  return [{ where: `the edge from ${heard} to ${receiver}`, receiver, heard, ...withRatio(ratio) }];
}
