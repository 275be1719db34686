/** One stage of a pipeline: computes its layers and passes the hidden state on. The last stage returns the token to the first. */
import type { Address, Host } from "../../../host.ts";
import { FrameNode } from "../../mesh/frame-node.ts";
import { type ConversationState, Conversations } from "./conversations.ts";
import { type Kind, readMessage, type Step, tokenBytes, writeMessage } from "./message.ts";
import { batchOf, contextTokens, type InferenceNetwork } from "./network.ts";
import { workOf } from "./token-work.ts";

export type PipelineState = {
  readonly conversations: readonly ConversationState[];
  /** Steps being computed, by work token. */
  readonly computing: readonly (readonly [token: number, step: Step])[];
  /** Steps waiting out the hand-over delay. */
  readonly leaving: readonly Step[];
  readonly jobs: number;
};

export class PipelineNode extends FrameNode {
  readonly #host: Host;
  readonly #network: InferenceNetwork;
  /** −1 if not a participant. */
  readonly #place: number;
  readonly #conversations: Conversations;
  readonly #computing: Map<number, Step>;
  /** By group. */
  readonly #leaving: Map<number, Step>;
  #jobs: number;

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, network: InferenceNetwork, state?: PipelineState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#place = network.machines.findIndex(({ name }) => name === host.name);
    this.#conversations = new Conversations(host, network, state?.conversations);
    this.#computing = new Map(state?.computing);
    this.#leaving = new Map(state?.leaving.map((step) => [step.group, step]));
    this.#jobs = state?.jobs ?? 0;
  }

  /** Work in progress is lost on a restart, so every group starts a new prompt. */
  override start(): void {
    this.#computing.clear();
    this.#leaving.clear();
    if (this.#place !== 0) return;
    this.#network.groups.forEach((_, group) => {
      this.#begin(this.#conversations.ask(group));
    });
  }

  override onFrame(frame: Uint8Array, _from: Address): void {
    const message = readMessage(frame);
    if (message === undefined || message.group >= this.#network.groups.length) this.#host.note("malformed");
    else if (message.kind === "state" && this.#place > 0) this.#compute(message);
    else if (message.kind === "token" && this.#place === 0) this.#written(message);
  }

  override onWorkDone(token: number): void {
    const step = this.#computing.get(token);
    if (step === undefined) return;
    this.#computing.delete(token);
    if (this.#isLast) this.#tell(step);
    else if (this.#network.handlingUs === 0) this.#handOn(step);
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
      this.#handOn(step);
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
    return this.#place === this.#network.machines.length - 1;
  }

  #begin(step: Step): void {
    this.#host.setTimer(patienceTimer(step.group), this.#network.patienceUs);
    this.#compute(step);
  }

  #compute({ group, question, written }: Step): void {
    const network = this.#network;
    const step = { group, question, written };
    this.#computing.set(this.#jobs, step);
    const work = workOf(network.model, network.shares[this.#place]!, batchOf(network, step), contextTokens(network));
    this.#host.work(work, this.#jobs++);
  }

  #handOn(step: Step): void {
    const { users, tokens } = batchOf(this.#network, step);
    this.#send(this.#place + 1, "state", step, this.#network.stateBytes(users * tokens));
  }

  #tell(step: Step): void {
    if (this.#place === 0) this.#written(step);
    else this.#send(0, "token", step, tokenBytes(this.#network.groups[step.group]!));
  }

  #written(step: Step): void {
    if (this.#conversations.isAwaited(step)) this.#begin(this.#conversations.write(step.group));
  }

  #send(place: number, kind: Kind, step: Step, bytes: number): void {
    this.#host.send(this.#network.machines[place]!.address, writeMessage({ ...step, kind, sum: 0 }, bytes), 0);
  }
}

/** Each group has two timers. */
function handOnTimer(group: number): number {
  return 2 * group;
}
function patienceTimer(group: number): number {
  return 2 * group + 1;
}
