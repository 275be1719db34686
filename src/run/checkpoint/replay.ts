/** Replays a run for its digests only, without metrics or tables. */
import { World } from "../../../sim/world.ts";
import type { BuiltScenario } from "../setup/build.ts";
import { runInSlices, SLICES } from "../slices.ts";

/**
 * Computes each protocol's digest up to a time, yielding the fraction done.
 * @param untilUs at most the run's duration
 */
export function* replayDigests(
  built: BuiltScenario,
  untilUs: number,
): Generator<number, { readonly [protocol: string]: string }> {
  const digests: [string, string][] = [];
  for (const { name, protocol, changes } of built.protocols) {
    const world = new World(built.world, protocol, [], changes);
    for (const slice of runInSlices(world, untilUs)) yield (digests.length + slice / SLICES) / built.protocols.length;
    digests.push([name, world.digest.total()]);
  }
  return Object.fromEntries(digests);
}
