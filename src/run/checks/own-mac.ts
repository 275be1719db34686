/** What a protocol with its own MAC (`usesPhy`) cannot be combined with, and the settings that do not apply to it. */

import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Protocol } from "../../../sim/host.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { isWritten } from "../../scenario/written-settings.ts";
import { SetupError } from "../base/setup-error.ts";

/** @throws SetupError if the protocol has its own MAC, and the radio has no transceiver for it or something needs the built-in MAC */
export function checkOwnMac(name: string, protocol: Protocol, { medium: { kind }, nodes }: WorldSpec): void {
  if (protocol.usesPhy !== true) return;
  const refuse = (found: string, expected: string, remedy: string) => {
    throw new SetupError(["protocols", name], `a protocol with its own MAC (usesPhy), ${found}`, expected, remedy);
  };
  if (findRadio(kind)?.withoutMac === undefined) {
    const medium = kind === "links" ? "abstract links" : `the radio ${kind}`;
    refuse(`over ${medium}`, "IEEE 802.15.4 or LoRa", "write `radio: ieee802154` or `radio: lora`");
  }
  if (protocol.usesDatagrams === true || protocol.streamPort !== undefined)
    refuse(
      "with datagrams or streams",
      "only frames",
      "remove usesDatagrams and streamPort: IP needs the built-in MAC",
    );
  if (nodes.some(({ sensor }) => sensor?.traffic?.isSaturated))
    refuse("with saturated traffic, which follows the built-in queue", "timed traffic", "use traffic.kind: poisson");
}

/** Warns of the written settings that protocols with their own MAC bypass. */
export function ownMacWarnings(
  scenario: Scenario,
  protocols: readonly { readonly name: string; readonly protocol: Protocol }[],
): Diagnostic[] {
  const names = protocols.flatMap(({ name, protocol }) => (protocol.usesPhy ? [name] : []));
  if (names.length === 0) return [];
  const { radio, security, routing } = scenario.settings;
  const paths = [
    ...(findRadio(radio.kind)?.macSettings?.(radio) ?? []).map((path) => `radio.${path}`),
    ...(security === "none" ? [] : ["security"]),
    ...(routing === "rpl" ? ["routing", "rpl"] : []),
    "nodes.segmentSize",
  ].filter((path) => isWritten(scenario, path.split(".")));
  if (paths.length === 0) return [];
  const verb = paths.length === 1 ? "has" : "have";
  const text = `${paths.join(", ")} ${verb} no effect on this protocol, which has its own MAC.`;
  const bypassed = diagnose("bypassed-by-own-mac", text, { path: paths[0], values: { paths } });
  return names.flatMap((name) => aboutProtocol(name, [bypassed]));
}
