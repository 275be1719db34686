/** The `inference` protocol definition: distributed language-model inference with pipeline or tensor parallelism. */

import { type Diagnostic, diagnose } from "../../../../../models/base/diagnostics/diagnostic.ts";
import type { Address, Host, PlainData, Protocol, ProtocolNode } from "../../../../../sim/host.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import { type Facts, FORWARDING_COUNTERS } from "../../../../../sim/protocol/framework/counters.ts";
import {
  defineProtocol,
  type ProtocolContext,
  ProtocolSettingError,
} from "../../../../../sim/protocol/framework/protocol-model.ts";
import {
  batchForStep,
  buildInferenceNetwork,
  contextTokens,
  type InferenceNetwork,
  selectMachines,
} from "./cluster-config.ts";
import { type ConversationState, ConversationTracker } from "./conversations.ts";
import {
  type InferenceStep,
  type MessageKind,
  messageName,
  readMessage,
  tokenMessageBytes,
  writeMessage,
} from "./message.ts";
import { effectiveSpeed } from "./pipeline-partition.ts";
import { type InferenceSettings, inferenceSettings } from "./settings.ts";
import { shareBytes, stepWork } from "./step-work.ts";
import { TensorNode, type TensorState } from "./tensor-node.ts";

// One stage of a pipeline: computes its layers and passes the hidden state on. The last stage returns the token to the first.

type PipelineState = {
  readonly conversations: readonly ConversationState[];
  /** Steps being computed, by work token. */
  readonly computing: readonly (readonly [token: number, step: InferenceStep])[];
  /** Steps waiting out the hand-over delay. */
  readonly leaving: readonly InferenceStep[];
  readonly jobs: number;
};

