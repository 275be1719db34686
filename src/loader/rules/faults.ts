/** Which nodes a scenario's faults can stop, as far as its file tells. */

import { defaultGatewayNames } from "../../run/site/gateways.ts";
import { testAlarmsOf } from "../../scenario/alarms.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { isSettings, sectionOf } from "../../scenario/shape.ts";
import type { Site } from "../site.ts";

type Faults = readonly { readonly kind?: unknown; readonly who?: unknown; readonly from?: unknown }[] | undefined;

/** The faults that can keep a node from receiving. Any share counts, so that a sweep of it changes no other setting. */
const CUTTING_KINDS: readonly unknown[] = ["down", "added", "jammed", "partition", "corrupted"];

/** Whether a fault can stop a gateway while another one remains. */
export function stopsSpareGateway(site: Site, faults: Faults = site.settings.faults): boolean {
  return site.settings.nodes.gateways > 1 && stoppedBy(faults).some((who) => mayNameGateway(site, who));
}

/** Whether a fault can keep messages from a gateway while another one remains. */
export function cutsOffSpareGateway(site: Site): boolean {
  const faults: Faults = site.settings.faults ?? [];
  const cuts = faults.filter(({ kind = "down" }) => CUTTING_KINDS.includes(kind));
  const ends = cuts.flatMap(({ who, from }) => [who, from]);
  return site.settings.nodes.gateways > 1 && ends.some((who) => mayNameGateway(site, who));
}

/** Whether a fault can stop a node through which others reach a gateway. */
export function stopsRelay(site: Site, faults: Faults = site.settings.faults): boolean {
  const { nodes, topology } = site.settings;
  if (topology?.kind === "complete" || nodes.count === 1) return false;
  const listed = [nodes.mains, nodes.relays].filter((names) => Array.isArray(names));
  const hasOnlyListed = listed.length > 0 && nodes.mains !== "relays" && nodes.relays !== "all";
  const groups = (nodes.groups ?? []).map(({ name }) => name);
  const mayRelay = (name: unknown): boolean =>
    !isGatewayName(site, name) && (!hasOnlyListed || groups.includes(name as string) || listed.flat().includes(name));
  return stoppedBy(faults).some((who) => {
    if (who === "gateways" || who === "leaves") return false;
    return isSettings(who) || ["all", "relays", "main-relay"].includes(who as string) || [who].flat().some(mayRelay);
  });
}

/** The faults that `verdict.also` adds in a sweep. Of the usual conditions, only those that stop a node are listed. */
export function conditionFaults(site: Site): Faults {
  const { also = {} } = site.settings.verdict ?? {};
  if (also !== "usual")
    return Object.values(also).flatMap(({ faults }) => (Array.isArray(faults) ? faults.filter(isSettings) : []));
  return [{ who: "main-relay" }, ...(testAlarmsOf(site.settings.audience) ? [{ who: "gateways" }] : [])];
}

function stoppedBy(faults: Faults = []): readonly unknown[] {
  return faults.flatMap(({ kind = "down", who = "all" }) => (kind === "down" ? [who] : []));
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
