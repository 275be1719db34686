/** Stream sender: emits frames in order and retransmits those that are NACKed. */
import { md5Hex, xxh3Hex } from "../../../../../models/base/hashes.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import { type EncodeOptions, encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import type { Direction } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import type { Frame } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { type Message, sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { headDocument, parityDocument, type StreamControl, tailDocument } from "./control-frames.ts";
import { computeParity, type ParityPlan } from "./parity.ts";
import { PARITY_BASE } from "./sequence-spaces.ts";
import { StreamError } from "./stream-error.ts";

/** Settings shared by all frames of a stream. */
export interface StreamOptions extends EncodeOptions {
  readonly streamId: number;
  readonly spaceHash32: number;
  readonly modality: Frame["modality"];
  readonly direction: Direction;
  /** Default: none. */
  readonly parity?: ParityPlan;
  /** Extra HEAD fields; names must start with `x-`. */
  readonly extensions?: JsonObject;
}

/** Serialisable sender state. */
export type SenderState = {
  /** In send order: sequence number (null for parity) and encoded frame. */
  readonly frames: readonly (readonly [seq: number | null, wire: Uint8Array])[];
  /** Index of the first unsent frame. */
  next: number;
  /** Sequence numbers to retransmit, in request order. */
  readonly retransmits: readonly number[];
  isAcknowledged: boolean;
};

export class StreamSender {
  readonly streamId: number;
  readonly #state: Omit<SenderState, "retransmits">;
  readonly #retransmits: Set<number>;

  /**
   * Encodes all frames up front, so that retransmissions are byte-identical.
   * @throws FrameError if a message does not fit in a frame
   */
  constructor(content: readonly Message[] | SenderState, options: StreamOptions) {
    const { retransmits, ...state } =
      "frames" in content
        ? content
        : { frames: encodeStream(content, options), next: 0, retransmits: [], isAcknowledged: false };
    this.streamId = options.streamId;
    this.#state = state;
    this.#retransmits = new Set(retransmits);
  }

  get state(): SenderState {
    return { ...this.#state, retransmits: [...this.#retransmits] };
  }

  get isAcknowledged(): boolean {
    return this.#state.isAcknowledged;
  }

  get retransmitCount(): number {
    return this.#retransmits.size;
  }

  /** Whether {@link next} has a frame. */
  get hasMore(): boolean {
    return this.#retransmits.size > 0 || this.#state.next < this.#state.frames.length;
  }

  /** Queues the last frame again to elicit an ACK or NACK. */
  probe(): void {
    const last = this.#state.frames.reduce((highest, [seq]) => Math.max(highest, seq ?? 0), 0);
    if (!this.#state.isAcknowledged) this.#retransmits.add(last);
  }

  /** The next frame to send; retransmissions come first. */
  next(): Uint8Array | undefined {
    for (const seq of this.#retransmits) {
      this.#retransmits.delete(seq);
      return this.#state.frames.find(([number]) => number === seq)?.[1];
    }
    return this.#state.next < this.#state.frames.length ? this.#state.frames[this.#state.next++][1] : undefined;
  }

  /** Handles an ACK or NACK. NACKed frames that have not been sent yet are ignored. */
  onFeedback(control: StreamControl): void {
    if (control.kind === "ack") {
      this.#state.isAcknowledged = true;
      this.#state.next = this.#state.frames.length;
      this.#retransmits.clear();
    }
    if (control.kind !== "nack" || this.#state.isAcknowledged) return;
    for (const [seq] of this.#state.frames.slice(0, this.#state.next))
      if (seq !== null && control.missing.some(([first, last]) => first <= seq && seq <= last))
        this.#retransmits.add(seq);
  }
}

function encodeStream(messages: readonly Message[], options: StreamOptions): SenderState["frames"] {
  const { streamId, spaceHash32, modality, direction, parity: plan, extensions } = options;
  const pieces = messages.flatMap(({ slices }) => slices.map(({ payload }) => payload));
  const totalBytes = sumBy(pieces, (piece) => piece.length);
  const frames = messages.length;
  const xxh3 = xxh3Hex(pieces);
  const announced = { totalBytes, frames, xxh3, md5: md5Hex(pieces), direction };
  const head = sync(headDocument({ ...announced, ...(extensions !== undefined && { extensions }) }));
  const tail = sync(tailDocument({ frames, xxh3 }));
  const encode = (message: Message, frameSeq: bigint, strongTail: boolean) =>
    encodeFrame({ ...message, streamId, frameSeq, spaceHash32, modality, strongTail }, options);
  const wires = [head, ...messages, tail].map((message, seq) =>
    encode(message, BigInt(seq), seq === 0 || seq === frames + 1),
  );
  if (plan === undefined) return wires.map((wire, seq) => [seq, wire]);
  if (!(plan.data >= 1)) throw new StreamError("bad-control", `Parity of ${plan.data} frames.`);
  // Parity frames follow each block of frames.
  const all: (readonly [number | null, Uint8Array])[] = [];
  let number = PARITY_BASE;
  for (let first = 0; first < wires.length; first += plan.data) {
    const block = wires.slice(first, first + plan.data);
    for (const [i, wire] of block.entries()) all.push([first + i, wire]);
    for (const { shard, ...parity } of computeParity(first, block, plan.parity))
      all.push([null, encode(sync(parityDocument(parity), [byteSlice(shard)]), number++, false)]);
  }
  return all;
}
