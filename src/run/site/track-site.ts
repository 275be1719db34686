/** Reads a scenario's track files, which supply the names and positions that it leaves out. */
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { parsePositions } from "../../../models/data/site/position-table.ts";
import { didYouMean, quoted, quotedList, shortList } from "../../../models/data/table/name-text.ts";
import { nameKey } from "../../../models/data/table/node-names.ts";
import type { ListedTrack } from "../../../models/mobility/listed-track.ts";
import { TrackCursor } from "../../../models/mobility/track.ts";
import { TrackFile } from "../../../models/mobility/track-file.ts";
import { projectTracks, readTracks } from "../../../models/mobility/track-formats.ts";
import { boundingBox, centredGateways, type Placement } from "../../../models/placement/placement.ts";
import { importers } from "../../addons/assembled.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import { defaultGatewayNames } from "./gateways.ts";
import type { SiteNames } from "./site-names.ts";

/** A track file, and the first mobility setting that names it. */
interface TrackSource {
  readonly setting: SettingPath;
  readonly file: TrackFile;
}

/** A file's tracks, by the scenario's names. */
export interface AssignedTracks extends TrackSource {
  readonly tracks: ReadonlyMap<string, ListedTrack>;
}

/** @param group −1 for the scenario's own setting */
export const mobilityPath = (group: number) =>
  group < 0 ? ["nodes", "mobility"] : ["nodes", "groups", group, "mobility"];

const isDigits = (name: string) => /^\d+$/.test(name);

/**
 * Reads each track file once, in metres.
 * @throws SetupError if one is malformed
 */
export function readTrackFiles({ nodes, topology }: Settings, text: (path: string) => string): readonly TrackSource[] {
  const sources: TrackSource[] = [];
  for (const [index, { mobility }] of [nodes, ...(nodes.groups ?? [])].entries()) {
    if (topology || mobility?.kind !== "file" || sources.some(({ file }) => file.path === mobility.path)) continue;
    const setting = mobilityPath(index - 1);
    const file = new TrackFile(mobility.path);
    withSetupErrors(setting, () => readTracks(text(file.path), file, importers?.tracks));
    sources.push({ setting, file });
  }
  const path = sources.length > 0 && nodes.placement?.kind === "file" && nodes.placement.path;
  projectTracks(
    sources.map(({ file }) => file),
    path ? parsePositions(text(path), path) : [],
  );
  return sources;
}

/** The sensing nodes that the files name; `undefined` if the files refer to the scenario's numbered nodes. */
export function namesInTracks(
  sources: readonly TrackSource[],
  { count, prefix, gateways, placement }: Settings["nodes"],
): readonly string[] | undefined {
  const found = new Set(sources.flatMap(({ file }) => file.rows.map(({ node }) => nameKey(String(node)))));
  for (const name of defaultGatewayNames(gateways)) found.delete(name);
  const names = [...found];
  if (names.length === 0) return undefined;
  const isIndexBelow = (end: number, name: string) =>
    isDigits(name) && Number(name) < end && !sources.some(({ file }) => file.hasNames);
  const numbered = Array.from({ length: count ?? names.length }, (_, i) => `${prefix}-${i + 1}`);
  if (count !== undefined) {
    if (names.some((name) => isIndexBelow(Infinity, name) || name.startsWith(`${prefix}-`))) return undefined;
    return numbered.map((name, i) => names[i] ?? name);
  }
  // A placement without a count has one node, and keeps it if the files need no more.
  if (placement && names.every((name) => name === numbered[0] || isIndexBelow(1 + gateways, name))) return undefined;
  return names.every((name) => isIndexBelow(names.length, name)) ? numbered : names;
}

/**
 * Assigns a file's waypoints to the nodes. Numbers follow the order of the placement's file, if there is one, as in Cooja.
 * @param names the nodes, then the gateways
 * @param areOwnNames whether the names come from the track files
 * @throws SetupError for an unknown node or an impossible move
 */
export function assignTracks(
  { setting, file }: TrackSource,
  names: readonly string[],
  areOwnNames: boolean,
  { placedNames = [], gatewayNames = [] }: SiteNames,
): AssignedTracks {
  const numbered = [...new Set([...placedNames, ...names])];
  const simulated = new Set(names);
  const namesByKey = new Map(names.map((name) => [nameKey(name), name]));
  const hasNumericNames = names.some(isDigits);
  const numbers = new Set<number>();
  const nameOf = (node: string | number): string => {
    const name = String(node);
    const isName =
      typeof node === "number" ? areOwnNames && hasNumericNames : file.hasNames || hasNumericNames || !isDigits(name);
    if (isName)
      return (
        namesByKey.get(nameKey(name)) ??
        file.refuse(
          `the unknown node ${quoted(name)}`,
          `one of ${quotedList(names)}`,
          areOwnNames ? "omit or raise nodes.count" : didYouMean(name, names, "rename it, or omit nodes.count"),
        )
      );
    numbers.add(Number(node));
    const found = numbered[Number(node)];
    if (simulated.has(found)) return found;
    if (found !== undefined)
      return file.refuse(
        `node number ${node}, which is ${quoted(found)}`,
        "a simulated node",
        "remove its track, or omit nodes.count",
      );
    const [order, hint] =
      placedNames.length > 0
        ? ["the nodes in the order of the placement's file", "count from 0, or add the node to that file"]
        : ["the nodes, then the gateways", "omit or raise nodes.count"];
    return file.refuse(`node number ${node}`, `0 to ${numbered.length - 1}: ${order}`, hint);
  };
  const tracks = withSetupErrors(setting, () => file.toTracks(nameOf));
  const movesAllButGateway = gatewayNames.includes(numbered[0]) && numbers.size === numbered.length - 1;
  // The file's author may have counted from 1.
  if (numbers.size > 0 && !numbers.has(0) && !movesAllButGateway) {
    const text = `node numbers count from 0, which is ${numbered[0]}, to ${numbered.length - 1}, which is ${numbered.at(-1)}.`;
    file.warn(diagnose("track-numbering", text, { values: { first: numbered[0] } }));
  }
  return { setting, file, tracks };
}

/**
 * Places nodes where their tracks begin, and gateways without a track about the centre of all tracks.
 * @throws SetupError if a node has no track
 */
export function placeOnTracks(
  files: readonly AssignedTracks[],
  names: readonly string[],
  gatewayNames: readonly string[],
): Placement {
  const tracks = new Map(files.flatMap((file) => [...file.tracks]));
  const missing = names.filter((name) => !tracks.has(name));
  if (missing.length > 0)
    throw new SetupError(
      ["nodes"],
      `no track for ${shortList(missing)}`,
      "a position for each node",
      "omit nodes.count to use the nodes in the file, or add nodes.placement",
    );
  const startOf = (name: string) => {
    const { x, y } = new TrackCursor(tracks.get(name)!).seek(0);
    return { x, y };
  };
  const points = files.flatMap(({ file }) => file.rows);
  const centres = centredGateways(points, gatewayNames.length);
  const gateways = gatewayNames.map((name, i) => (tracks.has(name) ? startOf(name) : centres[i]));
  return { nodes: names.map(startOf), gateways, area: boundingBox(points) };
}
