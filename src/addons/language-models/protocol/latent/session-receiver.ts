/** Receiving end of a latent-stream session: answers the handshake, reassembles streams, and sends NACKs and ACKs. */
import type { Address, Host, PlainData } from "../../../../../sim/host.ts";
import { type Agreement, admitFrame } from "../../../../../sim/protocol/resonance/handshake/agreement.ts";
import { reportSpaceMismatch } from "../../../../../sim/protocol/resonance/handshake/handshake-port.ts";
import type { HandshakeDocument } from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import { HandshakeResponder, type ResponderState } from "../../../../../sim/protocol/resonance/handshake/responder.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import type { Sealer, SealerState } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { type FrameHeader, MODALITY } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { ackDocument } from "../vstream/control-frames.ts";
import type { ReceiverState, StreamReceiver } from "../vstream/receiver.ts";
import { FEEDBACK_BASE, sequenceSpace } from "../vstream/sequence-spaces.ts";
import { StreamError } from "../vstream/stream-error.ts";
import { LINK_LIMITS, StreamLink } from "../vstream/stream-multiplexer.ts";
import { type LatentState, reassembleState } from "./latent-state.ts";
import { createOpener, createSealer, handshakeFrame, type LatentNetwork, meetsSealRequirement } from "./session.ts";

/** Our choice: ended streams remembered. IDs this far below the highest also count as ended. */
const ENDED_MAX = 64;
/** Our choice: recent states remembered, to detect duplicates across sessions. */
const DELIVERED_MAX = 64;
const identityOf = ({ timestampMs, origin }: LatentState) => `${timestampMs}/${origin}`;

export type SessionReceiverState = {
  readonly responder: ResponderState;
  readonly agreement: Agreement | null;
  readonly link: readonly (readonly [streamId: number, receiver: ReceiverState])[];
  /** Local time of each stream's next NACK, µs. */
  readonly nackDueUs: readonly (readonly [streamId: number, dueUs: number])[];
  readonly ended: readonly number[];
  readonly delivered: readonly string[];
  readonly handshakeSeq: number;
  readonly feedbackSeq: number;
  readonly sealer: SealerState;
};

export class SessionReceiver {
  readonly #host: Host;
  readonly #sendFrame: Host["send"];
  readonly #network: LatentNetwork;
  readonly #peer: Address;
  readonly #responder: HandshakeResponder;
  /** The session that {@link #link} belongs to. */
  #agreement: Agreement | undefined;
  #link: StreamLink;
  #sealer: Sealer | undefined;
  readonly #nackDueUs: Map<number, number>;
  /** Stream IDs, oldest first. */
  #ended: number[];
  readonly #delivered: string[];
  #handshakeSeq: number;
  #feedbackSeq: number;

  /**
   * @param send transport for stream frames
   * @param state a {@link snapshot} to restore
   */
  constructor(host: Host, network: LatentNetwork, peer: Address, send: Host["send"], state?: SessionReceiverState) {
    this.#host = host;
    this.#sendFrame = send;
    this.#network = network;
    this.#peer = peer;
    this.#responder = new HandshakeResponder(this.#port(), network.capabilities, state?.responder);
    this.#agreement = state?.agreement ?? undefined;
    this.#link = this.#newLink(state?.link);
    this.#sealer = this.#agreement && createSealer(this.#agreement, "responder", network.key, state?.sealer);
    this.#nackDueUs = new Map(state?.nackDueUs);
    this.#ended = [...(state?.ended ?? [])];
    this.#delivered = [...(state?.delivered ?? [])];
    this.#handshakeSeq = state?.handshakeSeq ?? 0;
    this.#feedbackSeq = state?.feedbackSeq ?? 0;
  }

  /** Local time of the next NACK, µs, if any. */
  get dueUs(): number | undefined {
    return this.#nackDueUs.size === 0 ? undefined : Math.min(...this.#nackDueUs.values());
  }

  onHandshake(document: HandshakeDocument): void {
    this.#responder.receive(document);
    const { agreement } = this.#responder;
    if (agreement !== undefined) this.#adopt(agreement);
  }

