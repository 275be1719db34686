/** Whether a scenario's faults can cut a gateway off, as far as its file tells. */

import { defaultGatewayNames } from "../../run/site/gateways.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { isSettings, sectionOf } from "../../scenario/shape.ts";
import type { Site } from "../site.ts";

type Faults = readonly { readonly kind?: unknown; readonly who?: unknown; readonly from?: unknown }[] | undefined;

/** The faults that can keep a node from receiving. Any share counts, so that a sweep of it changes no other setting. */
const CUTTING_KINDS: readonly unknown[] = ["down", "added", "jammed", "partition", "corrupted"];

/** Whether a fault can keep messages from a gateway while another one remains. */
export function cutsOffSpareGateway(site: Site): boolean {
  const faults: Faults = site.settings.faults ?? [];
  const cuts = faults.filter(({ kind = "down" }) => CUTTING_KINDS.includes(kind));
  const ends = cuts.flatMap(({ who, from }) => [who, from]);
  return site.settings.nodes.gateways > 1 && ends.some((who) => mayNameGateway(site, who));
}

/** A region can hold a gateway too. */
function mayNameGateway(site: Site, who: unknown): boolean {
  return who === "gateways" || isSettings(who) || [who].flat().some((name) => isGatewayName(site, name));
}

function isGatewayName({ settings: { topology, nodes } }: Site, name: unknown): boolean {
  const sources: readonly FreeSettings[] = [topology, nodes.placement].map(sectionOf);
  const named = sources.map(({ gatewayNodes }) => gatewayNodes).find(Array.isArray);
  return (named ?? defaultGatewayNames(nodes.gateways)).some((own) => own === name);
}
