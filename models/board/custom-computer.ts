/** Custom computers: a catalogue computer with user-specified memory, bandwidth or power. */

import { BITS_PER_BYTE } from "../base/units.ts";
import type { Board, BoardRadios } from "./board.ts";
import { type ComputerName, computers } from "./computer/catalogue.ts";

/** Omitted values keep the catalogue's figures. */
export interface CustomComputer {
  /** Memory available to a model, bytes. */
  readonly memory?: number | undefined;
  /** Data-sheet memory bandwidth, bit/s. */
  readonly bandwidth?: number | undefined;
  /** Power while computing, W. */
  readonly power?: number | undefined;
}

/** Fraction of the data-sheet bandwidth achieved when reading a model; 73 to 94 % are published for GPUs and Macs. */
const BANDWIDTH_EFFICIENCY = 0.8;

/**
 * Returns the catalogue computer with the closest memory bandwidth, to supply unspecified figures.
 * @param bandwidth data-sheet value, bit/s
 */
export function nearestComputerByBandwidth(bandwidth: number): ComputerName {
  const bytesPerS = effectiveBytesPerS(bandwidth);
  const distance = (name: ComputerName) => {
    const speedRatio = computers[name].memoryBytesPerS / bytesPerS;
    return Math.max(speedRatio, 1 / speedRatio);
  };
  const names = Object.keys(computers) as ComputerName[];
  return names.reduce((best, name) => (distance(name) < distance(best) ? name : best));
}

const effectiveBytesPerS = (bandwidth: number): number => (BANDWIDTH_EFFICIENCY * bandwidth) / BITS_PER_BYTE;

/** Returns the board with custom figures. Operations/s scale with the bandwidth, and idle power with active power. */
export function withComputerFigures(board: Board, { memory, bandwidth, power }: CustomComputer): Board {
  const memoryBytesPerS = bandwidth === undefined ? board.memoryBytesPerS : effectiveBytesPerS(bandwidth);
  const speedRatio = memoryBytesPerS / board.memoryBytesPerS;
  const powerRatio = power === undefined ? 1 : power / board.supplyV / board.cpuA;
  const { wired } = board.radios;
  const scaled = wired && {
    receiveA: powerRatio * wired.receiveA,
    transmitA: wired.transmitA.map(([powerDbm, currentA]) => [powerDbm, powerRatio * currentA] as const),
  };
  const radios: BoardRadios = { ...board.radios, ...(scaled && { wired: scaled }) };
  return {
    ...board,
    ...{ memoryBytesPerS, radios },
    operationsPerS: speedRatio * board.operationsPerS,
    sleepA: powerRatio * board.sleepA,
    cpuA: powerRatio * board.cpuA,
    ...(board.ramBytes !== undefined && { ramBytes: memory ?? board.ramBytes }),
    models: { ...board.models, keptBytes: memory ?? board.models.keptBytes },
  };
}
