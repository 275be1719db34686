/** Reads the measurements that a channel is calibrated from. */

import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { encodingWarnings, withEncodingRemedy } from "../../../models/data/table/invalid-bytes.ts";
import { readPlacedSite } from "../../../models/placement/file-placement.ts";
import { floorOf } from "../../../models/placement/floors.ts";
import { distanceM, type Position } from "../../../models/placement/placement.ts";
import { importers } from "../../addons/assembled.ts";
import { byDistance } from "../../input/links/link-distances.ts";
import { type LinkLog, type SampledLink, warningAbout } from "../../input/links/link-samples.ts";
import { parseLinkLog } from "../../input/links/link-tests.ts";
import { clippedLinks } from "../../input/links/signal-levels.ts";
import { LogError } from "../../input/log/log-error.ts";
import { openLog } from "../../platform/node/open-log.ts";

export interface MeasuredLink extends SampledLink {
  /** `undefined` unless both ends have a position, or the file states it. */
  readonly distanceM: number | undefined;
  /** The floors between its ends, if the positions are on floors. */
  readonly floors?: number | undefined;
}

export interface Measurements extends LinkLog<MeasuredLink> {
  /** In metres, by node name; empty without a file of positions. */
  readonly positions: ReadonlyMap<string, Position>;
  /** The height of a storey, if they are on floors. */
  readonly floorHeightM?: number | undefined;
  /** Whether a sender moved, so that the links are its stops and describe no network. */
  readonly isRangeTest?: boolean;
}

/**
 * Reads a link table, a K7 trace or a LoRaWAN uplink log, packed or not.
 * @throws SettingError if a file is unreadable or invalid, or no link has both ends among the positions
 */
export function readMeasurements(file: string, positionsFile?: string, statedFloorHeightM?: number): Measurements {
  const table = readText(file, "measurements");
  const places = positionsFile === undefined ? undefined : readText(positionsFile, "positions");
  const warnings = [table, places].flatMap((read) => (read ? encodingWarnings(read.text, read.file) : []));
  const measurements = withEncodingRemedy(warnings, () => parseMeasurements(table, places, statedFloorHeightM));
  return { ...measurements, diagnostics: [...warnings, ...measurements.diagnostics] };
}

interface TextFile {
  readonly file: string;
  readonly text: string;
}

function parseMeasurements({ file, text }: TextFile, places?: TextFile, statedFloorHeightM?: number): Measurements {
  const log = parseLinkLog(text, file, importers?.linkLog ?? refuseLinkLog);
  const positionsFile = places?.file;
  const site = places && readPlacedSite(places.text, places.file, statedFloorHeightM);
  const { positions = new Map<string, Position>(), floorHeightM = statedFloorHeightM } = site ?? {};
  const measured = log.links.flatMap((link) => {
    if (positionsFile === undefined) return byDistance(link);
    const from = positions.get(link.from);
    const to = positions.get(link.to);
    const floors = from && to && floorHeightM && Math.abs(floorOf(from, floorHeightM) - floorOf(to, floorHeightM));
    return { ...link, distanceM: from && to && distanceM(from, to), floors };
  });
  // A distance of 0 stands for an unknown one. A range test's link is nothing without it.
  const links = measured.flatMap((link) =>
    link.distanceM !== 0 ? link : places ? { ...link, distanceM: undefined } : [],
  );
  if (links.length === 0) {
    const cause = `Every distance in ${file} is 0`;
    throw new LogError({ path: "file", cause, cure: "Give the measured distances, or remove their column" });
  }
  const unplaced = links.flatMap(({ from, to }) => [from, to]).filter((name) => positionsFile && !positions.has(name));
  const diagnostics = warningAbout("left-out", "Without a position, and so not used for path loss", unplaced);
  const arrowsAt = (isChosen: (distanceM: number) => boolean) =>
    measured.filter(({ distanceM = Number.NaN }) => isChosen(distanceM)).map(({ from, to }) => `${from} → ${to}`);
  diagnostics.push(
    ...warningAbout(
      "left-out",
      "At a distance of 0, and so not used for path loss",
      arrowsAt((m) => m === 0),
    ),
    ...warningAbout(
      "near-links",
      "Nearer than 1 m, where path loss begins, and so taken as 1 m",
      arrowsAt((m) => m > 0 && m < 1),
    ),
  );
  if (positionsFile && log.links.some(({ samples }) => samples.some((sample) => sample.distanceM !== undefined)))
    diagnostics.push(diagnose("unused-columns", "The file's distances are not used: the positions give them."));
  if (unplaced.length === 0 || measured.some((link) => link.distanceM !== undefined))
    return {
      ...log,
      links,
      positions,
      floorHeightM,
      isRangeTest: measured.length > log.links.length,
      diagnostics: [...log.diagnostics, ...clippedLinks(log), ...diagnostics],
    };
  const cause = `No link of ${file} has both ends in ${positionsFile}, which lacks ${JSON.stringify(unplaced[0])}`;
  throw new LogError({ path: "places", cause, cure: "Use the same node names in both files, gateways included" });
}

/** Read as a link table, a K7 trace or an uplink log would lose its losses. */
function refuseLinkLog(text: string, file: string): undefined {
  if (!/^\s*[[{]|^[^\n]*(f_?cnt|counter)/iu.test(text.slice(0, 10_000))) return undefined;
  const cause = `${file} is a K7 trace or an uplink log, which needs the add-on importers`;
  throw new LogError({ path: "file", cause, cure: "Use a complete build, or give a link table" });
}

/** Our choice: half of the longest string. */
const MAX_CHARS = 2 ** 28;

function readText(file: string, what: string): TextFile {
  const text = openLog(file, `a file of ${what}`);
  if (text.length <= MAX_CHARS) return { file, text: text.slice(0, text.length) };
  throw new LogError({ path: "file", cause: `${file} is longer than 256 MiB`, cure: "Use a shorter period" });
}
