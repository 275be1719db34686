/** Error of an analytic throughput estimate against the published cluster benchmarks. */

import { medianOf } from "../../../../../../models/base/median.ts";
import { BITS_PER_BYTE, US_PER_S } from "../../../../../../models/base/units.ts";
import type { MachineSpeed } from "../../../../../../sim/protocol/framework/machine.ts";
import {
  type Cluster,
  type ClusterNetwork,
  publishedTokensPerS,
} from "../../../../../addons/language-models/cluster/published/published-run.ts";
import { publishedRuns } from "../../../../../addons/language-models/cluster/published/published-runs.ts";
import { type LocalNetwork, localNetworks } from "../../../../../addons/language-models/models/local-networks.ts";
import { wireBytes } from "../../../../../addons/language-models/net/ethernet-overhead.ts";
import {
  type LanguageModel,
  layerCost,
  outputCost,
} from "../../../../../addons/language-models/protocol/inference/language-model.ts";
import { GROUP_BYTES, GROUP_ELEMENTS } from "../../../../../addons/language-models/protocol/latent/quantisation.ts";
import { defaultInferenceSettings } from "./simulate-cluster.ts";

// Closed-form single-user throughput. Nearly equal to the simulator's result, and 1,000 times faster.

/** Estimates a cluster's tokens per second. */
export function estimateTokensPerS(cluster: Cluster): number {
  const { model, machines, network, settings } = cluster;
  const {
    states,
    handling,
    sums,
    layers = machines.map(() => model.layers / machines.length),
  } = {
    ...defaultInferenceSettings(),
    ...settings,
  };
  const delayUs = meanDelayUs(network);
  const messageUs = sendingUs(
    network,
    (model.width * GROUP_BYTES[states === "sparse" ? "f16" : states]) / GROUP_ELEMENTS,
  );
  if (settings.split !== "tensor") {
    const computingUs = machines.reduce((sum, machine, i) => sum + layers[i] * layerUs(model, machine), 0);
    const handedOn =
      machines.length > 1 ? machines.length * delayUs + (machines.length - 1) * (handling + messageUs) : 0;
    return US_PER_S / (computingUs + outputUs(model, machines.at(-1)!) + handedOn);
  }
  const part = 1 / machines.length;
  const slowestUs = Math.max(...machines.map((machine) => layerUs(model, machine, part)));
  const others = (machines.length - 1) * messageUs;
  // Sums are returned in sequence, which also staggers the next partial results.
  const sumUs = sums.through === "all" ? delayUs + others : 2 * delayUs + others + messageUs;
  const scoresUs = delayUs + sendingUs(network, 4 * model.vocabulary * (1 - part));
  const writingUs = outputUs(model, machines[0]) * (sums.through === "all" ? part : 1);
  const startUs = sums.through === "all" ? scoresUs + delayUs : delayUs;
  return US_PER_S / (model.layers * (slowestUs + sums.perLayer * sumUs) + writingUs + startUs);
}

function layerUs(model: LanguageModel, { bytesPerS, layerUs }: MachineSpeed, part = 1): number {
  return layerUs + (US_PER_S * part * layerCost(model).readBytes) / bytesPerS;
}

function outputUs(model: LanguageModel, { bytesPerS }: MachineSpeed): number {
  return (US_PER_S * outputCost(model).readBytes) / bytesPerS;
}

/** Mean one-way delay, for a log-uniform round-trip time. */
function meanDelayUs({ network, roundTrip = localNetworks[network].roundTripUs }: ClusterNetwork): number {
  if (typeof roundTrip === "number") return roundTrip / 2;
  const [shortest, longest] = roundTrip;
  return (shortest === longest ? shortest : (longest - shortest) / Math.log(longest / shortest)) / 2;
}

function sendingUs({ network, bitRate }: ClusterNetwork, bytes: number): number {
  const usual: LocalNetwork = localNetworks[network];
  const hops = usual.sharesChannel ? 2 : 1;
  return (hops * wireBytes(bytes) * BITS_PER_BYTE * US_PER_S) / (bitRate ?? usual.bitRate);
}

/** Absolute relative errors in tokens per second: 0.1 is 10 % too fast or too slow. */
export interface ClusterErrors {
  /** Number of clusters predicted. */
  readonly runs: number;
  readonly median: number;
  readonly worst: number;
}

/** Computes the errors of single-user runs for one kind of split, excluding fitted runs. Takes about 1 ms. */
export function clusterErrors(split: "pipeline" | "tensor"): ClusterErrors {
  const errors = publishedRuns
    .filter(({ cluster, isFitted }) => cluster.settings.split === split && !isFitted)
    .filter(({ cluster }) => (cluster.settings.users ?? 1) === 1)
    .map((run) => Math.abs(estimateTokensPerS(run.cluster) / publishedTokensPerS(run) - 1));
  return { runs: errors.length, median: medianOf(errors), worst: Math.max(...errors) };
}
