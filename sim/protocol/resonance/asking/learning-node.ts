/** A node that asks the gateway until it is trained, and then answers its own questions. */
import type { Address, Host, PlainData, SampleBlock } from "../../../host.ts";
import { BaseNode } from "../../mesh/frame-node.ts";
import { messageIdentity } from "../../mesh/message.ts";
import { TimestampGenerator } from "../../mesh/time-stamps.ts";
import { sync } from "../vframe/message.ts";
import { type QuestionNetwork, answeringWork, QuestionQueue } from "./asking-network.ts";
import { QuestionNode, type QuestionNodeState } from "./asking-node.ts";
import { OnlineLearner, type LearnerState, type LearningSettings } from "./learner.ts";
import { readAnswer, encodeDatagram, type Question, readDatagram } from "./question-frames.ts";

const ANSWER_WORK = 2;
/** Sender address of locally answered questions. */
const LOCAL_ADDRESS = -1;

export type LearningState = {
  readonly asking: QuestionNodeState;
  readonly learner: LearnerState;
  readonly lastStampMs: number;
  readonly asked: Uint8Array;
  readonly waiting: readonly Question[];
};

export class LearningNode extends BaseNode {
  readonly #host: Host;
  readonly #network: QuestionNetwork;
  readonly #asking: QuestionNode;
  readonly #learner: OnlineLearner;
  readonly #stamps: TimestampGenerator;
  readonly #waiting: QuestionQueue;
  /** The last query sent to the gateway. */
  #lastQuery: Uint8Array;

  constructor(host: Host, network: QuestionNetwork, learning: LearningSettings, state?: LearningState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#asking = new QuestionNode(host, network, state?.asking);
    this.#learner = new OnlineLearner(learning, state?.learner);
    this.#stamps = new TimestampGenerator(host, state?.lastStampMs);
    this.#waiting = new QuestionQueue(host, answeringWork(network), ANSWER_WORK, state?.waiting);
    this.#lastQuery = state?.asked ?? new Uint8Array();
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
      this.#lastQuery = query;
      this.#asking.onSample(block, index, takenAtUs);
      return;
    }
    const timestampMs = this.#stamps.next(takenAtUs);
    this.#host.published(block.firstOrdinal + index, timestampMs);
    this.#waiting.add({ from: LOCAL_ADDRESS, stream: 0, about: messageIdentity(this.#host.name, timestampMs), query });
  }

  onDatagram(datagram: Uint8Array, from: Address): void {
    const read = readDatagram(datagram);
    const vector = this.#network.vectorOf(this.#lastQuery);
    if (vector !== undefined && read?.message.kind === "critique") {
      this.#learner.onCritique(vector, read.message);
      return;
    }
    if (vector !== undefined && read?.message.kind === "think") this.#learner.onAnswer(vector, readAnswer(read.frame));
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
    this.#host.sendDatagram?.(encodeDatagram(sync({ answer: this.#learner.classify(vector), about: question!.about })));
  }

  snapshot(): LearningState & PlainData {
    return {
      asking: this.#asking.snapshot(),
      learner: this.#learner.snapshot(),
      lastStampMs: this.#stamps.lastMs,
      asked: this.#lastQuery,
      waiting: this.#waiting.snapshot(),
    };
  }
}
