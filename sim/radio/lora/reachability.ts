/** LoRa connectivity and link quality without interference, averaged over any fades. */

import { toDecibel } from "../../../models/base/maths.ts";
import type { Fading } from "../../../models/channel/fading.ts";
import { findLink, receivedDbm } from "../../net/air/power-rows.ts";
import { MIN_WEAK_PRR, type Reachability, withStrength } from "../../net/reachability.ts";
import { demodulationThresholdDb, successProbability } from "./demodulation.ts";
import { SPREADING_FACTORS } from "./modulation.ts";
import type { LoraSpec } from "./spec.ts";

/** Minimum success probability, in both directions, for a link to count. */
const MIN_LINK_SUCCESS = 0.5;

/** Computes the connectivity graph and mean link losses. */
export function loraReachability(spec: LoraSpec): Reachability {
  const { nodes } = spec.rows;
  const neighbours = Array.from({ length: nodes }, (_, node) => loraNeighbours(spec, node));
  const meanLoss = (from: number, to: number) =>
    1 - successWithoutInterference(spec, from, to) * (1 - spec.loss.meanLoss);
  return { graph: { order: nodes, neighbours }, meanLoss: withStrength(meanLoss, spec.rows) };
}

/** A node's bidirectional neighbours, ascending. */
export function loraNeighbours(spec: LoraSpec, node: number): number[] {
  const { start, split, end, receiver, usesWeakLinks } = spec.rows;
  const neighbours: number[] = [];
  const isGateway = spec.isDevice?.[node] === 0;
  for (let link = start[node]; link < (isGateway ? end : split)[node]; link++) {
    const other = receiver[link];
    const least = usesWeakLinks?.[node] || usesWeakLinks?.[other] ? MIN_WEAK_PRR : MIN_LINK_SUCCESS;
    if (
      successWithoutInterference(spec, node, other) >= least &&
      successWithoutInterference(spec, other, node) >= least
    )
      neighbours.push(other);
  }
  return isGateway ? neighbours.sort((a, b) => a - b) : neighbours;
}

function successWithoutInterference(spec: LoraSpec, from: number, to: number): number {
  const { rows, isDevice } = spec;
  // A LoRaWAN gateway has powers of its own, so the uplink decides whether a device is in range.
  if (isDevice?.[from] === 0 && isDevice[to] === 1) return successWithoutInterference(spec, to, from);
  const link = findLink(rows, from, to);
  const spreadingFactor = commonFactor(spec, from, to);
  if (link < 0 || spreadingFactor === undefined) return 0;
  const snrDb = toDecibel(rows.power[link] / rows.noise[to]);
  if (rows.fading === undefined) return successProbability(snrDb, spreadingFactor);
  return meanSuccess(rows.fading)(from, to, snrDb - demodulationThresholdDb(spreadingFactor));
}

const averages = new WeakMap<Fading, ReturnType<Fading["average"]>>();

/** Mean success by the SNR above the demodulation threshold: the curve has the same shape at every spreading factor. */
function meanSuccess(fading: Fading): ReturnType<Fading["average"]> {
  const { least } = SPREADING_FACTORS;
  const curve = (aboveDb: number) => successProbability(aboveDb + demodulationThresholdDb(least), least);
  return averages.get(fading) ?? averages.getOrInsert(fading, fading.average(curve));
}

/**
 * The spreading factor used on a link; `undefined` if the nodes are incompatible. Only a receiver with several demodulators accepts other
 * factors, and it replies with the same one. LoRaWAN devices never receive each other.
 */
function commonFactor(spec: LoraSpec, from: number, to: number): number | undefined {
  const { spreadingFactors, demodulators, isDevice } = spec;
  if (isDevice !== undefined && isDevice[from] === isDevice[to]) return undefined;
  if (demodulators[to] > 1) return spreadingFactors[from];
  if (demodulators[from] > 1) return spreadingFactors[to];
  return spreadingFactors[from] === spreadingFactors[to] ? spreadingFactors[from] : undefined;
}

/**
 * SNR in steps of 0.25 dB, as chips report it (SX1261/2 data sheet, GetPacketStatus: SnrPkt); `undefined` if there is no link.
 * @param belowFullDb the sender's power reduction, plus the depth of the frame's fade
 */
export function reportedSnrDb({ rows }: LoraSpec, node: number, from: number, belowFullDb = 0): number | undefined {
  const link = findLink(rows, from, node);
  return link < 0 ? undefined : Math.round((receivedDbm(rows, link) - belowFullDb - rows.noiseDbm[node]) * 4) / 4;
}
