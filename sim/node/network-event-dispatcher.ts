/** Dispatches network events to each node's protocol instance. */

import type { EnergyLedger } from "../energy/ledger.ts";
import type { Address, Fact, ProtocolNode, SendOutcome, StreamClosure, StreamId, UdpPorts } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { NetworkDrop, NetworkListener } from "../net/network.ts";
import type { Clocks } from "./clocks.ts";

export interface DispatcherDependencies {
  readonly kernel: Pick<Kernel, "nowUs">;
  readonly clocks: Clocks;
  readonly ledger: Pick<EnergyLedger, "isUp">;
  /** Updated as nodes boot. */
  readonly protocolNodes: readonly ProtocolNode[];
  readonly note: (node: number, fact: Fact) => void;
  readonly connected: (node: number) => void;
  readonly random: (node: number) => number;
}

export class NetworkEventDispatcher implements NetworkListener {
  private readonly deps: DispatcherDependencies;
  private readonly protocolNodes: readonly ProtocolNode[];

  constructor(deps: DispatcherDependencies) {
    this.deps = deps;
    this.protocolNodes = deps.protocolNodes;
  }

  frameArrived(node: number, frame: Uint8Array, from: Address, sentUs?: number): void {
    const ageUs = sentUs === undefined ? undefined : this.ageUs(from, sentUs);
    this.protocolNodes[node].onFrame(frame, from, ageUs);
  }

  datagramArrived(node: number, datagram: Uint8Array, from: Address, ports?: UdpPorts): void {
    if (this.protocolNodes[node].onDatagram === undefined) this.malformed(node);
    else this.protocolNodes[node].onDatagram(datagram, from, ports);
  }

  sendEnded(node: number, token: number, outcome: SendOutcome): void {
    if (this.deps.ledger.isUp(node)) this.protocolNodes[node].onSendOutcome(token, outcome);
  }

  malformed(node: number): void {
    this.deps.note(node, "malformed");
  }

  dropped(node: number, reason: NetworkDrop): void {
    this.deps.note(node, reason);
  }

  secured(node: number): void {
    this.deps.connected(node);
  }

  streamOpened(node: number, stream: StreamId, incoming: boolean): void {
    if (!incoming) this.deps.connected(node);
    this.protocolNodes[node].onStreamOpen(stream, incoming);
  }

  streamData(node: number, stream: StreamId, bytes: Uint8Array): void {
    this.protocolNodes[node].onStreamData(stream, bytes);
  }

  streamWritable(node: number, stream: StreamId): void {
    this.protocolNodes[node].onStreamWritable(stream);
  }

  streamClosed(node: number, stream: StreamId, reason: StreamClosure): void {
    if (this.deps.ledger.isUp(node)) this.protocolNodes[node].onStreamClosed(stream, reason);
  }

  random(node: number): number {
    return this.deps.random(node);
  }

  /** Time since sending, µs on the sender's clock. */
  private ageUs(from: Address, sentUs: number): number {
    return this.deps.clocks.elapsedUs(from, this.deps.kernel.nowUs - sentUs);
  }
}
