/** A node's TCP stack: listening ports, connections and segment demultiplexing. */

import { catchExpected } from "../../../models/base/codec-errors.ts";
import { TWO_POW_32 } from "../../../models/base/units.ts";
import {
  type ConnectionPort,
  type ConnectionState,
  NO_TIMER,
  type TcpCloseReason,
  TcpConnection,
  type TcpPeer,
} from "./connection.ts";
import {
  decodeSegment,
  encodeSegment,
  FLAG,
  type Segment,
  seqAdd,
  seqDiff,
  sequenceLength,
  TcpError,
} from "./segment.ts";
import type { SegmentSizes } from "./send-buffer.ts";

/** An entry of a stack's connection table. Most nodes have at most one. */
interface ConnectionEntry {
  readonly peer: TcpPeer;
  readonly connection: TcpConnection;
}

/** Larger tables get an index. Our choice. */
const MAX_LINEAR_SCAN = 4;
const TWO_POW_16 = 65_536;

class ConnectionTable {
  /** Sorted by ID. */
  readonly entries: ConnectionEntry[] = [];
  #index: { readonly byId: Map<number, ConnectionEntry>; readonly byEnds: Map<number, ConnectionEntry> } | undefined;

  byId(id: number): ConnectionEntry | undefined {
    if (this.#index !== undefined) return this.#index.byId.get(id);
    for (const entry of this.entries) if (entry.peer.id === id) return entry;
    return undefined;
  }

  byEndpoints(address: number, port: number, localPort: number): ConnectionEntry | undefined {
    if (this.#index !== undefined) return this.#index.byEnds.get(endpointsKey(address, port, localPort));
    for (const entry of this.entries) {
      const { peer } = entry;
      if (peer.address === address && peer.port === port && peer.localPort === localPort) return entry;
    }
    return undefined;
  }

  /** Adds a connection, whose ID must be the highest. */
  add(entry: ConnectionEntry): void {
    this.entries.push(entry);
    if (this.entries.length > MAX_LINEAR_SCAN) this.#index ??= { byId: new Map(), byEnds: new Map() };
    if (this.#index === undefined) return;
    const unlisted = this.#index.byId.size === 0 ? this.entries : [entry];
    for (const entry of unlisted) {
      this.#index.byId.set(entry.peer.id, entry);
      this.#index.byEnds.set(endpointsKey(entry.peer.address, entry.peer.port, entry.peer.localPort), entry);
    }
  }

  remove(entry: ConnectionEntry): void {
    this.entries.splice(this.entries.indexOf(entry), 1);
    const { id, address, port, localPort } = entry.peer;
    this.#index?.byId.delete(id);
    this.#index?.byEnds.delete(endpointsKey(address, port, localPort));
  }
}

function endpointsKey(address: number, port: number, localPort: number): number {
  return (address * TWO_POW_16 + port) * TWO_POW_16 + localPort;
}

/** Simulator services and application callbacks, shared by the stacks of all nodes. */
export interface TcpEnvironment {
  clockUs(node: number): number;
  /** Uniform in [0, 1) from the node's RNG stream. */
  random(node: number): number;
  /** Sends a TCP segment (header and data, checksum computed) as the payload of an IPv6 packet; `id` is its connection, if any. */
  sendDatagram(node: number, to: number, bytes: Uint8Array, id?: number): void;
  /** Signals whether the node is waiting for an ACK. */
  expectAnswer(node: number, isExpected: boolean): void;
  /**
   * (Re)starts the timer of connection `id`.
   * @param timer the previous handle, or −1
   */
  setTimer(node: number, id: number, delayUs: number, timer: number, name: string): number;
  cancelTimer(node: number, id: number, timer: number): void;
  /** A connection is established; `incoming` for a passive open. */
  opened(node: number, id: number, incoming: boolean): void;
  data(node: number, id: number, bytes: Uint8Array): void;
  writable(node: number, id: number): void;
  /** A connection ended. Not called after {@link TcpStack.close}. */
  closed(node: number, id: number, why: TcpCloseReason): void;
  /** An unacknowledged write was dropped with its connection. */
  writeLost?(node: number): void;
}

export interface TcpOptions {
  readonly node: number;
  /** Short address of the node. */
  readonly address: number;
  readonly sizes: SegmentSizes;
  /** Connection limit, including TIME-WAIT; further SYNs get RST. */
  readonly connectionsMax: number;
}

/** The ephemeral ports (RFC 6335 §6). */
const FIRST_EPHEMERAL_PORT = 49_152;
const EPHEMERAL_PORT_COUNT = 16_384;

/** Caches the segment on its immutable encoded bytes, so that a receiver of the same array skips decoding. See `packet-cache.ts`. */
const SEGMENT = Symbol("segment");

type BytesWithSegment = Uint8Array & { [SEGMENT]?: Segment };

export class TcpStack implements ConnectionPort {
  readonly #options: TcpOptions;
  readonly #environment: TcpEnvironment;
  /** The ports on which it accepts connections. */
  readonly listening = new Set<number>();
  readonly connections = new ConnectionTable();
  allowsHalfClose = false;
  #lastId = 0;
  /** −1: not drawn yet. */
  #nextPort = -1;

  constructor(options: TcpOptions, environment: TcpEnvironment) {
    this.#options = options;
    this.#environment = environment;
  }

  /** Number of connections not yet closed. */
  get size(): number {
    return this.connections.entries.length;
  }

  /** Opens a connection and returns its ID, or `undefined` at the connection limit or if `fromPort` is in use with that peer. */
  open(toAddress: number, port: number, fromPort?: number): number | undefined {
    if (this.size >= this.#options.connectionsMax) return undefined;
    if (fromPort !== undefined && this.connections.byEndpoints(toAddress, port, fromPort)) return undefined;
    const localPort = fromPort ?? this.#ephemeralPort(toAddress, port);
    const peer = { id: ++this.#lastId, address: toAddress, port, localPort, isIncoming: false, timer: NO_TIMER };
    const connection = TcpConnection.open(this.#options.sizes, this.#initialSequence(), peer, this);
    this.connections.add({ peer, connection });
    return peer.id;
  }

  /** Queues bytes, which must not be modified, and returns how many were accepted; `writable` follows a short write. */
  write(id: number, bytes: Uint8Array): number {
    return this.connections.byId(id)?.connection.write(bytes) ?? 0;
  }

  /** Ends a connection with one of {@link TcpConnection}'s methods. */
  close(id: number, how: "close" | "end" | "reset" = "close"): void {
    const entry = this.connections.byId(id);
    if (entry === undefined) return;
    entry.connection[how]();
    this.#removeIfAbandoned(entry);
  }

  /** Handles a received segment. */
  onDatagram(from: number, bytes: Uint8Array): void {
    const segment =
      (bytes as BytesWithSegment)[SEGMENT] ??
      catchExpected([TcpError], () => decodeSegment(bytes, from, this.#options.address));
    if (segment === undefined) return;
    const entry = this.connections.byEndpoints(from, segment.sourcePort, segment.destinationPort);
    if (entry !== undefined && !reopensFromTimeWait(entry.connection.state, segment)) {
      entry.connection.onSegment(segment);
      if (entry.connection.state.inFlight === undefined) this.#environment.expectAnswer(this.#options.node, false);
      if (entry.connection.state.phase === "closed") this.#remove(entry);
      return;
    }
    if (entry !== undefined) this.#remove(entry);
    this.#handleUnmatched(from, segment);
  }

  onTimer(id: number): void {
    const entry = this.connections.byId(id);
    if (entry === undefined) return;
    entry.peer.timer = NO_TIMER;
    entry.connection.onTimer();
    this.#removeIfAbandoned(entry);
  }

  /** Ends all connections silently when the node goes down. */
  abandon(): void {
    for (const { connection } of this.connections.entries) connection.abandon();
  }

  /** {@link ConnectionPort} implementation. */
  clockUs(): number {
    return this.#environment.clockUs(this.#options.node);
  }

  emit({ address, id }: TcpPeer, segment: Segment): void {
    if (sequenceLength(segment) > 0) this.#environment.expectAnswer(this.#options.node, true);
    this.#send(address, segment, id);
  }

  setTimer(peer: TcpPeer, delayUs: number, name: string): void {
    peer.timer = this.#environment.setTimer(this.#options.node, peer.id, delayUs, peer.timer, name);
  }

  cancelTimer(peer: TcpPeer): void {
    this.#environment.cancelTimer(this.#options.node, peer.id, peer.timer);
    peer.timer = NO_TIMER;
  }

  opened({ id, isIncoming }: TcpPeer): void {
    this.#environment.opened(this.#options.node, id, isIncoming);
  }

  data({ id }: TcpPeer, bytes: Uint8Array): void {
    this.#environment.data(this.#options.node, id, bytes);
  }

  writable({ id }: TcpPeer): void {
    this.#environment.writable(this.#options.node, id);
  }

  closed({ id }: TcpPeer, why: TcpCloseReason): void {
    this.#environment.closed(this.#options.node, id, why);
  }

  discarded(writes: number): void {
    for (let left = writes; left > 0; left--) this.#environment.writeLost?.(this.#options.node);
  }

  /** Handles a segment with no connection: accepts a SYN to a listening port, resets anything else (RFC 9293 §3.10.7.1). */
  #handleUnmatched(from: number, segment: Segment): void {
    if ((segment.flags & FLAG.rst) !== 0) return;
    const isSyn = (segment.flags & (FLAG.syn | FLAG.ack)) === FLAG.syn;
    const hasRoom = this.size < this.#options.connectionsMax;
    if (!isSyn || !this.listening.has(segment.destinationPort) || !hasRoom) {
      this.#reset(from, segment);
      return;
    }
    const peer = {
      id: ++this.#lastId,
      address: from,
      port: segment.sourcePort,
      localPort: segment.destinationPort,
      isIncoming: true,
      timer: NO_TIMER,
    };
    const connection = TcpConnection.accept(this.#options.sizes, this.#initialSequence(), segment, peer, this);
    this.connections.add({ peer, connection });
  }

  #reset(to: number, segment: Segment): void {
    const isAck = (segment.flags & FLAG.ack) !== 0;
    this.#send(to, {
      sourcePort: segment.destinationPort,
      destinationPort: segment.sourcePort,
      seq: isAck ? segment.ack : 0,
      ack: isAck ? 0 : seqAdd(segment.seq, sequenceLength(segment)),
      flags: isAck ? FLAG.rst : FLAG.rst | FLAG.ack,
      window: 0,
      mss: 0,
      payload: new Uint8Array(0),
    });
  }

  #send(to: number, segment: Segment, id?: number): void {
    const bytes: BytesWithSegment = encodeSegment(segment, this.#options.address, to);
    bytes[SEGMENT] = segment;
    this.#environment.sendDatagram(this.#options.node, to, bytes, id);
  }

  /** No answer will follow if a connection is abandoned or times out, so the radio may sleep unless another one awaits an ACK. */
  #removeIfAbandoned(entry: ConnectionEntry): void {
    const { phase, finAcknowledged } = entry.connection.state;
    if (phase !== "closed") return;
    this.#remove(entry);
    if (finAcknowledged || entry.peer.isIncoming) return;
    const isWaiting = this.connections.entries.some(({ connection }) => connection.state.inFlight !== undefined);
    if (!isWaiting) this.#environment.expectAnswer(this.#options.node, false);
  }

  #remove(entry: ConnectionEntry): void {
    if (this.connections.byId(entry.peer.id) !== entry) return;
    this.cancelTimer(entry.peer);
    this.connections.remove(entry);
  }

  #initialSequence(): number {
    return Math.floor(this.#environment.random(this.#options.node) * TWO_POW_32);
  }

  /** Starts at a random port, so that a rebooted node does not reuse its old connections' ports. */
  #ephemeralPort(address: number, port: number): number {
    if (this.#nextPort < 0)
      this.#nextPort = Math.floor(this.#environment.random(this.#options.node) * EPHEMERAL_PORT_COUNT);
    let localPort: number;
    do {
      localPort = FIRST_EPHEMERAL_PORT + this.#nextPort;
      this.#nextPort = (this.#nextPort + 1) % EPHEMERAL_PORT_COUNT;
    } while (this.connections.byEndpoints(address, port, localPort) !== undefined);
    return localPort;
  }
}

/** A SYN with a higher sequence number reopens a connection in TIME-WAIT (RFC 9293 §3.6.1). */
function reopensFromTimeWait({ phase, receiveNext }: Readonly<ConnectionState>, { flags, seq }: Segment): boolean {
  return phase === "time-wait" && (flags & (FLAG.syn | FLAG.ack)) === FLAG.syn && seqDiff(seq, receiveNext) > 0;
}
