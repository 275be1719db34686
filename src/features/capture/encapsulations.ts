/**
 * Turns simulated frames into packets that Wireshark reads. Headers are built only from what was simulated. A packet is truncated where its
 * content ends and only a length remains, and a comment says so.
 */

import { concatBytes, NO_BYTES } from "../../../models/base/bytes.ts";
import { catchExpected } from "../../../models/base/codec-errors.ts";
import { ALL_NODES, NEXT_HEADER } from "../../../sim/net/sixlowpan/address-and-checksum.ts";
import { decompress, headerLengths, SixlowpanError } from "../../../sim/net/sixlowpan/iphc.ts";
import { LORAWAN_SYNC_WORD } from "../../../sim/protocol/baseline/lorawan/lorawan.ts";
import type { Encapsulation, FrameEvent, ReceptionEvent } from "../../run/phases/observers.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import type { PacketBytes } from "./pcapng.ts";
import { plainPayload, type StandIn } from "./stand-ins.ts";

/** LINKTYPE_ values. The tests check these, and the header fields below, against the dissectors of Wireshark. */
const LINK_TYPE = { wlan: 105, user: 147, wpan: 195, ipv6: 229, bluetoothLe: 251, loraTap: 270, wpanTap: 283 } as const;

type Signal = Pick<ReceptionEvent, "rssiDbm" | "snrDb">;
type Encoder = (frame: FrameEvent, standIn: StandIn | undefined, signal: Signal, protocolKind: string) => PacketBytes;

const lengthOnly = (what: string): string => `Truncated: only the length of ${what} is simulated`;
const little16 = (value: number): number[] => [value & 0xff, (value >>> 8) & 0xff];
const big16 = (value: number): number[] => little16(value).reverse();

/** A packet that ends before its stand-in, if it has one. */
function packetOf(linkType: number, header: ArrayLike<number>, body: Uint8Array, standIn?: StandIn): PacketBytes {
  const cutBytes = standIn?.bytes ?? 0;
  const data = concatBytes([Uint8Array.from(header), body.subarray(0, body.length - cutBytes)]);
  return { linkType, data, length: data.length + cutBytes, comments: cutBytes > 0 ? [lengthOnly(standIn!.what)] : [] };
}

/** The same packet with a greater true length. */
function extended(packet: PacketBytes, length: number, what: string): PacketBytes {
  return length > packet.length ? { ...packet, length, comments: [...packet.comments, lengthOnly(what)] } : packet;
}

/** A packet of which nothing but the length is known. */
export function emptyPacket(length: number): PacketBytes {
  return extended(packetOf(LINK_TYPE.user, [], NO_BYTES), length, "this frame");
}

// IEEE 802.15.4, with the header that the built-in MAC charges, or as another MAC built it.

const FRAME_TYPE = { data: 1, ack: 2, poll: 3 } as const;
/** Bits of the frame control field. `addressing`: one PAN identifier and two short addresses. */
const CONTROL = { secured: 0x1008, pending: 0x10, ackRequest: 0x20, addressing: 0x8840 } as const;
/** Security level 5 (ENC-MIC-32) and a key index, whose overhead the simulator charges. */
const SECURITY_CONTROL = 0x0d;
/** Preamble, delimiter and length are charged, but no part of a capture. */
const PHY_OVERHEAD_BYTES = 6;
const FCS_BYTES = 2;

function macFrame(frame: FrameEvent, standIn: StandIn | undefined): PacketBytes {
  const { type, sequence = 0, payload, destinationAddress } = frame;
  const mpduBytes = frame.onAirBytes - PHY_OVERHEAD_BYTES;
  if (frame.mpdu !== undefined) return withFcs(packetOf(LINK_TYPE.wpan, [], frame.mpdu, standIn), mpduBytes);
  const isSecured = frame.securityBytes > 0;
  let control = FRAME_TYPE[type] | (frame.isFramePending ? CONTROL.pending : 0) | (isSecured ? CONTROL.secured : 0);
  if (type !== "ack") control |= CONTROL.addressing | (destinationAddress === ALL_NODES ? 0 : CONTROL.ackRequest);
  // Each gateway's network has its own addresses, so it is a PAN; 0xffff is the broadcast PAN.
  const addresses = type === "ack" ? [] : [frame.network % ALL_NODES, destinationAddress, frame.senderAddress];
  const header = [...little16(control), sequence, ...addresses.flatMap(little16)];
  if (isSecured)
    return extended(packetOf(LINK_TYPE.wpan, [...header, SECURITY_CONTROL], NO_BYTES), mpduBytes, "link security");
  return withFcs(packetOf(LINK_TYPE.wpan, header, payload, standIn), mpduBytes);
}

