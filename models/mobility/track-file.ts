/** The waypoints of a file, before they are assigned to a scenario's nodes. */
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import { SettingError } from "../base/setting-error.ts";
import { ListedTrack, type Refuse, WAYPOINTS_MAX } from "./listed-track.ts";
import type { Waypoint } from "./track.ts";

export interface TrackRow extends Waypoint {
  /** A name, or a number from 0. Digits in a text may be either. */
  readonly node: string | number;
  readonly line: number;
}

/** Receives a file's contents from its reader. */
export class TrackFile {
  readonly path: string;
  readonly diagnostics: Diagnostic[] = [];
  rows: TrackRow[] = [];
  format: "BonnMotion" | "ns-2" | "table" | "four columns" | "The ONE" | "GPX" | "SUMO" = "table";
  /** Of x and y, if the file states it. */
  unit: "m" | "deg" | undefined = undefined;
  /** The headings that a table's times and nodes come from. */
  columns: { readonly time: string; readonly node: string | undefined } | undefined = undefined;
  /** For messages. In GPX, it counts the points. */
  line = 1;

  constructor(path: string) {
    this.path = path;
  }

  /** Whether digits are names, such as a collar's serial number, and never count nodes. */
  get hasNames(): boolean {
    return this.unit === "deg" || this.format === "The ONE";
  }

  readonly refuse: Refuse = (found, expected, hint) => {
    const place = `${this.path}, ${this.format === "GPX" ? "point" : "line"} ${this.line}`;
    throw new SettingError({ path: "path", found: `${found} (${place})`, expected, hint });
  };

  add(node: TrackRow["node"], { atUs, x, y }: Waypoint): void {
    if (this.rows.push({ node, line: this.line, atUs, x, y }) > WAYPOINTS_MAX)
      this.refuse("too many waypoints", `at most ${WAYPOINTS_MAX}`, "export a shorter period, or larger time steps");
  }

  /** Records a diagnostic once, under the file's name. */
  warn(diagnostic: Diagnostic): void {
    const text = `${this.path}: ${diagnostic.text}`;
    if (this.diagnostics.some((diagnostic) => diagnostic.text === text)) return;
    this.diagnostics.push({ ...diagnostic, values: { ...diagnostic.values, file: this.path }, text });
  }

  /**
   * Joins the rows, which must be in metres, to a track for each name.
   * @throws SettingError for an impossible move
   */
  toTracks(nameOf: (node: TrackRow["node"]) => string = String): Map<string, ListedTrack> {
    const tracks = new Map<string, ListedTrack>();
    for (const { node, line, atUs, x, y } of this.rows) {
      this.line = line;
      const name = nameOf(node);
      if (!tracks.has(name)) tracks.set(name, new ListedTrack());
      tracks.get(name)!.add({ atUs, x, y }, this.refuse);
    }
    return tracks;
  }
}

/** Reads further formats into the file; returns false, and leaves the file alone, if the text is none of them. */
export type TrackImporter = (text: string, file: TrackFile) => boolean;
