/** Network-layer interface used by hosts: datagrams, and byte streams to the gateway. */
import type { Address, SendOutcome, StreamClosure, StreamId, UdpPorts } from "../host.ts";

/** One instance serves all nodes of a world. */
export interface Network {
  nextHopToGateway(node: number): Address | undefined;
  send(node: number, to: Address, frame: Uint8Array, token: number): void;
  broadcast(node: number, frame: Uint8Array, token: number, except: Address | undefined): void;
  /** Broadcasts a frame whose receivers get the time elapsed since this call. */
  broadcastTimed(node: number, frame: Uint8Array, token: number): void;
  /** Cancels a single-hop frame that is still queued. */
  withdraw(node: number, token: number): boolean;
  /** See {@link StochasticLinkLayer.expectAnswer}. */
  expectAnswer(node: number, isExpected: boolean): void;
  /** Routes a datagram to a node of the same network or, without `to`, to the gateway. */
  sendDatagram(node: number, to: Address | undefined, datagram: Uint8Array): void;
  /** See {@link Host.forgetKeys}. */
  forgetKeys?(node: number): void;
  openStream(node: number, port: number): StreamId;
  writeStream(node: number, stream: StreamId, bytes: Uint8Array): number;
  closeStream(node: number, stream: StreamId): void;
  /** @param keepsMemory whether its RAM has survived the outage */
  nodeUp(node: number, keepsMemory?: boolean): void;
  nodeDown(node: number): void;
}

/** Why the network layer dropped something. Each is a counter that `NETWORK_COUNTERS` describes. */
export type NetworkDrop =
  | "too-long"
  | "not-routed"
  | "packet-not-routed"
  | "hop-limit"
  | "not-reassembled"
  | "powered-off"
  | "session-lost"
  | "gateway-down"
  | "no-keys";

/** Callbacks from the network layer to the nodes. */
export interface NetworkListener {
  /** @param sentUs simulation time of the send call, for timed broadcasts */
  frameArrived(node: number, frame: Uint8Array, from: Address, sentUs?: number): void;
  /** A routed datagram reached its destination. */
  datagramArrived(node: number, datagram: Uint8Array, from: Address, ports?: UdpPorts): void;
  sendEnded(node: number, token: number, outcome: SendOutcome): void;
  /** A frame could not be decoded as a packet. */
  malformed(node: number): void;
  /** The node dropped a packet, or a write to a stream. */
  dropped(node: number, reason: NetworkDrop): void;
  /** The node has completed its DTLS handshake. */
  secured?(node: number): void;
  streamOpened(node: number, stream: StreamId, incoming: boolean): void;
  streamData(node: number, stream: StreamId, bytes: Uint8Array): void;
  streamWritable(node: number, stream: StreamId): void;
  streamClosed(node: number, stream: StreamId, why: StreamClosure): void;
  random(node: number): number;
}
