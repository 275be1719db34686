/** Reads what a frame is for, through its fragment, IP, TCP and security headers. */

import { DTLS, LINK_SECURITY_BYTES, TLS } from "../../../models/security/security-overhead.ts";
import { PACKET_PURPOSES, type PacketPurpose, type Protocol } from "../../../sim/host.ts";
import { RPL_PORT } from "../../../sim/net/rpl/messages.ts";
import { dtlsHandshakeName } from "../../../sim/net/security/tls-network.ts";
import { isTlsHandshake, startsTlsRecord } from "../../../sim/net/security/tls-stream.ts";
import { parseFragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import {
  hasIphcDispatch,
  peekHeader,
  SixlowpanError,
  UDP_PORT_BASE,
  uncompressedBytes,
} from "../../../sim/net/sixlowpan/iphc.ts";
import { FLAG } from "../../../sim/net/tcp/segment.ts";
import type { World } from "../../../sim/world.ts";
import { RecentMap } from "../base/recent-map.ts";
import { payloadReaderOf, tcpHeaderBytes } from "./layer-breakdown.ts";

export type FramePurpose = PacketPurpose | "setUp" | "noise";

/** The parts of a protocol that describe its packets. */
export type PacketReaders = Pick<
  Protocol,
  "isSetUp" | "isRouting" | "purposeOf" | "payloadBytesIn" | "drivesRadio" | "usesPhy"
>;

/** Positions in a TCP header (RFC 9293 §3.1). */
const TCP_AT = { seq: 4, ack: 8, flags: 13 };
/** A datagram tag has 16 bits (RFC 4944 §5.3). */
const TAGS = 65_536;
/** The fragmented packets and the segments that are remembered for each node: more than its queue usually holds. Our choice. */
const REMEMBERED_PER_NODE = 64;

function readInt32(bytes: Uint8Array, at: number): number {
  return (bytes[at] << 24) | (bytes[at + 1] << 16) | (bytes[at + 2] << 8) | bytes[at + 3];
}

export class PurposeReader {
  /** The application's bytes in the frame that was read last. */
  payloadBytes = 0;
  private readonly protocol: PacketReaders;
  /** By sender and datagram tag. */
  private readonly fragmented: RecentMap<FramePurpose>;
  /** By the sequence number that follows a segment. Initial numbers are random, so that identifies the connection too. */
  private readonly segments: RecentMap<FramePurpose>;
  private payloadBytesIn: Protocol["payloadBytesIn"];
  private usesTls = false;
  /** What link security appends to each frame. */
  private trailerBytes = 0;

  constructor(nodes: number, protocol: PacketReaders) {
    this.protocol = protocol;
    this.fragmented = new RecentMap(nodes * REMEMBERED_PER_NODE);
    this.segments = new RecentMap(nodes * REMEMBERED_PER_NODE);
  }

  /** Reads later frames as this world lays them out. */
  followLayoutOf({ spec, linkLayer }: World): void {
    this.payloadBytesIn = payloadReaderOf(this.protocol, linkLayer);
    this.usesTls = spec.security === "tls";
    this.trailerBytes = spec.security === "link" ? LINK_SECURITY_BYTES : 0;
  }

  /** Returns the purpose of a frame that is not empty, and sets {@link payloadBytes}. */
  read(node: number, to: number, frame: Uint8Array): FramePurpose {
    if (this.protocol.drivesRadio || this.protocol.usesPhy) {
      this.payloadBytes = this.payloadBytesIn?.(frame) ?? 0;
      return this.ofNeighbourMessage(frame);
    }
    const bytes = this.trailerBytes > 0 ? frame.subarray(0, -this.trailerBytes) : frame;
    try {
      if (hasIphcDispatch(bytes)) return this.ofPacket(bytes, 0);
      const fragment = parseFragment(bytes);
      // A MAC's own frames are not 6LoWPAN. Neither are the zeros that a babbling node broadcasts.
      if (fragment === undefined) return to < 0 && frame[0] === 0 ? "noise" : "linkControl";
      const { tag, isFirst, size, data } = fragment;
      const key = node * TAGS + tag;
      if (isFirst) this.fragmented.set(key, this.ofPacket(data, size - uncompressedBytes(data)));
      else this.payloadBytes = data.length;
      return this.fragmented.get(key) ?? "messages";
    } catch (error) {
      if (error instanceof SixlowpanError) return "noise";
      throw error;
    }
  }

  /** @param laterBytes the packet's bytes in later fragments */
  private ofPacket(packet: Uint8Array, laterBytes: number): FramePurpose {
    const { compressed, port } = peekHeader(packet);
    if (port === RPL_PORT) return "routing";
    if (port === undefined) return this.ofSegment(packet, compressed, laterBytes);
    const payload = packet.subarray(compressed);
    const isToNeighbours = port === UDP_PORT_BASE;
    if (this.usesTls && !isToNeighbours && dtlsHandshakeName(payload) !== undefined) return "connecting";
    // Between neighbours, the whole overhead of a record follows the message.
    const headBytes = isToNeighbours ? 0 : DTLS.headBytes;
    const message = this.usesTls ? this.unwrap(payload, headBytes, DTLS.recordBytes, laterBytes) : payload;
    if (!this.usesTls) this.payloadBytes = payload.length;
    return isToNeighbours ? this.ofNeighbourMessage(message) : (this.ofMessage(message) ?? "messages");
  }

  /** A segment counts like its first message. One that begins within a message counts like the segment before it. */
  private ofSegment(packet: Uint8Array, at: number, laterBytes: number): FramePurpose {
    const data = packet.subarray(at + tcpHeaderBytes(packet, at));
    const flags = packet[at + TCP_AT.flags];
    const seq = readInt32(packet, at + TCP_AT.seq);
    const dataBytes = data.length + laterBytes;
    const opensOrCloses = (flags & (FLAG.syn | FLAG.fin | FLAG.rst)) !== 0;
    if (dataBytes === 0 && !opensOrCloses) {
      const acknowledged = this.segments.get(readInt32(packet, at + TCP_AT.ack)) ?? "messages";
      return acknowledged === "messages" ? "receipts" : acknowledged;
    }
    this.payloadBytes = data.length;
    const purpose =
      dataBytes === 0 ? "connecting" : (this.ofStreamData(data, laterBytes) ?? this.segments.get(seq) ?? "messages");
    // SYN and FIN each take a sequence number.
    this.segments.set((seq + dataBytes + Number(opensOrCloses)) | 0, purpose);
    return purpose;
  }

  private ofStreamData(data: Uint8Array, laterBytes: number): FramePurpose | undefined {
    if (!this.usesTls) return this.ofMessage(data);
    if (!startsTlsRecord(data)) return undefined;
    if (isTlsHandshake(data)) return "connecting";
    return this.ofMessage(this.unwrap(data, TLS.headBytes, TLS.recordBytes, laterBytes)) ?? "messages";
  }

  /** Returns the content of a record, and counts the record's whole overhead against its first frame. */
  private unwrap(record: Uint8Array, headBytes: number, overheadBytes: number, laterBytes: number): Uint8Array {
    this.payloadBytes = Math.max(0, record.length - overheadBytes);
    return record.subarray(headBytes, record.length + laterBytes - overheadBytes + headBytes);
  }

  private ofNeighbourMessage(message: Uint8Array): FramePurpose {
    return this.ofMessage(message) ?? (this.protocol.isRouting?.(message) ? "routing" : "messages");
  }

  private ofMessage(message: Uint8Array): FramePurpose | undefined {
    if (this.protocol.isSetUp?.(message)) return "setUp";
    const purpose = this.protocol.purposeOf?.(message);
    // A user's module may return anything.
    return purpose !== undefined && PACKET_PURPOSES.includes(purpose) ? purpose : undefined;
  }
}
