/** Closed-form single-user throughput. Nearly equal to the simulator's result, and 1,000 times faster. */
import { type LocalNetwork, localNetworks } from "../../../models/link/local-networks.ts";
import { BITS_PER_BYTE, US_PER_S } from "../../../sim/base/units.ts";
import { wireBytes } from "../../../sim/net/wire.ts";
import type { MachineSpeed } from "../../../sim/protocol/mesh/machine.ts";
import {
  type LanguageModel,
  layerCost,
  outputCost,
} from "../../../sim/protocol/resonance/inference/language-model.ts";
import { type Cluster, type ClusterNetwork, defaultInferenceSettings } from "./cluster.ts";

const BYTES_PER_ELEMENT = { f16: 2, i8: 1, q4: 0.5, sparse: 2 } as const;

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
  const messageUs = sendingUs(network, model.width * BYTES_PER_ELEMENT[states]);
  if (settings.split !== "tensor") {
    const computingUs = machines.reduce((sum, machine, i) => sum + layers[i]! * layerUs(model, machine), 0);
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
  const writingUs = outputUs(model, machines[0]!) * (sums.through === "all" ? part : 1);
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
