/** Links over UDP, with one socket per node. A neighbour is identified by its source address. */

import { createSocket, type Socket } from "node:dgram";
import { isIPv6 } from "node:net";
import { catchExpected } from "../../../../../models/base/codec-errors.ts";
import type { Address } from "../../../../../sim/host.ts";
import { decodeEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { FRAME_BYTES_MAX, MODALITY } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { readMessage, sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { type Endpoint, formatEndpoint } from "../endpoint.ts";
import {
  type InteropOptions,
  type LinkListener,
  type Links,
  type Peer,
  type SendResult,
  waitUntilListening,
  zeroLinkCounts,
} from "../links.ts";
import { eventSpaceName, tryEncode } from "../published/interop.ts";
import {
  handleReferenceDatagram,
  parseHandshakeReply,
  pingFrame,
  refusalFrame,
  synthesizeReply,
  thinkFrame,
} from "../published/udp-interop.ts";

// Wraps each mesh frame in one V-Frame datagram. Mesh frames are not latent states, so they travel as the attachment of a Sync. The stream
// id is the sender's address, and the CRC detects corruption.

/** The Sync method; `x-` marks an extension. */
const METHOD = "x-mesh";
/** Maximum UDP payload over IPv4: 65,535 less the IP and UDP headers (RFC 768, RFC 791). */
const DATAGRAM_BYTES_MAX = Math.min(FRAME_BYTES_MAX, 65_507);

interface MeshEnvelope {
  readonly frame: Uint8Array;
  /** The sender's address. */
  readonly sender: number;
  /** Sequence number per sender and link. */
  readonly number: bigint;
  /** Network identifier, which keeps two networks on one machine apart. */
  readonly space: number;
  /** Name of the sender's embedding space, if any. */
  readonly spaceName?: string | undefined;
}

/**
 * Encodes a datagram.
 * @throws FrameError `too-long`, or `out-of-range` if a number does not fit its field
 */
export function encodeEnvelope({ frame, sender, number: sequence, space, spaceName }: MeshEnvelope): Uint8Array {
  const datagram = encodeFrame({
    ...sync({ method: METHOD, ...(spaceName !== undefined && { space: spaceName }) }, [byteSlice(frame)]),
    streamId: sender,
    frameSeq: sequence,
    spaceHash32: space,
    modality: MODALITY.mixed,
  });
  if (datagram.length > DATAGRAM_BYTES_MAX)
    throw new FrameError("too-long", { found: `${datagram.length} bytes`, expected: `at most ${DATAGRAM_BYTES_MAX}` });
  return datagram;
}

/**
 * Decodes a datagram, copying the frame.
 * @throws FrameError only
 */
export function decodeEnvelope(datagram: Uint8Array): MeshEnvelope {
  const { streamId, frameSeq, spaceHash32, ...rest } = decodeFrame(datagram);
  const message = readMessage(rest);
  const isMesh = message.kind === "sync" && message.document.method === METHOD && message.attachments.length === 1;
  if (!isMesh)
    throw new FrameError("bad-message", { found: `a ${message.kind}`, expected: `a Sync of ${METHOD} and one slice` });
  const frame = new Uint8Array(message.attachments[0].payload);
  const { space: name } = message.document;
  const spaceName = typeof name === "string" ? { spaceName: name } : {};
  return { frame, sender: streamId, number: frameSeq, space: spaceHash32, ...spaceName };
}

/** Frames are dropped beyond this. Our choice: a burst of a few hundred large frames. */
const MAX_BUFFERED_BYTES = 4_194_304;

export interface UdpOptions extends InteropOptions {
  readonly endpoint: Endpoint;
  /** This node's mesh address. */
  readonly address: Address;
  /** 32-bit network identifier. */
  readonly space: number;
}

export class UdpLinks implements Links {
  readonly counts = zeroLinkCounts();
  /** UDP has no connections to wait for. */
  readonly unsent = 0;
  readonly endpoint: Endpoint;
  readonly #socket: Socket;
  readonly #options: UdpOptions;
  readonly #listener: LinkListener;
  readonly #peers = new Map<Address, Peer & { sent: bigint }>();
  readonly #byEndpoint = new Map<string, Address>();
  /** IP addresses of peers; reference senders use any port. */
  readonly #peerIps = new Set<string>();
  /** Refusals that were explained already. */
  readonly #explained = new Set<string>();
  #isStopped = false;

  private constructor(socket: Socket, options: UdpOptions, listener: LinkListener) {
    this.endpoint = { ...options.endpoint, port: socket.address().port };
    this.#socket = socket;
    this.#options = options;
    this.#listener = listener;
    socket.on("message", (datagram, { address: ip, port }) => this.#onDatagram(datagram, ip, port));
    // Ignore errors about earlier datagrams, such as port unreachable.
    socket.on("error", () => {});
  }

  /** @throws ListenError */
  static async open(options: UdpOptions, listener: LinkListener): Promise<UdpLinks> {
    const { ip, port } = options.endpoint;
    const socket = createSocket(isIPv6(ip) ? "udp6" : "udp4");
    await waitUntilListening(socket.bind({ address: ip, port, exclusive: true }), options.endpoint).catch((error) => {
      socket.close();
      throw error;
    });
    return new UdpLinks(socket, options, listener);
  }

  get isReady(): boolean {
    return !this.#isStopped;
  }

  linkTo(peers: readonly Peer[]): void {
    for (const peer of peers) {
      this.#peers.set(peer.address, { ...peer, sent: 0n });
      const { ip, port } = peer.endpoint;
      this.#byEndpoint.set(formatEndpoint({ transport: "udp", ip, port }), peer.address);
      this.#peerIps.add(ip);
    }
  }

  send(to: Address, frame: Uint8Array): SendResult {
    const peer = this.#peers.get(to);
    if (peer === undefined || peer.endpoint.port === 0 || this.#isStopped) return "unlinked";
    if (this.#socket.getSendQueueSize() > MAX_BUFFERED_BYTES) return "overflow";
    const datagram = tryEncode(() => this.#encodeFor(frame, peer));
    if (typeof datagram === "string") return datagram;
    if (datagram.length > DATAGRAM_BYTES_MAX) return "too-long";
    peer.sent++;
    this.#transmit(datagram, peer.endpoint, peer.endpoint.isPublished === true ? datagram.length : frame.length);
    // An unwrapped frame went to a reference receiver, which never replies.
    const answer = datagram === frame ? synthesizeReply(frame) : undefined;
    if (answer !== undefined) setImmediate(() => this.#isStopped || this.#listener.frame(answer, to));
    return "sent";
  }

  stop(): Promise<void> {
    if (this.#isStopped) return Promise.resolve();
    this.#isStopped = true;
    return new Promise((resolve) => this.#socket.close(() => resolve()));
  }

  /** @throws FrameError, EventError or VectorError if the frame cannot be encoded for this peer */
  #encodeFor(frame: Uint8Array, { endpoint, sent }: Peer & { sent: bigint }): Uint8Array {
    const { address, space, outlet: adapter } = this.#options;
    if (endpoint.isPublished !== true || adapter === undefined)
      return encodeEnvelope({ frame, sender: address, number: sent, space, spaceName: eventSpaceName(adapter) });
    if (adapter.kind === "frames") return frame;
    // Frame 0 is the ping, which needs no reply.
    const state = thinkFrame(frame, adapter, address, sent + 1n);
    if (sent === 0n) this.#transmit(pingFrame(adapter, address, decodeEvent(frame).timestampMs), endpoint);
    return state;
  }

  /**
   * A send error is treated as packet loss.
   * @param frameBytes size of the enclosed frame
   */
  #transmit(datagram: Uint8Array, { port, ip }: Pick<Endpoint, "port" | "ip">, frameBytes = datagram.length): void {
    this.counts.framesSent++;
    this.counts.bytesSent += frameBytes;
    this.#socket.send(datagram, port, ip, () => {});
  }

  #onDatagram(datagram: Uint8Array, ip: string, port: number): void {
    if (this.#isStopped) return;
    const from = this.#byEndpoint.get(formatEndpoint({ transport: "udp", ip, port }));
    const decoded = this.#peerIps.has(ip) ? catchExpected([FrameError], () => decodeEnvelope(datagram)) : undefined;
    if (decoded === undefined && this.#handleInterop(datagram, from, { ip, port })) return;
    if (from === undefined) this.#listener.rejected("stranger");
    else if (decoded === undefined) this.#listener.rejected("malformed");
    else if (decoded.sender !== from) this.#listener.rejected("stranger");
    else if (decoded.space !== this.#options.space) this.#reject(decoded, this.#peers.get(from)!);
    else {
      this.counts.framesReceived++;
      this.counts.bytesReceived += decoded.frame.length;
      this.#listener.frame(decoded.frame, from);
    }
  }

  /** Another network is rejected; another embedding space is reported to both sides. */
  #reject({ spaceName: theirs }: MeshEnvelope, { name, endpoint }: Peer): void {
    const ours = eventSpaceName(this.#options.outlet);
    if (ours === undefined || theirs === undefined || ours === theirs) this.#listener.rejected("stranger");
    else {
      this.#transmit(refusalFrame(ours, theirs, this.#options.address), endpoint);
      this.#listener.heard({ kind: "other-space", source: name, theirs, own: ours });
    }
  }

  /**
   * Handles a datagram without an envelope.
   * @returns whether it was a peer's reply or came to a gateway from a peer's host
   */
  #handleInterop(datagram: Uint8Array, from: Address | undefined, source: Pick<Endpoint, "port" | "ip">): boolean {
    const { isGateway, outlet: adapter } = this.#options;
    const peer = from === undefined ? undefined : this.#peers.get(from);
    const reply =
      peer === undefined || adapter === undefined ? undefined : parseHandshakeReply(datagram, adapter, peer.name);
    const isAccepted = isGateway === true && this.#peerIps.has(source.ip);
    const exchange = reply === undefined && isAccepted ? handleReferenceDatagram(datagram, peer?.name) : undefined;
    if (exchange !== undefined && "reason" in exchange) {
      const notice = { source: peer?.name ?? source.ip, text: exchange.text };
      const key = `${notice.source} ${notice.text}`;
      this.#listener.rejected(exchange.reason, this.#explained.has(key) ? undefined : notice);
      this.#explained.add(key);
      return true;
    }
    const message = reply ?? exchange?.heard;
    if (message === undefined) return false;
    this.counts.framesReceived++;
    this.counts.bytesReceived += datagram.length;
    if (exchange?.answer !== undefined) this.#transmit(exchange.answer, source);
    this.#listener.heard(message);
    return true;
  }
}
