/** Packet sizes and timing of Bluetooth LE advertising at 1 Mbit/s (Bluetooth Core Specification 5.4, volume 6, part B). */

const US_PER_BYTE = 8;
/** Preamble and access address (2.1.1, 2.1.2). */
const SYNCHRONISATION_BYTES = 1 + 4;
/** Header, advertiser address and CRC (2.3, 2.3.1.3, 3.1.1). */
const HEADER_BYTES = 2 + 6 + 3;
/** Maximum advertising data (2.3.1.3). */
const ADVERTISING_BYTES = 31;
/** Length and type of an AD structure (volume 3, part C, 11). */
const ELEMENT_BYTES = 2;
/** Company identifier in manufacturer-specific data (Core Specification Supplement, part A, 1.4). */
const COMPANY_BYTES = 2;

/** Advertising channels 37, 38 and 39; each event uses all three (4.4.2.1). */
export const CHANNELS = 3;
/** Maximum random delay added to the advertising interval (4.4.2.2.1). */
export const LONGEST_DELAY_US = 10_000;
/** Including header and CRC. */
export const LONGEST_FRAME_BYTES = HEADER_BYTES + ADVERTISING_BYTES;
/** Maximum payload of a beacon, and of a protocol with its own AD type, such as Bluetooth mesh. */
export const BEACON_BYTES = ADVERTISING_BYTES - ELEMENT_BYTES - COMPANY_BYTES;
export const ELEMENT_PAYLOAD_BYTES = ADVERTISING_BYTES - ELEMENT_BYTES;

/**
 * Packet length for a message.
 * @param hasOwnType true if no company identifier is needed
 */
export function frameBytes(messageBytes: number, hasOwnType: boolean): number {
  return HEADER_BYTES + ELEMENT_BYTES + (hasOwnType ? 0 : COMPANY_BYTES) + messageBytes;
}

/** Time on air of a packet, µs. */
export function airtimeUs(bytes: number): number {
  return US_PER_BYTE * (SYNCHRONISATION_BYTES + bytes);
}
