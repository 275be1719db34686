/** Finds the derived vectors whose finer steps would cost a further frame. Only the loaded scenario has each row's radio and framing. */

import { DTLS } from "../../../models/security/security-overhead.ts";
import { countDatagramFrames } from "../../../sim/net/fragment-count.ts";
import { COMPRESSED_BYTES } from "../../../sim/net/sixlowpan/iphc.ts";
import { typicalEvent } from "../../../sim/protocol/resonance/resonance.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { RadioError } from "../../../sim/radio/radio-site.ts";
import { scenarioOfProtocols } from "../../scenario/network-overrides.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";

/** A node's name may be this much longer than the typical one, as an EUI-64 in hexadecimal is. Our choice. */
const LONGER_BYTES = 8;
/** A name may have one character, and a frame to a neighbour has a shorter header than a relayed one. */
const SHORTER_BYTES = 7 + COMPRESSED_BYTES.udpRelayed - COMPRESSED_BYTES.udp;

/** By row, the largest size that takes no more frames than the smallest with an equal filter. It omits the rows that have that size. */
export function findSizesWithinFrames(scenario: Scenario): ReadonlyMap<string, number> {
  const limits = new Map<string, number>();
  for (const [name, sizes = []] of Object.entries(scenario.vectors?.sizes ?? {})) {
    const isDerived = scenario.derived.some(({ path }) => path === `protocols.${name}.encoder.dimensions`);
    if (!isDerived || sizes.length < 2) continue;
    const { settings } = scenarioOfProtocols(scenario, [name]);
    const context = { epochMs: settings.epochMs, gateways: settings.nodes.gateways };
    // Only the rows of Resonance have sizes.
    const bytesOf = (size: number): number => typicalEvent(settings.protocols[name] as never, size, context).length;
    const fewest = countFrames(bytesOf(sizes[0]) - SHORTER_BYTES, settings);
    const fits = (size: number): boolean =>
      countFrames(bytesOf(size) + LONGER_BYTES, settings).every((frames, i) => frames <= fewest[i]);
    const largest = sizes.findLast(fits) ?? sizes[0];
    if (largest < sizes.at(-1)!) limits.set(name, largest);
  }
  return limits;
}

/** A message's frames, for each size that the radio's frames can have. */
function countFrames(bytes: number, { radio, security }: Settings): readonly number[] {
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
