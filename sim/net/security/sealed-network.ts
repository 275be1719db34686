/**
 * Network wrapper for end-to-end security: TLS 1.3 for streams, and DTLS 1.3 for datagrams to and from the gateway. Single-hop frames have
 * many receivers and no handshake: they use a network-wide key, with the overhead of a DTLS record.
 */
import { DTLS } from "../../../models/security/security.ts";
import type { Address, SendOutcome, StreamClosure, StreamId } from "../../host.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import type { Network, NetworkListener } from "../network.ts";
import { DtlsAssociations } from "./dtls-associations.ts";
import { TlsStream } from "./tls-stream.ts";

export class TlsNetwork implements Network, NetworkListener {
  /** The underlying network, assigned later because this object is its listener. */
  inner!: Network;
  private readonly listener: NetworkListener;
  private readonly datagrams: DtlsAssociations;
  private readonly streams: (Map<StreamId, TlsStream> | undefined)[] = [];
  /** The plaintext of each sealed frame, so that all receivers share what protocols cache on it. */
  private readonly plain = new WeakMap<Uint8Array, Uint8Array>();

  constructor(kernel: Kernel, listener: NetworkListener) {
    this.listener = listener;
    this.datagrams = new DtlsAssociations({
      kernel,
      send: (node, to, datagram) => this.inner.sendDatagram(node, to, datagram),
      arrived: (node, datagram, from) => listener.datagramArrived(node, datagram, from),
      malformed: (node) => listener.malformed(node),
      expectAnswer: (node, isExpected) => this.expectAnswer(node, isExpected),
    });
  }

  nextHopToGateway(node: number): Address | undefined {
    return this.inner.nextHopToGateway(node);
  }
  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    this.inner.send(node, to, this.seal(frame), token);
  }
  broadcast(node: number, frame: Uint8Array, token: number, except: Address | undefined): void {
    this.inner.broadcast(node, this.seal(frame), token, except);
  }
  broadcastTimed(node: number, frame: Uint8Array, token: number): void {
    this.inner.broadcastTimed(node, this.seal(frame), token);
  }
  withdraw(node: number, token: number): boolean {
    return this.inner.withdraw(node, token);
  }
  expectAnswer(node: number, isExpected: boolean): void {
    this.inner.expectAnswer(node, isExpected);
  }
  sendDatagram(node: number, to: Address | undefined, datagram: Uint8Array): void {
    this.datagrams.send(node, to, datagram);
  }
  openStream(node: number, port: number): StreamId {
    return this.inner.openStream(node, port);
  }
  writeStream(node: number, stream: StreamId, bytes: Uint8Array): number {
    return this.streams[node]?.get(stream)?.write(bytes) ?? 0;
  }
  closeStream(node: number, stream: StreamId): void {
    this.streams[node]?.delete(stream);
    this.inner.closeStream(node, stream);
  }
  nodeUp(node: number): void {
    this.inner.nodeUp(node);
  }
  nodeDown(node: number): void {
    this.streams[node] = undefined;
    this.datagrams.nodeDown(node);
    this.inner.nodeDown(node);
  }

  frameArrived(node: number, sealed: Uint8Array, from: Address, sentUs?: number): void {
    const frame = this.plain.get(sealed) ?? sealed.subarray(0, sealed.length - DTLS.recordBytes);
    this.listener.frameArrived(node, frame, from, sentUs);
  }
  datagramArrived(node: number, datagram: Uint8Array, from: Address): void {
    this.datagrams.received(node, datagram, from);
  }
  sendEnded(node: number, token: number, outcome: SendOutcome): void {
    this.listener.sendEnded(node, token, outcome);
  }
  malformed(node: number): void {
    this.listener.malformed(node);
  }
  tooLong(node: number): void {
    this.listener.tooLong(node);
  }
  random(node: number): number {
    return this.listener.random(node);
  }

  streamOpened(node: number, stream: StreamId, incoming: boolean): void {
    const port = {
      write: (bytes: Uint8Array) => this.inner.writeStream(node, stream, bytes),
      opened: () => this.listener.streamOpened(node, stream, incoming),
      data: (bytes: Uint8Array) => this.listener.streamData(node, stream, bytes),
      writable: () => this.listener.streamWritable(node, stream),
    };
    const streams = this.streams[node] ?? new Map<StreamId, TlsStream>();
    this.streams[node] = streams;
    streams.set(stream, new TlsStream(port, incoming));
  }
  streamData(node: number, stream: StreamId, bytes: Uint8Array): void {
    this.streams[node]?.get(stream)?.received(bytes);
  }
  streamWritable(node: number, stream: StreamId): void {
    this.streams[node]?.get(stream)?.writable();
  }
  /** Not reported for an incoming stream whose handshake never completed. */
  streamClosed(node: number, stream: StreamId, why: StreamClosure): void {
    const one = this.streams[node]?.get(stream);
    this.streams[node]?.delete(stream);
    if (one === undefined || one.isOpen || !one.isIncoming) this.listener.streamClosed(node, stream, why);
  }

  private seal(frame: Uint8Array): Uint8Array {
    const sealed = new Uint8Array(frame.length + DTLS.recordBytes);
    sealed.set(frame);
    this.plain.set(sealed, frame);
    return sealed;
  }
}
