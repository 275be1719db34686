/** Checks and warnings for LoRaWAN protocols in a LoRa mesh scenario, which run on a separate network. */

import type { Protocol } from "../../../sim/host.ts";
import { mediumOf, radioNamed } from "../../../sim/radio/media.ts";
import { worldFor } from "../../../sim/world-for.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { deadSpots, IN_A_FIELD, OVER_LINKS } from "./radio-field.ts";
import { building, SetupError } from "./setup-error.ts";
import type { BuiltWorld } from "./world.ts";

/**
 * Notes and warnings for a protocol that runs on its own LoRaWAN network.
 * @throws SetupError if at least half of the nodes reach no gateway directly, the region forbids the radios, or they are not LoRa
 */
export function besideMesh(
  { world, positions }: Pick<BuiltWorld, "world" | "positions">,
  protocol: Protocol,
): { readonly notes: readonly string[]; readonly warnings: readonly string[] } {
  const { kind } = world.medium;
  if (protocol.usesLorawan === true && kind !== "links" && radioNamed(kind)?.server === undefined)
    throw new SetupError(["radio"], kind, "lora, which LoRaWAN is for", "use a board that has it, such as rak4631");
  const found = building(["radio"], () => worldFor(world, protocol));
  if (protocol.usesLorawan !== true || found.medium === world.medium) return { notes: [], warnings: [] };
  const medium = mediumOf(found.medium);
  const lost = positions === undefined ? OVER_LINKS : IN_A_FIELD;
  return {
    notes: medium.assumptions(),
    warnings: deadSpots(medium.reachability().graph, found.nodes, lost).map((warning) => `In LoRaWAN, ${warning}`),
  };
}

/** Warns if LoRaWAN is compared with a mesh, where listening dominates the energy. */
export function unlikeNetworks(
  world: WorldSpec,
  protocols: readonly { readonly name: string; readonly protocol: Protocol }[],
): readonly string[] {
  const apart = protocols
    .filter(({ protocol }) => protocol.usesLorawan === true && worldFor(world, protocol).medium !== world.medium)
    .map(({ name }) => name);
  if (apart.length === 0 || apart.length === protocols.length) return [];
  return [
    `LoRaWAN devices sleep (${apart.join(", ")}), while mesh nodes always listen (all others): this, not their traffic, determines the energy. To compare them in one network, write radio: { kind: lora, preset: DR5 }.`,
  ];
}
