/** Demultiplexes the frames of several streams on one link by stream_id. */
import { type DecodeOptions, decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { type DecodedFrame, TYPE } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { StreamControl } from "./control-frames.ts";
import { parseControl, RECEIVER_LIMITS, type ReceiveOutcome, type ReceiverState, StreamReceiver } from "./receiver.ts";
import { sequenceSpace } from "./sequence-spaces.ts";
import type { ReceiverLimits } from "./stream-manifest.ts";

/** The result of receiving a frame. */
export type Arrival =
  | { readonly kind: "stream"; readonly streamId: number; readonly outcome: ReceiveOutcome }
  /** An ACK or NACK for that stream's sender. */
  | { readonly kind: "feedback"; readonly streamId: number; readonly control: StreamControl }
  /** A Sync outside any stream, such as a handshake. */
  | { readonly kind: "message"; readonly frame: DecodedFrame };

export interface LinkLimits extends ReceiverLimits {
  /** Concurrent streams. */
  readonly streamsMax: number;
}

/** Our choice: 64 streams that share one stream's buffer limit. */
export const LINK_LIMITS: LinkLimits = { ...RECEIVER_LIMITS, streamsMax: 64 };

/** Dispatches a link's frames to one receiver per stream. */
export class StreamLink {
  readonly #limits: LinkLimits;
  readonly #decoding: DecodeOptions;
  readonly #receivers = new Map<number, StreamReceiver>();

  /** @param state a saved {@link state} to restore */
  constructor(
    limits = LINK_LIMITS,
    decoding: DecodeOptions = {},
    state: readonly (readonly [streamId: number, receiver: ReceiverState])[] = [],
  ) {
    this.#limits = limits;
    this.#decoding = decoding;
    for (const [streamId, receiver] of state) this.#receivers.set(streamId, this.#newReceiver(streamId, receiver));
  }

  get state(): readonly (readonly [streamId: number, receiver: ReceiverState])[] {
    return [...this.#receivers].map(([streamId, receiver]) => [streamId, receiver.state]);
  }

  /** Open streams, in order of first arrival. */
  get streamIds(): readonly number[] {
    return [...this.#receivers.keys()];
  }

  receiver(streamId: number): StreamReceiver | undefined {
    return this.#receivers.get(streamId);
  }

  /** Removes a delivered or abandoned stream. */
  close(streamId: number): void {
    this.#receivers.delete(streamId);
  }

  /**
   * Processes one frame, which is copied.
   * @throws FrameError or StreamError and nothing else, leaving the link unchanged
   */
  receive(wire: Uint8Array): Arrival {
    const copy = new Uint8Array(wire);
    const frame = decodeFrame(copy, this.#decoding);
    const { streamId } = frame;
    const control = parseControl(frame);
    if (control?.kind === "ack" || control?.kind === "nack") return { kind: "feedback", streamId, control };
    const isStandalone = frame.type === TYPE.sync && control === undefined && frame.slices.length > 0;
    if (isStandalone && sequenceSpace(frame.frameSeq) === "stream" && !this.#receivers.has(streamId))
      return { kind: "message", frame };
    const existing = this.#receivers.get(streamId);
    if (existing === undefined && this.#receivers.size >= this.#limits.streamsMax)
      return { kind: "stream", streamId, outcome: "refused" };
    const receiver = existing ?? this.#newReceiver(streamId);
    const outcome = receiver.receive(copy, frame);
    if (existing === undefined && outcome === "accepted") this.#receivers.set(streamId, receiver);
    return { kind: "stream", streamId, outcome };
  }

  /** Creates a receiver limited to the buffer space that the others leave. */
  #newReceiver(streamId: number, state?: ReceiverState): StreamReceiver {
    const capacity = () => {
      let bytes = this.#limits.bytesMax;
      for (const [other, receiver] of this.#receivers) if (other !== streamId) bytes -= receiver.heldBytes;
      return bytes;
    };
    return new StreamReceiver(this.#limits, this.#decoding, state, capacity);
  }
}
