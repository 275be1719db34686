/** A sender's active streams: interleaves their frames round-robin and, with retransmission on, probes silent receivers. */
import type { Host } from "../../../../../sim/host.ts";
import type { Sealer } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { MODALITY } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { StreamControl } from "../vstream/control-frames.ts";
import { type SenderState, type StreamOptions, StreamSender } from "../vstream/sender.ts";
import { chunkElements, headExtensions, type LatentState, splitState } from "./latent-state.ts";
import type { Precision } from "./quantisation.ts";
import type { LatentNetwork } from "./session.ts";

type OutgoingStream = {
  /** Local time, µs. */
  readonly openedUs: number;
  readonly latent: LatentState;
  readonly sender: StreamSender;
  /** Consecutive probes and NACKs without progress. */
  attempts: number;
  /** The last NACK's ranges, as JSON. */
  missing: string;
  /** Local time of the next probe, µs; null while frames remain to send. */
  dueUs: number | null;
};

export type OutgoingStreamsState = {
  readonly streams: readonly (Omit<OutgoingStream, "sender"> & {
    readonly streamId: number;
    readonly sender: SenderState;
  })[];
  /** Round-robin position. */
  readonly cursor: number;
};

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
    this.#cursor = state?.cursor ?? 0;
    this.#streams = (state?.streams ?? []).map(({ streamId, ...stream }) => ({
      ...stream,
      sender: new StreamSender(stream.sender, this.#streamOptions(streamId, stream.latent)),
    }));
  }

  /** The states in transit, oldest first. */
  get latents(): readonly LatentState[] {
    return this.#streams.map(({ latent }) => latent);
  }

  /** Local time of the next probe, µs, if any. */
  get dueUs(): number | undefined {
    const due = this.#streams.flatMap(({ dueUs }) => dueUs ?? []);
    return due.length === 0 ? undefined : Math.min(...due);
  }

  snapshot(): OutgoingStreamsState {
    const streams = this.#streams.map(({ sender, ...rest }) => ({
      ...rest,
      streamId: sender.streamId,
      sender: sender.state,
    }));
    return { streams, cursor: this.#cursor };
  }

  open(streamId: number, latent: LatentState, precision: Precision): void {
    const messages = splitState(latent, this.#network.kind, chunkElements(this.#network, precision), precision);
    const sender = new StreamSender(messages, this.#streamOptions(streamId, latent));
    const openedUs = this.#host.clockUs();
    this.#streams.push({ openedUs, latent, sender, attempts: 0, missing: "", dueUs: null });
  }

  /** The next frame to send, if there is one. */
  next(): Uint8Array | undefined {
    let wire: Uint8Array | undefined;
    for (let tried = 0; wire === undefined && tried < this.#streams.length; tried++) {
      const { sender } = this.#streams[this.#cursor];
      this.#cursor = (this.#cursor + 1) % this.#streams.length;
      if (sender.retransmitCount > 0) this.#host.note("sent-again");
      wire = sender.next();
    }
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
      else if (stream.sender.hasMore) stream.dueUs = null;
    }
  }

  /** Probes or abandons streams that have timed out. */
  retry(): void {
    const nowUs = this.#host.clockUs();
    for (const stream of [...this.#streams]) {
      if (stream.dueUs === null || stream.dueUs > nowUs) continue;
      stream.dueUs = null;
      stream.attempts++;
      if (stream.attempts <= this.#network.attempts) stream.sender.probe();
      else this.#abandon(stream);
    }
  }

  #abandon(stream: OutgoingStream): void {
    this.#host.note("incomplete");
    this.#remove(stream);
  }

  /** Starts the timeout of fully sent streams, or ends them if retransmission is off. */
  #checkDrained(): void {
    const { retransmits, probeTimeoutUs } = this.#network;
    for (const stream of [...this.#streams]) {
      if (stream.sender.hasMore || stream.dueUs !== null) continue;
      if (!retransmits) this.#remove(stream);
      else stream.dueUs = this.#host.clockUs() + probeTimeoutUs * (1 << stream.attempts);
    }
  }

  #remove(stream: OutgoingStream): void {
    const index = this.#streams.indexOf(stream);
    this.#streams.splice(index, 1);
    this.#onEnded(this.#host.clockUs() - stream.openedUs);
    if (index < this.#cursor) this.#cursor--;
    if (this.#cursor >= this.#streams.length) this.#cursor = 0;
  }

  #streamOptions(streamId: number, latent: LatentState): StreamOptions {
    const { parity, compresses, capabilities } = this.#network;
    return {
      streamId,
      spaceHash32: capabilities.spaceHash32,
      modality: MODALITY.mixed,
      direction: "initiator",
      extensions: headExtensions(latent),
      ...(parity !== undefined && { parity }),
      ...(compresses && { zstd: "when-smaller" }),
      ...(this.#sealer !== undefined && { sealer: this.#sealer }),
    };
  }
}