/** Ends a whole packet with its FCS. */
function withFcs(packet: PacketBytes, mpduBytes: number): PacketBytes {
  const paddingBytes = mpduBytes - packet.length - FCS_BYTES;
  if (paddingBytes > 0) return extended(packet, mpduBytes, `the padding (${paddingBytes} B)`);
  const isWhole = packet.data.length === packet.length;
  const data = isWhole ? concatBytes([packet.data, Uint8Array.from(little16(fcs(packet.data)))]) : packet.data;
  return { ...packet, data, length: mpduBytes };
}

/** The ITU-T CRC-16, least significant bit first. */
function fcs(bytes: Uint8Array): number {
  let crc = 0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x8408 : 0);
  }
  return crc;
}

/** Field types of the TAP header (Wireshark, packet-ieee802154.c). A field has a type, a length and a value padded to 4 bytes. */
const TAP_FIELD = { fcsType: 0, rssi: 1, channel: 3 } as const;

/** A frame with a signal strength or a channel gets a TAP header, which also declares a 16-bit FCS. */
const wpan: Encoder = (frame, standIn, { rssiDbm }) => {
  const packet = macFrame(frame, standIn);
  const { channel } = frame;
  if ((rssiDbm ?? channel) === undefined) return packet;
  const fields = [TAP_FIELD.fcsType, 0, 1, 0, 1, 0, 0, 0];
  // The channel's page is 0.
  if (channel !== undefined) fields.push(TAP_FIELD.channel, 0, 3, 0, channel, 0, 0, 0);
  if (rssiDbm !== undefined) fields.push(TAP_FIELD.rssi, 0, 4, 0, 0, 0, 0, 0);
  const tap = Buffer.from([0, 0, 4 + fields.length, 0, ...fields]);
  if (rssiDbm !== undefined) tap.writeFloatLE(rssiDbm, tap.length - 4);
  const data = concatBytes([tap, packet.data]);
  return { ...packet, linkType: LINK_TYPE.wpanTap, data, length: tap.length + packet.length };
};

// LoRaTap version 0 (eriknl/LoRaTap; alpov/LoRaTap for the value that means "not available").

const LORATAP = { bytes: 15, stepHz: 125_000, floorDbm: -139, noRssi: 255 } as const;

const loraTap: Encoder = (frame, standIn, { rssiDbm, snrDb = 0 }, protocolKind) => {
  const { frequencyHz, bandwidthHz, spreadingFactor, syncWord } = frame.lora!;
  const { payloadFormat } = frame;
  const steps = bandwidthHz / LORATAP.stepHz;
  // Whole dB at any SNR, as Wireshark reads it; loratap.h has quarters of a dB where the SNR is negative.
  const rssi = rssiDbm === undefined || rssiDbm < LORATAP.floorDbm ? LORATAP.noRssi : rssiDbm - LORATAP.floorDbm;
  const snrQuarters = Math.max(-128, Math.min(127, 4 * snrDb));
  const header = [
    ...[0, 0, ...big16(LORATAP.bytes), ...big16(frequencyHz >>> 16), ...big16(frequencyHz)],
    ...[Number.isInteger(steps) ? steps : 0, spreadingFactor],
    ...[rssi, LORATAP.noRssi, LORATAP.noRssi, snrQuarters].map(Math.round),
    // The built-in MAC simulates no sync word, but Wireshark chooses the next dissector by it.
    syncWord ?? (payloadFormat === "lorawan" ? LORAWAN_SYNC_WORD : (profileOf(protocolKind).loraSyncWord ?? 0)),
  ];
  const isSecured = frame.securityBytes > 0;
  const packet = packetOf(
    LINK_TYPE.loraTap,
    header,
    isSecured ? NO_BYTES : frame.payload,
    isSecured ? undefined : standIn,
  );
  const length = LORATAP.bytes + frame.onAirBytes;
  // Wireshark 4.0 shows "not available" as a figure, and the SNR field has no such value.
  if (rssi === LORATAP.noRssi) packet.comments.push("No RSSI in LoRaTap: 116 dBm means not available");
  if (isSecured) return extended(packet, length, "link security");
  // The MIC is not cut off, since Wireshark 4.0 would show the payload's last bytes in its place.
  if (payloadFormat !== "6lowpan" && syncWord === undefined)
    packet.comments.push("Not encrypted: integrity codes and keys are placeholders");
  return extended(packet, length, "the link header, which would come first,");
};

