/** The times from the end of a LoRaWAN uplink to its processing at the server, and to its two receive windows. */
import { US_PER_S } from "../../models/base/units.ts";
import { type NetworkServerName, networkServers } from "./adr-algorithms.ts";

export type ReceiveDelays = readonly [rx1Us: number, rx2Us: number];

/** How long a network server collects an uplink's copies (brocaar/chirpstack-network-server, root.go: deduplication_delay). */
export const DEDUPLICATION_US = 200_000;

/** RX2 follows RX1 by a second (LoRaMac-node v4.7, RegionCommon.h: RECEIVE_DELAY1 and 2, JOIN_ACCEPT_DELAY1 and 2). */
const fromRx1 = (rx1Us: number): ReceiveDelays => [rx1Us, rx1Us + US_PER_S];

/** The delays of a device for which no server has set any. */
export const DEFAULT_DELAYS_US = fromRx1(US_PER_S);
const JOIN_DELAYS_US = fromRx1(5 * US_PER_S);

/** Returns the delays of a device that has joined a server, or (`undefined`) is joining. */
export function receiveDelaysUs(server: string | undefined): ReceiveDelays {
  if (server === undefined) return JOIN_DELAYS_US;
  return server in networkServers ? fromRx1(networkServers[server as NetworkServerName].rx1DelayUs) : DEFAULT_DELAYS_US;
}
