/** Networks of the published clusters. None of these figures was fitted. */
import type { ClusterNetwork } from "./cluster.ts";

export const gigabit: ClusterNetwork = { network: "gigabit" };
export const fiveGigabit: ClusterNetwork = { network: "5-gigabit" };
/** Virtual machines in one data centre: published rate, assumed delay. */
export const cloud: ClusterNetwork = { network: "10-gigabit", bitRate: 20e9, roundTrip: 100 };
export const thunderbolt: ClusterNetwork = { network: "thunderbolt" };
export const thunderboltRdma: ClusterNetwork = { network: "thunderbolt-rdma" };
/** RDMA network cards; delay assumed equal to Thunderbolt's. */
export const gb10Cable: ClusterNetwork = { network: "200-gigabit", roundTrip: 40 };
export const wifi: ClusterNetwork = { network: "wifi" };
/** With the shortest round trip that was published (exo-explore/exo, issue 2295). */
export const lowLatencyWifi: ClusterNetwork = { network: "wifi", roundTrip: 4900 };
/** Deliberately throttled: 100 ms, 100 Mbit/s. */
export const slowInternet: ClusterNetwork = { network: "internet", roundTrip: 100_000 };
