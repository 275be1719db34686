/** Configuration and models shared by all nodes of a question-answering network. */
import type { Host, Work } from "../../../../../sim/host.ts";
import type { Message } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import type { CentroidClassifier } from "./centroid-classifier.ts";
import type { ReceivedQuestion } from "./question-frames.ts";

export interface QuestionNetwork {
  /** Names of the specialists; empty if the gateway answers. */
  readonly specialists: readonly string[];
  /** Each specialist's model, or the gateway's alone. */
  readonly models: readonly CentroidClassifier[];
  /** Indices of the specialists to ask; `undefined` for a malformed query. */
  chosenFor(query: Uint8Array): readonly number[] | undefined;
  /** The gateway's cost of that selection. */
  readonly choiceWork: Work;
  /** Encodes a text, given by index, as a query. */
  queryOf(text: number): Uint8Array;
  /** A query's vector; `undefined` if malformed. */
  vectorOf(query: Uint8Array): ArrayLike<number> | undefined;
  /** The answering node's cost of obtaining the vector; zero if the query is one. */
  readonly readingWork: Work;
  readonly answerBytes: number;
  /** Training data sent with the gateway's n-th answer to a node, if any. */
  correctionFor(vector: ArrayLike<number>, answer: number, n: number): Message | undefined;
  /** Index of a text that represents this answer. */
  answerText(answer: number): number;
}

/** What answering a question costs. */
export function answeringWork({ models: [model], readingWork }: QuestionNetwork): Work {
  const { operations, bytes } = model.work;
  return { ...readingWork, operations: readingWork.operations + operations, bytes: readingWork.bytes + bytes };
}

/** FIFO of questions waiting for a node's processor. */
export class QuestionQueue {
  readonly #host: Host;
  readonly #work: Work;
  readonly #token: number;
  #questions: readonly ReceivedQuestion[];

  /** @param token work token for each question */
  constructor(host: Host, work: Work, token: number, questions: readonly ReceivedQuestion[] = []) {
    this.#host = host;
    this.#work = work;
    this.#token = token;
    this.#questions = questions;
  }

  /** Restarts the pending work at boot. */
  start(): void {
    for (const _ of this.#questions) this.#host.work(this.#work, this.#token);
  }

  add(question: ReceivedQuestion): void {
    this.#questions = [...this.#questions, question];
    this.#host.work(this.#work, this.#token);
  }

  /** The question whose work is done. */
  next(): ReceivedQuestion | undefined {
    const [first, ...others] = this.#questions;
    this.#questions = others;
    return first;
  }

  snapshot(): readonly ReceivedQuestion[] {
    return this.#questions;
  }
}
