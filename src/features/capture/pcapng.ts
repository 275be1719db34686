/** Blocks of the pcapng file format (draft-ietf-opsawg-pcapng), little-endian, with timestamps in µs. */

const BLOCK = { section: 0x0a0d0d0a, interface: 1, packet: 6 } as const;
/** Option codes; the meaning of all but `comment` depends on the block. */
const OPTION = { comment: 1, interfaceName: 2, flags: 2, application: 4 } as const;
const DIRECTION = { none: 0, inbound: 1, outbound: 2 } as const;
const BYTE_ORDER_MAGIC = 0x1a2b3c4d;
const UNKNOWN_LENGTH = 0xffffffff;
const WORD = 2 ** 32;

/** A packet's bytes, and its true length, which is greater if it is truncated. */
export interface PacketBytes {
  /** The LINKTYPE_ value of its format. */
  readonly linkType: number;
  readonly data: Uint8Array;
  readonly length: number;
  readonly comments: string[];
}

export interface CapturedPacket extends PacketBytes {
  readonly atUs: number;
  readonly direction: keyof typeof DIRECTION;
}

type Option = readonly [code: number, value: string | Uint8Array];

/** The Section Header Block that starts a file: version 1.0, of unknown length. */
export function sectionBlock(application: string, comment: string): Buffer {
  const options: Option[] = [
    [OPTION.comment, comment],
    [OPTION.application, application],
  ];
  return block(BLOCK.section, [BYTE_ORDER_MAGIC, 1, UNKNOWN_LENGTH, UNKNOWN_LENGTH], options);
}

/** An Interface Description Block without a snapshot length. Interfaces are numbered in the order of their blocks. */
export function interfaceBlock(linkType: number, name: string): Buffer {
  return block(BLOCK.interface, [linkType, 0], [[OPTION.interfaceName, name]]);
}

/** An Enhanced Packet Block. */
export function packetBlock(interfaceId: number, { atUs, data, length, direction, comments }: CapturedPacket): Buffer {
  const options = comments.map((text): Option => [OPTION.comment, text]);
  options.push([OPTION.flags, Uint8Array.of(DIRECTION[direction], 0, 0, 0)]);
  return block(BLOCK.packet, [interfaceId, Math.floor(atUs / WORD), atUs % WORD, data.length, length], options, data);
}

const padded = (bytes: number): number => 4 * Math.ceil(bytes / 4);

/** Type, length, 32-bit fields, data, options, the end of options (zeros), and the length again. */
function block(type: number, fields: readonly number[], options: readonly Option[], data?: Uint8Array): Buffer {
  const optionBytes = options.reduce((sum, [, value]) => sum + 4 + padded(Buffer.byteLength(value)), 0);
  const length = 16 + 4 * fields.length + padded(data?.length ?? 0) + optionBytes;
  const bytes = Buffer.allocUnsafe(length).fill(0);
  let at = 0;
  for (const field of [type, length, ...fields]) at = bytes.writeUInt32LE(field, at);
  if (data !== undefined) bytes.set(data, at);
  at += padded(data?.length ?? 0);
  for (const [code, value] of options) {
    const content = typeof value === "string" ? Buffer.from(value) : value;
    at = bytes.writeUInt16LE(content.length, bytes.writeUInt16LE(code, at));
    bytes.set(content, at);
    at += padded(content.length);
  }
  bytes.writeUInt32LE(length, length - 4);
  return bytes;
}
