/** Tracks of moving nodes: waypoints with straight lines between them. */

import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import { quantity } from "../base/parameters.ts";
import type { RngKey } from "../base/random.ts";
import type { Area, Position } from "../placement/placement.ts";

/** A position in m at a time. */
export interface Waypoint {
  readonly atUs: number;
  readonly x: number;
  readonly y: number;
}

/** A node stands at its first waypoint until that one's time, and stays at its last. */
export interface Track {
  readonly speedMaxMps: number;
  /** At least one, in time order, and the same at each call. They may never end. */
  waypoints(): Iterator<Waypoint>;
}

/** A node or gateway that a mobility model may move. */
export interface MobilityNode {
  readonly name: string;
  /** From the placement. */
  readonly position: Position;
  /** Depends only on the seed and the name. */
  readonly key: RngKey;
}

export interface MobilityContext {
  /** All nodes, then the gateways. */
  readonly nodes: readonly MobilityNode[];
  /** The rectangle around the placement. */
  readonly area: Area;
  readonly durationUs: number;
  /** The tracks in a file that the settings name, by node. */
  tracksIn(path: string): ReadonlyMap<string, Track>;
  warn(diagnostic: Diagnostic): void;
}

/** A configured model: gives a node's track, or `undefined` if the node stays where it was placed. */
export type Mobility = (node: MobilityNode) => Track | undefined;

/** The speed of sound. Own choice: above any vehicle that carries such radios, so that wrong units are noticed. */
export const SPEED_MAX_MPS = 343;

/** The setting of models that can move any node. Models without it choose their nodes themselves. */
export const SHARE_PARAMETER = quantity("fraction", {
  doc: "Share of the nodes that move, drawn by seed. A larger share includes the nodes of a smaller one.",
  default: "100 %",
  source: "own definition",
});

/** Reads a track in constant memory. Going back in time reads it again from the start. */
export class TrackCursor {
  x = Number.NaN;
  y = Number.NaN;
  private readonly track: Track;
  private rest: Iterator<Waypoint> | undefined = undefined;
  private from: Waypoint | undefined = undefined;
  private to: Waypoint | undefined = undefined;

  constructor(track: Track) {
    this.track = track;
  }

  /** Sets `x` and `y` to the position at a time. */
  seek(atUs: number): this {
    if (this.rest === undefined || (this.from !== undefined && atUs < this.from.atUs)) {
      this.rest = this.track.waypoints();
      this.from = undefined;
      this.to = this.rest.next().value;
    }
    while (this.to !== undefined && this.to.atUs <= atUs) {
      this.from = this.to;
      this.to = this.rest.next().value;
    }
    const from = this.from ?? this.to!;
    const to = this.to ?? from;
    const part = from === to ? 0 : (atUs - from.atUs) / (to.atUs - from.atUs);
    this.x = from.x + part * (to.x - from.x);
    this.y = from.y + part * (to.y - from.y);
    return this;
  }
}

/** The movement in a network, of which at least one node moves. */
export interface Movement {
  /** By node; `undefined` for one that stands. */
  readonly tracks: readonly (Track | undefined)[];
  readonly speedMaxMps: number;
  /** The channel takes positions at the nearest multiple of this time. */
  readonly stepUs: number;
}

/** A cursor for each node that moves. */
export function createCursors({ tracks }: Movement): readonly (TrackCursor | undefined)[] {
  return tracks.map((track) => track && new TrackCursor(track));
}
