/** A node that sends questions to the gateway and, if it is a specialist, answers those routed to it. */
import type { Address, Host, PlainData, SampleBlock } from "../../../host.ts";
import { FrameNode } from "../../mesh/frame-node.ts";
import { identityOf } from "../../mesh/message.ts";
import { TimeStamps } from "../../mesh/time-stamps.ts";
import { sync } from "../vframe/message.ts";
import { type AskingNetwork, answeringWork, WaitingQuestions } from "./asking-network.ts";
import {
  answerFrame,
  framed,
  type Question,
  QuestionParts,
  type QuestionPartsState,
  questionFrames,
  readDatagram,
} from "./question-frames.ts";

const ANNOUNCE_TIMER = 1;
const ANSWER_WORK = 1;
/** Our choice: a specialist repeats its announcement until acknowledged. */
const ANNOUNCE_EVERY_US = 10_000_000;

export type AskingState = {
  readonly lastStampMs: number;
  readonly isKnown: boolean;
  readonly parts: QuestionPartsState;
  readonly waiting: readonly Question[];
};

export class AskingNode extends FrameNode {
  readonly #host: Host;
  readonly #network: AskingNetwork;
  /** −1 if not a specialist. */
  readonly #place: number;
  readonly #stamps: TimeStamps;
  readonly #parts: QuestionParts;
  readonly #waiting: WaitingQuestions;
  /** Whether the gateway has acknowledged this specialist. */
  #isKnown: boolean;

  constructor(host: Host, network: AskingNetwork, state?: AskingState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#place = network.specialists.indexOf(host.name);
    this.#stamps = new TimeStamps(host, state?.lastStampMs);
    this.#isKnown = state?.isKnown ?? false;
    this.#parts = new QuestionParts(state?.parts);
    this.#waiting = new WaitingQuestions(host, answeringWork(network), ANSWER_WORK, state?.waiting);
  }

  override start(): void {
    this.#waiting.start();
    this.#announce();
  }

  /** Every sample is a question. */
  override scanSamples(_block: SampleBlock, from: number): number {
    return from;
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    const timestampMs = this.#stamps.next(takenAtUs);
    this.#host.published(block.firstOrdinal + index, timestampMs);
    const about = identityOf(this.#host.name, timestampMs);
    const query = this.#network.queryOf(block.values[index]);
    for (const frame of questionFrames({ stream: timestampMs, about, query })) this.#send(frame);
    this.#host.expectAnswer?.(true);
  }

  onDatagram(datagram: Uint8Array, from: Address): void {
    const read = readDatagram(datagram);
    switch (read?.message.kind) {
      case "ask": {
        const question = this.#parts.add(read.frame, from);
        if (question !== undefined) this.#waiting.add(question);
        return;
      }
      case "think":
        this.#host.expectAnswer?.(false);
        this.#host.note("answered");
        return;
      case "heart":
        this.#isKnown = true;
        this.#host.cancelTimer(ANNOUNCE_TIMER);
        return;
      default:
        this.#host.note("malformed");
    }
  }

  override onTimer(): void {
    this.#announce();
  }

  override onWorkDone(): void {
    const question = this.#waiting.next();
    if (question === undefined || this.#place < 0) return;
    const vector = this.#network.vectorOf(question.query);
    if (vector === undefined) this.#host.note("malformed");
    else {
      const answer = this.#network.models[this.#place].classOf(vector);
      this.#send(answerFrame(question.stream, answer, this.#network.answerBytes));
    }
  }

  snapshot(): AskingState & PlainData {
    return {
      lastStampMs: this.#stamps.lastMs,
      isKnown: this.#isKnown,
      parts: this.#parts.snapshot(),
      waiting: this.#waiting.snapshot(),
    };
  }

  #announce(): void {
    if (this.#place < 0 || this.#isKnown) return;
    this.#send(framed(sync({ specialist: this.#place })));
    this.#host.setTimer(ANNOUNCE_TIMER, ANNOUNCE_EVERY_US);
  }

  #send(datagram: Uint8Array): void {
    this.#host.sendDatagram?.(datagram);
  }
}