// IPv6 and UDP.

const MAX_IPV6_PAYLOAD_BYTES = 0xffff;
const UDP_HEADER_BYTES = 8;

function ipv6Address(short: number, group = 1): number[] {
  const words = short === ALL_NODES ? [0xff02, 0, 0, 0, 0, 0, 0, group] : [0x2001, 0xdb8, 0, 0, 0, 0xff, 0xfe00, short];
  return words.flatMap(big16);
}

/** The decompressed packet; only the frame's length if it holds no whole packet. */
const ipv6: Encoder = (frame, standIn) => {
  const bytes = plainPayload(frame);
  const packet = catchExpected([SixlowpanError], () =>
    decompress(bytes, frame.senderAddress, frame.destinationAddress),
  );
  const length = (packet?.kind === "udp" ? UDP_HEADER_BYTES : 0) + (packet?.payload.length ?? 0);
  if (packet === undefined || length > MAX_IPV6_PAYLOAD_BYTES) return emptyPacket(frame.onAirBytes);
  const header = [0x60, 0, 0, 0, ...big16(length), NEXT_HEADER[packet.kind], packet.hopLimit];
  header.push(
    ...ipv6Address(packet.source),
    ...ipv6Address(packet.destination, packet.kind === "udp" ? packet.group : undefined),
  );
  if (packet.kind === "udp") {
    // The checksum is the simulated one, which ends the compressed header.
    const end = headerLengths(bytes).compressed;
    header.push(...[packet.sourcePort, packet.destinationPort, length].flatMap(big16), ...bytes.subarray(end - 2, end));
  }
  return packetOf(LINK_TYPE.ipv6, header, packet.payload, standIn);
};

/** Frame control of an ACK and of an action frame, which ESP-NOW uses. */
const WLAN_CONTROL = { ack: [0xd4, 0], action: [0xd0, 0] } as const;

const wlan: Encoder = ({ type, onAirBytes }) =>
  extended(
    packetOf(LINK_TYPE.wlan, WLAN_CONTROL[type === "ack" ? type : "action"], NO_BYTES),
    onAirBytes,
    "this frame",
  );

/** The access address of advertisements, and the type ADV_NONCONN_IND. */
const ADVERTISING = { accessAddress: [0xd6, 0xbe, 0x89, 0x8e], type: 2, headerAndCrcBytes: 5 } as const;

const advertisement: Encoder = ({ onAirBytes }) => {
  const { accessAddress, type, headerAndCrcBytes } = ADVERTISING;
  const packet = packetOf(LINK_TYPE.bluetoothLe, [...accessAddress, type, onAirBytes - headerAndCrcBytes], NO_BYTES);
  return extended(packet, accessAddress.length + onAirBytes, "this frame");
};

/** The encoder of each encapsulation. */
export const ENCODERS: { readonly [encapsulation in Encapsulation]: Encoder } = {
  wpan,
  "lora-phy": loraTap,
  ip: ipv6,
  opaque: ipv6,
  wlan,
  "le-advertising": advertisement,
};
