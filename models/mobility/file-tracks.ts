/** Mobility from a track file. */

import { type Diagnostic, type DiagnosticCode, diagnose } from "../base/diagnostics/diagnostic.ts";
import { defineModel, describe } from "../base/parameters.ts";
import { SettingError } from "../base/setting-error.ts";
import { US_PER_S } from "../base/units.ts";
import { didYouMean, quoted, quotedList } from "../data/table/name-text.ts";
import { nameKey } from "../data/table/node-names.ts";
import { ListedTrack, WAYPOINTS_MAX } from "./listed-track.ts";
import type { Mobility, MobilityContext } from "./track.ts";
import { readTracks, type TrackSink } from "./track-formats.ts";

/** The catalogue entry `file`. */
export const file = defineModel({
  summary: "Straight lines between the waypoints in a file. Nodes that it omits stay where they were placed.",
  source: "own definition; the movement formats of BonnMotion and ns-2",
  parameters: describe({
    path: {
      type: "file",
      doc: `CSV with the columns time (s since the start), node, x and y (m); or a movement file of BonnMotion or ns-2, as SUMO exports it. Numbers count the nodes from 0, then the gateways. At most ${WAYPOINTS_MAX} lines, and as many waypoints.`,
    },
  }),
  build({ path }, context: MobilityContext): Mobility {
    const names = context.nodes.map(({ name }) => name);
    const sink: TrackCollector = new TrackCollector(path, names);
    readTracks(context.text(path), path, sink);
    const { tracks, diagnostics } = sink;
    if (tracks.size === 0) sink.refuse("no waypoint", "a row for each waypoint");
    const all = [...tracks.values()];
    const startUs = all.reduce((first, { points }) => Math.min(first, points[0].atUs), Infinity);
    if (startUs >= context.durationUs)
      sink.warn(
        diagnose(
          "tracks-after-run",
          `the tracks begin at ${startUs / US_PER_S} s, after the run; count times from its start.`,
          { values: { startS: startUs / US_PER_S } },
        ),
      );
    if (all.every(({ speedMaxMps }) => speedMaxMps === 0))
      sink.warn(diagnose("no-movement", "no node changes its position. Give a node two different waypoints."));
    for (const one of diagnostics.values())
      context.warn({ ...one, values: { ...one.values, file: path }, text: `${path}: ${one.text}` });
    return ({ name }) => tracks.get(name);
  },
});

/** Assigns waypoints to the scenario's nodes. */
class TrackCollector implements TrackSink {
  line = 1;
  readonly tracks = new Map<string, ListedTrack>();
  readonly diagnostics = new Map<DiagnosticCode, Diagnostic>();
  readonly #path: string;
  readonly #names: readonly string[];
  readonly #namesByKey: ReadonlyMap<string, string>;
  /** If so, a number in a table is a name. */
  readonly #hasNumericNames: boolean;
  #count = 0;

  constructor(path: string, names: readonly string[]) {
    this.#path = path;
    this.#names = names;
    this.#namesByKey = new Map(names.map((name) => [nameKey(name), name]));
    this.#hasNumericNames = names.some((name) => /^\d+$/.test(name));
  }

  readonly refuse: TrackSink["refuse"] = (found, expected, hint) => {
    throw new SettingError({ path: "path", found: `${found} (${this.#path}, line ${this.line})`, expected, hint });
  };

  readonly add: TrackSink["add"] = (node, point) => {
    if (++this.#count > WAYPOINTS_MAX)
      this.refuse("too many waypoints", `at most ${WAYPOINTS_MAX}`, "export a shorter period, or larger time steps");
    const name = this.#findName(node);
    if (!this.tracks.has(name)) this.tracks.set(name, new ListedTrack());
    this.tracks.get(name)!.add(point, this.refuse);
  };

  warn(diagnostic: Diagnostic): void {
    this.diagnostics.set(diagnostic.code, diagnostic);
  }

  #findName(node: string | number): string {
    const names = this.#names;
    if (typeof node === "number")
      return (
        names[node] ??
        this.refuse(
          `node number ${node}`,
          `0 to ${names.length - 1}: the nodes, then the gateways`,
          "raise nodes.count",
        )
      );
    if (this.#hasNumericNames || !/^\d+$/.test(node))
      return (
        this.#namesByKey.get(nameKey(node)) ??
        this.refuse(
          `the unknown node ${quoted(node)}`,
          `one of ${quotedList(names)}`,
          didYouMean(node, names, "rename it, or raise nodes.count"),
        )
      );
    // A table's author may have counted from 1.
    if (this.#count === 1 && node !== "0")
      this.warn(
        diagnose(
          "track-numbering",
          `node numbers count from 0, which is ${names[0]}, to ${names.length - 1}, which is ${names.at(-1)}.`,
          { values: { first: names[0] } },
        ),
      );
    return this.#findName(Number(node));
  }
}
