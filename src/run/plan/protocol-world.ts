/** Derives, once for each protocol, the world and medium that the checks of set-up read. */
import type { Protocol } from "../../../sim/host.ts";
import type { Medium } from "../../../sim/net/medium.ts";
import { adaptWorldToProtocol } from "../../../sim/protocol-world-spec.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { withSetupErrors } from "../base/setup-error.ts";
import type { BuiltWorld } from "./built-world.ts";

/** A protocol with the network as its radio mode and firmware change it. */
export interface ProtocolWorld {
  readonly protocol: Protocol;
  /** For checks only: it lacks the routing plan, the accelerator and forks. `World` takes the scenario's. */
  readonly world: WorldSpec;
  /** The medium of that world. */
  readonly medium: Medium;
}

/**
 * Adapts the scenario's network to a protocol. The medium is the scenario's own, unless the protocol changes it.
 * @throws SetupError if the region does not allow the protocol's radios
 */
export function buildProtocolWorld(built: Pick<BuiltWorld, "world" | "medium">, protocol: Protocol): ProtocolWorld {
  const world = withSetupErrors(["radio"], () => adaptWorldToProtocol(built.world, protocol));
  return { protocol, world, medium: world.medium === built.world.medium ? built.medium : createMedium(world.medium) };
}
