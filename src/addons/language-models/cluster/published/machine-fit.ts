/** Fits a machine's effective speed (at most two parameters) to published single-machine runs. */
import { BITS_PER_BYTE, MS_PER_S, US_PER_MS } from "../../../../../models/base/units.ts";
import type { MachineSpeed } from "../../../../../sim/protocol/framework/machine.ts";
import { type LanguageModel, layerCost, outputCost } from "../../protocol/inference/language-model.ts";

export interface SingleMachineRun {
  readonly model: LanguageModel;
  /** Time per token. */
  readonly ms: number;
}

/** Single-user generation is never compute-bound, and the models fit in memory. */
const UNLIMITED = { memoryBytes: Number.POSITIVE_INFINITY, operationsPerS: 1e18 } as const;

/** Bytes read from memory per token. */
function readBytes(model: LanguageModel): number {
  return model.layers * layerCost(model).readBytes + outputCost(model).readBytes;
}

/** Fits the memory bandwidth to one run. */
export function fitBandwidth({ model, ms }: SingleMachineRun): MachineSpeed {
  return { ...UNLIMITED, bytesPerS: (MS_PER_S * readBytes(model)) / ms, layerUs: 0 };
}

/** Fits the memory bandwidth and per-layer overhead to several runs. */
export function fitMachine(runs: readonly SingleMachineRun[]): MachineSpeed {
  const [perByte, perLayer] = leastSquares(runs.map(({ model, ms }) => [readBytes(model) / ms, model.layers / ms]));
  return { ...UNLIMITED, bytesPerS: MS_PER_S / perByte, layerUs: US_PER_MS * perLayer };
}

/**
 * Fits a program whose output matrix is slower than its layers, without per-layer overhead.
 * @returns the machine, and the equivalent bits per weight of the output matrix
 */
export function fitMachineWithSlowOutput(
  runs: readonly SingleMachineRun[],
): readonly [MachineSpeed, outputBits: number] {
  const rows = runs.map(({ model, ms }) =>
    [model.layers * layerCost(model).readBytes, model.width * model.vocabulary].map((size) => size / ms),
  );
  const [perByte, perWeight] = leastSquares(rows);
  return [{ ...UNLIMITED, bytesPerS: MS_PER_S / perByte, layerUs: 0 }, (BITS_PER_BYTE * perWeight) / perByte];
}

/** Non-negative least-squares solution of a · x + b · y = 1. */
function leastSquares(rows: readonly (readonly number[])[]): readonly [number, number] {
  let xx = 0;
  let xy = 0;
  let yy = 0;
  let x1 = 0;
  let y1 = 0;
  for (const [x, y] of rows) {
    xx += x * x;
    xy += x * y;
    yy += y * y;
    x1 += x;
    y1 += y;
  }
  const determinant = xx * yy - xy * xy;
  const a = (x1 * yy - y1 * xy) / determinant;
  const b = (y1 * xx - x1 * xy) / determinant;
  return b > 0 ? [a, b] : [x1 / xx, 0];
}
