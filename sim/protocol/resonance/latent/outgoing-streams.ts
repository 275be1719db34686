/** A sender's active streams: interleaves their frames round-robin and, with retransmission on, probes silent receivers. */
import type { Host } from "../../../host.ts";
import type { Sealer } from "../vframe/encryption.ts";
import { MODALITY } from "../vframe/frame-format.ts";
import type { StreamControl } from "../vstream/control-frames.ts";
import { type SenderState, type StreamOptions, StreamSender } from "../vstream/sender.ts";
import { Interleaver } from "../vstream/stream-multiplexer.ts";
import { headExtensions, type LatentState, splitState } from "./latent-state.ts";
import { i8Scale, type Precision } from "./quantisation.ts";
import type { LatentNetwork } from "./session.ts";

export type OutgoingStreamsState = {
  readonly streams: readonly {
    readonly streamId: number;
    readonly latent: LatentState;
    readonly sender: SenderState;
    readonly openedUs: number;
    readonly attempts: number;
    readonly missing: string;
    readonly dueUs: number | null;
  }[];
  /** Round-robin position. */
  readonly turn: number;
};

interface OutgoingStream {
  /** Local time, µs. */
  readonly openedUs: number;
  readonly latent: LatentState;
  readonly sender: StreamSender;
  /** Consecutive probes and NACKs without progress. */
  attempts: number;
  /** The last NACK's ranges, as JSON. */
  missing: string;
  /** Local time of the next probe, µs; `undefined` while frames remain to send. */
  dueUs: number | undefined;
}

export class OutgoingStreams {
  readonly #host: Host;
  readonly #network: LatentNetwork;
  readonly #sealer: Sealer | undefined;
  readonly #onEnded: (durationUs: number) => void;
  readonly #streams: OutgoingStream[];
  #cursor: number;

  /**
   * @param sealer the session's, if encrypted
   * @param onEnded receives each finished stream's duration
   * @param state a {@link snapshot} to restore
   */
  constructor(
    host: Host,
    network: LatentNetwork,
    sealer: Sealer | undefined,
    onEnded: (durationUs: number) => void,
    state?: OutgoingStreamsState,
  ) {
    this.#host = host;
    this.#network = network;
    this.#sealer = sealer;
    this.#onEnded = onEnded;
    this.#cursor = state?.turn ?? 0;
    this.#streams = (state?.streams ?? []).map(({ streamId, openedUs, latent, sender, attempts, missing, dueUs }) => ({
      openedUs,
      latent,
      sender: new StreamSender(sender, this.#streamOptions(streamId, latent)),
      attempts,
      missing,
      dueUs: dueUs ?? undefined,
    }));
  }

  /** The states in transit, oldest first. */
  get latents(): readonly LatentState[] {
    return this.#streams.map(({ latent }) => latent);
  }

  /** Local time of the next probe, µs, if any. */
  get dueUs(): number | undefined {
    const due = this.#streams.flatMap(({ dueUs }) => (dueUs === undefined ? [] : [dueUs]));
    return due.length === 0 ? undefined : Math.min(...due);
  }

  snapshot(): OutgoingStreamsState {
    const streams = this.#streams.map(({ openedUs, latent, sender, attempts, missing, dueUs }) => ({
      ...{ streamId: sender.streamId, openedUs, latent, attempts, missing },
      ...{ sender: sender.state, dueUs: dueUs ?? null },
    }));
    return { streams, turn: this.#cursor };
  }

  open(streamId: number, latent: LatentState, precision: Precision): void {
    const { kind, chunkElements } = this.#network;
    const step = precision === "i8" ? i8Scale(latent.halves) : undefined;
    const messages = splitState(latent, kind, chunkElements[precision], precision, step);
    const sender = new StreamSender(messages, this.#streamOptions(streamId, latent, step));
    const openedUs = this.#host.clockUs();
    this.#streams.push({ openedUs, latent, sender, attempts: 0, missing: "", dueUs: undefined });
  }

  /** The next frame to send, if there is one. */
  next(): Uint8Array | undefined {
    const backlog = this.#retransmitBacklog();
    const interleaver = new Interleaver(
      this.#streams.map(({ sender }) => sender),
      this.#cursor,
    );
    const wire = interleaver.next();
    this.#cursor = interleaver.cursor;
    if (this.#retransmitBacklog() < backlog) this.#host.note("sent-again");
    this.#checkDrained();
    return wire;
  }

  /** Handles an ACK or NACK. */
  onFeedback(streamId: number, control: StreamControl): void {
    const stream = this.#streams.find(({ sender }) => sender.streamId === streamId);
    if (stream === undefined) return;
    stream.sender.onFeedback(control);
    if (stream.sender.isAcknowledged) this.#remove(stream);
    else if (control.kind === "nack") {
      // Count identical NACKs: a frame too large for the path would be requested forever.
      const missing = JSON.stringify(control.missing);
      stream.attempts = missing === stream.missing ? stream.attempts + 1 : 0;
      stream.missing = missing;
      if (stream.attempts > this.#network.attempts) this.#abandon(stream);
      else if (stream.sender.hasMore) stream.dueUs = undefined;
    }
  }

  /** Probes or abandons streams that have timed out. */
  retry(): void {
    const nowUs = this.#host.clockUs();
    for (const stream of [...this.#streams]) {
      if (stream.dueUs === undefined || stream.dueUs > nowUs) continue;
      stream.dueUs = undefined;
      stream.attempts++;
      if (stream.attempts <= this.#network.attempts) stream.sender.probe();
      else this.#abandon(stream);
    }
  }

  #abandon(stream: OutgoingStream): void {
    this.#host.note("incomplete");
    this.#remove(stream);
  }

  #retransmitBacklog(): number {
    return this.#streams.reduce((sum, { sender }) => sum + sender.retransmitCount, 0);
  }

  /** Starts the timeout of fully sent streams, or ends them if retransmission is off. */
  #checkDrained(): void {
    const { retransmits, probeTimeoutUs: retryAfterUs } = this.#network;
    for (const stream of [...this.#streams]) {
      if (stream.sender.hasMore || stream.dueUs !== undefined) continue;
      if (!retransmits) this.#remove(stream);
      else stream.dueUs = this.#host.clockUs() + retryAfterUs * powerOfTwo(stream.attempts);
    }
  }

  #remove(stream: OutgoingStream): void {
    const index = this.#streams.indexOf(stream);
    this.#streams.splice(index, 1);
    this.#onEnded(this.#host.clockUs() - stream.openedUs);
    if (index < this.#cursor) this.#cursor--;
    if (this.#cursor >= this.#streams.length) this.#cursor = 0;
  }

  #streamOptions(streamId: number, latent: LatentState, step?: number): StreamOptions {
    const { parity, compresses, capabilities } = this.#network;
    return {
      streamId,
      spaceHash32: capabilities.spaceHash32,
      modality: MODALITY.mixed,
      direction: "initiator",
      extensions: headExtensions(latent, step),
      ...(parity !== undefined && { parity }),
      ...(compresses && { zstd: "when-smaller" }),
      ...(this.#sealer !== undefined && { sealer: this.#sealer }),
    };
  }
}

function powerOfTwo(exponent: number): number {
  let factor = 1;
  for (let n = 0; n < exponent; n++) factor *= 2;
  return factor;
}
