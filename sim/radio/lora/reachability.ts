/** LoRa connectivity and link quality without interference. */

import { toDecibel } from "../../../models/base/maths.ts";
import { findLink, receivedDbm } from "../../net/air/power-rows.ts";
import type { Reachability } from "../../net/reachability.ts";
import { successProbability } from "./demodulation.ts";
import type { LoraSpec } from "./spec.ts";

/** Minimum success probability, in both directions, for a link to count. */
const MIN_LINK_SUCCESS = 0.5;

/** Computes the connectivity graph and mean link losses. */
export function loraReachability(spec: LoraSpec): Reachability {
  const { nodes } = spec.rows;
  const neighbours = Array.from({ length: nodes }, (_, node) => loraNeighbours(spec, node));
  const meanLoss = (from: number, to: number) =>
    1 - successWithoutInterference(spec, from, to) * (1 - spec.loss.meanLoss);
  return { graph: { order: nodes, neighbours }, meanLoss };
}

/** A node's bidirectional neighbours, ascending. */
export function loraNeighbours(spec: LoraSpec, node: number): number[] {
  const { start, split, receiver } = spec.rows;
  const neighbours: number[] = [];
  for (let link = start[node]; link < split[node]; link++) {
    const other = receiver[link];
    if (
      successWithoutInterference(spec, node, other) >= MIN_LINK_SUCCESS &&
      successWithoutInterference(spec, other, node) >= MIN_LINK_SUCCESS
    )
      neighbours.push(other);
  }
  return neighbours;
}

function successWithoutInterference(spec: LoraSpec, from: number, to: number): number {
  const { rows } = spec;
  const link = findLink(rows, from, to);
  const spreadingFactor = commonFactor(spec, from, to);
  if (link < 0 || spreadingFactor === undefined) return 0;
  return successProbability(toDecibel(rows.power[link] / rows.noise[to]), spreadingFactor);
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
 * @param belowFullDb the sender's power reduction
 */
export function reportedSnrDb({ rows }: LoraSpec, node: number, from: number, belowFullDb = 0): number | undefined {
  const link = findLink(rows, from, node);
  return link < 0 ? undefined : Math.round((receivedDbm(rows, link) - belowFullDb - rows.noiseDbm[node]) * 4) / 4;
}
