/** Checks and warnings for scenarios whose protocols call for different networks, such as LoRaWAN and a LoRa mesh. */

import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Protocol } from "../../../sim/host.ts";
import { adaptWorldToProtocol } from "../../../sim/protocol-world-spec.ts";
import { createMedium, findRadio } from "../../../sim/radio/medium-factory.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { radioImposedOn } from "../../scenario/short-forms.ts";
import { checkReachability, placementAdvice, TOPOLOGY_ADVICE } from "./node-placement.ts";
import { SetupError, withSetupErrors } from "./setup-error.ts";
import type { BuiltWorld } from "./world.ts";

/**
 * Notes and warnings for a protocol that runs on its own LoRaWAN network.
 * @throws SetupError if at least half of the nodes reach no gateway directly, the region forbids the radios, or they are not LoRa
 */
export function checkLorawan(
  { world, positions }: Pick<BuiltWorld, "world" | "positions">,
  protocol: Protocol,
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
  const adapted = withSetupErrors(["radio"], () => adaptWorldToProtocol(world, protocol));
  if (protocol.usesLorawan !== true || adapted.medium === world.medium) return { notes: [], diagnostics: [] };
  const medium = createMedium(adapted.medium);
  if (world.movement !== undefined) return { notes: medium.assumptions(), diagnostics: [] };
  const advice = { ...(positions === undefined ? TOPOLOGY_ADVICE : placementAdvice()), simulatesOutOfRange };
  return {
    notes: medium.assumptions(),
    diagnostics: checkReachability(medium.reachability().graph, adapted.nodes, advice).map(({ text, path, values }) =>
      diagnose("unreachable-in-lorawan", `In LoRaWAN, ${text}`, { path, values }),
    ),
  };
}

/** Warns if a protocol's radio has a default that it would not have alone. */
export function inferredNetworkWarnings({ written, settings }: Scenario): readonly Diagnostic[] {
  return Object.entries(settings.protocols).flatMap(([name, { kind }]) => {
    const defaults = Object.entries(radioImposedOn(written, name, kind)).map(
      ([key, value]) => `radio.${key}: ${value}`,
    );
    if (defaults.length === 0) return [];
    const text = `the other protocols set the radio's defaults for this one, whose results would differ without them. To keep this network in either case, write ${defaults.join(" and ")}.`;
    return aboutProtocol(name, [diagnose("inferred-network", text, { path: "radio", values: { defaults } })]);
  });
}

/** Warns if LoRaWAN is compared with a mesh, where listening dominates the energy. */
export function mixedNetworkWarnings(
  { world, context }: Pick<BuiltWorld, "world" | "context">,
  protocols: readonly { readonly name: string; readonly protocol: Protocol }[],
): readonly Diagnostic[] {
  const lorawanNames = protocols
    .filter(
      ({ protocol }) => protocol.usesLorawan === true && adaptWorldToProtocol(world, protocol).medium !== world.medium,
    )
    .map(({ name }) => name);
  if (lorawanNames.length === 0 || lorawanNames.length === protocols.length) return [];
  const text = `LoRaWAN devices sleep, while the other protocols' mesh nodes always listen: this, not their traffic, determines the energy. To compare them in one network, write radio.preset: ${context.remedies.lorawanPreset}.`;
  return lorawanNames.flatMap((name) =>
    aboutProtocol(name, [diagnose("mixed-networks", text, { path: "radio.preset" })]),
  );
}
