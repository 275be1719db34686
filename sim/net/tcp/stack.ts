/** A node's TCP stack: listening ports, connections and segment demultiplexing. */
import { unless } from "../../base/errors.ts";
import { TcpConnection } from "./connection.ts";
import { type Closure, type ConnectionPort, NO_TIMER, type Peer } from "./connection-port.ts";
import type { ConnectionState } from "./connection-state.ts";
import { ConnectionTable, type Entry } from "./connection-table.ts";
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
import type { SegmentSizes } from "./unsent.ts";

/** Simulator services and application callbacks, shared by the stacks of all nodes. */
export interface TcpWorld {
  clockUs(node: number): number;
  /** Uniform in [0, 1) from the node's RNG stream. */
  random(node: number): number;
  /** Sends a TCP segment (header and data, checksum computed) as the payload of an IPv6 packet. */
  sendDatagram(node: number, to: number, bytes: Uint8Array): void;
  /** Signals whether the node is waiting for an ACK. */
  expectAnswer(node: number, isExpected: boolean): void;
  /**
   * (Re)starts the timer of connection `id`.
   * @param timer the previous handle, or −1
   */
  setTimer(node: number, id: number, delayUs: number, timer: number): number;
  cancelTimer(node: number, id: number, timer: number): void;
  /** A connection is established; `incoming` for a passive open. */
  opened(node: number, id: number, incoming: boolean): void;
  data(node: number, id: number, bytes: Uint8Array): void;
  writable(node: number, id: number): void;
  /** A connection ended. Not called after {@link TcpStack.close}. */
  closed(node: number, id: number, why: Closure): void;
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
const FIRST_PORT = 49_152;
const PORTS = 16_384;
const TWO_POW_32 = 4_294_967_296;

/** Caches the segment on its immutable encoded bytes, so that a receiver of the same array skips decoding. See `packet-memo.ts`. */
const SEGMENT = Symbol("segment");

type Remembering = Uint8Array & { [SEGMENT]?: Segment };

export class TcpStack implements ConnectionPort {
  readonly #options: TcpOptions;
  readonly #world: TcpWorld;
  readonly #listening: number[] = [];
  readonly #connections = new ConnectionTable();
  #lastId = 0;
  /** −1: not drawn yet. */
  #nextPort = -1;

  constructor(options: TcpOptions, world: TcpWorld) {
    this.#options = options;
    this.#world = world;
  }

  /** Number of connections not yet closed. */
  get size(): number {
    return this.#connections.size;
  }

