/** What a protocol runs on. Where that differs between two protocols, their ratio is not that of the protocols alone. */

import { US_PER_S } from "../../models/base/units.ts";
import type { World } from "../../sim/world.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";

/** The link, listening mode and cell of the node whose battery runs out first. */
export interface Footing {
  /** The radio's kind; `esp-now` or `access-point` on Wi-Fi, and `lorawan` for LoRaWAN. */
  readonly link: string;
  /** Its MAC mode, `always-on`, `sleep`, or on Wi-Fi `deep-sleep` or `light-sleep`. */
  readonly listening: string;
  /** The time between its channel checks, windows or polls. */
  readonly checkIntervalS?: number;
  readonly txPowerDbm?: number;
  /** On LoRa, unless the network adapts it. */
  readonly spreadingFactor?: number;
  /** The share of its cell's charge that it can use at its peak current. */
  readonly usableShare: number;
  /** The mode of the battery nodes that listen in another way, if there are any. */
  readonly otherListening?: string;
}

function linkOf({ medium, usesAccessPoints }: WorldSpec): string {
  if (medium.kind === "wifi") return usesAccessPoints ? "access-point" : "esp-now";
  return medium.kind === "lora" && medium.isDevice ? "lorawan" : medium.kind;
}

function listeningOf({ spec, medium }: World, node: number): string {
  if (medium.isAlwaysOn(node) && !medium.sleepsUnasked?.(node)) return "always-on";
  return medium.listeningMode?.(node) ?? (spec.medium.kind === "wifi" ? `${spec.medium.sleep}-sleep` : "sleep");
}

/**
 * Describes a battery node; `undefined` on links without a radio.
 * @param site the world before its cells were adapted to their peak currents
 */
export function describeFooting(world: World, site: WorldSpec, name: string): Footing | undefined {
  const { medium, nodes } = world.spec;
  if (!("rows" in medium)) return undefined;
  const node = nodes.findIndex((one) => one.name === name);
  const listening = listeningOf(world, node);
  const other = nodes.findIndex(({ battery }, i) => battery && listeningOf(world, i) !== listening);
  const mode: object = medium.kind === "ieee802154" ? medium.listening[node] : {};
  const { intervalUs, pollIntervalUs, periodUs } = mode as { readonly [key: string]: number | undefined };
  const checkUs = intervalUs ?? periodUs ?? pollIntervalUs;
  const cell = nodes[node].battery!;
  return {
    link: linkOf(world.spec),
    listening,
    ...(checkUs && { checkIntervalS: checkUs / US_PER_S }),
    txPowerDbm: medium.transmitPowerDbm,
    ...(medium.kind === "lora" && !medium.rateRange && { spreadingFactor: medium.spreadingFactors[node] }),
    usableShare: cell.failsFresh ? 0 : cell.capacityC / site.nodes[node].battery!.capacityC,
    ...(other >= 0 && { otherListening: listeningOf(world, other) }),
  };
}
