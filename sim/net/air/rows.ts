/**
 * Received power of all radio links, in compressed sparse rows with one row per transmitter.
 * Powers are integers in units of 2⁻²⁴ of the receiver's noise, so sums in doubles are exact: interference adds and subtracts in any order
 * without drift. A row lists first the receivers that can lock on the transmitter, then those that only suffer interference.
 */

import { fromDecibel, toDecibel } from "../../base/maths.ts";
import { RowAssembler } from "./pair-columns.ts";
import type { RadioRows } from "./radio-rows.ts";

/** A receiver's noise floor in power units. */
export const NOISE_UNITS = 16777216;
/**
 * Cap of 2⁴⁷ units (69 dB above noise), so that 63 such signals still sum exactly below 2⁵³. A neighbour within a metre or two may exceed
 * it, which makes no difference to the error model.
 */
const MAX_LINK_UNITS = 140737488355328;

/** Adds a pair: mean power received at the other node and at this one; −∞ for no link. */
export type AddPair = (other: number, thereDbm: number, backDbm: number) => void;

/** Input of {@link buildRows}. */
export interface RowSource {
  readonly nodes: number;
  /** Enumerates a node's pairs with higher nodes, ascending. Called once per node, in order. */
  pairsOf(node: number, add: AddPair): void;
  /** Each receiver's noise floor. */
  readonly noiseDbm: (receiver: number) => number;
  /** SNR above which a receiver can lock. */
  readonly lockThresholdDb: number;
  /** Mean power at a receiver from omitted transmitters. Called after all pairs are enumerated. */
  readonly farFieldMw?: (receiver: number) => number;
}

/** Builds the rows, with receivers ascending in each part. Links below half a unit (72 dB below noise) are dropped. */
export function buildRows(source: RowSource): RadioRows {
  const { nodes } = source;
  const noiseDbm = Float64Array.from({ length: nodes }, (_, node) => source.noiseDbm(node));
  const lockUnits = fromDecibel(source.lockThresholdDb) * NOISE_UNITS;
  const columns = new RowAssembler(nodes, lockUnits);
  for (let node = 0; node < nodes; node++) {
    source.pairsOf(node, (other, thereDbm, backDbm) => {
      const there = toPowerUnits(thereDbm - noiseDbm[other]);
      const isAlike = backDbm === thereDbm && noiseDbm[node] === noiseDbm[other];
      const back = isAlike ? there : toPowerUnits(backDbm - noiseDbm[node]);
      if (there > 0 || back > 0) columns.push(node, other, there, back);
    });
    columns.endNode(node);
  }
  const noise = new Float64Array(nodes);
  for (let node = 0; node < nodes; node++) {
    const farMw = source.farFieldMw?.(node) ?? 0;
    noise[node] = NOISE_UNITS + (farMw > 0 ? toPowerUnits(toDecibel(farMw) - noiseDbm[node]) : 0);
  }
  return { nodes, noise, noiseDbm, ...columns.rows() };
}

/** Converts an SNR in dB to the nearest integer number of units that a float32 can hold. */
export function toPowerUnits(aboveNoiseDb: number): number {
  return Math.fround(Math.min(MAX_LINK_UNITS, Math.round(fromDecibel(aboveNoiseDb) * NOISE_UNITS)));
}

/** Mean received power of a link, dBm. */
export function receivedDbm(rows: RadioRows, edge: number): number {
  return rows.noiseDbm[rows.receiver[edge]] + toDecibel(rows.power[edge] / NOISE_UNITS);
}

/** Implements a medium's receiver queries on the rows. */
export function receiverQueries(rows: RadioRows) {
  const { start, split, receiver } = rows;
  return {
    hearerCount: (node: number) => split[node] - start[node],
    eachHearer(node: number, visit: (hearer: number, link: number) => void): void {
      for (let link = start[node]; link < split[node]; link++) visit(receiver[link], link);
    },
    receivedDbm: (link: number) => receivedDbm(rows, link),
  };
}

/** Returns the RSSI in whole dBm (nRF52840 Product Specification, RADIO: 1 dB steps). Like all powers, it saturates 69 dB above noise. */
export function reportedDbm(rows: RadioRows, edge: number): number {
  return Math.round(receivedDbm(rows, edge));
}

/** The link from a transmitter to a receiver that can lock on it, or −1. */
export function findLink(rows: RadioRows, transmitter: number, receiver: number): number {
  return findLinkInRange(rows, receiver, rows.start[transmitter], rows.split[transmitter]);
}

/** Binary search for a receiver among the links [from, to) of one part of a row; −1 if absent. */
export function findLinkInRange(rows: RadioRows, receiver: number, from: number, to: number): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (rows.receiver[middle] < receiver) low = middle + 1;
    else high = middle;
  }
  return low < to && rows.receiver[low] === receiver ? low : -1;
}

/** Returns the maximum number of receivers that can lock on one transmitter. */
export function longestRow({ start, split }: RadioRows): number {
  return split.reduce((most, end, node) => Math.max(most, end - start[node]), 0);
}
