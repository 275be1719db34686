/** A node that sends questions to the gateway and, if it is a specialist, answers those routed to it. */
import type { Address, Host, PlainData, SampleBlock } from "../../../../../sim/host.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import { TimestampGenerator } from "../../../../../sim/protocol/framework/timestamp-generator.ts";
import { messageIdentity } from "../../../../../sim/protocol/gossip/relay.ts";
import { sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import {
  answerFrame,
  encodeDatagram,
  QuestionReassembler,
  type QuestionReassemblerState,
  questionFrames,
  type ReceivedQuestion,
  readDatagram,
} from "./question-frames.ts";
import { answeringWork, type QuestionNetwork, QuestionQueue } from "./question-network.ts";

const ANNOUNCE_TIMER = 1;
const ANSWER_WORK = 1;
/** Our choice: a specialist repeats its announcement until acknowledged. */
const ANNOUNCE_EVERY_US = 10_000_000;

export type QuestionNodeState = {
  readonly lastStampMs: number;
  readonly isRegistered: boolean;
  readonly reassembler: QuestionReassemblerState;
  readonly queue: readonly ReceivedQuestion[];
};

export class QuestionNode extends BaseNode {
  readonly #host: Host;
  readonly #network: QuestionNetwork;
  /** −1 if not a specialist. */
  readonly #specialistIndex: number;
  readonly #timestamps: TimestampGenerator;
  readonly #reassembler: QuestionReassembler;
  readonly #queue: QuestionQueue;
  /** Whether the gateway has acknowledged this specialist. */
  #isRegistered: boolean;

  constructor(host: Host, network: QuestionNetwork, state?: QuestionNodeState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#specialistIndex = network.specialists.indexOf(host.name);
    this.#timestamps = new TimestampGenerator(host, state?.lastStampMs);
    this.#isRegistered = state?.isRegistered ?? false;
    this.#reassembler = new QuestionReassembler(state?.reassembler);
    this.#queue = new QuestionQueue(host, answeringWork(network), ANSWER_WORK, state?.queue);
  }

  override start(): void {
    this.#queue.start();
    this.#announce();
  }

  /** Every sample is a question. */
  override scanSamples(_block: SampleBlock, from: number): number {
    return from;
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    const timestampMs = this.#timestamps.next(takenAtUs);
    this.#host.published(block.firstOrdinal + index, timestampMs);
    const id = messageIdentity(this.#host.name, timestampMs);
    const query = this.#network.queryOf(block.values[index]);
    for (const frame of questionFrames({ stream: timestampMs, id, query })) this.#send(frame);
    this.#host.expectAnswer?.(true);
  }

  onDatagram(datagram: Uint8Array, from: Address): void {
    const decoded = readDatagram(datagram);
    const kind = decoded?.message.kind;
    if (kind === "ask") {
      const question = this.#reassembler.add(decoded!.frame, from);
      if (question !== undefined) this.#queue.add(question);
    } else if (kind === "think") {
      this.#host.expectAnswer?.(false);
      this.#host.note("answered");
    } else if (kind === "heart") {
      this.#isRegistered = true;
      this.#host.cancelTimer(ANNOUNCE_TIMER);
    } else this.#host.note("malformed");
  }

  override onTimer(): void {
    this.#announce();
  }

  override onWorkDone(): void {
    const question = this.#queue.next();
    if (question === undefined || this.#specialistIndex < 0) return;
    const vector = this.#network.vectorOf(question.query);
    if (vector === undefined) this.#host.note("malformed");
    else {
      const answer = this.#network.models[this.#specialistIndex].classify(vector);
      this.#send(answerFrame(question.stream, answer, this.#network.answerBytes));
    }
  }

  snapshot(): QuestionNodeState & PlainData {
    return {
      lastStampMs: this.#timestamps.lastMs,
      isRegistered: this.#isRegistered,
      reassembler: this.#reassembler.snapshot(),
      queue: this.#queue.snapshot(),
    };
  }

  #announce(): void {
    if (this.#specialistIndex < 0 || this.#isRegistered) return;
    this.#send(encodeDatagram(sync({ specialist: this.#specialistIndex })));
    this.#host.setTimer(ANNOUNCE_TIMER, ANNOUNCE_EVERY_US, "announcement interval");
  }

  #send(datagram: Uint8Array): void {
    this.#host.sendDatagram?.(datagram);
  }
}
