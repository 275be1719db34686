/**
 * Links over TCP, one connection per pair of neighbours. The node with the lower address connects, and reconnects with exponential
 * back-off.
 */

import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { catchExpected } from "../../../../../models/base/codec-errors.ts";
import type { Address } from "../../../../../sim/host.ts";
import { EventError } from "../../../../../sim/protocol/framework/event-error.ts";
import { decodeEvent, encodeEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import { StreamParser, withLengthPrefix } from "../../protocol/length-prefix-framing.ts";
import type { Endpoint } from "../endpoint.ts";
import {
  type InteropOptions,
  type LinkListener,
  type Links,
  type Peer,
  type RejectReason,
  type SendResult,
  waitUntilListening,
  zeroLinkCounts,
} from "../links.ts";
import { eventSpaceName, type InteropMessage, tryEncode } from "../published/interop.ts";
import { parsePointState, toPointEvent } from "../published/tcp-interop.ts";

// An introduction is the first message in each direction: an event with only the node's name and space. Other programs see an event with an
// empty vector.

/** A node's name and, if announced, the name of its embedding space. */
interface PeerIdentity {
  readonly name: string;
  readonly space: string | undefined;
}

/**
 * Encodes an introduction.
 * @throws EventError if the name is empty or not well-formed Unicode
 */
export function encodeIntroduction(name: string, space = ""): Uint8Array {
  return encodeEvent({ nodeId: name, timestampMs: 0, vector: new Uint8Array(0), dimensions: 0, ttl: 0, label: space });
}

/** Parses an introduction; `undefined` if the message is not one. */
export function parseIntroduction(message: Uint8Array): PeerIdentity | undefined {
  return catchExpected([EventError], () => {
    const { nodeId: name, vector, dimensions, ttl, label } = decodeEvent(message);
    const isIntroduction = vector.length === 0 && dimensions === 0 && ttl === 0;
    return isIntroduction ? { name, space: label === "" ? undefined : label } : undefined;
  });
}

// A TCP connection to a neighbour or a reference program: length-prefixed messages, starting with an introduction.

/** Frames are dropped beyond this. Our choice: sixteen maximum-size frames. */
const MAX_BUFFERED_BYTES = 1_048_576;
/** Our choice. */
const INTRODUCTION_TIMEOUT_MS = 10_000;

interface ConnectionListener {
  /** The peer has identified itself. Returns whether to accept it. */
  introduced(other: PeerIdentity): boolean;
  frame(frame: Uint8Array): void;
  /** A reference sender's message arrived. Returns whether to accept it. */
  published(interop: InteropMessage, bytes: number): boolean;
  rejected(reason: RejectReason): void;
  /** Called once, whichever side closed. */
  closed(): void;
}

/** The peer: an unidentified incoming caller, a neighbour that we dialled, or a reference receiver. */
type PeerRole = "caller" | "called" | { readonly publishedReceiver: string };

class PeerConnection {
  readonly #socket: Socket;
  readonly #introduction: Uint8Array;
  readonly #listener: ConnectionListener;
  readonly #parser = new StreamParser();
  readonly #handshakeTimer: NodeJS.Timeout;
  /** An accepting node introduces itself only after the caller has, since a reference sender never reads. */
  readonly #isInbound: boolean;
  #peerKind: "unknown" | "neighbour" | "published" = "unknown";

  /**
   * @param socket connected or connecting
   * @param introduction this node's
   */
  constructor(socket: Socket, introduction: Uint8Array, peerRole: PeerRole, listener: ConnectionListener) {
    this.#socket = socket;
    this.#introduction = introduction;
    this.#listener = listener;
    this.#isInbound = peerRole === "caller";
    this.#handshakeTimer = setTimeout(() => this.#reject("stranger"), INTRODUCTION_TIMEOUT_MS);
    socket.setNoDelay(true);
    socket.setKeepAlive(true);
    socket.on("data", (bytes: Buffer) => this.#onData(bytes));
    // Handled by the "close" event that follows.
    socket.on("error", () => {});
    socket.on("close", () => {
      clearTimeout(this.#handshakeTimer);
      listener.closed();
    });
    if (peerRole === "called") this.#introduce();
    else if (peerRole !== "caller") {
      // A reference receiver never sends.
      const { publishedReceiver } = peerRole;
      socket.once("connect", () => this.#acceptPeer({ name: publishedReceiver, space: undefined }));
    }
  }

  /** Whether the handshake is complete and frames can be sent. */
  get isOpen(): boolean {
    return this.#peerKind === "neighbour" && this.#socket.writable;
  }

  send(frame: Uint8Array): SendResult {
    if (!this.isOpen) return "unlinked";
    if (this.#socket.writableLength > MAX_BUFFERED_BYTES) return "overflow";
    const bytes = catchExpected([EventError], () => withLengthPrefix(frame));
    if (bytes === undefined) return "too-long";
    this.#socket.write(bytes);
    return "sent";
  }

  close(): void {
    this.#socket.destroy();
  }

  #onData(bytes: Uint8Array): void {
    const messages = catchExpected([EventError], () => this.#parser.push(bytes));
    if (messages === undefined) this.#reject("too-long");
    for (const message of messages ?? []) {
      if (this.#socket.destroyed) return;
      if (this.#peerKind === "neighbour") this.#listener.frame(message);
      else this.#onFirstMessage(message);
    }
  }

  /** Neighbours start with an introduction, reference senders with a state. */
  #onFirstMessage(message: Uint8Array): void {
    const other = this.#peerKind === "unknown" ? parseIntroduction(message) : undefined;
    const interop = other === undefined && this.#isInbound ? parsePointState(message) : undefined;
    if (other !== undefined) {
      if (this.#isInbound) this.#introduce();
      this.#acceptPeer(other);
    } else if (interop === undefined) this.#reject("malformed");
    else if (!this.#listener.published(interop, message.length)) this.#reject("stranger");
    else {
      this.#peerKind = "published";
      clearTimeout(this.#handshakeTimer);
    }
  }

  #acceptPeer(other: PeerIdentity): void {
    this.#peerKind = "neighbour";
    if (this.#listener.introduced(other)) clearTimeout(this.#handshakeTimer);
    else this.#reject("stranger");
  }

  #introduce(): void {
    this.#socket.write(withLengthPrefix(this.#introduction));
  }

  #reject(reason: RejectReason): void {
    this.close();
    this.#listener.rejected(reason);
  }
}

/** Initial and maximum back-off. Our choices. */
const RECONNECT_MS = { first: 100, longest: 10_000 } as const;
/** Connections allowed in addition to the neighbours'. Our choice. */
const MAX_UNIDENTIFIED = 16;
/** Per link that is down; the oldest is dropped. Our choice: a minute at one frame per second. */
const MAX_QUEUED_FRAMES = 60;
/** IPv4-mapped addresses of a dual-stack server (RFC 4291, clause 2.5.5.2). */
const IPV4_MAPPED_PREFIX = /^::ffff:/i;

export type TcpOptions = InteropOptions & Peer;

interface PeerLink {
  readonly peer: Peer;
  connection: PeerConnection | undefined;
  /** Oldest first. */
  readonly queue: Uint8Array[];
  backoffMs: number;
  /** When it was last opened, by performance.now(). */
  openedMs: number;
  redial: NodeJS.Timeout | undefined;
}

export class TcpLinks implements Links {
  readonly counts = zeroLinkCounts();
  readonly endpoint: Endpoint;
  readonly #server: Server;
  readonly #options: TcpOptions;
  readonly #listener: LinkListener;
  readonly #links = new Map<Address, PeerLink>();
  readonly #connections = new Set<PeerConnection>();
  /** IP addresses of peers. */
  readonly #peerIps = new Set<string>();
  #queueDrops = 0;
  #isStopped = false;

  private constructor(server: Server, options: TcpOptions, listener: LinkListener) {
    this.endpoint = { ...options.endpoint, port: (server.address() as AddressInfo).port };
    this.#server = server;
    this.#options = options;
    this.#listener = listener;
    server.maxConnections = MAX_UNIDENTIFIED;
    server.on("connection", (socket) => this.#attach(socket, "caller"));
    // After a failed accept (too many open files), the caller retries.
    server.on("error", () => {});
  }

  /** @throws ListenError */
  static async open(options: TcpOptions, listener: LinkListener): Promise<TcpLinks> {
    const { ip, port } = options.endpoint;
    const server = createServer().listen({ host: ip, port, exclusive: true });
    await waitUntilListening(server, options.endpoint);
    return new TcpLinks(server, options, listener);
  }

  get isReady(): boolean {
    for (const { connection } of this.#links.values()) if (connection?.isOpen !== true) return false;
    return !this.#isStopped;
  }

  get unsent(): number {
    let waiting = 0;
    for (const link of this.#links.values()) waiting += link.queue.length;
    return this.#queueDrops + waiting;
  }

  linkTo(peers: readonly Peer[]): void {
    this.#server.maxConnections = MAX_UNIDENTIFIED + 2 * peers.length;
    for (const peer of peers) {
      this.#peerIps.add(peer.endpoint.ip);
      // A reference program without a port only connects to us.
      if (peer.endpoint.port === 0) continue;
      const link: PeerLink = {
        ...{ peer, connection: undefined, queue: [] },
        ...{ backoffMs: RECONNECT_MS.first, openedMs: 0, redial: undefined },
      };
      this.#links.set(peer.address, link);
      if (this.#shouldDial(peer)) this.#dial(link);
    }
  }

  send(to: Address, frame: Uint8Array): SendResult {
    const link = this.#links.get(to);
    if (link === undefined || this.#isStopped) return "unlinked";
    const result = this.#sendOnLink(link, frame);
    if (result !== "unlinked") return result;
    link.queue.push(frame);
    if (link.queue.length > MAX_QUEUED_FRAMES) {
      link.queue.shift();
      this.#queueDrops++;
    }
    return "waited-for-link";
  }

  #sendOnLink({ peer, connection }: PeerLink, frame: Uint8Array): SendResult {
    const { outlet: adapter } = this.#options;
    const isOurs = peer.endpoint.isPublished !== true || adapter?.kind !== "events";
    const message = isOurs ? frame : tryEncode(() => toPointEvent(frame, adapter));
    const result = typeof message === "string" ? message : (connection?.send(message) ?? "unlinked");
    if (result === "sent") {
      this.counts.framesSent++;
      this.counts.bytesSent += message.length;
    }
    return result;
  }

  async stop(): Promise<void> {
    if (this.#isStopped) return;
    this.#isStopped = true;
    for (const { redial } of this.#links.values()) clearTimeout(redial);
    for (const connection of this.#connections) connection.close();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  /** Whether this node dials. Reference receivers never do. */
  #shouldDial({ address, endpoint }: Peer): boolean {
    return endpoint.isPublished === true || this.#options.address < address;
  }

  #dial(link: PeerLink): void {
    const { ip, port } = link.peer.endpoint;
    const peerRole = link.peer.endpoint.isPublished === true ? { publishedReceiver: link.peer.name } : "called";
    this.#attach(connect({ host: ip, port }), peerRole, link);
  }

  /** @param dialled the link, for an outgoing connection */
  #attach(socket: Socket, peerRole: PeerRole, dialled?: PeerLink): void {
    let link: PeerLink | undefined;
    const callbacks: ConnectionListener = {
      introduced: (other) => {
        link = this.#hasSpaceMismatch(other) ? undefined : this.#findLink(other.name, dialled);
        if (link !== undefined) this.#bindConnection(link, connection);
        return link !== undefined;
      },
      frame: (frame) => {
        if (link !== undefined) this.#onFrame(frame, link.peer.address);
      },
      published: (interop, bytes) => {
        const ip = socket.remoteAddress?.replace(IPV4_MAPPED_PREFIX, "") ?? "";
        if (this.#isStopped || this.#options.isGateway !== true || !this.#peerIps.has(ip)) return false;
        this.counts.framesReceived++;
        this.counts.bytesReceived += bytes;
        this.#listener.heard(interop);
        return true;
      },
      rejected: (reason) => {
        if (!this.#isStopped) this.#listener.rejected(reason);
      },
      closed: () => {
        this.#connections.delete(connection);
        this.#onClosed(link ?? dialled, connection);
      },
    };
    const introduction = encodeIntroduction(this.#options.name, eventSpaceName(this.#options.outlet));
    const connection = new PeerConnection(socket, introduction, peerRole, callbacks);
    this.#connections.add(connection);
  }

  /** Checks for an embedding space mismatch, and reports it. */
  #hasSpaceMismatch({ name, space: theirs }: PeerIdentity): boolean {
    const ours = eventSpaceName(this.#options.outlet);
    if (ours === undefined || theirs === undefined || ours === theirs) return false;
    this.#listener.heard({ kind: "other-space", source: name, theirs, own: ours });
    return true;
  }

  /** Finds the link for a peer name: the one dialled, or one that is expected to dial us. */
  #findLink(name: string, dialled: PeerLink | undefined): PeerLink | undefined {
    if (dialled !== undefined) return dialled.peer.name === name ? dialled : undefined;
    for (const link of this.#links.values()) if (link.peer.name === name && !this.#shouldDial(link.peer)) return link;
    return undefined;
  }

  /** A new connection means that the neighbour restarted, so close the old one. */
  #bindConnection(link: PeerLink, connection: PeerConnection): void {
    const previous = link.connection;
    link.connection = connection;
    link.openedMs = performance.now();
    previous?.close();
    for (const frame of link.queue.splice(0)) this.#sendOnLink(link, frame);
    this.#listener.changed();
  }

  #onClosed(link: PeerLink | undefined, connection: PeerConnection): void {
    if (link === undefined || this.#isStopped) return;
    const wasInUse = link.connection === connection;
    if (wasInUse) link.connection = undefined;
    if (this.#shouldDial(link.peer)) {
      // Reset the back-off only after a connection that lasted.
      if (wasInUse && performance.now() - link.openedMs > RECONNECT_MS.longest) link.backoffMs = RECONNECT_MS.first;
      link.redial = setTimeout(() => this.#dial(link), link.backoffMs);
      link.backoffMs = Math.min(2 * link.backoffMs, RECONNECT_MS.longest);
    }
    if (wasInUse) this.#listener.changed();
  }

  #onFrame(frame: Uint8Array, from: Address): void {
    if (this.#isStopped) return;
    this.counts.framesReceived++;
    this.counts.bytesReceived += frame.length;
    this.#listener.frame(frame, from);
  }
}
