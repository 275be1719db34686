/** A node that asks the gateway until it is trained, and then answers its own questions. */
import type { Address, Host, PlainData, SampleBlock } from "../../../host.ts";
import { FrameNode } from "../../mesh/frame-node.ts";
import { identityOf } from "../../mesh/message.ts";
import { TimeStamps } from "../../mesh/time-stamps.ts";
import { sync } from "../vframe/message.ts";
import { type AskingNetwork, answeringWork, WaitingQuestions } from "./asking-network.ts";
import { AskingNode, type AskingState } from "./asking-node.ts";
import { Learner, type LearnerState, type Learning } from "./learner.ts";
import { answerIn, framed, type Question, readDatagram } from "./question-frames.ts";

const ANSWER_WORK = 2;
/** Sender address of locally answered questions. */
const HERE = -1;

export type LearningState = {
  readonly asking: AskingState;
  readonly learner: LearnerState;
  readonly lastStampMs: number;
  readonly asked: Uint8Array;
  readonly waiting: readonly Question[];
};

export class LearningNode extends FrameNode {
  readonly #host: Host;
  readonly #network: AskingNetwork;
  readonly #asking: AskingNode;
  readonly #learner: Learner;
  readonly #stamps: TimeStamps;
  readonly #waiting: WaitingQuestions;
  /** The last query sent to the gateway. */
  #asked: Uint8Array;

  constructor(host: Host, network: AskingNetwork, learning: Learning, state?: LearningState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#asking = new AskingNode(host, network, state?.asking);
    this.#learner = new Learner(learning, state?.learner);
    this.#stamps = new TimeStamps(host, state?.lastStampMs);
    this.#waiting = new WaitingQuestions(host, answeringWork(network), ANSWER_WORK, state?.waiting);
    this.#asked = state?.asked ?? new Uint8Array();
  }

  override start(): void {
    this.#asking.start();
    this.#waiting.start();
  }

  /** Every sample is a question. */
  override scanSamples(_block: SampleBlock, from: number): number {
    return from;
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    const query = this.#network.queryOf(block.values[index]);
    if (!this.#learner.isReady) {
      this.#asked = query;
      this.#asking.onSample(block, index, takenAtUs);
      return;
    }
    const timestampMs = this.#stamps.next(takenAtUs);
    this.#host.published(block.firstOrdinal + index, timestampMs);
    this.#waiting.add({ from: HERE, stream: 0, about: identityOf(this.#host.name, timestampMs), query });
  }

  onDatagram(datagram: Uint8Array, from: Address): void {
    const read = readDatagram(datagram);
    const vector = this.#network.vectorOf(this.#asked);
    if (vector !== undefined && read?.message.kind === "critique") {
      this.#learner.hearCritique(vector, read.message);
      return;
    }
    if (vector !== undefined && read?.message.kind === "think") this.#learner.hearAnswer(vector, answerIn(read.frame));
    this.#asking.onDatagram(datagram, from);
  }

  override onTimer(): void {
    this.#asking.onTimer();
  }

  /** Reports the answer to the gateway, without the question. */
  override onWorkDone(): void {
    const question = this.#waiting.next();
    const vector = question && this.#network.vectorOf(question.query);
    if (vector === undefined) return;
    this.#host.note("answered-here");
    this.#host.sendDatagram?.(framed(sync({ answer: this.#learner.answerTo(vector), about: question!.about })));
  }

  snapshot(): LearningState & PlainData {
    return {
      asking: this.#asking.snapshot(),
      learner: this.#learner.snapshot(),
      lastStampMs: this.#stamps.lastMs,
      asked: this.#asked,
      waiting: this.#waiting.snapshot(),
    };
  }
}
