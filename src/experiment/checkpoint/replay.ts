/** Replays a run for its digests only, without metrics or tables. */
import { World } from "../../../sim/world.ts";
import type { Built } from "../build/build.ts";
import { inSlices, SLICES } from "../slices.ts";

/**
 * Computes each protocol's digest up to a time, yielding the fraction done.
 * @param untilUs at most the run's duration
 */
export function* replay(built: Built, untilUs: number): Generator<number, { readonly [protocol: string]: string }> {
  const digests: [string, string][] = [];
  for (const { name, protocol, changes } of built.protocols) {
    const world = new World(built.world, protocol, [], changes);
    for (const slice of inSlices(world, untilUs)) yield (digests.length + slice / SLICES) / built.protocols.length;
    digests.push([name, world.digest.total()]);
  }
  return Object.fromEntries(digests);
}
