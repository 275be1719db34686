/** A mesh network as described by a file: nodes, positions and link qualities. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Quality } from "./link-quality.ts";

export interface MeshPosition {
  /** Degrees east and north, or m to the right and up. */
  readonly x: number;
  readonly y: number;
  readonly isGeographic: boolean;
  readonly heightM: number | undefined;
  /** If one position of a file has a floor, all have. */
  readonly floor?: number;
}

/** A gateway collects readings, a relay forwards messages, a leaf does neither. */
export type MeshRole = "gateway" | "relay" | "leaf";

export interface MeshNode {
  readonly name: string;
  /** Aliases: numbers, addresses, short names. */
  readonly ids?: readonly string[] | undefined;
  /** Location in the file, for messages: "line 3". */
  readonly where: string;
  /** Absent if unknown, e.g. without a GPS fix. */
  readonly place?: MeshPosition | undefined;
  readonly role?: MeshRole | undefined;
  /** Set for a relay that the file does not call a router, and that thus implies no mains power. */
  readonly keepsBattery?: boolean | undefined;
  /** The file's word for a role that has no meaning here. */
  readonly unknownRole?: string | undefined;
  /** Hardware name as in the file: "RAK4631". */
  readonly hardware?: string | undefined;
  readonly isOnMains?: boolean | undefined;
}

export interface MeshLink {
  readonly where: string;
  /** Receiver and transmitter, each by name or alias. */
  readonly receiver: string;
  readonly heard: string;
  /** Absent if unknown. */
  readonly quality?: Quality | undefined;
  /** Standard deviation of the received power from frame to frame, if known. */
  readonly deviationDb?: number | undefined;
  /** The mean received power, if it was measured beside a loss. */
  readonly levelDbm?: number | undefined;
  /** Set if the quality is that of one IEEE 802.15.4 channel. */
  readonly channel?: number | undefined;
}

export interface MeasuredLink extends MeshLink {
  readonly quality: Quality;
}

/** A sentence on what was assumed or converted, or a warning if a node, floor or role may be lost. */
export type SiteNote = string | Diagnostic;

export interface Mesh {
  readonly nodes: readonly MeshNode[];
  readonly links: readonly MeshLink[];
  /** Set if the file lists the neighbours of this node only. */
  readonly linksOf?: string | undefined;
  /** The frame length at which loss was measured, if the file states it. */
  readonly frameBytes?: number | undefined;
  /** What reading dropped, assumed or converted. Every command reports these. */
  readonly linkNotes?: readonly SiteNote[] | undefined;
  readonly positionNotes?: readonly SiteNote[] | undefined;
}
