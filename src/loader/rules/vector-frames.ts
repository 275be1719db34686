/** Finds the longest vector that costs a row no further frame. */

import { DTLS } from "../../../models/security/security-overhead.ts";
import { countDatagramFrames } from "../../../sim/net/fragment-count.ts";
import { COMPRESSED_BYTES } from "../../../sim/net/sixlowpan/iphc.ts";
import { typicalEvent } from "../../../sim/protocol/resonance/resonance.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { RadioError } from "../../../sim/radio/radio-site.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { Row } from "../row.ts";
import type { Site } from "../site.ts";

/** A node's name may be this much longer than the typical one, as an EUI-64 in hexadecimal is. Our choice. */
const LONGER_BYTES = 8;
/** A name may have one character, and a frame to a neighbour has a shorter header than a relayed one. */
const SHORTER_BYTES = 7 + COMPRESSED_BYTES.udpRelayed - COMPRESSED_BYTES.udp;

/**
 * The largest size that takes no more frames than the smallest.
 * @param sizes ascending, for a row of Resonance
 */
export function largestWithinFrames(site: Site, row: Row, sizes: readonly number[]): number {
  const context = { epochMs: site.epochMs, gateways: site.settings.nodes.gateways };
  // A threshold in the sensor's unit is not yet converted, and has no bearing on an event's length.
  if (sizes.length < 2 || row.invalidKeys.some((key) => key !== "threshold")) return sizes.at(-1)!;
  const framesOf = (size: number, moreBytes: number): readonly number[] =>
    countFrames(
      typicalEvent(row.settings as never, size, context).length + moreBytes,
      row.radio,
      site.settings.security,
    );
  const fewest = framesOf(sizes[0], -SHORTER_BYTES);
  return sizes.findLast((size) => framesOf(size, LONGER_BYTES).every((frames, i) => frames <= fewest[i])) ?? sizes[0];
}

/** A message's frames, for each size that the radio's frames can have. */
function countFrames(bytes: number, radio: Settings["radio"], security: Settings["security"]): readonly number[] {
  const datagramBytes = bytes + (security === "tls" ? DTLS.recordBytes : 0);
  try {
    const sizes = findRadio(radio.kind)?.payloadSizesBytes?.(radio) ?? [];
    return sizes.map((payloadBytes) => countDatagramFrames(datagramBytes, { payloadBytes }, security));
  } catch (error) {
    // The set-up refuses these settings, and names their line.
    if (error instanceof RadioError) return [];
    throw error;
  }
}
