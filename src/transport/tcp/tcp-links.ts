/**
 * Links over TCP, one connection per pair of neighbours. The node with the lower address connects, and reconnects with exponential
 * back-off.
 */
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import type { Address } from "../../../sim/host.ts";
import {
  type Handover,
  type LinkListener,
  type Links,
  listening,
  noCounts,
  type Peer,
  type PublishedOptions,
} from "../links.ts";
import { bytesOrFault, eventSpaceOf } from "../published/outlet.ts";
import { asPointEvent } from "../published/point-events.ts";
import type { Endpoint } from "../socket-address.ts";
import { Connection, type ConnectionListener, type OtherEnd } from "./connection.ts";
import { type Introduced, introduction } from "./introduction.ts";

/** Initial and maximum back-off. Our choices. */
export const RECONNECT_MS = { first: 100, longest: 10_000 } as const;
/** Connections allowed in addition to the neighbours'. Our choice. */
const STRANGERS_MAX = 16;
/** Per link that is down; the oldest is dropped. Our choice: a minute at one frame per second. */
const WAITING_MAX = 60;
/** IPv4-mapped addresses of a dual-stack server (RFC 4291, clause 2.5.5.2). */
const IPV4_IN_IPV6 = /^::ffff:/i;

export type TcpOptions = PublishedOptions & Peer;

interface Line {
  readonly peer: Peer;
  connection: Connection | undefined;
  /** Oldest first. */
  readonly waiting: Uint8Array[];
  pauseMs: number;
  /** When it was last opened, by performance.now(). */
  openedMs: number;
  redial: NodeJS.Timeout | undefined;
}

export class TcpLinks implements Links {
  readonly counts = noCounts();
  readonly endpoint: Endpoint;
  readonly #server: Server;
  readonly #options: TcpOptions;
  readonly #listener: LinkListener;
  readonly #lines = new Map<Address, Line>();
  readonly #connections = new Set<Connection>();
  /** IP addresses of peers. */
  readonly #machines = new Set<string>();
  #crowdedOut = 0;
  #isStopped = false;

  private constructor(server: Server, options: TcpOptions, listener: LinkListener) {
    this.endpoint = { ...options.endpoint, port: (server.address() as AddressInfo).port };
    this.#server = server;
    this.#options = options;
    this.#listener = listener;
    server.maxConnections = STRANGERS_MAX;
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
    await listening(server, options.endpoint);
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
    this.#server.maxConnections = STRANGERS_MAX + 2 * peers.length;
    for (const peer of peers) {
      this.#machines.add(peer.endpoint.ip);
      // A reference program without a port only connects to us.
      if (peer.endpoint.port === 0) continue;
      const line: Line = {
        ...{ peer, connection: undefined, waiting: [] },
        ...{ pauseMs: RECONNECT_MS.first, openedMs: 0, redial: undefined },
      };
      this.#lines.set(peer.address, line);
      if (this.#calls(peer)) this.#dial(line);
    }
  }

  send(to: Address, frame: Uint8Array): Handover {
    const line = this.#lines.get(to);
    if (line === undefined || this.#isStopped) return "unlinked";
    const handover = this.#handOver(line, frame);
    if (handover !== "unlinked") return handover;
    line.waiting.push(frame);
    if (line.waiting.length > WAITING_MAX) {
      line.waiting.shift();
      this.#crowdedOut++;
    }
    return "waited-for-link";
  }

  #handOver({ peer, connection }: Line, frame: Uint8Array): Handover {
    const { outlet } = this.#options;
    const isOurs = peer.endpoint.isPublished !== true || outlet?.kind !== "events";
    const message = isOurs ? frame : bytesOrFault(() => asPointEvent(frame, outlet));
    const handover = typeof message === "string" ? message : (connection?.send(message) ?? "unlinked");
    if (handover === "sent") {
      this.counts.framesSent++;
      this.counts.bytesSent += message.length;
    }
    return handover;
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

  #dial(line: Line): void {
    const { ip, port } = line.peer.endpoint;
    const otherEnd = line.peer.endpoint.isPublished === true ? { publishedReceiver: line.peer.name } : "called";
    this.#attach(connect({ host: ip, port }), otherEnd, line);
  }

  /** @param called the link, for an outgoing connection */
  #attach(socket: Socket, otherEnd: OtherEnd, called?: Line): void {
    let line: Line | undefined;
    const reactions: ConnectionListener = {
      introduced: (other) => {
        line = this.#isElsewhere(other) ? undefined : this.#lineOf(other.name, called);
        if (line !== undefined) this.#takes(line, connection);
        return line !== undefined;
      },
      frame: (frame) => {
        if (line !== undefined) this.#arrived(frame, line.peer.address);
      },
      published: (heard, bytes) => {
        const machine = socket.remoteAddress?.replace(IPV4_IN_IPV6, "") ?? "";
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
    const connection = new Connection(socket, introduction(name, eventSpaceOf(outlet)), otherEnd, reactions);
    this.#connections.add(connection);
  }

  /** Checks for an embedding space mismatch, and reports it. */
  #isElsewhere({ name, space: theirs }: Introduced): boolean {
    const own = eventSpaceOf(this.#options.outlet);
    if (own === undefined || theirs === undefined || own === theirs) return false;
    this.#listener.heard({ kind: "other-space", source: name, theirs, own });
    return true;
  }

  /** Finds the link for a peer name: the one dialled, or one that is expected to dial us. */
  #lineOf(name: string, called: Line | undefined): Line | undefined {
    if (called !== undefined) return called.peer.name === name ? called : undefined;
    for (const line of this.#lines.values()) if (line.peer.name === name && !this.#calls(line.peer)) return line;
    return undefined;
  }

  /** A new connection means that the neighbour restarted, so close the old one. */
  #takes(line: Line, connection: Connection): void {
    const before = line.connection;
    line.connection = connection;
    line.openedMs = performance.now();
    before?.close();
    for (const frame of line.waiting.splice(0)) this.#handOver(line, frame);
    this.#listener.changed();
  }

  #lost(line: Line | undefined, connection: Connection): void {
    if (line === undefined || this.#isStopped) return;
    const wasInUse = line.connection === connection;
    if (wasInUse) line.connection = undefined;
    if (this.#calls(line.peer)) {
      // Reset the back-off only after a connection that lasted.
      if (wasInUse && performance.now() - line.openedMs > RECONNECT_MS.longest) line.pauseMs = RECONNECT_MS.first;
      line.redial = setTimeout(() => this.#dial(line), line.pauseMs);
      line.pauseMs = Math.min(2 * line.pauseMs, RECONNECT_MS.longest);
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
