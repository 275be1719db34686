/** Refuses the protocols and radios that cannot carry messages to their destinations. */

import { formatNameList } from "../../../models/base/text-format.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import { SetupError } from "../base/setup-error.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { ProtocolWorld } from "../plan/protocol-world.ts";
import { findDeafDestinations } from "./before-run.ts";

/** @throws SetupError if the protocol's messages have no destinations */
export function checkCarriesDestinations(name: string, kind: string, { trafficBytes }: BuiltWorld["context"]): void {
  const { protocols } = builtInCatalogues;
  const model = protocols[kind as keyof typeof protocols];
  if (model.carriesDestinations) return;
  const capable = Object.entries(protocols).flatMap(([protocolName, { carriesDestinations, carriesTraffic }]) =>
    carriesDestinations && (carriesTraffic || trafficBytes === undefined) ? [protocolName] : [],
  );
  throw new SetupError(
    ["protocols", name],
    `${kind}, whose model does not support traffic.to${model.lacksDestinations ? `: ${model.lacksDestinations}` : ""}`,
    `a protocol that does: ${capable.join(", ")}, or a module of your own`,
    "remove this protocol, or leave out to",
  );
}

/** @throws SetupError if a built-in protocol has no way to a destination on this radio */
export function checkDownlinks(name: string, own: ProtocolWorld, { context }: BuiltWorld): void {
  const { protocol, world, medium } = own;
  const path = ["protocols", name];
  if (protocol.usesDatagrams && protocol.relaysDestinations) {
    if (medium.carriesPackets === false)
      throw new SetupError(
        path,
        "routed datagrams (traffic.to) on a radio without IP",
        "a flood",
        `write protocols.${name}.route: flood`,
      );
    if (world.security === "tls")
      throw new SetupError(
        ["security"],
        `tls with the routed datagrams of ${name} (traffic.to)`,
        "link or none",
        "DTLS is modelled only for sessions that a node opens to its gateway, as in mqtt-sn",
      );
  }
  // Other protocols over IP are refused on such a radio, even if the destinations listen.
  if (medium.carriesPackets === false && !protocol.needs?.broadcast) return;
  const deaf = findDeafDestinations(own, context);
  if (deaf.length === 0) return;
  const { setting, value } = context.remedies.receiversOn;
  throw new SetupError(
    path,
    `destinations that miss downlinks while asleep (${formatNameList(deaf)})`,
    "destinations that listen, or for which messages are held",
    `write ${setting}: ${context.forgetsConnections && !protocol.needs?.broadcast ? "light" : value}`,
  );
}
