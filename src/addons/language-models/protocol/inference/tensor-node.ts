/**
 * A machine of a tensor-parallel cluster. All compute a slice of every layer, with several all-reduces per layer. The first machine starts
 * each step and gathers the output.
 */
import type { Address, Host } from "../../../../../sim/host.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import { batchForStep, type InferenceNetwork } from "./cluster-config.ts";
import { type ConversationState, ConversationTracker } from "./conversations.ts";
import { type InferenceMessage, type InferenceStep, readMessage, tokenMessageBytes, writeMessage } from "./message.ts";
import { stepWork } from "./step-work.ts";

/** One 32-bit logit per vocabulary entry. */
const LOGIT_BYTES = 4;
/** Far more than the jobs ever pending. */
const JOB_ID_MODULUS = 1 << 20;

/** A machine's progress in a group's step. */
export type StepProgress = {
  readonly question: number;
  readonly written: number;
  /** Index of the current all-reduce; the last is the output. */
  readonly sum: number;
  readonly isComputed: boolean;
  /** Parts received for this sum and the next. */
  readonly received: readonly [now: number, next: number];
};

export type TensorState = {
  readonly conversations: readonly ConversationState[];
  readonly progress: readonly StepProgress[];
  /** Jobs issued per group. */
  readonly jobs: readonly number[];
};

const INITIAL_PROGRESS: StepProgress = { question: 0, written: 0, sum: 0, isComputed: false, received: [0, 0] };

