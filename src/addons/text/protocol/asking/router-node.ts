/** The gateway of a question-answering network: routes each question to specialists and returns the answer. */
import type { Address, Host, PlainData } from "../../../../../sim/host.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { heart } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import {
  answerFrame,
  encodeDatagram,
  parseQuestionId,
  QuestionReassembler,
  type QuestionReassemblerState,
  questionFrames,
  type ReceivedQuestion,
  readAnswer,
  readDatagram,
} from "./question-frames.ts";
import { answeringWork, type QuestionNetwork, QuestionQueue } from "./question-network.ts";

const ROUTING_WORK = 1;
/** A question awaiting a specialist's answer. */
type PendingQuestion = {
  /** Stream ID of the expected answer. */
  readonly stream: number;
  readonly question: ReceivedQuestion;
  /** Candidates, queried in turn so that their answers do not collide. */
  readonly specialists: readonly Address[];
  /** Answers received so far, in that order. */
  readonly answers: readonly number[];
};

/** A node's latest question time and question count. */
type AskerRecord = { readonly timestampMs: number; readonly questions: number };

export type RouterState = {
  readonly nextStream: number;
  readonly specialists: readonly (readonly [index: number, address: Address])[];
  readonly latest: readonly (readonly [name: string, latest: AskerRecord])[];
  readonly pending: readonly (readonly [name: string, pending: PendingQuestion])[];
  readonly reassembler: QuestionReassemblerState;
  readonly queue: readonly ReceivedQuestion[];
};

export class RouterNode extends BaseNode {
  readonly #host: Host;
  readonly #network: QuestionNetwork;
  /** Addresses by specialist index. */
  readonly #specialists: Map<number, Address>;
  /** By asker, for duplicate detection. */
  readonly #latest: Map<string, AskerRecord>;
  /** By asker. A new question replaces one whose answer was lost. */
  readonly #pending: Map<string, PendingQuestion>;
  readonly #reassembler: QuestionReassembler;
  readonly #queue: QuestionQueue;
  #nextStream: number;

  constructor(host: Host, network: QuestionNetwork, state?: RouterState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#specialists = new Map(state?.specialists);
    this.#latest = new Map(state?.latest);
    this.#pending = new Map(state?.pending);
    this.#reassembler = new QuestionReassembler(state?.reassembler);
    const work = network.specialists.length === 0 ? answeringWork(network) : network.choiceWork;
    this.#queue = new QuestionQueue(host, work, ROUTING_WORK, state?.queue);
    this.#nextStream = state?.nextStream ?? 0;
  }

  override start(): void {
    this.#queue.start();
  }

  onDatagram(datagram: Uint8Array, from: Address): void {
    const decoded = readDatagram(datagram);
    if (decoded?.message.kind === "ask") {
      const question = this.#reassembler.add(decoded.frame, from);
      if (question !== undefined && this.#isNew(question.id)) this.#queue.add(question);
    } else if (decoded?.message.kind === "think") this.#onAnswer(decoded.frame.streamId, readAnswer(decoded.frame));
    else if (decoded?.message.kind === "sync") this.#onSync(decoded.message.document, from);
    else this.#host.note("malformed");
  }

  override onWorkDone(): void {
    const question = this.#queue.next();
    if (question === undefined) return;
    if (this.#network.specialists.length === 0) this.#answerLocally(question);
    else this.#routeToSpecialists(question);
  }

  snapshot(): RouterState & PlainData {
    return {
      nextStream: this.#nextStream,
      specialists: [...this.#specialists],
      latest: [...this.#latest],
      pending: [...this.#pending],
      reassembler: this.#reassembler.snapshot(),
      queue: this.#queue.snapshot(),
    };
  }

  /** Handles a specialist's announcement or a locally computed answer. */
  #onSync({ specialist, answer, about }: JsonObject, from: Address): void {
    if (answer === undefined) {
      this.#specialists.set(Number(specialist), from);
      this.#host.sendDatagram?.(encodeDatagram(heart()), from);
    } else if (this.#isNew(String(about))) this.#deliver(String(about), Number(answer));
  }

  /** Whether a question is newer than its asker's last; counts duplicates. */
  #isNew(id: string): boolean {
    const { name, timestampMs } = parseQuestionId(id);
    const latest = this.#latest.get(name) ?? { timestampMs: 0, questions: 0 };
    const isNew = timestampMs > latest.timestampMs;
    if (isNew) this.#latest.set(name, { timestampMs, questions: latest.questions + 1 });
    else this.#host.note("duplicate");
    return isNew;
  }

  #answerLocally(question: ReceivedQuestion): void {
    const vector = this.#network.vectorOf(question.query);
    if (vector === undefined) {
      this.#host.note("malformed");
      return;
    }
    const answer = this.#network.models[0].classify(vector);
    this.#reply(question, answer);
    const { questions } = this.#latest.get(parseQuestionId(question.id).name)!;
    const correction = this.#network.correctionFor(vector, answer, questions);
    if (correction !== undefined) this.#host.sendDatagram?.(encodeDatagram(correction, question.stream), question.from);
  }

  #routeToSpecialists(question: ReceivedQuestion): void {
    const chosen = this.#network.chosenFor(question.query);
    const specialists = chosen?.flatMap((index) => this.#specialists.get(index) ?? []) ?? [];
    if (specialists.length > 0) this.#askNext(question, specialists, []);
    else this.#host.note(chosen === undefined ? "malformed" : "no-specialist");
  }

  #askNext(question: ReceivedQuestion, specialists: readonly Address[], answers: readonly number[]): void {
    const stream = this.#nextStream++;
    this.#pending.set(parseQuestionId(question.id).name, { stream, question, specialists, answers });
    for (const frame of questionFrames({ stream, id: "", query: question.query }))
      this.#host.sendDatagram?.(frame, specialists[answers.length]);
  }

  /** Decides on a majority, or else on the first plurality once all have answered. */
  #onAnswer(stream: number, answer: number): void {
    const pending = [...this.#pending.values()].find((question) => question.stream === stream);
    if (pending === undefined || Number.isNaN(answer)) return;
    const { question, specialists } = pending;
    this.#pending.delete(parseQuestionId(question.id).name);
    const answers = [...pending.answers, answer];
    const votesFor = (candidate: number) => answers.filter((other) => other === candidate).length;
    const leading = answers.reduce((best, answer) => (votesFor(answer) > votesFor(best) ? answer : best));
    const isDecided = answers.length === specialists.length || 2 * votesFor(leading) > specialists.length;
    if (isDecided) this.#reply(question, leading);
    else this.#askNext(question, specialists, answers);
  }

  /** Records the answer and returns it to the asker. */
  #reply(question: ReceivedQuestion, answer: number): void {
    this.#deliver(question.id, answer);
    this.#host.sendDatagram?.(answerFrame(question.stream, answer, this.#network.answerBytes), question.from);
  }

  #deliver(id: string, answer: number): void {
    const { name, timestampMs } = parseQuestionId(id);
    this.#host.deliver(name, timestampMs, this.#network.answerText(answer), 0);
  }
}
