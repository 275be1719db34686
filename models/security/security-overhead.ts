/**
 * Security modes, modelled by their on-air overhead. Keys are pre-shared. Cipher computation is ignored, since radios and microcontrollers
 * have AES in hardware. Wi-Fi boards add the time of a handshake with certificates.
 */

export type Security = "none" | "link" | "tls";

/**
 * Overhead of an encrypted and authenticated IEEE 802.15.4 frame: security control 1, frame counter 4, key index 1, MIC 4 (IEEE Std
 * 802.15.4-2006, 7.6.2; Thread's security level and key mode).
 */
export const LINK_SECURITY_BYTES = 10;

/**
 * TLS 1.3 and DTLS 1.3 with a pre-shared key and AES-128-CCM-8. Source: draft-ietf-iotops-security-protocol-comparison (J. Preuß Mattsson,
 * F. Palombini, M. Vučinić), "Comparison of message sizes … without Connection ID" and "Overhead (8 bytes ICV)".
 */
export const TLS = {
  /** The three flights of a handshake, bytes. */
  flights: [113, 117, 50],
  /** Overhead per record, of which `headBytes` are the header. */
  recordBytes: 14,
  headBytes: 5,
} as const;
export const DTLS = {
  flights: [130, 146, 55],
  recordBytes: 11,
  headBytes: 2,
  /** ACK of the last flight with one record number (RFC 9147 §7): header 2, list 18, type 1, integrity code 8. */
  acknowledgementBytes: 29,
  /** Initial and maximum retransmission timeout; it doubles on each retry (RFC 9147 §5.8.2). */
  firstWaitUs: 1_000_000,
  lastWaitUs: 60_000_000,
} as const;
