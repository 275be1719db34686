/** A latent-stream node: sends its own hidden states, and relays those of the previous hop, towards the gateway. */
import type { Address, Host, PlainData, SampleBlock, SendOutcome } from "../../../../../sim/host.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import { TimestampGenerator } from "../../../../../sim/protocol/framework/timestamp-generator.ts";
import { TREE_HOPS_MAX } from "../../../../../sim/protocol/gossip/tree-route.ts";
import { HandshakeError, readHandshake } from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import { decodeFrame, readHeader } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { type FrameHeader, TYPE } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { readJson } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { isPacket } from "../vstream/packets/packet-codec.ts";
import { ReliableTransport, type ReliableTransportState } from "../vstream/packets/reliable-transport.ts";
import { parseControl } from "../vstream/receiver.ts";
import { sequenceSpace } from "../vstream/sequence-spaces.ts";
import { StreamError } from "../vstream/stream-error.ts";
import type { LatentState } from "./latent-state.ts";
import { FLOAT16_BYTES, relativeError } from "./quantisation.ts";
import { createOpener, HANDSHAKE_STREAM, type LatentNetwork, meetsSealRequirement } from "./session.ts";
import { SessionReceiver, type SessionReceiverState } from "./session-receiver.ts";
import { SessionSender, type SessionSenderState, STREAM_TOKEN } from "./session-sender.ts";

const NACK_TIMER = 3;
const PACKET_TIMER = 5;
/** Our choice: senders remembered, evicted LRU. */
const PEERS_MAX = 256;

export type LatentNodeState = {
  readonly lastStampMs: number;
  readonly uplink: SessionSenderState & PlainData;
  readonly downlinks: readonly (readonly [peer: Address, downlink: SessionReceiverState & PlainData])[];
  /** Omitted over UDP. */
  readonly packets?: ReliableTransportState;
};

