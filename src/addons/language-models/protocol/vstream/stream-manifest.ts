/** A stream's length and hashes as announced by HEAD and TAIL, and the checks of received frames against them. */
import { md5Hex, xxh3Hex } from "../../../../../models/base/hashes.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import type { Head, StreamControl, Tail } from "./control-frames.ts";
import { StreamError } from "./stream-error.ts";

export interface ReceiverLimits {
  /** Buffered bytes. */
  readonly bytesMax: number;
  /** Frames per stream. */
  readonly framesMax: number;
}

export class StreamManifest {
  readonly #limits: ReceiverLimits;
  /** Set by {@link applyControl}. */
  head: Head | undefined;
  #tail: Tail | undefined;

  constructor(limits: ReceiverLimits) {
    this.#limits = limits;
  }

  /** One past TAIL's sequence number; `undefined` until HEAD or TAIL arrives. */
  get end(): number | undefined {
    const frames = this.head?.frames ?? this.#tail?.frames;
    return frames === undefined ? undefined : frames + 2;
  }

  /**
   * Validates a sequence number and converts it.
   * @throws StreamError `too-long` or `beyond-end`
   */
  requireSequence(frameSeq: bigint): number {
    if (frameSeq >= BigInt(this.#limits.framesMax))
      throw new StreamError("too-long", `Frame ${frameSeq}; at most ${this.#limits.framesMax} are accepted.`);
    const seq = Number(frameSeq);
    if (this.end !== undefined && seq >= this.end)
      throw new StreamError("beyond-end", `Frame ${seq} is beyond the last one, ${this.end - 1}.`);
    return seq;
  }

  /**
   * Records a HEAD or TAIL if it is consistent with what has arrived.
   * @param held sequence numbers received
   * @throws StreamError `bad-control`, `conflict` or `too-long`
   */
  applyControl(seq: number, control: StreamControl | undefined, held: Iterable<number>): void {
    if (seq === 0 && control?.kind !== "head") throw new StreamError("bad-control", "Frame 0 is not a HEAD.");
    if (control?.kind === "head") {
      if (seq !== 0) throw new StreamError("bad-control", `A HEAD has sequence number ${seq}, not 0.`);
      this.#requireFrames(control.head.frames, held);
      const { totalBytes } = control.head;
      if (totalBytes > this.#limits.bytesMax)
        throw new StreamError("too-long", `${totalBytes} bytes; at most ${this.#limits.bytesMax} are accepted.`);
      this.head = control.head;
    } else if (control?.kind === "tail") {
      const { frames } = control.tail;
      if (seq !== frames + 1)
        throw new StreamError("bad-control", `The TAIL of ${frames} frames has sequence number ${seq}.`);
      this.#requireFrames(frames, held);
      this.#tail = control.tail;
    }
  }

  #requireFrames(frames: number, held: Iterable<number>): void {
    if (frames + 2 > this.#limits.framesMax)
      throw new StreamError("too-long", `${frames} frames; at most ${this.#limits.framesMax} are accepted.`);
    const isBeyond = [...held].some((seq) => seq >= frames + 2);
    if (isBeyond || (this.end !== undefined && this.end !== frames + 2))
      throw new StreamError("conflict", `The ${frames} frames announced do not match those received.`);
  }

  /** Whether the payloads, in order, match the announced length and hashes. */
  matches(pieces: readonly Uint8Array[]): boolean {
    const head = this.head;
    const length = sumBy(pieces, (piece) => piece.length);
    if (head === undefined || length !== head.totalBytes) return false;
    const xxh3 = xxh3Hex(pieces);
    const strong = this.#tail?.xxh3 ?? xxh3;
    return head.xxh3 === xxh3 && strong === xxh3 && (head.md5 === undefined || head.md5 === md5Hex(pieces));
  }
}