export class TensorNode extends BaseNode {
  readonly #host: Host;
  readonly #network: InferenceNetwork;
  /** −1 if not a participant. */
  readonly #rank: number;
  readonly #conversations: ConversationTracker;
  /** By group. */
  readonly #progress: StepProgress[];
  readonly #jobs: number[];
  /** All-reduces per step, excluding the output. */
  readonly #allReduceCount: number;

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, network: InferenceNetwork, state?: TensorState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#rank = network.machines.findIndex(({ name }) => name === host.name);
    this.#conversations = new ConversationTracker(host, network, state?.conversations);
    this.#progress = [...(state?.progress ?? network.groups.map(() => INITIAL_PROGRESS))];
    this.#jobs = [...(state?.jobs ?? network.groups.map(() => 0))];
    this.#allReduceCount = network.model.layers * network.sums.perLayer;
  }

  /** Work in progress is lost on a restart, so every group starts a new prompt. */
  override start(): void {
    this.#progress.fill(INITIAL_PROGRESS);
    if (this.#rank !== 0) return;
    for (const group of this.#network.groups.keys()) this.#begin(this.#conversations.startPrompt(group));
  }

  override onFrame(frame: Uint8Array, _from: Address): void {
    const message = readMessage(frame);
    if (this.#rank < 0) return;
    if (message === undefined || message.group >= this.#progress.length) this.#host.note("malformed");
    else if (this.#catchUp(message)) this.#onMessage(message);
  }

  override onWorkDone(token: number): void {
    const group = token % this.#progress.length;
    const progress = this.#progress[group];
    if (token !== this.#workToken(group)) return;
    this.#progress[group] = { ...progress, isComputed: true };
    const isOutput = progress.sum === this.#allReduceCount;
    if (this.#rank > 0 && (isOutput || this.#network.sums.through === "first")) this.#sendPartToFirst(group);
    else if (!isOutput && this.#network.sums.through === "all")
      this.#sendToAll({ ...this.#currentStep(group), kind: "part" }, this.#partBytes(group));
    this.#advanceIfComplete(group);
  }

  override onTimer(group: number): void {
    this.#begin(this.#conversations.abandon(group));
  }

  snapshot(): TensorState {
    return { conversations: [...this.#conversations.states], progress: [...this.#progress], jobs: [...this.#jobs] };
  }

  /** The first machine announces the step and computes its own part. */
  #begin(step: InferenceStep): void {
    const { group } = step;
    this.#host.setTimer(group, this.#network.tokenTimeoutUs, "token timeout");
    const { users, tokens } = batchForStep(this.#network, step);
    this.#sendToAll({ ...step, kind: "begin", sum: 0 }, tokenMessageBytes(users * tokens));
    this.#progress[group] = { ...INITIAL_PROGRESS, question: step.question, written: step.written };
    this.#compute(group);
  }

  /** Whether a message is current; a message of a later step advances this machine to it. */
  #catchUp({ group, question, written }: InferenceMessage): boolean {
    const current = this.#progress[group];
    if (question === current.question && written === current.written) return true;
    const isLater = question > current.question || (question === current.question && written > current.written);
    if (isLater) this.#progress[group] = { ...INITIAL_PROGRESS, question, written };
    return isLater;
  }

  #onMessage({ group, kind, sum }: InferenceMessage): void {
    const progress = this.#progress[group];
    if (kind === "begin") this.#compute(group);
    else if (kind === "sum") this.#next(group);
    else if (kind === "part") {
      const [now, next] = progress.received;
      this.#progress[group] = { ...progress, received: sum === progress.sum ? [now + 1, next] : [now, next + 1] };
      this.#advanceIfComplete(group);
    }
  }

  #advanceIfComplete(group: number): void {
    const { isComputed, received, sum, question, written } = this.#progress[group];
    const { machines, sums } = this.#network;
    const isOutput = sum === this.#allReduceCount;
    const isWaiting = this.#rank > 0 && (isOutput || sums.through === "first");
    const parts = isOutput && sums.through === "first" ? 0 : machines.length - 1;
    if (isWaiting || !isComputed || received[0] < parts) return;
    if (isOutput) {
      if (this.#conversations.isCurrent({ group, question, written }))
        this.#begin(this.#conversations.emitToken(group));
      return;
    }
    if (sums.through === "first") this.#sendToAll({ ...this.#currentStep(group), kind: "sum" }, this.#partBytes(group));
    this.#next(group);
  }

  #next(group: number): void {
    const { sum, received, ...position } = this.#progress[group];
    this.#progress[group] = { ...position, sum: sum + 1, isComputed: false, received: [received[1], 0] };
    this.#compute(group);
  }

  /** Queues this machine's work for the next sum or the output. */
  #compute(group: number): void {
    const { model, shares, sums } = this.#network;
    const { question, written, sum } = this.#progress[group];
    const { part, output } = shares[this.#rank];
    const isOutput = sum === this.#allReduceCount;
    if (isOutput && output === 0) return;
    const share = isOutput ? { layers: 0, part: 0, output } : { layers: 1 / sums.perLayer, part, output: 0 };
    const work = stepWork(model, share, batchForStep(this.#network, { group, question, written }), 0);
    this.#jobs[group]++;
    this.#host.work(work, this.#workToken(group));
  }

  /** Unique token of a group's latest job. */
  #workToken(group: number): number {
    return (this.#jobs[group] % JOB_ID_MODULUS) * this.#jobs.length + group;
  }

  #sendPartToFirst(group: number): void {
    const frame = writeMessage({ ...this.#currentStep(group), kind: "part" }, this.#partBytes(group));
    this.#host.send(this.#network.machines[0].address, frame, 0);
  }

  #currentStep(group: number): Omit<InferenceMessage, "kind"> {
    const { question, written, sum } = this.#progress[group];
    return { group, question, written, sum };
  }

  #partBytes(group: number): number {
    const { model, machines, stateBytes } = this.#network;
    const { question, written, sum } = this.#progress[group];
    const { users, tokens } = batchForStep(this.#network, { group, question, written });
    if (sum < this.#allReduceCount) return stateBytes(users * tokens);
    return tokenMessageBytes(0) + Math.ceil((users * model.vocabulary * LOGIT_BYTES) / machines.length);
  }

  /** Broadcasts if every node participates, else unicasts to each machine. */
  #sendToAll(message: InferenceMessage, bytes: number): void {
    const { machines, hasAllNodes } = this.#network;
    const frame = writeMessage(message, bytes);
    if (hasAllNodes) this.#host.broadcast(frame, 0);
    else for (const { name, address } of machines) if (name !== this.#host.name) this.#host.send(address, frame, 0);
  }
}
