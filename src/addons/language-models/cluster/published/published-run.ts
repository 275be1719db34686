/** Types and network presets for published benchmarks of distributed LLM inference. */
import { MS_PER_S } from "../../../../../models/base/units.ts";
import type { MachineSpeed } from "../../../../../sim/protocol/framework/machine.ts";
import type { SwitchedChoice } from "../../net/switched-link-kind.ts";
import type { LanguageModel } from "../../protocol/inference/language-model.ts";
import type { InferenceSettings } from "../../protocol/inference/settings.ts";

/** A catalogue network, with optional overrides. */
export type ClusterNetwork = Pick<SwitchedChoice, "network" | "roundTrip" | "bitRate">;

/** Machines that run a model together. */
export interface Cluster {
  readonly model: LanguageModel;
  readonly machines: readonly MachineSpeed[];
  readonly network: ClusterNetwork;
  /** Protocol settings that differ from the defaults. */
  readonly settings: Partial<InferenceSettings> & Pick<InferenceSettings, "split">;
}

/** One published measurement. */
export interface PublishedRun {
  /** Program, model and machines; unique. */
  readonly row: string;
  /** The figure as printed. */
  readonly published: string;
  readonly unit: "ms/token" | "tokens/s";
  readonly source: string;
  readonly cluster: Cluster;
  /** Catalogue name of its machines, if any; `resonance cluster` uses the catalogue's figures for them. */
  readonly board?: string;
  /** Used to fit a simulator default, so it tests only the model's form. */
  readonly isFitted?: true;
  /** Known reason for the simulator's deviation. */
  readonly reason?: string;
}

/** Converts the published figure to tokens per second. */
export function publishedTokensPerS({ published, unit }: PublishedRun): number {
  return unit === "ms/token" ? MS_PER_S / Number(published) : Number(published);
}

// Networks of the published clusters. None of these figures was fitted.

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
