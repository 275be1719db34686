/** Warns where a protocol does not use the radio as the scenario or its own settings ask. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Protocol } from "../../../sim/host.ts";
import { adaptWorldToProtocol } from "../../../sim/protocol-world-spec.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import type { ProtocolSetup } from "../plan/protocol-layers.ts";
import type { ProtocolWorld } from "../plan/protocol-world.ts";

/** `drivesRadio` has no effect on some radios. That gets a warning only in users' protocols, whose authors can change it. */
export function undrivenRadioNotes(kind: string, radio: string) {
  if (radio === "links" || findRadio(radio)?.isDrivable) return [];
  const effect = `frames go through the MAC of ${radio}, with its channel access and the link and network headers.`;
  if (!profileOf(kind).isUserCode) return [{ notes: [`Its ${effect}`], diagnostics: [] }];
  const remedy = "For a MAC of your own on IEEE 802.15.4 or LoRa, declare usesPhy and use host.phy.";
  return [
    {
      notes: [],
      diagnostics: [
        diagnose("radio-not-driven", `drivesRadio has no effect here: ${effect} ${remedy}`, {
          path: "radio",
          values: { radio },
        }),
      ],
    },
  ];
}

/** Compares the protocol with itself without `powerSaving`. */
export function checkPowerSaving(
  { built, entry, model, isCustom, context }: ProtocolSetup,
  own: ProtocolWorld,
): readonly Diagnostic[] {
  if (isCustom || !("powerSaving" in entry && entry.powerSaving)) return [];
  return powerSavingWarnings(built.world, own, model.build({ ...entry, powerSaving: false } as never, context));
}

/**
 * Warns if `powerSaving` puts no node into deep sleep, and lowers no node's listening current.
 * @param saving the protocol with the setting, in its own world
 * @param plain the same without it
 */
function powerSavingWarnings(world: WorldSpec, saving: ProtocolWorld, plain: Protocol): Diagnostic[] {
  const [withIt, without] = [saving.world, adaptWorldToProtocol(world, plain)].map(({ nodes }) =>
    nodes.map(({ board }) => board.radios.lora?.receiveA ?? 0),
  );
  const saves = world.nodes.some(
    ({ name, isGateway }, node) =>
      !isGateway && (saving.protocol.firmware?.sleepOf(name) === "deep" || withIt[node] < without[node]),
  );
  if (saves) return [];
  const text =
    "powerSaving saves nothing here. It acts on Meshtastic's sensors (roles.sensor) and, on LoRa boards with a measured power-saving current, on its other nodes with an ESP32 and on MeshCore's repeaters. Meshtastic's routers save power without it.";
  return [diagnose("saves-no-power", text, { path: "protocols.*.powerSaving" })];
}

/** Warns if a protocol stays on ESP-NOW although the scenario asks for the access point. */
export function unusedLinkWarnings({ protocol: { needs }, world }: ProtocolWorld): Diagnostic[] {
  if (world.usesAccessPoints || !findRadio(world.medium.kind)?.prefersAccessPoint?.(world.medium)) return [];
  const reason =
    needs === undefined
      ? "a protocol that declares no needs may broadcast, so it stays on ESP-NOW. If it only sends to the gateway, declare needs: { routes: true }"
      : "floods and messages between stations stay on ESP-NOW. Only messages along routes (route: tree) use the access point";
  const path = "radio.link";
  return [diagnose("no-effect", `${path} has no effect: ${reason}.`, { path, values: { paths: [path] } })];
}
