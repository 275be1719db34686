/** Partitions a model's layers among the machines of a pipeline. */
import { US_PER_S } from "../../../../../models/base/units.ts";
import type { Machine, MachineSpeed } from "../../../../../sim/protocol/framework/machine.ts";
import { kvCacheBytes, type LanguageModel, layerCost, outputCost } from "./language-model.ts";

/** A machine's accelerator if it has one and the model is ternary, else its processor. */
export function effectiveSpeed({ isTernary }: LanguageModel, machine: Machine): MachineSpeed {
  return (isTernary && machine.accelerator) || machine;
}

/** Time for one layer on a batch of tokens, µs. */
export function layerTimeUs(model: LanguageModel, speed: MachineSpeed, tokens = 1): number {
  const { readBytes, operations } = layerCost(model);
  const seconds = Math.max(readBytes / speed.bytesPerS, (tokens * operations) / speed.operationsPerS);
  return speed.layerUs + US_PER_S * seconds;
}

export interface ConversationLoad {
  readonly users: number;
  /** Total over all users; determines the KV cache size. */
  readonly tokens: number;
}

/** Layers that fit a machine's memory with their KV cache and, on the last machine, the embedding tables. */
export function layerCapacity(
  model: LanguageModel,
  { memoryBytes }: MachineSpeed,
  { tokens }: ConversationLoad,
  isLast: boolean,
): number {
  const tables = isLast ? outputCost(model).residentBytes : 0;
  const layer = layerCost(model).residentBytes + tokens * kvCacheBytes(model);
  return Math.max(0, Math.floor((memoryBytes - tables) / layer));
}

/**
 * Layers per machine, at least one. With one user, the fastest machine is filled first; with several, stage times are balanced. Layers that
 * fit nowhere go to the fastest, which reads them from disk.
 */
export function partitionLayers(
  model: LanguageModel,
  machines: readonly MachineSpeed[],
  conversations: ConversationLoad,
): readonly number[] {
  const last = machines.length - 1;
  const timesUs = machines.map((machine) => layerTimeUs(model, machine));
  const outputUs = (US_PER_S * outputCost(model).readBytes) / machines[last].bytesPerS;
  const capacity = machines.map((machine, index) => layerCapacity(model, machine, conversations, index === last));
  const layers = machines.map(() => 1);
  const cost = (machine: number) =>
    conversations.users > 1
      ? timesUs[machine] * (layers[machine] + 1) + (machine === last ? outputUs : 0)
      : timesUs[machine];
  const cheapest = (candidates: readonly number[]) =>
    candidates.reduce((best, candidate) => (cost(candidate) < cost(best) ? candidate : best));
  const all = machines.map((_, machine) => machine);
  for (let remaining = model.layers - machines.length; remaining > 0; remaining--) {
    const withRoom = all.filter((machine) => layers[machine] < capacity[machine]);
    layers[cheapest(withRoom.length > 0 ? withRoom : all)]++;
  }
  return layers;
}
