/**
 * MeshCore packet and payload codec.
 *
 * | size | field |
 * |---|---|
 * | 1 | route type (2 bits), payload type (4 bits), version (2 bits, 0) |
 * | 1 | path length (6 bits), hash size minus one (2 bits, 0) |
 * | n | path of repeater hashes: floods append, direct packets consume |
 * | … | payload |
 *
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), docs/packet_format.md, src/Packet.cpp and src/MeshCore.h.
 */
import { EventError } from "../../mesh/event-error.ts";
import { DecodeCache } from "../../mesh/frame-memo.ts";

export const PAYLOAD_BYTES_MAX = 184;
/** `MAX_PATH_SIZE`; the length has six bits. */
export const PATH_MAX = 63;

export type Route = "flood" | "direct";
const ROUTES = { flood: 1, direct: 2 } as const;

/** Payload types. */
export const TYPE = { text: 2, ack: 3, advert: 4, groupText: 5, groupData: 6, path: 8 } as const;

export interface MeshCorePacket {
  readonly route: Route;
  readonly type: number;
  /** Repeaters passed (flood) or still to pass (direct). */
  readonly path: readonly number[];
  readonly payload: Uint8Array;
  /** Type and payload as a string: equal for all copies, whatever the path. */
  readonly identity: string;
}

/** Encoded length of a packet. */
export function frameBytes({ path, payload }: Pick<MeshCorePacket, "path" | "payload">): number {
  return 2 + path.length + payload.length;
}

export function encodePacket({ route, type, path, payload }: Omit<MeshCorePacket, "identity">): Uint8Array {
  if (path.length > PATH_MAX || payload.length > PAYLOAD_BYTES_MAX)
    throw new RangeError(`A packet holds ${PATH_MAX} steps and ${PAYLOAD_BYTES_MAX} bytes.`);
  const bytes = new Uint8Array(frameBytes({ path, payload }));
  bytes[0] = ROUTES[route] | (type << 2);
  bytes[1] = path.length;
  bytes.set(path, 2);
  bytes.set(payload, 2 + path.length);
  return bytes;
}

function decode(frame: Uint8Array): MeshCorePacket {
  const route = frame.length < 2 ? undefined : decodeRoute(frame[0]);
  if (route === undefined)
    throw new EventError("malformed", "The frame is neither a flood nor a direct packet of this version.");
  const pathBytes = frame[1];
  const payload = frame.subarray(2 + pathBytes);
  if (pathBytes > PATH_MAX || 2 + pathBytes > frame.length || payload.length > PAYLOAD_BYTES_MAX)
    throw new EventError("malformed", "The path or the payload has a wrong length.");
  const type = (frame[0] >> 2) & 15;
  const identity = String.fromCharCode(type, ...payload);
  return { route, type, path: [...frame.subarray(2, 2 + pathBytes)], payload, identity };
}

function decodeRoute(header: number): Route | undefined {
  if (header >> 6 !== 0) return undefined;
  return (header & 3) === ROUTES.flood ? "flood" : (header & 3) === ROUTES.direct ? "direct" : undefined;
}

const memo = new DecodeCache(decode, EventError);

/** Decodes a frame; `undefined` if malformed. Cached per frame, whose bytes must not change. */
export function decodePacket(frame: Uint8Array): MeshCorePacket | undefined {
  return memo.tryDecode(frame);
}

/** Re-encodes a packet with another path. */
export function withPath(packet: MeshCorePacket, path: readonly number[]): Uint8Array {
  const next = { ...packet, path };
  const frame = encodePacket(next);
  memo.prime(frame, next);
  return frame;
}
