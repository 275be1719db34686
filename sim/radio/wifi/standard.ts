/** Timing and frame sizes of IEEE 802.11 at 2.4 GHz (IEEE Std 802.11-2016; airtimes agree with ns-3's WifiPhy). */
import { BITS_PER_BYTE } from "../../../models/base/units.ts";

/** Short interframe space (tables 15-4, 19-25). */
export const SIFS_US = 10;
/** Frame control, duration, three addresses, sequence and QoS; FCS. */
export const DATA_HEADER_BYTES = 26 + 4;
/** LLC and SNAP, and WPA2's CCMP. */
const LLC_CCMP_BYTES = 8 + 16;
/** Link-layer overhead of an IP packet. */
export const IP_FRAME_BYTES = DATA_HEADER_BYTES + LLC_CCMP_BYTES;
/** The Ethernet MTU behind the access point. */
export const MTU_BYTES = 1500;
/** Extra header bytes of IPv6 over IPv4, which most such networks use. */
export const IPV6_EXTRA_BYTES = 20;
export const ACKNOWLEDGEMENT_BYTES = 14;
/** The usual one of dot11LongRetryLimit and dot11ShortRetryLimit: at most eight transmissions. */
export const RETRIES = 7;
/** Maximum contention window, CWmax (table 15-4). */
export const CW_MAX = 1023;

/** An active scan stays this long on each of the band's 13 channels (ESP-IDF, esp_wifi_scan_start: scan_time.active.max). */
export const SCAN_CHANNEL_US = 120_000;
export const SCAN_US: number = 13 * SCAN_CHANNEL_US;

/**
 * Overhead of ESP-NOW's action frames: header and FCS, category, organisation, random value and element header (ESP-IDF Programming Guide,
 * ESP-NOW, Frame Format).
 */
export const ESP_NOW_HEADER_BYTES = 24 + 1 + 3 + 4 + 7 + 4;
/** Maximum payload of ESP-NOW version 1 (same source). */
export const ESP_NOW_BYTES = 250;

/** A multi-frame ESP-NOW message counts as one frame, longer than any IP packet. */
export const MAX_FRAME_BYTES: number = MTU_BYTES + Math.ceil(MTU_BYTES / ESP_NOW_BYTES) * ESP_NOW_HEADER_BYTES;

/** Time on air with DSSS or CCK, and the long preamble, µs (clause 15.2.2, 16.2.2). */
export function dsssUs(mpduBytes: number, mbitPerS: number): number {
  return 192 + Math.ceil((BITS_PER_BYTE * mpduBytes) / mbitPerS);
}

/** Time on air in 20 MHz channels of 802.11n, mixed format, with the extension of the 2.4 GHz band, µs (clause 19.4.3). */
export function ht20Us(mpduBytes: number, bitsPerSymbol: number): number {
  const service = 16;
  const tail = 6;
  return 36 + 4 * Math.ceil((service + BITS_PER_BYTE * mpduBytes + tail) / bitsPerSymbol) + 6;
}
