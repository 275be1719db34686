/** Stream receiver: reassembles frames that arrive in any order and tracks which are missing. */
import { isSameBytes } from "../../../../../models/base/bytes.ts";
import { missingRanges, type Range } from "../../../../../sim/protocol/resonance/ranges.ts";
import { type DecodeOptions, decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { type DecodedFrame, TYPE } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { type JsonObject, tryReadJson } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import {
  ackDocument,
  type Head,
  nackDocument,
  type Parity,
  readControl,
  type StreamControl,
} from "./control-frames.ts";
import { type ParityBlock, recoverFrames, requireParity } from "./parity.ts";
import { sequenceSpace } from "./sequence-spaces.ts";
import { StreamError } from "./stream-error.ts";
import { type ReceiverLimits, StreamManifest } from "./stream-manifest.ts";

/** Our choice: 16 MiB (a cache of a few thousand tokens) and 65,536 frames. */
export const RECEIVER_LIMITS: ReceiverLimits = { bytesMax: 16_777_216, framesMax: 65_536 };
/** Maximum ranges per NACK; the rest are requested later. */
const NACK_RANGES_MAX = 64;

/** Result of receiving a frame. `ignored`: a heartbeat or feedback. `refused`: the buffer is full, and the frame may be resent. */
export type ReceiveOutcome = "accepted" | "duplicate" | "ignored" | "refused";

/** Serialisable receiver state: the bytes of all buffered frames. */
export type ReceiverState = {
  readonly wires: readonly Uint8Array[];
  readonly parity: readonly Uint8Array[];
  readonly duplicates: number;
};

export interface StreamReport {
  readonly state: "receiving" | "complete" | "corrupt";
  /** Missing frames, up to the end of the stream if known, else up to the highest received. */
  readonly missing: readonly Range[];
  readonly held: number;
  readonly heldBytes: number;
  readonly duplicates: number;
  /** Frames recovered from parity. */
  readonly recovered: number;
}

interface BufferedFrame {
  readonly wire: Uint8Array;
  readonly frame: DecodedFrame;
}

export class StreamReceiver {
  readonly #capacity: () => number;
  readonly #manifest: StreamManifest;
  readonly #decoding: DecodeOptions;
  readonly #buffered = new Map<number, BufferedFrame>();
  /** Keyed by first frame number. */
  readonly #blocks = new Map<number, ParityBlock>();
  #parity: Uint8Array[] = [];
  #bytes = 0;
  #duplicates: number;
  #recovered = 0;
  #isIntact: boolean | undefined;

  /**
   * @param state a saved {@link state} to resume from
   * @param capacity bytes currently available, if the buffer is shared
   */
  constructor(
    limits = RECEIVER_LIMITS,
    decoding: DecodeOptions = {},
    state?: ReceiverState,
    capacity = () => limits.bytesMax,
  ) {
    this.#capacity = capacity;
    this.#manifest = new StreamManifest(limits);
    this.#decoding = decoding;
    for (const wire of [...(state?.wires ?? []), ...(state?.parity ?? [])])
      this.receive(wire, decodeFrame(wire, decoding));
    this.#duplicates = state?.duplicates ?? 0;
    this.#recovered = 0;
  }

  get state(): ReceiverState {
    const wires = [...this.#buffered.values()].map(({ wire }) => wire);
    return { wires, parity: this.#parity, duplicates: this.#duplicates };
  }

  /**
   * Receives a frame of this stream.
   * @param wire the encoded frame, which must not be modified afterwards
   * @param frame the decoded frame
   * @throws StreamError `too-long`, `conflict`, `bad-control` or `beyond-end`; the state is unchanged
   */
  receive(wire: Uint8Array, frame: DecodedFrame): ReceiveOutcome {
    const space = sequenceSpace(frame.frameSeq);
    if (space === "heartbeat" || space === "feedback") return "ignored";
    const outcome = space === "parity" ? this.#receiveParity(wire, frame) : this.#receiveFrame(wire, frame);
    if (this.#buffered.size === this.#manifest.end) this.#finish();
    return outcome;
  }

  /** The HEAD message, once received. */
  get head(): Head | undefined {
    return this.#manifest.head;
  }

  get heldBytes(): number {
    return this.#bytes;
  }

  report(): StreamReport {
    const end =
      this.#manifest.end ?? 1 + [...this.#buffered.keys()].reduce((highest, seq) => Math.max(highest, seq), -1);
    return {
      state: this.#isIntact === undefined ? "receiving" : this.#isIntact ? "complete" : "corrupt",
      missing: missingRanges(this.#buffered.keys(), end),
      held: this.#buffered.size,
      heldBytes: this.#bytes,
      duplicates: this.#duplicates,
      recovered: this.#recovered,
    };
  }

  /** Feedback for the sender: an ACK, a NACK, or undefined if no gap is known. */
  feedback(): JsonObject | undefined {
    const { state, missing } = this.report();
    if (state === "complete") return ackDocument();
    return missing.length === 0 ? undefined : nackDocument(missing.slice(0, NACK_RANGES_MAX));
  }

  /**
   * The data frames in order.
   * @throws StreamError `incomplete` or `corrupt`
   */
  frames(): readonly DecodedFrame[] {
    if (this.#isIntact === undefined) throw new StreamError("incomplete", "Frames of the stream are missing.");
    if (!this.#isIntact) throw new StreamError("corrupt", "The stream's bytes do not match those announced.");
    return this.#dataFrames();
  }

  #receiveFrame(wire: Uint8Array, frame: DecodedFrame): ReceiveOutcome {
    const seq = this.#manifest.requireSequence(frame.frameSeq);
    const existing = this.#buffered.get(seq);
    if (existing !== undefined) {
      if (!isSameBytes(existing.wire, wire))
        throw new StreamError("conflict", `Two different frames have sequence number ${seq}.`);
      this.#duplicates++;
      return "duplicate";
    }
    if (this.#bytes + wire.length > this.#capacity()) return "refused";
    this.#manifest.applyControl(seq, parseControl(frame), this.#buffered.keys());
    this.#buffered.set(seq, { wire, frame });
    this.#bytes += wire.length;
    for (const block of this.#blocks.values())
      if (block.first <= seq && seq < block.first + block.count) this.#recover(block);
    return "accepted";
  }

  #receiveParity(wire: Uint8Array, frame: DecodedFrame): ReceiveOutcome {
    const control = parseControl(frame);
    if (control?.kind !== "parity") throw new StreamError("bad-control", "A parity frame has no parity data.");
    const { parity } = control;
    const block = this.#blocks.get(parity.first);
    requireParity(parity, block);
    this.#manifest.requireSequence(BigInt(parity.first) + BigInt(parity.count - 1));
    if (block?.shards.has(parity.index) || this.#isBlockComplete(parity)) {
      this.#duplicates++;
      return "duplicate";
    }
    if (this.#bytes + wire.length > this.#capacity()) return "refused";
    this.#bytes += wire.length;
    this.#parity.push(wire);
    const target = block ?? { first: parity.first, count: parity.count, shards: new Map<number, Uint8Array>() };
    target.shards.set(parity.index, parity.shard);
    this.#blocks.set(parity.first, target);
    this.#recover(target);
    return "accepted";
  }

  #isBlockComplete({ first, count }: Pick<Parity, "first" | "count">): boolean {
    for (let seq = first; seq < first + count; seq++) if (!this.#buffered.has(seq)) return false;
    return true;
  }

  #recover(block: ParityBlock): void {
    for (const wire of recoverFrames(block, (seq) => this.#buffered.get(seq)?.wire)) {
      try {
        const frame = decodeFrame(wire, this.#decoding);
        if (sequenceSpace(frame.frameSeq) === "stream" && this.#receiveFrame(wire, frame) === "accepted")
          this.#recovered++;
      } catch (error) {
        if (!(error instanceof FrameError || error instanceof StreamError)) throw error;
        // This parity belongs to other frames: drop it instead of retrying on every frame.
        this.#blocks.delete(block.first);
      }
    }
  }

  #dataFrames(): readonly DecodedFrame[] {
    const frames: DecodedFrame[] = [];
    for (let seq = 1; seq < this.#manifest.end! - 1; seq++) frames.push(this.#buffered.get(seq)!.frame);
    return frames;
  }

  /** Verifies the complete stream against HEAD and TAIL. */
  #finish(): void {
    const payloads = this.#dataFrames().flatMap(({ slices }) => slices.map(({ payload }) => payload));
    this.#isIntact = this.#manifest.matches(payloads);
    this.#blocks.clear();
    for (const wire of this.#parity) this.#bytes -= wire.length;
    this.#parity = [];
  }
}

/** Returns the frame's control message, if it has one. */
export function parseControl({ type, slices, strongTail }: DecodedFrame): StreamControl | undefined {
  const document = type === TYPE.sync && slices.length > 0 ? tryReadJson(slices[0]) : undefined;
  const control = document && readControl(document, slices.slice(1));
  if (control?.kind === "tail" && strongTail && control.tail.xxh3 === undefined)
    throw new StreamError("bad-control", "A TAIL has the STRONG_TAIL flag, but no xxh3_64.");
  return control;
}
