/**
 * Links over TCP, one connection per pair of neighbours. The node with the lower address connects, and reconnects with exponential
 * back-off.
 */

import type { AddressInfo, Server, Socket } from "node:net";
import { connect, createServer } from "node:net";
import { catchExpected } from "../../../models/base/codec-errors.ts";
import type { Address } from "../../../sim/host.ts";
import { EventError } from "../../../sim/protocol/mesh/event-error.ts";
import { StreamParser, withLengthPrefix } from "../../../sim/protocol/resonance/length-prefix-framing.ts";
import { decodeEvent, encodeEvent } from "../../../sim/protocol/resonance/semantic-event.ts";
import type { Endpoint } from "../endpoint.ts";
import type { InteropOptions, LinkListener, Links, Peer, RejectReason, SendResult } from "../links.ts";
import { waitUntilListening, zeroLinkCounts } from "../links.ts";
import type { InteropMessage } from "../published/interop.ts";
import { eventSpaceName, tryEncode } from "../published/interop.ts";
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
  published(heard: InteropMessage, bytes: number): boolean;
  refused(reason: RejectReason): void;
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
  readonly #patience: NodeJS.Timeout;
  /** An accepting node introduces itself only after the caller has, since a reference sender never reads. */
  readonly #isCalled: boolean;
  #speaker: "unknown" | "neighbour" | "published" = "unknown";

  /**
   * @param socket connected or connecting
   * @param introduction this node's
   */
  constructor(socket: Socket, introduction: Uint8Array, peerRole: PeerRole, listener: ConnectionListener) {
    this.#socket = socket;
    this.#introduction = introduction;
    this.#listener = listener;
    this.#isCalled = peerRole === "caller";
    this.#patience = setTimeout(() => this.#refuse("stranger"), INTRODUCTION_TIMEOUT_MS);
    socket.setNoDelay(true);
    socket.setKeepAlive(true);
    socket.on("data", (bytes) => this.#take(bytes));
    // Handled by the "close" event that follows.
    socket.on("error", () => {});
    socket.on("close", () => {
      clearTimeout(this.#patience);
      listener.closed();
    });
    if (peerRole === "called") this.#introduce();
    else if (peerRole !== "caller") {
      // A reference receiver never sends.
      const { publishedReceiver } = peerRole;
      socket.once("connect", () => this.#know({ name: publishedReceiver, space: undefined }));
    }
  }

  /** Whether the handshake is complete and frames can be sent. */
  get isOpen(): boolean {
    return this.#speaker === "neighbour" && this.#socket.writable;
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

  #take(bytes: Uint8Array): void {
    const messages = catchExpected([EventError], () => this.#parser.push(bytes));
    if (messages === undefined) this.#refuse("too-long");
    for (const message of messages ?? []) {
      if (this.#socket.destroyed) return;
      if (this.#speaker === "neighbour") this.#listener.frame(message);
      else this.#meet(message);
    }
  }

  /** Neighbours start with an introduction, reference senders with a state. */
  #meet(message: Uint8Array): void {
    const other = this.#speaker === "unknown" ? parseIntroduction(message) : undefined;
    const heard = other === undefined && this.#isCalled ? parsePointState(message) : undefined;
    if (other !== undefined) {
      if (this.#isCalled) this.#introduce();
      this.#know(other);
    } else if (heard === undefined) this.#refuse("malformed");
    else if (!this.#listener.published(heard, message.length)) this.#refuse("stranger");
    else {
      this.#speaker = "published";
      clearTimeout(this.#patience);
    }
  }

  #know(other: PeerIdentity): void {
    this.#speaker = "neighbour";
    if (this.#listener.introduced(other)) clearTimeout(this.#patience);
    else this.#refuse("stranger");
  }

  #introduce(): void {
    this.#socket.write(withLengthPrefix(this.#introduction));
  }

  #refuse(reason: RejectReason): void {
    this.close();
    this.#listener.refused(reason);
  }
}

/** Initial and maximum back-off. Our choices. */
export const RECONNECT_MS = { first: 100, longest: 10_000 } as const;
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
  readonly waiting: Uint8Array[];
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
  readonly #lines = new Map<Address, PeerLink>();
  readonly #connections = new Set<PeerConnection>();
  /** IP addresses of peers. */
  readonly #machines = new Set<string>();
  #crowdedOut = 0;
  #isStopped = false;

  private constructor(server: Server, options: TcpOptions, listener: LinkListener) {
    this.endpoint = { ...options.endpoint, port: (server.address() as AddressInfo).port };
    this.#server = server;
    this.#options = options;
    this.#listener = listener;
    server.maxConnections = MAX_UNIDENTIFIED;
    server.on("connection", (socket) => {
      this.#attach(socket, "caller");
    });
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
    for (const { connection } of this.#lines.values()) if (connection?.isOpen !== true) return false;
    return !this.#isStopped;
  }

  get unsent(): number {
    let waiting = 0;
    for (const line of this.#lines.values()) waiting += line.waiting.length;
    return this.#crowdedOut + waiting;
  }

  linkTo(peers: readonly Peer[]): void {
    this.#server.maxConnections = MAX_UNIDENTIFIED + 2 * peers.length;
    for (const peer of peers) {
      this.#machines.add(peer.endpoint.ip);
      // A reference program without a port only connects to us.
      if (peer.endpoint.port === 0) continue;
      const line: PeerLink = {
        ...{ peer, connection: undefined, waiting: [] },
        ...{ backoffMs: RECONNECT_MS.first, openedMs: 0, redial: undefined },
      };
      this.#lines.set(peer.address, line);
      if (this.#calls(peer)) this.#dial(line);
    }
  }

  send(to: Address, frame: Uint8Array): SendResult {
    const line = this.#lines.get(to);
    if (line === undefined || this.#isStopped) return "unlinked";
    const result = this.#handOver(line, frame);
    if (result !== "unlinked") return result;
    line.waiting.push(frame);
    if (line.waiting.length > MAX_QUEUED_FRAMES) {
      line.waiting.shift();
      this.#crowdedOut++;
    }
    return "waited-for-link";
  }

  #handOver({ peer, connection }: PeerLink, frame: Uint8Array): SendResult {
    const { outlet } = this.#options;
    const isOurs = peer.endpoint.isPublished !== true || outlet?.kind !== "events";
    const message = isOurs ? frame : tryEncode(() => toPointEvent(frame, outlet));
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
    for (const { redial } of this.#lines.values()) clearTimeout(redial);
    for (const connection of this.#connections) connection.close();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  /** Whether this node dials. Reference receivers never do. */
  #calls({ address, endpoint }: Peer): boolean {
    return endpoint.isPublished === true || this.#options.address < address;
  }

  #dial(line: PeerLink): void {
    const { ip, port } = line.peer.endpoint;
    const peerRole = line.peer.endpoint.isPublished === true ? { publishedReceiver: line.peer.name } : "called";
    this.#attach(connect({ host: ip, port }), peerRole, line);
  }

  /** @param called the link, for an outgoing connection */
  #attach(socket: Socket, peerRole: PeerRole, called?: PeerLink): void {
    let line: PeerLink | undefined;
    const callbacks: ConnectionListener = {
      introduced: (other) => {
        line = this.#isElsewhere(other) ? undefined : this.#lineOf(other.name, called);
        if (line !== undefined) this.#takes(line, connection);
        return line !== undefined;
      },
      frame: (frame) => {
        if (line !== undefined) this.#arrived(frame, line.peer.address);
      },
      published: (heard, bytes) => {
        const machine = socket.remoteAddress?.replace(IPV4_MAPPED_PREFIX, "") ?? "";
        if (this.#isStopped || this.#options.isGateway !== true || !this.#machines.has(machine)) return false;
        this.counts.framesReceived++;
        this.counts.bytesReceived += bytes;
        this.#listener.heard(heard);
        return true;
      },
      refused: (fault) => {
        if (!this.#isStopped) this.#listener.refused(fault);
      },
      closed: () => {
        this.#connections.delete(connection);
        this.#lost(line ?? called, connection);
      },
    };
    const { name, outlet } = this.#options;
    const connection = new PeerConnection(
      socket,
      encodeIntroduction(name, eventSpaceName(outlet)),
      peerRole,
      callbacks,
    );
    this.#connections.add(connection);
  }

  /** Checks for an embedding space mismatch, and reports it. */
  #isElsewhere({ name, space: theirs }: PeerIdentity): boolean {
    const own = eventSpaceName(this.#options.outlet);
    if (own === undefined || theirs === undefined || own === theirs) return false;
    this.#listener.heard({ kind: "other-space", source: name, theirs, own });
    return true;
  }

  /** Finds the link for a peer name: the one dialled, or one that is expected to dial us. */
  #lineOf(name: string, called: PeerLink | undefined): PeerLink | undefined {
    if (called !== undefined) return called.peer.name === name ? called : undefined;
    for (const line of this.#lines.values()) if (line.peer.name === name && !this.#calls(line.peer)) return line;
    return undefined;
  }

  /** A new connection means that the neighbour restarted, so close the old one. */
  #takes(line: PeerLink, connection: PeerConnection): void {
    const before = line.connection;
    line.connection = connection;
    line.openedMs = performance.now();
    before?.close();
    for (const frame of line.waiting.splice(0)) this.#handOver(line, frame);
    this.#listener.changed();
  }

  #lost(line: PeerLink | undefined, connection: PeerConnection): void {
    if (line === undefined || this.#isStopped) return;
    const wasInUse = line.connection === connection;
    if (wasInUse) line.connection = undefined;
    if (this.#calls(line.peer)) {
      // Reset the back-off only after a connection that lasted.
      if (wasInUse && performance.now() - line.openedMs > RECONNECT_MS.longest) line.backoffMs = RECONNECT_MS.first;
      line.redial = setTimeout(() => this.#dial(line), line.backoffMs);
      line.backoffMs = Math.min(2 * line.backoffMs, RECONNECT_MS.longest);
    }
    if (wasInUse) this.#listener.changed();
  }

  #arrived(frame: Uint8Array, from: Address): void {
    if (this.#isStopped) return;
    this.counts.framesReceived++;
    this.counts.bytesReceived += frame.length;
    this.#listener.frame(frame, from);
  }
}
