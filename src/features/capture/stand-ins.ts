/** Finds the bytes of 6LoWPAN frames that only stand in for a length: RPL messages, and the records of TLS and DTLS. */
import { catchExpected } from "../../../models/base/codec-errors.ts";
import { TLS } from "../../../models/security/security-overhead.ts";
import { isRplPacket } from "../../../sim/net/rpl/messages.ts";
import { parseFragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { decompressWithoutAddresses, type Packet, SixlowpanError } from "../../../sim/net/sixlowpan/iphc.ts";
import { decodeSegmentUnchecked, TcpError } from "../../../sim/net/tcp/segment.ts";
import type { FrameEvent } from "../../run/phases/observers.ts";

/** The end of a frame's payload that has no simulated content. */
export interface StandIn {
  readonly what: "RPL" | "DTLS" | "TLS" | "noise";
  readonly bytes: number;
}

/** A frame's payload without the zeros of link security. */
export function plainPayload({ payload, securityBytes }: FrameEvent): Uint8Array {
  return payload.subarray(0, payload.length - securityBytes);
}

export class StandInFinder {
  private readonly usesTls: boolean;
  /** What later fragments belong to, by sender and datagram tag, while the packet is a stand-in. */
  private readonly fragmented = new Map<string, StandIn["what"]>();

  constructor(usesTls: boolean) {
    this.usesTls = usesTls;
  }

  /** Returns a frame's stand-in, if it has one. Must see a packet's first fragment before the others. */
  find(frame: FrameEvent): StandIn | undefined {
    if (frame.type !== "data" || frame.payloadFormat !== "6lowpan") return undefined;
    // A babbling node sends zeros, the dispatch for "not a LoWPAN frame".
    if (frame.payload[0] === 0) return { what: "noise", bytes: frame.payload.length - frame.securityBytes };
    return catchExpected([SixlowpanError, TcpError], () => this.inFragment(frame.sender, plainPayload(frame)));
  }

  private inFragment(sender: string, payload: Uint8Array): StandIn | undefined {
    const fragment = parseFragment(payload);
    if (fragment === undefined) return this.inPacket(payload);
    // The tag's low byte suffices for the packets in a queue, and bounds memory.
    const key = `${fragment.tag & 0xff} ${sender}`;
    if (!fragment.isFirst) {
      const what = this.fragmented.get(key);
      return what && { what, bytes: fragment.data.length };
    }
    const standIn = this.inPacket(fragment.data);
    if (standIn === undefined) this.fragmented.delete(key);
    else this.fragmented.set(key, standIn.what);
    return standIn;
  }

  /** @param bytes a packet, or its start */
  private inPacket(bytes: Uint8Array): StandIn | undefined {
    const packet = decompressWithoutAddresses(bytes);
    if (isRplPacket(packet as Packet)) return { what: "RPL", bytes: packet.payload.length };
    if (!this.usesTls) return undefined;
    if (packet.kind === "udp") return { what: "DTLS", bytes: packet.payload.length };
    const data = decodeSegmentUnchecked(packet.payload).payload;
    // A record's header is real: handshake (22) or application data (23), version 3.3.
    const startsRecord = (data[0] === 22 || data[0] === 23) && data[1] === 3 && data[2] === 3;
    return { what: "TLS", bytes: Math.max(0, data.length - (startsRecord ? TLS.headBytes : 0)) };
  }
}
