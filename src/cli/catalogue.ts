/** The interface of what `resonance list` shows, and the names of all there is. */
import type { Parameters } from "../../sim/base/parameters.ts";

/** One kind of a catalogue: a model with settings, or (a board, a dimension) with figures of its own. */
export interface CatalogueEntry {
  readonly summary: string;
  readonly source?: string;
  readonly parameters?: Parameters;
  /** Of a protocol: what its nodes note for the record, and what each means. */
  readonly facts?: { readonly [fact: string]: string };
}

/** Kind → what it is. Sections of a scenario without kinds have one entry, under their own name. */
export type Catalogue = { readonly [kind: string]: CatalogueEntry };

/** What there is to list, each with its singular; said here, since loading the catalogues themselves takes time. */
export const SINGULARS = {
  scenario: "scenario",
  nodes: "node",
  boards: "board",
  computers: "computer",
  accelerators: "accelerator",
  parts: "part",
  placements: "placement",
  topologies: "topology",
  links: "link",
  losses: "loss",
  radios: "radio",
  channel: "channel",
  batteries: "battery",
  sensors: "sensor",
  encoders: "encoder",
  audience: "audience",
  reporting: "reporting",
  faults: "fault",
  protocols: "protocol",
  verdict: "verdict",
  studies: "study",
  units: "unit",
} as const;

export type CatalogueName = keyof typeof SINGULARS;

/** The names of everything that can be listed, in the order of a scenario file. */
export const catalogueNames = Object.keys(SINGULARS) as readonly CatalogueName[];

/** Where a catalogue's settings stand in a scenario file, if not under its singular. */
const PLACES: { readonly [name in CatalogueName]?: string } = {
  scenario: "",
  nodes: "nodes",
  boards: "nodes.board",
  computers: "nodes.board",
  accelerators: "nodes.accelerator",
  parts: "nodes.draws",
  placements: "nodes.placement",
  links: "topology.link",
  losses: "topology.link.loss",
  faults: "faults",
  units: "",
};

/** The path from a scenario's root to a kind's settings; empty at the root, and for what is no setting. */
export function placeOf(name: CatalogueName, kind: string): string {
  if (name === "protocols") return `protocols.${kind}`;
  if (name === "studies") return kind;
  return kind === "every topology" ? "topology" : (PLACES[name] ?? SINGULARS[name]);
}

/** The path from a scenario's root to one of a kind's settings. */
export function fullPathOf(name: CatalogueName, kind: string, path: string): string {
  const place = placeOf(name, kind);
  return place === "" ? path : `${place}.${path}`;
}
