/**
 * Links over TCP, one connection per pair of neighbours. The node with the lower address connects, and reconnects with exponential
 * back-off.
 */
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import type { Address } from "../../../sim/host.ts";
import {
  type SendResult,
  type LinkListener,
  type Links,
  waitUntilListening,
  zeroLinkCounts,
  type Peer,
  type InteropOptions,
} from "../links.ts";
import { tryEncode, eventSpaceName } from "../published/outlet.ts";
import { toPointEvent } from "../published/point-events.ts";
import type { Endpoint } from "../socket-address.ts";
import { PeerConnection, type ConnectionListener, type PeerRole } from "./connection.ts";
import { type PeerIdentity, encodeIntroduction } from "./introduction.ts";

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
    const connection = new PeerConnection(socket, encodeIntroduction(name, eventSpaceName(outlet)), peerRole, callbacks);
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
