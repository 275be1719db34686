/** Finds the protocols that cannot follow `radio.link`. Only a built protocol shows that, since a module declares its own needs. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { ProtocolWorld } from "./protocol-world.ts";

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
