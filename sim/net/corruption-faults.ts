/**
 * Corruption fault: bit errors that pass all lower-layer checksums and reach the protocol.
 * Network headers stay intact, since corrupting them would only lose the packet or misroute it to where a checksum fails.
 */

import { copyBytes } from "../../models/base/byte-tags.ts";
import { deriveKeyFrom, uniformAt } from "../../models/base/random.ts";
import { ActiveFaults, affectedNodeMask } from "../faults/active-faults.ts";
import { type CorruptionFault, faultsOfKind, type WorldFault } from "../faults/fault.ts";
import type { Address } from "../host.ts";
import { LinkFrameCounter } from "./link-frame-counter.ts";
import type { LinkKeys } from "./link-keys.ts";
import type { FaultParts } from "./loss-faults.ts";
import type { NetworkListener } from "./network.ts";

/**
 * Bits flipped per message: the fewest that the IEEE 802.15.4 FCS can miss. CRC-16-CCITT has Hamming distance 4 at such lengths (Koopman
 * and Chakravarty, "Cyclic redundancy code polynomial selection for embedded networks", DSN 2004).
 */
const CHANGED_BITS = 4;
/** Draws per message: whether it is affected, and which bits. */
const DRAWS = 1 + CHANGED_BITS;

export type CorruptionParts = FaultParts & { readonly detectsCorruption: () => boolean };

/** Wraps a network listener with the corruption faults, if there are any. */
export function withCorruptionFaults(
  listener: NetworkListener,
  faults: readonly WorldFault[] | undefined,
  links: LinkKeys | undefined,
  parts: CorruptionParts,
): NetworkListener {
  const corruptionFaults = faultsOfKind(faults, "corrupt");
  if (links === undefined || corruptionFaults.length === 0) return listener;
  const corrupt = createCorrupter(corruptionFaults, links, parts);
  return {
    frameArrived(node, frame, from, sentUs) {
      const bytes = corrupt(node, frame, from);
      if (bytes === frame || !parts.detectsCorruption()) listener.frameArrived(node, bytes, from, sentUs);
      else listener.malformed(node);
    },
    datagramArrived(node, datagram, from, ports) {
      const bytes = corrupt(node, datagram, from);
      if (bytes === datagram || !parts.detectsCorruption()) listener.datagramArrived(node, bytes, from, ports);
      else listener.malformed(node);
    },
    // Each chunk of a stream counts as a message, and uses the RNG key of the node's link to itself.
    streamData: (node, stream, bytes) => listener.streamData(node, stream, corrupt(node, bytes, node)),
    sendEnded: (node, token, outcome) => listener.sendEnded(node, token, outcome),
    malformed: (node) => listener.malformed(node),
    dropped: (node, reason) => listener.dropped(node, reason),
    secured: (node) => listener.secured?.(node),
    streamOpened: (node, stream, incoming) => listener.streamOpened(node, stream, incoming),
    streamWritable: (node, stream) => listener.streamWritable(node, stream),
    streamClosed: (node, stream, why) => listener.streamClosed(node, stream, why),
    random: (node) => listener.random(node),
  };
}

/** Returns a function that corrupts a copy of a message, or returns the same array if it is unaffected. */
export function createCorrupter(faults: readonly CorruptionFault[], links: LinkKeys, parts: CorruptionParts) {
  const count = parts.nodeKeys.length;
  const corruptionFaults = new ActiveFaults(faults, parts.kernel, (fault) => affectedNodeMask(fault, count));
  const counts = new LinkFrameCounter(parts.kernel, count);
  return (node: number, bytes: Uint8Array, from: Address): Uint8Array => {
    const current = corruptionFaults.at(node);
    if (current.length === 0 || bytes.length === 0) return bytes;
    const key = deriveKeyFrom(links.of(from, node).frame, { k0: 3, k1: 0 });
    const first = counts.add(from, node) * DRAWS;
    const draw = (number: number) => uniformAt(key, parts.kernel.nowUs, first + number);
    const hitDraw = draw(0);
    const applicable = current.filter(({ fault }) => hitDraw < fault.share);
    if (applicable.length === 0) return bytes;
    for (const { fault } of applicable) parts.effectiveFaults.add(fault);
    const corrupted = copyBytes(bytes);
    for (let bit = 1; bit <= CHANGED_BITS; bit++) {
      const at = Math.floor(draw(bit) * corrupted.length * 8);
      corrupted[at >> 3] ^= 1 << (at & 7);
    }
    return corrupted;
  };
}
