/** Names IP packets for a trace: the protocol's message, and the TCP, TLS or RPL exchange that it belongs to. */

import { DTLS, TLS } from "../../models/security/security-overhead.ts";
import type { StreamId } from "../host.ts";
import { rplMessageName } from "../net/rpl/messages.ts";
import { dtlsHandshakeName } from "../net/security/tls-network.ts";
import { isTlsHandshake } from "../net/security/tls-stream.ts";
import { isSingleHop, type Packet } from "../net/sixlowpan/iphc.ts";
import { decodeSegmentUnchecked, FLAG, type Segment, sequenceLength } from "../net/tcp/segment.ts";
import type { TcpStack } from "../net/tcp/stack.ts";
import { labelText, type RowLabel } from "./trace.ts";

/** The sending side of a TCP connection. */
interface SentStream {
  /** Writes that are not wholly in a segment yet; `undefined` names are unknown. */
  readonly writes: { readonly name: string | undefined; bytes: number }[];
  /** After a short write, the next one starts within a message. */
  isCut: boolean;
  /** The latest reliable segment; only one is in flight. */
  last: { readonly seq: number; readonly name: string; retransmissions: number } | undefined;
}

export class PacketLabels {
  /** The packet of the frame that is arriving now, which a router may forward. */
  arriving: RowLabel | undefined;
  private readonly frameName: (bytes: Uint8Array) => string | undefined;
  private readonly usesTls: boolean;
  private readonly streams = new Map<string, SentStream>();
  private readonly segments = new WeakMap<Uint8Array, RowLabel>();

  /** @param frameName the protocol's name for the bytes that a node sends */
  constructor(frameName: PacketLabels["frameName"], usesTls: boolean) {
    this.frameName = frameName;
    this.usesTls = usesTls;
  }

  /** The label of a packet that is being sent or forwarded. */
  labelOf(packet: Packet): RowLabel {
    if (packet.kind === "udp") return { text: rplMessageName(packet) ?? this.datagramName(packet) ?? "data" };
    return this.segments.get(packet.payload) ?? this.arriving ?? { text: "TCP segment" };
  }

  /** Writes to a stream and notes the message; returns the bytes accepted. */
  write(node: number, id: StreamId, bytes: Uint8Array, stack: TcpStack): number {
    const stream = this.streams.get(`${node}/${id}`);
    if (stream === undefined) return stack.write(id, bytes);
    const entry = { name: stream.isCut ? undefined : this.writeName(bytes), bytes: bytes.length };
    stream.writes.push(entry);
    const accepted = stack.write(id, bytes);
    entry.bytes -= bytes.length - accepted;
    stream.isCut = accepted < bytes.length;
    return accepted;
  }

  /** Names a segment at its source, where its messages and retransmissions are known. */
  onSegment(node: number, id: StreamId | undefined, bytes: Uint8Array): void {
    const segment = decodeSegmentUnchecked(bytes);
    if (sequenceLength(segment) === 0) {
      this.segments.set(bytes, { text: controlName(segment) });
      return;
    }
    const key = `${node}/${id}`;
    let stream = this.streams.get(key);
    // A node that restarts uses its IDs again.
    if (stream === undefined || ((segment.flags & FLAG.syn) !== 0 && segment.seq !== stream.last?.seq)) {
      stream = { writes: [], isCut: false, last: undefined };
      this.streams.set(key, stream);
    }
    if (stream.last?.seq === segment.seq) stream.last.retransmissions++;
    else stream.last = { seq: segment.seq, name: takeContentName(stream, segment), retransmissions: 0 };
    const { name, retransmissions } = stream.last;
    const isRetry = retransmissions > 0;
    this.segments.set(bytes, { text: isRetry ? `${name}, TCP retransmission ${retransmissions}` : name, isRetry });
  }

  private datagramName(packet: Packet): string | undefined {
    const { payload } = packet;
    if (!this.usesTls) return this.messageName(payload);
    if (isSingleHop(packet)) return this.messageName(payload.subarray(0, -DTLS.recordBytes));
    const content = payload.subarray(DTLS.headBytes, DTLS.headBytes - DTLS.recordBytes);
    return dtlsHandshakeName(payload) ?? this.messageName(content);
  }

  private writeName(bytes: Uint8Array): string | undefined {
    if (!this.usesTls) return this.messageName(bytes);
    if (isTlsHandshake(bytes)) return "TLS handshake";
    return this.messageName(bytes.subarray(TLS.headBytes, TLS.headBytes - TLS.recordBytes));
  }

  /** The protocol's name for these bytes. */
  messageName(bytes: Uint8Array): string | undefined {
    const name = this.frameName(bytes);
    return name ? labelText(name) : undefined;
  }
}

/** Names the writes in a new segment, and removes those that it completes. */
function takeContentName({ writes }: SentStream, segment: Segment): string {
  const counts = new Map<string, number>();
  for (let left = segment.payload.length; left > 0 && writes.length > 0;) {
    const { name = "TCP data", bytes } = writes[0];
    const taken = Math.min(left, bytes);
    if (taken > 0) counts.set(name, (counts.get(name) ?? 0) + 1);
    left -= taken;
    writes[0].bytes -= taken;
    if (writes[0].bytes === 0) writes.shift();
  }
  const names = [...counts].map(([name, count]) => (count > 1 ? `${count} × ${name}` : name));
  return labelText(names.join(" + ")) || controlName(segment);
}

function controlName({ flags }: Segment): string {
  if ((flags & FLAG.syn) !== 0) return (flags & FLAG.ack) === 0 ? "TCP SYN" : "TCP SYN-ACK";
  return (flags & FLAG.rst) !== 0 ? "TCP RST" : (flags & FLAG.fin) !== 0 ? "TCP FIN" : "TCP ACK";
}
