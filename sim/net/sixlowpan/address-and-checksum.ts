/**
 * IPv6 addresses of simulated nodes, and the Internet checksum.
 * Short address `a` maps to 2001:db8::ff:fe00:a: the documentation prefix (RFC 3849) as context 0, and the interface identifier of RFC 4944
 * §6 and RFC 6282 §3.2.2.
 */

/** Short address for ff02::1, the link-local all-nodes group (RFC 4291 §2.7.1). */
export const ALL_NODES = 0xffff;
/** Highest short address of a node. */
export const ADDRESS_MAX = 0xfffe;

/** IPv6 next header numbers (IANA protocol numbers). */
export const NEXT_HEADER = { tcp: 6, udp: 17 } as const;

/** Sum of the 16-bit words of 2001:db8:0:0:0:ff:fe00:0. */
const PREFIX_SUM = 0x2001 + 0x0db8 + 0x00ff + 0xfe00;
/** Sum of the 16-bit words of ff02::1. */
const ALL_NODES_SUM = 0xff02 + 0x0001;

/**
 * Returns the unfolded 16-bit word sum of the pseudo-header (RFC 8200 §8.1).
 * @param length bytes of the transport header and payload
 */
export function pseudoHeaderSum(source: number, destination: number, length: number, nextHeader: number): number {
  return addressSum(source) + addressSum(destination) + length + nextHeader;
}

/** Returns the unfolded sum of big-endian 16-bit words, padding an odd last byte with zero. */
export function wordSum(bytes: Uint8Array, from: number, to: number): number {
  let sum = 0;
  let i = from;
  for (; i + 1 < to; i += 2) sum += (bytes[i] << 8) | bytes[i + 1];
  return i < to ? sum + (bytes[i] << 8) : sum;
}

/** Folds and complements a sum into the Internet checksum (RFC 1071). */
export function internetChecksum(sum: number): number {
  let folded = sum;
  while (folded > 0xffff) folded = (folded % 0x10000) + Math.floor(folded / 0x10000);
  return 0xffff - folded;
}

function addressSum(address: number): number {
  return address === ALL_NODES ? ALL_NODES_SUM : PREFIX_SUM + address;
}
