/**
 * Board model of a computer that runs language models: memory size, bandwidth and power.
 * Computers are mains-powered. Wall power is expressed as a current at {@link SUPPLY_V}. Idle power is always drawn; network traffic adds
 * none, for lack of published figures.
 */
import type { Board } from "../board.ts";

/** Arbitrary, since only power matters. Our choice: the usual internal supply voltage. */
const SUPPLY_V = 12;

export interface ComputerFigures {
  readonly name: string;
  /** One-line description, with a full stop. */
  readonly summary: string;
  /** Source of each figure, including which were fitted and to which benchmarks. */
  readonly source: string;
  /** Memory available to a model. */
  readonly memoryBytes: number;
  /** Rate at which weights are read during decoding: measured on one machine, not the data-sheet value. */
  readonly bandwidthBytesPerS: number;
  /** Fixed overhead per layer. */
  readonly layerUs: number;
  /** Throughput during prefill (a multiply-accumulate is two operations). */
  readonly operationsPerS: number;
  readonly idleW: number;
  readonly busyW: number;
  /** Disk read rate: for loading any model, and per token for one that does not fit in memory. */
  readonly diskBytesPerS: number;
}

const GIB = 1_073_741_824;

/** Platform that determines the usable share of memory. A graphics card comes in one size only. */
type MemoryPlatform = "macos" | "linux" | "graphics card";

/**
 * Returns how much of the installed memory a model can use, bytes.
 * macOS gives the GPU three quarters by default (gpustack/gpustack, issue 1375), and 84 % from 128 GB up (antirez/ds4, pull 893). Linux
 * leaves all but 1 GiB (785 MiB idle on a Raspberry Pi 500+: geerlingguy/sbc-reviews, issue 81). Our choice: a display takes about as much
 * of a graphics card.
 */
export function usableMemoryBytes(memoryOf: MemoryPlatform, installedGib: number): number {
  if (memoryOf === "macos") return (installedGib >= 128 ? 0.84 : 0.75) * installedGib * GIB;
  return Math.max(0, installedGib - 1) * GIB;
}

/** A commercially available computer. */
export interface CatalogueComputer extends Board {
  /** Installed memory. */
  readonly memoryGib: number;
  readonly memoryOf: MemoryPlatform;
}

/** Creates the board of a catalogue computer from its installed memory. */
export function defineCatalogueComputer(
  computer: Omit<ComputerFigures, "memoryBytes"> & Pick<CatalogueComputer, "memoryGib" | "memoryOf">,
): CatalogueComputer {
  const { memoryGib, memoryOf } = computer;
  const memoryBytes = usableMemoryBytes(memoryOf, memoryGib);
  return { ...defineComputer({ ...computer, memoryBytes }), memoryGib, memoryOf };
}

/** Creates a board from a computer's figures. */
export function defineComputer(computer: ComputerFigures): Board {
  const { name, summary, source, memoryBytes, bandwidthBytesPerS, layerUs, operationsPerS, idleW, busyW } = computer;
  const idleA = idleW / SUPPLY_V;
  return {
    name,
    summary,
    source,
    supplyV: SUPPLY_V,
    sleepA: idleA,
    cpuA: busyW / SUPPLY_V,
    radios: { wired: { receiveA: idleA, transmitA: [[0, idleA]] } },
    operationsPerS,
    memoryBytesPerS: bandwidthBytesPerS,
    layerUs,
    models: { keptBytes: memoryBytes, loadBytesPerS: computer.diskBytesPerS },
  };
}
