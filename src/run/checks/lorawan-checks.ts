/** Checks and warnings for scenarios whose protocols call for different networks, such as LoRaWAN and a LoRa mesh. */

import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { SetupError } from "../base/setup-error.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { ProtocolWorld } from "../plan/protocol-world.ts";
import { checkReachability, placementAdvice, TOPOLOGY_ADVICE } from "../site/node-placement.ts";

/**
 * Notes and warnings for a protocol that runs on its own LoRaWAN network.
 * @throws SetupError if at least half of the nodes reach no gateway directly, or the radios are not LoRa
 */
export function checkLorawan(
  { world, positions }: Pick<BuiltWorld, "world" | "positions">,
  { protocol, world: adapted, medium }: ProtocolWorld,
  simulatesOutOfRange: boolean,
): { readonly notes: readonly string[]; readonly diagnostics: readonly Diagnostic[] } {
  const { kind } = world.medium;
  if (protocol.usesLorawan === true && kind !== "links" && findRadio(kind)?.server === undefined)
    throw new SetupError(
      ["radio"],
      kind,
      "lora, which LoRaWAN requires",
      "use a board with a LoRa radio, such as rak4631",
    );
  if (protocol.usesLorawan !== true || adapted.medium === world.medium) return { notes: [], diagnostics: [] };
  if (world.movement !== undefined) return { notes: medium.assumptions(), diagnostics: [] };
  const advice = { ...(positions === undefined ? TOPOLOGY_ADVICE : placementAdvice()), simulatesOutOfRange };
  return {
    notes: medium.assumptions(),
    diagnostics: checkReachability(medium.reachability().graph, adapted.nodes, advice).map(({ text, path, values }) =>
      diagnose("unreachable-in-lorawan", `In LoRaWAN, ${text}`, { path, values }),
    ),
  };
}

/** Warns if LoRaWAN is compared with a mesh, where listening dominates the energy. */
export function mixedNetworkWarnings(
  { world, context }: Pick<BuiltWorld, "world" | "context">,
  protocols: readonly (ProtocolWorld & { readonly name: string })[],
): readonly Diagnostic[] {
  const lorawanNames = protocols
    .filter((protocol) => protocol.protocol.usesLorawan === true && protocol.world.medium !== world.medium)
    .map(({ name }) => name);
  if (lorawanNames.length === 0 || lorawanNames.length === protocols.length) return [];
  const text = `LoRaWAN devices sleep, while the other protocols' mesh nodes always listen: this, not their traffic, determines the energy. To compare them in one network, write radio.preset: ${context.remedies.lorawanPreset}.`;
  return lorawanNames.flatMap((name) =>
    aboutProtocol(name, [diagnose("mixed-networks", text, { path: "radio.preset" })]),
  );
}
