/** Gives links the distances that their rows state. */

import { medianOf } from "../../../models/base/median.ts";
import type { LinkSample, SampledLink } from "./link-samples.ts";

/**
 * Splits a link whose sender moved into its stops. A row of many frames is a stop of its own, since the differences between places at one
 * distance are shadowing, and not fading. Single frames are pooled by their distance, to two significant digits. A sample without a
 * distance, such as a lost frame, takes the last one before it.
 */
export function byDistance(link: SampledLink): (SampledLink & { readonly distanceM: number | undefined })[] {
  let lastM = link.samples.find(({ distanceM }) => distanceM !== undefined)?.distanceM;
  if (lastM === undefined) return [{ ...link, distanceM: undefined }];
  const pooled = Map.groupBy(link.samples, ({ distanceM }) => {
    lastM = distanceM ?? lastM!;
    return Number(lastM.toPrecision(2));
  });
  if (pooled.size === 1) return [{ ...link, distanceM: medianDistanceM(link.samples) }];
  return [...pooled].flatMap(([roundedM, atDistance]) =>
    splitRows(atDistance).map((samples, stop) => ({
      ...link,
      from: `${link.from} at ${roundedM} m${stop === 0 ? "" : ` (${stop + 1})`}`,
      samples,
      distanceM: medianDistanceM(samples),
    })),
  );
}

/** Separates the rows of many frames from each other, and from the single frames. */
function splitRows(samples: readonly LinkSample[]): LinkSample[][] {
  let placed = samples.find(({ distanceM }) => distanceM !== undefined)!;
  const stops = Map.groupBy(samples, (sample) => {
    if (sample.distanceM !== undefined) placed = sample;
    return placed.sent > 1 || placed.deviationDb !== undefined ? placed : undefined;
  });
  return [...stops.values()];
}

function medianDistanceM(samples: readonly LinkSample[]): number {
  return medianOf(samples.flatMap(({ distanceM }) => distanceM ?? []));
}
