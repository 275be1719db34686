/** A latent-stream node: sends its own hidden states, and relays those of the previous hop, towards the gateway. */
import type { Address, Host, PlainData, SampleBlock, SendOutcome } from "../../../host.ts";
import { FrameNode } from "../../mesh/frame-node.ts";
import { TimeStamps } from "../../mesh/time-stamps.ts";
import { type HandshakeDocument, readHandshake } from "../handshake/documents.ts";
import { HandshakeError } from "../handshake/handshake-error.ts";
import { decodeFrame } from "../vframe/decode.ts";
import type { FrameHeader } from "../vframe/frame.ts";
import { FrameError } from "../vframe/frame-error.ts";
import { readHeader } from "../vframe/header.ts";
import { readJson } from "../vframe/json-slice.ts";
import { TYPE } from "../vframe/layout.ts";
import { counterOf } from "../vstream/numbering.ts";
import { isPacket } from "../vstream/packets/packet.ts";
import { Packets, type PacketsState } from "../vstream/packets/packets.ts";
import { controlOf } from "../vstream/receiver.ts";
import { StreamError } from "../vstream/stream-error.ts";
import { Downlink, type DownlinkState } from "./downlink.ts";
import type { LatentState } from "./latent-state.ts";
import { errorOf } from "./precision.ts";
import { HANDSHAKE_STREAM, isAsAgreed, type LatentNetwork, openerOf } from "./session.ts";
import { STREAM_TOKEN, Uplink, type UplinkState } from "./uplink.ts";

const ANSWER_TIMER = 3;
const PACKET_TIMER = 5;
/** Our choice: senders remembered, evicted LRU. */
const PEERS_MAX = 256;
/** Same as {@link TREE_HOPS_MAX}; only guards against routing loops. */
const HOPS_MAX = 64;

export type LatentNodeState = {
  readonly lastStampMs: number;
  readonly uplink: UplinkState & PlainData;
  readonly downlinks: readonly (readonly [peer: Address, downlink: DownlinkState & PlainData])[];
  /** Omitted over UDP. */
  readonly packets?: PacketsState;
};

