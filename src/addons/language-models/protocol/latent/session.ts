/** Configuration, encryption and handshake frames shared by both ends of a latent-stream session. */

import { bits32, deriveKey, type RngKey } from "../../../../../models/base/random.ts";
import { type Agreement, sessionSalt } from "../../../../../sim/protocol/resonance/handshake/agreement.ts";
import type { Capabilities } from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import { encodeOnStream, peekStreamId } from "../../../../../sim/protocol/resonance/stream-ids.ts";
import {
  type Direction,
  KEY_BYTES,
  Opener,
  Sealer,
  type SealerState,
} from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import {
  FLAG,
  type FrameHeader,
  HEADER_OFFSET,
  TYPE,
} from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { spaceHash32 } from "../../../../../sim/protocol/resonance/v-frames/space-hash.ts";
import type { ChunkPlan } from "./latent-state.ts";
import type { Precision } from "./quantisation.ts";
import type { StateSource } from "./state-source.ts";

/** Configuration shared by all nodes. */
export interface LatentNetwork extends ChunkPlan {
  readonly key: RngKey;
  readonly states: StateSource;
  readonly precision: Precision | "adaptive";
  readonly retransmits: boolean;
  /** Plain datagrams, or reliable packets ordered globally (tcp) or per stream (quic). */
  readonly transport: "udp" | "tcp" | "quic";
  /** Stream idle time before the receiver sends a NACK. */
  readonly nackDelayUs: number;
  /** Timeout before the sender probes; doubles each time. */
  readonly probeTimeoutUs: number;
  /** Probes before a stream is abandoned. */
  readonly attempts: number;
  /** Concurrent streams per node. */
  readonly streams: number;
  /** Receive buffer per sender, bytes. */
  readonly bufferBytes: number;
  readonly compresses: boolean;
  readonly capabilities: Capabilities;
}

/** Stream ID of handshakes; states use 1 and up. */
export const HANDSHAKE_STREAM = 0;
/** Streams per encrypted session: each uses three of a sealer's 4096 counters. */
export const SESSION_STREAMS_MAX = 1000;

/**
 * A node's handshake capabilities.
 * @param dimensions of a hidden state
 * @param hasQ4 whether Q4 may be used
 */
export function latentCapabilities(
  dimensions: number,
  compresses: boolean,
  seals: boolean,
  hasQ4 = false,
): Capabilities {
  const space = { spaceId: "latent-stream", arch: `${dimensions}`, dataSig: "" };
  return {
    protocols: [1],
    dModel: dimensions,
    spaceId: space.spaceId,
    spaceHash32: spaceHash32(space),
    compress: compresses ? ["zstd"] : [],
    crypto: seals ? ["xchacha20poly1305"] : [],
    sealedOnly: seals,
    critique: false,
    dtypes: hasQ4 ? ["f16", "i8", "q4"] : ["f16", "i8"],
    align: false,
  };
}

/**
 * Encodes a handshake document.
 * @param ordinal the sender's sequence number
 */
export function handshakeFrame(document: JsonObject, ordinal: number, { capabilities }: LatentNetwork): Uint8Array {
  return encodeOnStream(sync(document), HANDSHAKE_STREAM, ordinal, capabilities.spaceHash32);
}

/** Whether a frame, or its first fragment, belongs to a handshake. */
export function looksLikeHandshake(bytes: Uint8Array): boolean {
  const isSync = bytes[HEADER_OFFSET.type] === TYPE.sync && bytes.length >= HEADER_OFFSET.frameSeq;
  return isSync && peekStreamId(bytes) === HANDSHAKE_STREAM;
}

/** The encryptor for one direction; `undefined` in a plaintext session. */
export function createSealer(agreement: Agreement, direction: Direction, key: RngKey, state?: SealerState) {
  return isSealed(agreement) ? new Sealer(sealedSession(agreement, direction, key), state) : undefined;
}

/** The decryptor for one direction; `undefined` in a plaintext session. */
export function createOpener(agreement: Agreement, direction: Direction, key: RngKey): Opener | undefined {
  return isSealed(agreement) ? new Opener(sealedSession(agreement, direction, key)) : undefined;
}

/** Whether all frames except the handshake must be encrypted. */
export function isSealed({ terms }: Agreement): boolean {
  return terms.crypto !== "none";
}

/** False for a plaintext frame in an encrypted session. */
export function meetsSealRequirement({ flags }: Pick<FrameHeader, "flags">, agreement: Agreement): boolean {
  return !isSealed(agreement) || (flags & FLAG.xchacha) !== 0;
}

function sealedSession(agreement: Agreement, direction: Direction, key: RngKey) {
  const shared = deriveKey(key, "latent-stream");
  const bytes = new Uint8Array(KEY_BYTES);
  const view = new DataView(bytes.buffer);
  for (let word = 0; word < KEY_BYTES / 4; word++) view.setUint32(4 * word, bits32(shared, word), true);
  return { key: bytes, salt: sessionSalt(agreement), direction };
}
