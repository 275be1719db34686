/** Replays a run for its digests only, without metrics or tables. */
import { World } from "../../../sim/world.ts";
import { runInSlices, SLICES } from "../base/slices.ts";
import type { ProtocolRunOptions } from "../phases/protocol-run.ts";
import { type BuiltScenario, partOf } from "../setup/build.ts";

/**
 * Computes each protocol's digest up to a time, yielding the fraction done.
 * @param untilUs at most the run's duration
 */
export function* replayDigests(
  built: BuiltScenario,
  untilUs: number,
  observe?: ProtocolRunOptions["observe"],
): Generator<number, { readonly [protocol: string]: string }> {
  const digests: [string, string][] = [];
  for (const builtProtocol of built.protocols) {
    const spec = partOf(built, builtProtocol.name).world;
    const observation = observe?.(spec, builtProtocol);
    const world = new World(spec, builtProtocol.protocol, observation ? [observation] : [], builtProtocol.changes);
    observation?.begin(world);
    for (const slice of runInSlices(world, untilUs)) {
      observation?.sliceEnds(slice, world);
      yield (digests.length + slice / SLICES) / built.protocols.length;
    }
    observation?.end(world);
    digests.push([builtProtocol.name, world.digest.total()]);
  }
  return Object.fromEntries(digests);
}