export class LatentNode extends FrameNode {
  readonly #host: Host;
  readonly #network: LatentNetwork;
  readonly #uplink: Uplink;
  /** Least recently heard first. */
  readonly #downlinks = new Map<Address, Downlink>();
  readonly #stamps: TimeStamps;
  /** `undefined` over UDP. */
  readonly #packets: Packets | undefined;

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, network: LatentNetwork, state?: LatentNodeState) {
    super();
    this.#host = host;
    this.#network = network;
    const { transport } = network;
    if (transport !== "udp") this.#packets = new Packets(host, PACKET_TIMER, transport === "tcp", state?.packets);
    this.#uplink = new Uplink(host, network, this.#send, state?.uplink);
    for (const [peer, downlink] of state?.downlinks ?? [])
      this.#downlinks.set(peer, new Downlink(host, network, peer, this.#send, downlink));
    this.#stamps = new TimeStamps(host, state?.lastStampMs);
  }

  override start(): void {
    this.#packets?.setTimer();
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
    const timestampMs = this.#stamps.next(takenAtUs);
    this.#host.published(ordinal, timestampMs);
    const origin = this.#host.name;
    const halves = this.#stateOf(origin, ordinal, timestampMs);
    this.#sendOn({ origin, timestampMs, hops: 0, halves });
  }

  override onFrame(bytes: Uint8Array, from: Address): void {
    let frames: readonly Uint8Array[] = [bytes];
    if (this.#packets !== undefined && isPacket(bytes))
      this.#heed(() => {
        frames = this.#packets!.hear(bytes, from);
      });
    for (const wire of frames) this.#heed(() => this.#hear(wire, from));
    this.#setTimer();
  }

  override onSendOutcome(token: number, outcome: SendOutcome): void {
    if (token === STREAM_TOKEN) this.#uplink.frameEnded(outcome);
  }

  override onTimer(timer: number): void {
    if (timer === PACKET_TIMER) this.#packets?.onTimer();
    else if (timer !== ANSWER_TIMER) this.#uplink.onTimer(timer);
    else for (const downlink of this.#downlinks.values()) this.#heed(() => downlink.answerDue());
    this.#setTimer();
  }

  snapshot(): LatentNodeState {
    return {
      lastStampMs: this.#stamps.lastMs,
      uplink: this.#uplink.snapshot(),
      downlinks: [...this.#downlinks].map(([peer, downlink]) => [peer, downlink.snapshot()]),
      ...(this.#packets !== undefined && { packets: this.#packets.snapshot() }),
    };
  }

  /** For stream frames. Handshakes always use datagrams, since they retransmit themselves. */
  readonly #send: Host["send"] = (to, frame, token) => (this.#packets ?? this.#host).send(to, frame, token);

  #hear(wire: Uint8Array, from: Address): void {
    const header = readHeader(wire);
    if (header.streamId === HANDSHAKE_STREAM) this.#hearHandshake(wire, from);
    else if (counterOf(header.frameSeq) === "feedback") this.#hearAnswer(wire, from, header);
    else this.#hearStream(wire, from, header);
  }

  /** Runs an action on peer input, counting protocol errors as malformed frames. */
  #heed(act: () => void): void {
    try {
      act();
    } catch (error) {
      const isOurs = error instanceof FrameError || error instanceof StreamError || error instanceof HandshakeError;
      if (!isOurs) throw error;
      this.#host.note("malformed");
    }
  }

  #sendOn(latent: LatentState): void {
    if (this.#host.nextHopToGateway() === undefined) this.#host.note("not-routed");
    else this.#uplink.offer(latent);
  }

  #hearHandshake(wire: Uint8Array, from: Address): void {
    const frame = decodeFrame(wire);
    if (frame.type !== TYPE.sync || frame.slices.length === 0) throw foreign("no document");
    const document = readHandshake(readJson(frame.slices[0]));
    if (document === undefined) throw foreign("another document");
    if (isForUplink(document) && from === this.#host.nextHopToGateway()) this.#uplink.hearDocument(document);
    else this.#downlinkOf(from).hearDocument(document);
  }

  #hearAnswer(wire: Uint8Array, from: Address, header: FrameHeader): void {
    const { agreement } = this.#uplink;
    if (agreement === undefined || from !== this.#host.nextHopToGateway() || !isAsAgreed(header, agreement))
      throw foreign("an answer that nobody awaits");
    const opener = openerOf(agreement, "responder", this.#network.key);
    const control = controlOf(decodeFrame(wire, opener === undefined ? {} : { opener }));
    if (control === undefined) throw foreign("no answer");
    this.#uplink.hearAnswer(header.streamId, control);
  }

  #hearStream(wire: Uint8Array, from: Address, header: FrameHeader): void {
    const latent = this.#downlinkOf(from).hear(wire, header);
    if (latent === undefined) return;
    const hops = latent.hops + 1;
    if (this.#host.isGateway) this.#deliver(latent, hops);
    else if (hops >= HOPS_MAX) this.#host.note("ttl-expired");
    else {
      this.#host.note("forwarded");
      this.#sendOn({ ...latent, hops });
    }
  }

  #deliver({ origin, timestampMs, halves }: LatentState, hops: number): void {
    this.#host.deliver(origin, timestampMs, Number.NaN, hops);
    if (this.#network.precision !== "f16")
      this.#host.note("rounded", errorOf(halves, this.#stateOf(origin, timestampMs, timestampMs)));
  }

  /** With quantisation, the state is seeded by its timestamp, so that the gateway can regenerate it and measure the error. */
  #stateOf(origin: string, ordinal: number, timestampMs: number): Uint8Array {
    const { states, elements, precision } = this.#network;
    return states.stateOf(origin, precision === "f16" ? ordinal : timestampMs, elements);
  }

  #downlinkOf(peer: Address): Downlink {
    const downlink = this.#downlinks.get(peer) ?? new Downlink(this.#host, this.#network, peer, this.#send);
    this.#downlinks.delete(peer);
    if (this.#downlinks.size === PEERS_MAX) this.#downlinks.delete(this.#downlinks.keys().next().value!);
    this.#downlinks.set(peer, downlink);
    return downlink;
  }

  /** Arms the timer for the earliest NACK. */
  #setTimer(): void {
    const due = [...this.#downlinks.values()].flatMap(({ dueUs }) => (dueUs === undefined ? [] : [dueUs]));
    if (due.length > 0) this.#host.setTimer(ANSWER_TIMER, Math.max(0, Math.min(...due) - this.#host.clockUs()));
    else this.#host.cancelTimer(ANSWER_TIMER);
  }
}

/** Offers go to the initiator. So do errors, which may concern either side, since it must learn of lost sessions. */
function isForUplink({ kind }: HandshakeDocument): boolean {
  return kind === "capability" || kind === "error";
}

function foreign(found: string): FrameError {
  return new FrameError("bad-message", { found, expected: "a frame of this protocol" });
}
