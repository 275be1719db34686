/**
 * A machine of a tensor-parallel cluster. All compute a slice of every layer, with several all-reduces per layer. The first machine starts
 * each step and gathers the output.
 */
import type { Address, Host } from "../../../host.ts";
import { FrameNode } from "../../mesh/frame-node.ts";
import { type ConversationState, Conversations } from "./conversations.ts";
import { type Message, readMessage, type Step, tokenBytes, writeMessage } from "./message.ts";
import { batchOf, type InferenceNetwork } from "./network.ts";
import { workOf } from "./token-work.ts";

/** One 32-bit logit per vocabulary entry. */
const SCORE_BYTES = 4;
/** Far more than the jobs ever pending. */
const JOBS = 1 << 20;

/** A machine's progress in a group's step. */
export type Progress = {
  readonly question: number;
  readonly written: number;
  /** Index of the current all-reduce; the last is the output. */
  readonly sum: number;
  readonly isComputed: boolean;
  /** Parts received for this sum and the next. */
  readonly heard: readonly [now: number, next: number];
};

export type TensorState = {
  readonly conversations: readonly ConversationState[];
  readonly progress: readonly Progress[];
  /** Jobs issued per group. */
  readonly jobs: readonly number[];
};

const NOWHERE: Progress = { question: 0, written: 0, sum: 0, isComputed: false, heard: [0, 0] };