  /** Accepts connections on a port. */
  listen(port: number): void {
    if (!this.#listening.includes(port)) this.#listening.push(port);
  }

  /** Opens a connection and returns its ID, or `undefined` at the connection limit. */
  open(toAddress: number, port: number): number | undefined {
    if (this.#connections.size >= this.#options.connectionsMax) return undefined;
    const localPort = this.#ephemeralPort(toAddress, port);
    const peer = { id: ++this.#lastId, address: toAddress, port, localPort, isIncoming: false, timer: NO_TIMER };
    const connection = TcpConnection.open(this.#options.sizes, this.#initialSequence(), peer, this);
    this.#connections.add({ peer, connection });
    return peer.id;
  }

  /** Queues bytes, which must not be modified, and returns how many were accepted; `writable` follows a short write. */
  write(id: number, bytes: Uint8Array): number {
    return this.#connections.byId(id)?.connection.write(bytes) ?? 0;
  }

  /** Closes both directions once all data is acknowledged. No further callbacks follow. */
  close(id: number): void {
    const entry = this.#connections.byId(id);
    if (entry === undefined) return;
    entry.connection.close();
    this.#tidy(entry);
  }

  /** Handles a received segment. */
  onDatagram(from: number, bytes: Uint8Array): void {
    const segment =
      (bytes as Remembering)[SEGMENT] ?? unless([TcpError], () => decodeSegment(bytes, from, this.#options.address));
    if (segment === undefined) return;
    const entry = this.#connections.between(from, segment.sourcePort, segment.destinationPort);
    if (entry !== undefined && !isNewcomer(entry.connection.state, segment)) {
      entry.connection.onSegment(segment);
      if (entry.connection.state.inFlight === undefined) this.#world.expectAnswer(this.#options.node, false);
      this.#tidy(entry);
      return;
    }
    if (entry !== undefined) this.#forget(entry);
    this.#meet(from, segment);
  }

  onTimer(id: number): void {
    const entry = this.#connections.byId(id);
    if (entry === undefined) return;
    entry.peer.timer = NO_TIMER;
    entry.connection.onTimer();
    this.#tidy(entry);
  }

  /** Cancels all connection timers when the node goes down. */
  stopTimers(): void {
    for (const { peer } of this.#connections.entries) this.cancelTimer(peer);
  }

  /** {@link ConnectionPort} implementation. */
  clockUs(): number {
    return this.#world.clockUs(this.#options.node);
  }

  emit({ address }: Peer, segment: Segment): void {
    if (sequenceLength(segment) > 0) this.#world.expectAnswer(this.#options.node, true);
    this.#send(address, segment);
  }

  setTimer(peer: Peer, delayUs: number): void {
    peer.timer = this.#world.setTimer(this.#options.node, peer.id, delayUs, peer.timer);
  }

  cancelTimer(peer: Peer): void {
    this.#world.cancelTimer(this.#options.node, peer.id, peer.timer);
    peer.timer = NO_TIMER;
  }

  opened({ id, isIncoming }: Peer): void {
    this.#world.opened(this.#options.node, id, isIncoming);
  }

  data({ id }: Peer, bytes: Uint8Array): void {
    this.#world.data(this.#options.node, id, bytes);
  }

  writable({ id }: Peer): void {
    this.#world.writable(this.#options.node, id);
  }

  closed({ id }: Peer, why: Closure): void {
    this.#world.closed(this.#options.node, id, why);
  }

  /** Handles a segment with no connection: accepts a SYN to a listening port, resets anything else (RFC 9293 §3.10.7.1). */
  #meet(from: number, segment: Segment): void {
    if ((segment.flags & FLAG.rst) !== 0) return;
    const isSyn = (segment.flags & (FLAG.syn | FLAG.ack)) === FLAG.syn;
    const hasRoom = this.#connections.size < this.#options.connectionsMax;
    if (!isSyn || !this.#listening.includes(segment.destinationPort) || !hasRoom) {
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
    this.#connections.add({ peer, connection });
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

  #send(to: number, segment: Segment): void {
    const bytes: Remembering = encodeSegment(segment, this.#options.address, to);
    bytes[SEGMENT] = segment;
    this.#world.sendDatagram(this.#options.node, to, bytes);
  }

  #tidy(entry: Entry): void {
    if (entry.connection.state.phase === "closed") this.#forget(entry);
  }

  #forget(entry: Entry): void {
    if (this.#connections.byId(entry.peer.id) !== entry) return;
    this.cancelTimer(entry.peer);
    this.#connections.remove(entry);
  }

  #initialSequence(): number {
    return Math.floor(this.#world.random(this.#options.node) * TWO_POW_32);
  }

  /** Starts at a random port, so that a rebooted node does not reuse its old connections' ports. */
  #ephemeralPort(address: number, port: number): number {
    if (this.#nextPort < 0) this.#nextPort = Math.floor(this.#world.random(this.#options.node) * PORTS);
    let localPort: number;
    do {
      localPort = FIRST_PORT + this.#nextPort;
      this.#nextPort = (this.#nextPort + 1) % PORTS;
    } while (this.#connections.between(address, port, localPort) !== undefined);
    return localPort;
  }
}

/** A SYN with a higher sequence number reopens a connection in TIME-WAIT (RFC 9293 §3.6.1). */
function isNewcomer({ phase, receiveNext }: Readonly<ConnectionState>, { flags, seq }: Segment): boolean {
  return phase === "time-wait" && (flags & (FLAG.syn | FLAG.ack)) === FLAG.syn && seqDiff(seq, receiveNext) > 0;
}
