/** The `inference` protocol definition: distributed language-model inference with pipeline or tensor parallelism. */
import type { Host, PlainData, Protocol, ProtocolNode } from "../../../host.ts";
import { type Facts, FORWARDING_COUNTERS } from "../../mesh/facts.ts";
import { defineProtocol, type ProtocolContext } from "../../mesh/protocol-model.ts";
import { buildInferenceNetwork, selectMachines } from "./build-network.ts";
import { effectiveSpeed } from "./cut.ts";
import { contextTokens } from "./network.ts";
import { PipelineNode, type PipelineState } from "./pipeline-node.ts";
import { type InferenceSettings, inferenceSettings } from "./settings.ts";
import { TensorNode, type TensorState } from "./tensor-node.ts";
import { shareBytes } from "./token-work.ts";

const BYTES_PER_GB = 1e9;

function build(settings: InferenceSettings, context: ProtocolContext): Protocol {
  const network = buildInferenceNetwork(settings, context);
  const make = (host: Host, state?: PlainData): ProtocolNode =>
    settings.split === "tensor"
      ? new TensorNode(host, network, state as unknown as TensorState)
      : new PipelineNode(host, network, state as unknown as PipelineState);
  return {
    sampleWork: { operations: 0, bytes: 0, ...(network.model.isTernary && { forAccelerator: true }) },
    create: (host) => make(host),
    restore: make,
  };
}

function notes(settings: InferenceSettings, context: ProtocolContext): string[] {
  const network = buildInferenceNetwork(settings, context);
  const { model, machines, shares } = network;
  const layerCounts = machines.map(({ name }, index) => `${name} ${shares[index]!.layers}`).join(", ");
  return [
    settings.split === "pipeline"
      ? `Layers of ${model.name}: ${layerCounts}.`
      : `${model.name} on ${machines.map(({ name }) => name).join(", ")}.`,
    ...(machines.length === 1 ? [] : [`A token's hidden state travels in ${network.stateBytes(1)} bytes.`]),
  ];
}

/** Machines whose share is larger than their memory. */
function warnings(settings: InferenceSettings, context: ProtocolContext): string[] {
  const network = buildInferenceNetwork(settings, context);
  return selectMachines(settings, context).flatMap((machine, index) => {
    const needed = shareBytes(network.model, network.shares[index]!, contextTokens(network));
    const { memoryBytes } = effectiveSpeed(network.model, machine);
    if (needed <= memoryBytes) return [];
    return [
      `${machine.name} holds ${formatGigabytes(memoryBytes)}, and its part of ${network.model.name} takes ${formatGigabytes(needed)}: it reads that from its disk for every token.`,
    ];
  });
}

function formatGigabytes(bytes: number): string {
  return `${(bytes / BYTES_PER_GB).toFixed(1)} GB`;
}

const INFERENCE_COUNTERS = {
  malformed: FORWARDING_COUNTERS.malformed,
  "first-token": "the first token of an answer was written",
  token: "a further token was written",
  answered: "an answer was whole",
  "given-up": "no token came for so long that the question was asked again",
} as const satisfies Facts;

export const inference = defineProtocol({
  summary: "Several machines run a language model together, as a pipeline or in parallel; or one runs it alone.",
  source: "ryssroad/resonant.layer-chan.tun: pipeline inference; M. Shoeybi et al., Megatron-LM, arXiv 1909.08053",
  parameters: inferenceSettings,
  build,
  notes,
  warnings,
  signsOfLife: () => [],
  answers: ({ users, answer }) => ({ users, tokens: answer }),
  needsNoSensor: true,
  facts: INFERENCE_COUNTERS,
});
