/** Notes and warnings on the weights of an encoder's network: their format, their size, and the processor that gets them. */
import { canRun, modelLoadTimeS, selectProcessor } from "../../../models/accelerator/processor.ts";
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import type { WeightFormat, Work } from "../../../models/base/work.ts";
import { networkWork } from "../../../models/encoder/model-cost.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";

type WorkOfNode = (node: NodeSpec) => Work;

/** The nodes' weight format, if it is assumed for a network that the simulator ran with floats. */
export function assumedWeights({ backend, work, hasRoundedWeights }: Encoder): WeightFormat | undefined {
  return backend === undefined || hasRoundedWeights ? undefined : work.weights;
}

const FORMAT_NOTES: { readonly [format in WeightFormat]: string } = {
  float: "The encoder's cost is that of 32-bit weights, at the processor's rate for 8-bit ones.",
  int8: "The encoder's cost assumes 8-bit weights, but its vectors were computed with floats.",
  ternary: "The encoder's cost assumes hypothetical ternary weights, but its vectors were computed with floats.",
};

const HYPOTHETICAL_WEIGHTS = diagnose(
  "hypothetical-weights",
  "The encoder's ternary weights are hypothetical: they set its cost, but its vectors come from the float model. Only minilm and sentence are rounded, and a result folder that stores float vectors keeps them.",
  { path: "encoder.weights" },
);

/** States the assumed weight formats, and warns of a ternary one. */
export function weightFormatNotes(encoders: readonly Encoder[]): { notes: string[]; diagnostics: Diagnostic[] } {
  const formats = [...new Set(encoders.flatMap((encoder) => assumedWeights(encoder) ?? []))];
  return {
    notes: formats.map((format) => FORMAT_NOTES[format]),
    diagnostics: formats.includes("ternary") ? [HYPOTHETICAL_WEIGHTS] : [],
  };
}

/** Warns where the board runs a network in place of its accelerator. */
export function unusedAcceleratorWarnings(workOf: WorkOfNode, nodes: readonly NodeSpec[]): Diagnostic[] {
  const unfit = nodes.find((node) => node.accelerator !== undefined && !canRun(node.accelerator, workOf(node)));
  if (unfit === undefined) return [];
  const text = `the accelerator runs only ternary weights, so the board's processor runs these ${workOf(unfit).weights} ones.`;
  return [diagnose("accelerator-unfit", text, { path: "nodes.accelerator" })];
}

/** Warns where a network of unstated size may have to be loaded. At most, each of its multiply-accumulates has a weight of its own. */
export function unstatedSizeWarnings(workOf: WorkOfNode, nodes: readonly NodeSpec[]): Diagnostic[] {
  for (const node of nodes) {
    const work = workOf(node);
    if (node.isGateway || work.isSizeUnstated !== true) continue;
    const largest = networkWork(work.operations, work.operations / 2, work.weights!);
    const loadS = modelLoadTimeS(largest.modelBytes!, selectProcessor(work, node));
    if (loadS === 0) continue;
    const text = `the model's size is not stated, so loading its weights costs nothing here. It could take up to ${Number(loadS.toPrecision(2))} s for each sample. Set encoder.size.`;
    return [diagnose("size-unstated", text, { path: "encoder.size", values: { loadS } })];
  }
  return [];
}