  /**
   * Handles a stream frame.
   * @returns the state that it completes, if any
   */
  onStreamFrame(wire: Uint8Array, header: FrameHeader): LatentState | undefined {
    if (this.#responder.agreement === undefined && !this.#responder.onDataWithoutSession()) {
      this.#host.note("no-session");
      return undefined;
    }
    const agreement = this.#responder.agreement!;
    this.#adopt(agreement);
    if (admitFrame(header, agreement) === "wrong-space" || !meetsSealRequirement(header, agreement))
      this.#host.note("malformed");
    else if (this.#hasEnded(header.streamId)) this.#onLateFrame(header);
    else return this.#process(wire, header.streamId);
    return undefined;
  }

  /** Sends NACKs for streams that have timed out. */
  sendDueNacks(): void {
    const nowUs = this.#host.clockUs();
    for (const [streamId, dueUs] of this.#nackDueUs) {
      if (dueUs > nowUs) continue;
      this.#nackDueUs.delete(streamId);
      this.#sendFeedback(streamId);
    }
  }

  snapshot(): SessionReceiverState & PlainData {
    return {
      responder: this.#responder.state,
      agreement: this.#agreement ?? null,
      link: this.#link.state,
      nackDueUs: [...this.#nackDueUs],
      ended: [...this.#ended],
      delivered: [...this.#delivered],
      handshakeSeq: this.#handshakeSeq,
      feedbackSeq: this.#feedbackSeq,
      sealer: this.#sealer?.state ?? [],
    } satisfies SessionReceiverState as SessionReceiverState & PlainData;
  }

  /** A new session discards the previous one's streams. */
  #adopt(agreement: Agreement): void {
    if (agreement.session === this.#agreement?.session && this.#agreement !== undefined) return;
    this.#agreement = agreement;
    this.#link = this.#newLink();
    this.#sealer = createSealer(agreement, "responder", this.#network.key);
    this.#nackDueUs.clear();
    this.#ended = [];
    this.#feedbackSeq = 0;
  }

  #newLink(state?: SessionReceiverState["link"]): StreamLink {
    const { key, streams, bufferBytes } = this.#network;
    const limits = { ...LINK_LIMITS, streamsMax: streams, bytesMax: bufferBytes };
    const opener = this.#agreement && createOpener(this.#agreement, "initiator", key);
    return new StreamLink(limits, opener === undefined ? {} : { opener }, state);
  }

  #hasEnded(streamId: number): boolean {
    const highest = Math.max(0, ...this.#ended);
    return this.#ended.includes(streamId) || streamId <= highest - ENDED_MAX;
  }

  /** A frame of an ended stream means its ACK was lost. Late parity frames are normal. */
  #onLateFrame({ streamId, frameSeq }: FrameHeader): void {
    if (sequenceSpace(frameSeq) !== "stream") return;
    this.#host.note("duplicate");
    if (this.#network.retransmits) this.#send(streamId, ackDocument());
  }

  #process(wire: Uint8Array, streamId: number): LatentState | undefined {
    const recoveredBefore = this.#link.receiver(streamId)?.report().recovered ?? 0;
    try {
      this.#receive(wire, streamId);
    } catch (error) {
      if (!(error instanceof FrameError || error instanceof StreamError)) throw error;
      this.#host.note("malformed");
    }
    const receiver = this.#link.receiver(streamId);
    if (receiver === undefined) return undefined;
    const { state, recovered } = receiver.report();
    for (let n = recoveredBefore; n < recovered; n++) this.#host.note("recovered");
    if (state !== "receiving") return this.#finish(receiver, streamId);
    const { transport, nackDelayUs, probeTimeoutUs } = this.#network;
    // On a reliable transport, only frames from before the session stay missing for long.
    const silenceUs = transport === "udp" ? nackDelayUs : probeTimeoutUs;
    this.#nackDueUs.set(streamId, this.#host.clockUs() + silenceUs);
    return undefined;
  }

  /** A stream beyond the sender's limit implies that it abandoned the oldest. */
  #receive(wire: Uint8Array, streamId: number): void {
    const arrival = this.#link.receive(wire);
    if (arrival.kind !== "stream") this.#host.note("malformed");
    else if (arrival.outcome === "refused" && this.#link.receiver(streamId) === undefined) {
      this.#host.note("incomplete");
      this.#end(this.#link.streamIds[0]);
      this.#link.receive(wire);
    }
  }

  /** A corrupt stream is acknowledged too, since a retransmission would be identical. */
  #finish(receiver: StreamReceiver, streamId: number): LatentState | undefined {
    const isIntact = receiver.report().state === "complete";
    this.#end(streamId);
    if (this.#network.retransmits) this.#send(streamId, ackDocument());
    const latent = isIntact ? reassembleState(receiver.head?.extensions, receiver.frames()) : undefined;
    if (latent === undefined) this.#host.note("malformed");
    else if (this.#checkDuplicate(latent)) this.#host.note("duplicate");
    else return latent;
    return undefined;
  }

  /** Whether this peer has sent a state recently. */
  hasReceived(latent: LatentState): boolean {
    return this.#delivered.includes(identityOf(latent));
  }

  #checkDuplicate(latent: LatentState): boolean {
    if (this.hasReceived(latent)) return true;
    if (this.#delivered.length === DELIVERED_MAX) this.#delivered.shift();
    this.#delivered.push(identityOf(latent));
    return false;
  }

  #end(streamId: number): void {
    this.#link.close(streamId);
    this.#nackDueUs.delete(streamId);
    if (this.#ended.length === ENDED_MAX) this.#ended.shift();
    this.#ended.push(streamId);
  }

  #sendFeedback(streamId: number): void {
    const receiver = this.#link.receiver(streamId);
    const feedback = this.#network.retransmits ? receiver?.feedback() : undefined;
    if (receiver === undefined || feedback === undefined) return;
    for (const [first, last] of receiver.report().missing)
      for (let seq = first; seq <= last; seq++) this.#host.note("asked-again");
    this.#send(streamId, feedback);
  }

  #send(streamId: number, document: JsonObject): void {
    const { capabilities } = this.#network;
    const frame = {
      ...sync(document),
      streamId,
      frameSeq: FEEDBACK_BASE + BigInt(this.#feedbackSeq++),
      spaceHash32: capabilities.spaceHash32,
      modality: MODALITY.mixed,
    };
    this.#sendFrame(this.#peer, encodeFrame(frame, this.#sealer === undefined ? {} : { sealer: this.#sealer }), 0);
  }

  #port() {
    return {
      clockUs: () => this.#host.clockUs(),
      random: () => this.#host.random(),
      spacesDiffer: (peerSpace: string, localSpace: string) =>
        reportSpaceMismatch(this.#host, this.#peer, peerSpace, localSpace),
      send: (document: JsonObject) =>
        this.#host.send(this.#peer, handshakeFrame(document, this.#handshakeSeq++, this.#network), 0),
    };
  }
}
