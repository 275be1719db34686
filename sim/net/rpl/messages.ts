/**
 * RPL control messages (RFC 6550 §6), with the lengths of Contiki-NG (os/net/routing/rpl-lite/rpl-icmp6.c). They are sent over UDP instead
 * of ICMPv6; a one-byte type field makes the packets equally long.
 */

import { arenaBytes } from "../../../models/base/arena.ts";
import { INITIAL_HOP_LIMIT, type Packet, UDP_PORT_BASE, type UdpPacket } from "../sixlowpan/iphc.ts";

/** A port that compresses to four bits. */
export const RPL_PORT = UDP_PORT_BASE + 2;

/** ICMPv6 codes. */
export const RPL_CODE = {
  /** DIS: solicits the neighbours' ranks. */
  solicitation: 0,
  /** DIO: advertises the sender's rank. */
  information: 1,
  /** DAO, which reports a node's parent to the gateway, and DAO-ACK. */
  advertisement: 2,
  acknowledgement: 3,
} as const;

/** Length after the ICMPv6 header, by code. A DIO includes configuration and prefix, a DAO target and parent. */
const BODY_BYTES = [2, 24 + 16 + 32, 4 + 20 + 22, 4];
/** The rank follows the instance ID and version. */
const RANK_OFFSET = 1 + 2;

/** Creates a message with a zeroed body. */
export function createRplMessage(code: number): Uint8Array {
  const message = arenaBytes(1 + BODY_BYTES[code]);
  message[0] = code;
  return message;
}

/**
 * Creates a DIO.
 * @param rank an integer from 0 to 65535
 */
export function createDio(rank: number): Uint8Array {
  const message = createRplMessage(RPL_CODE.information);
  message[RANK_OFFSET] = rank >>> 8;
  message[RANK_OFFSET + 1] = rank;
  return message;
}

/** Returns the rank in a DIO. */
export function readDioRank(message: Uint8Array): number {
  return message[RANK_OFFSET] * 256 + message[RANK_OFFSET + 1];
}

/** Wraps a message in a packet between two short addresses. */
export function createRplPacket(source: number, destination: number, payload: Uint8Array): UdpPacket {
  // No spread: every receiver reads these fields, which must lie within the object.
  return {
    kind: "udp",
    source,
    destination,
    hopLimit: INITIAL_HOP_LIMIT,
    sourcePort: RPL_PORT,
    destinationPort: RPL_PORT,
    payload,
  };
}

/** The name of a control message; `undefined` for other packets. */
export function rplMessageName(packet: Packet): string | undefined {
  return isRplPacket(packet) ? `RPL ${["DIS", "DIO", "DAO", "DAO-ACK"][packet.payload[0]]}` : undefined;
}

/** Whether a packet is one of RPL's control messages. */
export function isRplPacket(packet: Packet): boolean {
  return packet.kind === "udp" && packet.destinationPort === RPL_PORT;
}
