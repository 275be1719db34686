/** One stage of a pipeline: computes its layers and passes the hidden state on. The last stage returns the token to the first. */
import type { Address, Host } from "../../../host.ts";
import { BaseNode } from "../../mesh/frame-node.ts";
import { type ConversationState, ConversationTracker } from "./conversations.ts";
import { type MessageKind, readMessage, type InferenceStep, tokenMessageBytes, writeMessage } from "./message.ts";
import { batchForStep, contextTokens, type InferenceNetwork } from "./network.ts";
import { stepWork } from "./token-work.ts";

export type PipelineState = {
  readonly conversations: readonly ConversationState[];
  /** Steps being computed, by work token. */
  readonly computing: readonly (readonly [token: number, step: InferenceStep])[];
  /** Steps waiting out the hand-over delay. */
  readonly leaving: readonly InferenceStep[];
  readonly jobs: number;
};

export class PipelineNode extends BaseNode {
  readonly #host: Host;
  readonly #network: InferenceNetwork;
  /** −1 if not a participant. */
  readonly #stage: number;
  readonly #conversations: ConversationTracker;
  readonly #computing: Map<number, InferenceStep>;
  /** By group. */
  readonly #leaving: Map<number, InferenceStep>;
  #jobs: number;

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, network: InferenceNetwork, state?: PipelineState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#stage = network.machines.findIndex(({ name }) => name === host.name);
    this.#conversations = new ConversationTracker(host, network, state?.conversations);
    this.#computing = new Map(state?.computing);
    this.#leaving = new Map(state?.leaving.map((step) => [step.group, step]));
    this.#jobs = state?.jobs ?? 0;
  }

  /** Work in progress is lost on a restart, so every group starts a new prompt. */
  override start(): void {
    this.#computing.clear();
    this.#leaving.clear();
    if (this.#stage !== 0) return;
    this.#network.groups.forEach((_, group) => {
      this.#begin(this.#conversations.ask(group));
    });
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
    if (this.#isLast) this.#returnToken(step);
    else if (this.#network.handlingUs === 0) this.#sendState(step);
    else {
      this.#leaving.set(step.group, step);
      this.#host.setTimer(handOnTimer(step.group), this.#network.handlingUs);
    }
  }

  override onTimer(timer: number): void {
    const group = timer >> 1;
    const step = this.#leaving.get(group);
    if (timer !== handOnTimer(group)) this.#begin(this.#conversations.giveUp(group));
    else if (step !== undefined) {
      this.#leaving.delete(group);
      this.#sendState(step);
    }
  }

  snapshot(): PipelineState {
    return {
      conversations: [...this.#conversations.states],
      computing: [...this.#computing],
      leaving: [...this.#leaving.values()],
      jobs: this.#jobs,
    };
  }

  get #isLast(): boolean {
    return this.#stage === this.#network.machines.length - 1;
  }

  #begin(step: InferenceStep): void {
    this.#host.setTimer(timeoutTimer(step.group), this.#network.tokenTimeoutUs);
    this.#compute(step);
  }

  #compute({ group, question, written }: InferenceStep): void {
    const network = this.#network;
    const step = { group, question, written };
    this.#computing.set(this.#jobs, step);
    const work = stepWork(network.model, network.shares[this.#stage]!, batchForStep(network, step), contextTokens(network));
    this.#host.work(work, this.#jobs++);
  }

  #sendState(step: InferenceStep): void {
    const { users, tokens } = batchForStep(this.#network, step);
    this.#send(this.#stage + 1, "state", step, this.#network.stateBytes(users * tokens));
  }

  #returnToken(step: InferenceStep): void {
    if (this.#stage === 0) this.#onToken(step);
    else this.#send(0, "token", step, tokenMessageBytes(this.#network.groups[step.group]!));
  }

  #onToken(step: InferenceStep): void {
    if (this.#conversations.isCurrent(step)) this.#begin(this.#conversations.emitToken(step.group));
  }

  #send(stage: number, kind: MessageKind, step: InferenceStep, bytes: number): void {
    this.#host.send(this.#network.machines[stage]!.address, writeMessage({ ...step, kind, sum: 0 }, bytes), 0);
  }
}

/** Each group has two timers. */
function handOnTimer(group: number): number {
  return 2 * group;
}
function timeoutTimer(group: number): number {
  return 2 * group + 1;
}
