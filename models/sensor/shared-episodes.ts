/**
 * Episodes with a position, which every node within a radius sees: a Poisson process in the plane and in time. It is drawn per square cell,
 * so a node needs only the cells around it, and the deployment has no border.
 */

import { exponentialFromUniform } from "../base/maths.ts";
import { deriveKey, uniform } from "../base/random.ts";
import type { TimeWindow } from "../base/time-window.ts";
import { checkEpisodeCount, type EpisodeProcess, type Episodes, signOfShift, wholeUs } from "./episode-process.ts";
import type { SensorSite, SharedEpisode } from "./sensor.ts";

export type LocatedSite = Required<Pick<SensorSite, "position" | "sharedKey">>;

export interface LocatedEpisode extends SharedEpisode {
  /** Signed offset that it adds to the value of every node that sees it. */
  readonly offset: number;
}

/**
 * Draws the episodes that start before `durationUs` within `radiusM` of a node, in order of their start. The node sees one per
 * `gapUs + lastsUs` on average, as under `drawEpisodes`. Heights are ignored.
 * @throws SettingError if too many episodes are expected
 */
export function drawNearbyEpisodes(
  { position, sharedKey }: LocatedSite,
  radiusM: number,
  { gapUs, lastsUs, magnitude: [low, high], direction }: EpisodeProcess,
  durationUs: number,
): LocatedEpisode[] {
  checkEpisodeCount(durationUs / (gapUs + lastsUs));
  // In units of the radius, a cell has area 1 and the node's disc π.
  const x = position.x / radiusM;
  const y = position.y / radiusM;
  const cellGapUs = Math.PI * (gapUs + lastsUs);
  const seen: LocatedEpisode[] = [];
  for (let i = 0; i < 9; i++) {
    const cellX = Math.floor(x) + (i % 3) - 1;
    const cellY = Math.floor(y) + Math.floor(i / 3) - 1;
    const cell = `${cellX},${cellY}`;
    const [gapKey, xKey, yKey, lengthKey, sizeKey, signKey] = ["gap", "x", "y", "length", "magnitude", "sign"].map(
      (purpose) => deriveKey(deriveKey(sharedKey, cell), purpose),
    );
    for (let n = 0, startUs = 0; ; n++) {
      startUs += wholeUs(exponentialFromUniform(uniform(gapKey, n), cellGapUs));
      if (startUs >= durationUs) break;
      const dx = cellX + uniform(xKey, n) - x;
      const dy = cellY + uniform(yKey, n) - y;
      if (dx * dx + dy * dy > 1) continue;
      const endUs = startUs + wholeUs(exponentialFromUniform(uniform(lengthKey, n), lastsUs));
      const size = low + (high - low) * uniform(sizeKey, n);
      seen.push({ id: `${cell},${n}`, startUs, endUs, offset: size * signOfShift(uniform(signKey, n), direction) });
    }
  }
  return seen.sort((a, b) => a.startUs - b.startUs);
}

/** Cuts overlapping episodes into disjoint stretches, which may touch. In each, the active episode that began last sets the offset. */
export function resolveOverlaps(episodes: readonly LocatedEpisode[]): Episodes {
  const windows: TimeWindow[] = [];
  const offsets: number[] = [];
  const begun: LocatedEpisode[] = [];
  episodes.forEach((episode, i) => {
    const nextUs = episodes[i + 1]?.startUs ?? Number.POSITIVE_INFINITY;
    begun.push(episode);
    for (let atUs = episode.startUs; atUs < nextUs && begun.length > 0;) {
      const { endUs, offset } = begun.at(-1)!;
      if (endUs <= nextUs) begun.pop();
      if (endUs <= atUs) continue;
      windows.push([atUs, Math.min(endUs, nextUs)]);
      offsets.push(offset);
      atUs = endUs;
    }
  });
  return { windows, offsets };
}