class PipelineNode extends BaseNode {
  readonly #host: Host;
  readonly #network: InferenceNetwork;
  /** −1 if not a participant. */
  readonly #stage: number;
  readonly #conversations: ConversationTracker;
  readonly #computing: Map<number, InferenceStep>;
  /** By group. */
  readonly #handovers: Map<number, InferenceStep>;
  #nextJobId: number;

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, network: InferenceNetwork, state?: PipelineState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#stage = network.machines.findIndex(({ name }) => name === host.name);
    this.#conversations = new ConversationTracker(host, network, state?.conversations);
    this.#computing = new Map(state?.computing);
    this.#handovers = new Map(state?.leaving.map((step) => [step.group, step]));
    this.#nextJobId = state?.jobs ?? 0;
  }

  /** Work in progress is lost on a restart, so every group starts a new prompt. */
  override start(): void {
    this.#computing.clear();
    this.#handovers.clear();
    if (this.#stage !== 0) return;
    for (const group of this.#network.groups.keys()) this.#begin(this.#conversations.startPrompt(group));
  }

  override onFrame(frame: Uint8Array, _from: Address): void {
    const message = readMessage(frame);
    if (message === undefined || message.group >= this.#network.groups.length) this.#host.note("malformed");
    else if (message.kind === "state" && this.#stage > 0) this.#compute(message);
    else if (message.kind === "token" && this.#stage === 0) this.#onToken(message);
  }

  override onWorkDone(token: number): void {
    const step = this.#computing.get(token);
    if (step === undefined) return;
    this.#computing.delete(token);
    if (this.#stage === this.#network.machines.length - 1) this.#returnToken(step);
    else if (this.#network.handlingUs === 0) this.#sendState(step);
    else {
      this.#handovers.set(step.group, step);
      this.#host.setTimer(handoverTimer(step.group), this.#network.handlingUs, "stage handover");
    }
  }

  override onTimer(timer: number): void {
    const group = timer >> 1;
    const step = this.#handovers.get(group);
    if (timer !== handoverTimer(group)) this.#begin(this.#conversations.abandon(group));
    else if (step !== undefined) {
      this.#handovers.delete(group);
      this.#sendState(step);
    }
  }

  snapshot(): PipelineState {
    return {
      conversations: [...this.#conversations.states],
      computing: [...this.#computing],
      leaving: [...this.#handovers.values()],
      jobs: this.#nextJobId,
    };
  }

  #begin(step: InferenceStep): void {
    this.#host.setTimer(timeoutTimer(step.group), this.#network.tokenTimeoutUs, "token timeout");
    this.#compute(step);
  }

  #compute({ group, question, written }: InferenceStep): void {
    const network = this.#network;
    const step = { group, question, written };
    this.#computing.set(this.#nextJobId, step);
    const share = network.shares[this.#stage];
    const work = stepWork(network.model, share, batchForStep(network, step), contextTokens(network));
    this.#host.work(work, this.#nextJobId++);
  }

  #sendState(step: InferenceStep): void {
    const { users, tokens } = batchForStep(this.#network, step);
    this.#send(this.#stage + 1, "state", step, this.#network.stateBytes(users * tokens));
  }

  #returnToken(step: InferenceStep): void {
    if (this.#stage === 0) this.#onToken(step);
    else this.#send(0, "token", step, tokenMessageBytes(this.#network.groups[step.group]));
  }

  #onToken(step: InferenceStep): void {
    if (this.#conversations.isCurrent(step)) this.#begin(this.#conversations.emitToken(step.group));
  }

  #send(stage: number, kind: MessageKind, step: InferenceStep, bytes: number): void {
    this.#host.send(this.#network.machines[stage].address, writeMessage({ ...step, kind, sum: 0 }, bytes), 0);
  }
}

/** Each group has two timers. */
const handoverTimer = (group: number) => 2 * group;
const timeoutTimer = (group: number) => 2 * group + 1;

const formatGigabytes = (bytes: number) => `${(bytes / 1e9).toFixed(1)} GB`;

/** @throws ProtocolSettingError if a machine must send to one that it has no link to */
function checkLinks(
  settings: InferenceSettings,
  context: ProtocolContext,
  { hasAllNodes, sums }: InferenceNetwork,
): void {
  const machines = selectMachines(settings, context);
  const addresseesOf = (at: number) => {
    if (settings.split !== "tensor") return [machines[(at + 1) % machines.length]];
    return sums.through === "all" && !hasAllNodes ? machines : [machines[0]];
  };
  for (const [at, from] of machines.entries()) {
    const to = addresseesOf(at).find(
      (machine) => machine !== from && from.linkedTo?.includes(machine.address) === false,
    );
    if (to !== undefined)
      throw new ProtocolSettingError(
        `${from.name} sends to ${to.name}, but they have no link.`,
        ["machines"],
        "write topology: complete, or name linked machines",
      );
  }
}

function build(settings: InferenceSettings, context: ProtocolContext): Protocol {
  const network = buildInferenceNetwork(settings, context);
  checkLinks(settings, context, network);
  const make = (host: Host, state?: PlainData): ProtocolNode =>
    settings.split === "tensor"
      ? new TensorNode(host, network, state as unknown as TensorState)
      : new PipelineNode(host, network, state as unknown as PipelineState);
  return {
    needs: {},
    sampleWork: { operations: 0, bytes: 0, ...(network.model.isTernary && { forAccelerator: true }) },
    frameName: messageName,
    create: make,
    restore: make,
  };
}

/** Measured at three splits each of gpt2 and SmolLM2-135M-Instruct, on eight passages of 128 tokens. */
const SPARSE_NOTE =
  "The answers' quality is not modelled, and sparse states ruined it in two small models: with kept: 10 %, only 31 to 51 % of the next tokens stayed the same. With states: q4, which takes fewer bytes than that, 83 to 93 % did.";

function notes(settings: InferenceSettings, context: ProtocolContext): string[] {
  const network = buildInferenceNetwork(settings, context);
  const { model, machines, shares } = network;
  const layerCounts = machines.map(({ name }, index) => `${name} ${shares[index].layers}`).join(", ");
  return [
    settings.split === "pipeline"
      ? `Layers of ${model.name}: ${layerCounts}.`
      : `${model.name} on ${machines.map(({ name }) => name).join(", ")}.`,
    ...(machines.length === 1 ? [] : [`A token's hidden state takes ${network.stateBytes(1)} bytes.`]),
    ...(machines.length > 1 && settings.states === "sparse" ? [SPARSE_NOTE] : []),
  ];
}

/** Machines whose share is larger than their memory. */
function diagnostics(settings: InferenceSettings, context: ProtocolContext): Diagnostic[] {
  const network = buildInferenceNetwork(settings, context);
  return selectMachines(settings, context).flatMap((machine, index) => {
    const requiredBytes = shareBytes(network.model, network.shares[index], contextTokens(network));
    const { memoryBytes } = effectiveSpeed(network.model, machine);
    if (requiredBytes <= memoryBytes) return [];
    const text = `${machine.name} has ${formatGigabytes(memoryBytes)} of memory, but its part of ${network.model.name} needs ${formatGigabytes(requiredBytes)}, so it reads from disk for every token.`;
    return [
      diagnose("model-exceeds-memory", text, {
        path: "protocols.*.model",
        values: { node: machine.name, memoryBytes, requiredBytes },
      }),
    ];
  });
}

const INFERENCE_COUNTERS = {
  malformed: FORWARDING_COUNTERS.malformed,
  "first-token": "the first token of an answer was generated",
  token: "a further token was written",
  answered: "an answer was whole",
  "given-up": "a question was resent after a timeout waiting for a token",
} as const satisfies Facts;

export const inference = defineProtocol({
  summary: "Several machines run a language model together, as a pipeline or in parallel; or one runs it alone.",
  source: "ryssroad/resonant.layer-chan.tun: pipeline inference; M. Shoeybi et al., Megatron-LM, arXiv 1909.08053",
  parameters: inferenceSettings,
  profile: { events: "tokens", dissector: "resonance" },
  route: () => undefined,
  usage: () => ({ runsModel: true }),
  build,
  notes,
  diagnostics,
  heartbeats: () => [],
  answers: ({ users, answer }) => ({ users, tokens: answer }),
  needsNoSensor: true,
  facts: INFERENCE_COUNTERS,
});
