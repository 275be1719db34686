/**
 * Caches a frame's decoded packet on the frame itself, so that all receivers share one decoding. A symbol property is several times faster
 * to read than a WeakMap, and adds no GC work.
 */
import { isBetweenNeighbours, type Packet } from "./sixlowpan/iphc.ts";

const PACKET = Symbol("packet");
const DATAGRAM = Symbol("datagram");

const SENT = Symbol("sent");

type Remembering = Uint8Array & {
  [PACKET]?: Packet | undefined;
  [DATAGRAM]?: Uint8Array | undefined;
  [SENT]?: number | undefined;
};

/** Returns a frame's cached single-hop datagram payload, if any. */
export function datagramKnown(frame: Uint8Array): Uint8Array | undefined {
  return (frame as Remembering)[DATAGRAM];
}

/** Returns a frame's cached routed packet, if any. */
export function packetKnown(frame: Uint8Array): Packet | undefined {
  return (frame as Remembering)[PACKET];
}

/**
 * Caches a frame's decoded packet until its buffer is reused.
 * @param sentUs simulation time of the send call, for timed broadcasts
 */
export function rememberPacket(frame: Uint8Array, packet: Packet, sentUs?: number): void {
  const remembering: Remembering = frame;
  const isForNeighbours = isBetweenNeighbours(packet);
  remembering[DATAGRAM] = isForNeighbours ? packet.payload : undefined;
  remembering[PACKET] = isForNeighbours ? undefined : packet;
  remembering[SENT] = sentUs;
}

/** Returns the send time of a timed broadcast; `undefined` for other frames. */
export function sentAtUs(frame: Uint8Array): number | undefined {
  return (frame as Remembering)[SENT];
}

/** Copies a frame so that it survives buffer reuse. A routed packet will be decoded again. */
export function keptCopy(frame: Uint8Array): Uint8Array {
  const known: Remembering = frame;
  const copy: Remembering = frame.slice();
  copy[DATAGRAM] = known[DATAGRAM]?.slice();
  copy[SENT] = known[SENT];
  return copy;
}

/** Copies the cached decoding to an equivalent frame. */
export function shareMemo(from: Uint8Array, to: Uint8Array): void {
  const [known, copy]: [Remembering, Remembering] = [from, to];
  copy[DATAGRAM] = known[DATAGRAM];
  copy[PACKET] = known[PACKET];
  copy[SENT] = known[SENT];
}
