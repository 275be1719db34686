/** Builds the world and the protocols of a checked scenario. */

import type { Protocol } from "../../../sim/host.ts";
import { probingShare } from "../../../sim/net/rpl/load.ts";
import { mediumOf } from "../../../sim/radio/media.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { unlikeNetworks } from "./beside-mesh.ts";
import type { FileTexts } from "./file-texts.ts";
import { type BuiltProtocol, buildProtocol } from "./protocol.ts";
import { type BuiltWorld, buildWorld } from "./world.ts";

/** A scenario's world and its protocols. The world's warnings include those of the protocols. */
export interface Built extends BuiltWorld {
  readonly protocols: readonly BuiltProtocol[];
  /** With which the run begins. */
  readonly scenario: Scenario;
  /** With which it ends, where it is forked on the way. */
  readonly lastFork?: Scenario;
}

/**
 * Builds everything that a run of the scenario needs.
 * @param dataSeed the seed of the sensors' data, where it is another than the scenario's
 * @throws SetupError where settings cannot be satisfied together
 */
export function build(scenario: Scenario, text: FileTexts, dataSeed?: string): Built {
  const { settings } = scenario;
  const world = buildWorld(scenario, text, dataSeed);
  const protocols = Object.keys(settings.protocols).map((name) => buildProtocol(world, name, settings));
  const warnings = new Set([
    ...world.warnings,
    ...unlikeNetworks(world.world, protocols),
    ...routingLoadWarnings(world.world, protocols),
    ...protocols.flatMap((one) => one.warnings),
  ]);
  return { ...world, protocols, warnings: [...warnings], scenario };
}

/** The share of the channel from which on it is said. Own choice: a tenth of what leads to congestion (`channel-load.ts`). */
const MUCH = 0.05;

/**
 * A warning where nodes that look for their ways fill the air with that. Protocols that drive the radio as its firmware does find
 * their ways by themselves: with these alone nothing is said.
 */
function routingLoadWarnings(
  { routing, medium: spec, nodes }: WorldSpec,
  protocols: readonly { readonly protocol: Protocol }[],
): readonly string[] {
  const medium = mediumOf(spec);
  if (routing !== "rpl" || medium.slow === undefined) return [];
  if (protocols.every(({ protocol }) => protocol.drivesRadio === true)) return [];
  const looking = nodes.map(({ isGateway }, node) => {
    let count = isGateway ? 0 : 1;
    medium.eachHearer(node, (other) => {
      if (!nodes[other].isGateway) count++;
    });
    return count;
  });
  const most = looking.reduce((a, b) => Math.max(a, b), 0);
  const share = most * probingShare(medium.slow);
  if (share < MUCH) return [];
  const { name } = nodes[looking.indexOf(most)];
  return [
    `With routing: rpl, nodes probe their links: that alone takes ${Math.round(100 * share)} % of the channel around ${name}, whatever the protocol. Write routing: known, or use a faster radio.preset.`,
  ];
}