export class LatentNode extends BaseNode {
  readonly #host: Host;
  readonly #network: LatentNetwork;
  readonly #uplink: SessionSender;
  /** Least recently heard first. */
  readonly #downlinks = new Map<Address, SessionReceiver>();
  readonly #timestamps: TimestampGenerator;
  /** `undefined` over UDP. */
  readonly #transport: ReliableTransport | undefined;

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, network: LatentNetwork, state?: LatentNodeState) {
    super();
    this.#host = host;
    this.#network = network;
    const { transport } = network;
    if (transport !== "udp")
      this.#transport = new ReliableTransport(host, PACKET_TIMER, transport === "tcp", state?.packets);
    this.#uplink = new SessionSender(host, network, this.#send, state?.uplink);
    for (const [peer, downlink] of state?.downlinks ?? [])
      this.#downlinks.set(peer, new SessionReceiver(host, network, peer, this.#send, downlink));
    this.#timestamps = new TimestampGenerator(host, state?.lastStampMs);
  }

  override start(): void {
    this.#transport?.setTimer();
    this.#uplink.start();
    this.#setTimer();
  }

  /** Every sample yields a state. */
  override scanSamples(_block: SampleBlock, from: number): number {
    return from;
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    if (this.#host.isGateway) return;
    const ordinal = block.firstOrdinal + index;
    const timestampMs = this.#timestamps.next(takenAtUs);
    this.#host.published(ordinal, timestampMs);
    const origin = this.#host.name;
    this.#forward({ origin, timestampMs, hops: 0, ...this.#network.states.create(origin, ordinal, timestampMs) });
  }

  override onFrame(bytes: Uint8Array, from: Address): void {
    let frames: readonly Uint8Array[] = [bytes];
    if (this.#transport !== undefined && isPacket(bytes))
      this.#catchMalformed(() => {
        frames = this.#transport!.receive(bytes, from);
      });
    for (const wire of frames) this.#catchMalformed(() => this.#dispatch(wire, from));
    this.#setTimer();
  }

  override onSendOutcome(token: number, outcome: SendOutcome): void {
    if (token === STREAM_TOKEN) this.#uplink.onFrameSent(outcome);
  }

  override onTimer(timer: number): void {
    if (timer === PACKET_TIMER) this.#transport?.onTimer();
    else if (timer !== NACK_TIMER) this.#uplink.onTimer(timer);
    else for (const downlink of this.#downlinks.values()) this.#catchMalformed(() => downlink.sendDueNacks());
    this.#setTimer();
  }

  snapshot(): LatentNodeState {
    return {
      lastStampMs: this.#timestamps.lastMs,
      uplink: this.#uplink.snapshot(),
      downlinks: [...this.#downlinks].map(([peer, downlink]) => [peer, downlink.snapshot()]),
      ...(this.#transport !== undefined && { packets: this.#transport.snapshot() }),
    };
  }

  /** For stream frames. Handshakes always use datagrams, since they retransmit themselves. */
  readonly #send: Host["send"] = (to, frame, token) => (this.#transport ?? this.#host).send(to, frame, token);

  #dispatch(wire: Uint8Array, from: Address): void {
    const header = readHeader(wire);
    if (header.streamId === HANDSHAKE_STREAM) this.#onHandshakeFrame(wire, from);
    else if (sequenceSpace(header.frameSeq) === "feedback") this.#onFeedbackFrame(wire, from, header);
    else this.#onStreamFrame(wire, from, header);
  }

  /** Runs an action on peer input, counting protocol errors as malformed frames. */
  #catchMalformed(action: () => void): void {
    try {
      action();
    } catch (error) {
      const isProtocolError =
        error instanceof FrameError || error instanceof StreamError || error instanceof HandshakeError;
      if (!isProtocolError) throw error;
      this.#host.note("malformed");
    }
  }

  #forward(latent: LatentState): void {
    if (this.#host.nextHopToGateway() === undefined) this.#host.note("not-routed");
    else this.#uplink.offer(latent);
  }

  #onHandshakeFrame(wire: Uint8Array, from: Address): void {
    const frame = decodeFrame(wire);
    if (frame.type !== TYPE.sync || frame.slices.length === 0) throw unexpectedFrame("no document");
    const document = readHandshake(readJson(frame.slices[0]));
    if (document === undefined) throw unexpectedFrame("another document");
    // Offers go to the initiator. So do errors, which may concern either side, since it must learn of lost sessions.
    const isForUplink = document.kind === "capability" || document.kind === "error";
    if (isForUplink && from === this.#host.nextHopToGateway()) this.#uplink.onHandshake(document);
    else this.#receiverFor(from).onHandshake(document);
  }

  #onFeedbackFrame(wire: Uint8Array, from: Address, header: FrameHeader): void {
    const { agreement } = this.#uplink;
    if (agreement === undefined || from !== this.#host.nextHopToGateway() || !meetsSealRequirement(header, agreement))
      throw unexpectedFrame("an unexpected answer");
    const opener = createOpener(agreement, "responder", this.#network.key);
    const control = parseControl(decodeFrame(wire, opener === undefined ? {} : { opener }));
    if (control === undefined) throw unexpectedFrame("no answer");
    this.#uplink.onFeedback(header.streamId, control);
  }

  #onStreamFrame(wire: Uint8Array, from: Address, header: FrameHeader): void {
    const latent = this.#receiverFor(from).onStreamFrame(wire, header);
    if (latent === undefined) return;
    const hops = latent.hops + 1;
    // After a change of route, a state that was not acknowledged arrives through a second neighbour.
    const isCopy = () => [...this.#downlinks].some(([peer, receiver]) => peer !== from && receiver.hasReceived(latent));
    if (this.#host.isGateway && isCopy()) this.#host.note("duplicate");
    else if (this.#host.isGateway) this.#deliver(latent, hops);
    else if (hops >= TREE_HOPS_MAX) this.#host.note("ttl-expired");
    else {
      this.#host.note("forwarded");
      this.#forward({ ...latent, hops });
    }
  }

  #deliver(latent: LatentState, hops: number): void {
    const { origin, timestampMs, f16Bytes, firstRow } = latent;
    const { states, precision, capabilities } = this.#network;
    const { dModel } = capabilities;
    const shape = [f16Bytes.length / FLOAT16_BYTES / dModel, dModel] as const;
    const tensor = { shape, f16Bytes, ...(firstRow !== undefined && { firstRow }) };
    this.#host.deliver(origin, timestampMs, Number.NaN, hops, 0, tensor);
    if (precision === "f16") return;
    const original = states.original(latent);
    // A state of padding alone would dilute the mean.
    if (original.some((byte) => byte !== 0)) this.#host.note("rounded", relativeError(f16Bytes, original, dModel));
  }

  #receiverFor(peer: Address): SessionReceiver {
    const downlink = this.#downlinks.get(peer) ?? new SessionReceiver(this.#host, this.#network, peer, this.#send);
    this.#downlinks.delete(peer);
    if (this.#downlinks.size === PEERS_MAX) this.#downlinks.delete(this.#downlinks.keys().next().value!);
    this.#downlinks.set(peer, downlink);
    return downlink;
  }

  /** Arms the timer for the earliest NACK. */
  #setTimer(): void {
    const due = [...this.#downlinks.values()].flatMap(({ dueUs }) => dueUs ?? []);
    if (due.length > 0)
      this.#host.setTimer(NACK_TIMER, Math.max(0, Math.min(...due) - this.#host.clockUs()), "NACK delay");
    else this.#host.cancelTimer(NACK_TIMER);
  }
}

function unexpectedFrame(found: string): FrameError {
  return new FrameError("bad-message", { found, expected: "a frame of this protocol" });
}
