/** Server side of adaptive data rate (ADR): follows a device's settings and uplinks, and requests what the server's algorithm chooses. */
import type { DataRates } from "../lorawan-host.ts";
import {
  ADR_HISTORY_LENGTH,
  type LinkRecord,
  type NetworkServerName,
  networkServers,
  type UplinkRecord,
} from "./adr-algorithms.ts";
import {
  type AdrFields,
  DEFAULT_LINK_SETTINGS,
  encodeLinkAdrReq,
  isLinkAdrAnsOk,
  type LinkSettings,
  linkSettingsEqual,
} from "./link-adr-commands.ts";

export type ServerLinkState = LinkRecord & {
  /** The settings requested by ADR. */
  readonly requested: LinkSettings;
};

/** The state of a link after a new uplink, with its reception at the best gateway. */
export function updateLink(
  previous: ServerLinkState | null,
  { counter, options }: AdrFields & { readonly counter: number },
  { signalToNoiseDb, dataRate }: { readonly signalToNoiseDb: number; readonly dataRate: number },
  server: NetworkServerName,
  rates: DataRates,
): ServerLinkState {
  let current = previous?.current ?? DEFAULT_LINK_SETTINGS;
  if (previous !== null && isLinkAdrAnsOk(options)) current = previous.requested;
  // ADR back-off restores full power before lowering the data rate.
  if (dataRate !== current.dataRate)
    current = { ...current, dataRate, power: dataRate < current.dataRate ? 0 : current.power };
  const isChanged = previous === null || !linkSettingsEqual(current, previous.current);
  const newest: UplinkRecord = [counter, signalToNoiseDb];
  const history = [...(isChanged ? [] : previous.history), newest].slice(-ADR_HISTORY_LENGTH);
  return { current, history, requested: networkServers[server].choose({ current, history }, rates) };
}

/** The LinkADRReq for the next downlink, if the device's settings should change. */
export function pendingRequest(link: ServerLinkState | null): Uint8Array | undefined {
  return link === null || linkSettingsEqual(link.requested, link.current)
    ? undefined
    : encodeLinkAdrReq(link.requested);
}