export class TensorNode extends FrameNode {
  readonly #host: Host;
  readonly #network: InferenceNetwork;
  /** −1 if not a participant. */
  readonly #place: number;
  readonly #conversations: Conversations;
  /** By group. */
  readonly #progress: Progress[];
  readonly #jobs: number[];
  /** All-reduces per step, excluding the output. */
  readonly #sums: number;

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, network: InferenceNetwork, state?: TensorState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#place = network.machines.findIndex(({ name }) => name === host.name);
    this.#conversations = new Conversations(host, network, state?.conversations);
    this.#progress = [...(state?.progress ?? network.groups.map(() => NOWHERE))];
    this.#jobs = [...(state?.jobs ?? network.groups.map(() => 0))];
    this.#sums = network.model.layers * network.sums.perLayer;
  }

  /** Work in progress is lost on a restart, so every group starts a new prompt. */
  override start(): void {
    this.#progress.fill(NOWHERE);
    if (this.#place !== 0) return;
    this.#network.groups.forEach((_, group) => {
      this.#begin(this.#conversations.ask(group));
    });
  }

  override onFrame(frame: Uint8Array, _from: Address): void {
    const message = readMessage(frame);
    if (this.#place < 0) return;
    if (message === undefined || message.group >= this.#progress.length) this.#host.note("malformed");
    else if (this.#catchUp(message)) this.#hear(message);
  }

  override onWorkDone(token: number): void {
    const group = token % this.#progress.length;
    const progress = this.#progress[group]!;
    if (token !== this.#tokenOf(group)) return;
    this.#progress[group] = { ...progress, isComputed: true };
    const isOutput = progress.sum === this.#sums;
    if (this.#place > 0 && (isOutput || this.#network.sums.through === "first")) this.#sendPart(group, 0);
    else if (!isOutput && this.#network.sums.through === "all")
      this.#sendToAll({ ...this.#stepOf(group), kind: "part" }, this.#bytesOf(group));
    this.#goOn(group);
  }

  override onTimer(group: number): void {
    this.#begin(this.#conversations.giveUp(group));
  }

  snapshot(): TensorState {
    return { conversations: [...this.#conversations.states], progress: [...this.#progress], jobs: [...this.#jobs] };
  }

  /** The first machine announces the step and computes its own part. */
  #begin(step: Step): void {
    const { group } = step;
    this.#host.setTimer(group, this.#network.patienceUs);
    const { users, tokens } = batchOf(this.#network, step);
    this.#sendToAll({ ...step, kind: "begin", sum: 0 }, tokenBytes(users * tokens));
    this.#progress[group] = { ...NOWHERE, ...timeOf(step) };
    this.#compute(group);
  }

  /** Whether a message is current; a message of a later step advances this machine to it. */
  #catchUp(message: Message): boolean {
    const { question, written } = this.#progress[message.group]!;
    if (message.question === question && message.written === written) return true;
    const isLater = message.question > question || (message.question === question && message.written > written);
    if (isLater) this.#progress[message.group] = { ...NOWHERE, ...timeOf(message) };
    return isLater;
  }

  #hear({ group, kind, sum }: Message): void {
    const progress = this.#progress[group]!;
    if (kind === "begin") this.#compute(group);
    else if (kind === "sum") this.#next(group);
    else if (kind === "part") {
      const [now, next] = progress.heard;
      this.#progress[group] = { ...progress, heard: sum === progress.sum ? [now + 1, next] : [now, next + 1] };
      this.#goOn(group);
    }
  }

  #goOn(group: number): void {
    const { isComputed, heard, sum, question, written } = this.#progress[group]!;
    const { machines, sums } = this.#network;
    const isOutput = sum === this.#sums;
    const isWaiting = this.#place > 0 && (isOutput || sums.through === "first");
    const parts = isOutput && sums.through === "first" ? 0 : machines.length - 1;
    if (isWaiting || !isComputed || heard[0] < parts) return;
    if (isOutput) {
      if (this.#conversations.isAwaited({ group, question, written })) this.#begin(this.#conversations.write(group));
      return;
    }
    if (sums.through === "first") this.#sendToAll({ ...this.#stepOf(group), kind: "sum" }, this.#bytesOf(group));
    this.#next(group);
  }

  #next(group: number): void {
    const progress = this.#progress[group]!;
    this.#progress[group] = { ...progress, sum: progress.sum + 1, isComputed: false, heard: [progress.heard[1], 0] };
    this.#compute(group);
  }

  /** Queues this machine's work for the next sum or the output. */
  #compute(group: number): void {
    const { model, shares, sums } = this.#network;
    const { question, written, sum } = this.#progress[group]!;
    const { part, output } = shares[this.#place]!;
    if (sum === this.#sums && output === 0) return;
    const share = sum === this.#sums ? { layers: 0, part: 0, output } : { layers: 1 / sums.perLayer, part, output: 0 };
    const work = workOf(model, share, batchOf(this.#network, { group, question, written }), 0);
    this.#jobs[group]!++;
    this.#host.work(work, this.#tokenOf(group));
  }

  /** Unique token of a group's latest job. */
  #tokenOf(group: number): number {
    return (this.#jobs[group]! % JOBS) * this.#jobs.length + group;
  }

  #sendPart(group: number, place: number): void {
    this.#send(place, { ...this.#stepOf(group), kind: "part" }, this.#bytesOf(group));
  }

  #stepOf(group: number): Omit<Message, "kind"> {
    const { question, written, sum } = this.#progress[group]!;
    return { group, question, written, sum };
  }

  #bytesOf(group: number): number {
    const { model, machines, stateBytes } = this.#network;
    const { question, written, sum } = this.#progress[group]!;
    const { users, tokens } = batchOf(this.#network, { group, question, written });
    if (sum < this.#sums) return stateBytes(users * tokens);
    return tokenBytes(0) + Math.ceil((users * model.vocabulary * SCORE_BYTES) / machines.length);
  }

  /** Broadcasts if every node participates, else unicasts to each machine. */
  #sendToAll(message: Message, bytes: number): void {
    const { machines, isAlone } = this.#network;
    const frame = writeMessage(message, bytes);
    if (isAlone) this.#host.broadcast(frame, 0);
    else for (const { name, address } of machines) if (name !== this.#host.name) this.#host.send(address, frame, 0);
  }

  #send(place: number, message: Message, bytes: number): void {
    this.#host.send(this.#network.machines[place]!.address, writeMessage(message, bytes), 0);
  }
}

function timeOf({ question, written }: Step): Pick<Progress, "question" | "written"> {
  return { question, written };
}
