/**
 * V-Frame body encryption ("sealing"): XChaCha20-Poly1305 (draft-irtf-cfrg-xchacha-03) with the header as associated data. The nonce is
 * implicit (session salt, stream ID, sequence number), so the overhead is the 16-byte tag. Nonce reuse would expose both bodies, hence one
 * key per direction and strictly increasing sequence numbers.
 */
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { FrameError } from "./frame-error.ts";
import type { Frame } from "./frame-format.ts";

export const KEY_BYTES = 32;
export const SALT_BYTES = 12;
export const TAG_BYTES = 16;
const NONCE_BYTES = 24;
/** Counters per sealer; none can ever be evicted. */
const STREAMS_MAX = 4096;

/** The sender's role in the handshake. */
export type Direction = "initiator" | "responder";

export interface SealedSession {
  /** Pre-shared; 32 bytes. */
  readonly key: Uint8Array;
  /** From the handshake; 12 bytes, unique per key. */
  readonly salt: Uint8Array;
  readonly direction: Direction;
}

/** The frame fields that enter the nonce. */
export type FrameIdentity = Pick<Frame, "streamId" | "frameSeq">;

/** The key of one direction: HKDF-SHA256 (RFC 5869) of key and salt, the direction as its info. */
export function directionKey({ key, salt, direction }: SealedSession): Uint8Array {
  if (key.length !== KEY_BYTES) throw wrongLength("key", key, KEY_BYTES);
  if (salt.length !== SALT_BYTES) throw wrongLength("salt", salt, SALT_BYTES);
  return hkdf(sha256, key, salt, utf8ToBytes(direction), KEY_BYTES);
}

function wrongLength(name: string, bytes: Uint8Array, expected: number): FrameError {
  return new FrameError("out-of-range", { found: `a ${name} of ${bytes.length} bytes`, expected: `${expected} bytes` });
}

/** 12 bytes of salt, stream (u32), sequence number (u64), little-endian. */
function buildNonce(salt: Uint8Array, { streamId, frameSeq }: FrameIdentity): Uint8Array {
  const nonce = new Uint8Array(NONCE_BYTES);
  nonce.set(salt);
  const view = new DataView(nonce.buffer);
  view.setUint32(SALT_BYTES, streamId, true);
  view.setBigUint64(SALT_BYTES + 4, frameSeq, true);
  return nonce;
}

/** Highest sequence number sealed per counter, in decimal. If a crash loses it, only a new salt is safe. */
export type SealerState = readonly (readonly [counter: string, highest: string])[];

/** Encrypts the bodies of one direction. */
export class Sealer {
  readonly #key: Uint8Array;
  readonly #salt: Uint8Array;
  /** Highest sequence number sealed, by stream and counter (its two top bits). */
  readonly #highest: Map<string, bigint>;

  /** @param state a saved {@link state} to restore */
  constructor(session: SealedSession, state: SealerState = []) {
    this.#key = directionKey(session);
    this.#salt = session.salt.slice();
    this.#highest = new Map(state.map(([counter, highest]) => [counter, BigInt(highest)]));
  }

  get state(): SealerState {
    return [...this.#highest].map(([counter, highest]) => [counter, `${highest}`]);
  }

  /** @throws FrameError `sequence-reused` unless the number is above all before it */
  seal(identity: FrameIdentity, header: Uint8Array, body: Uint8Array): Uint8Array {
    const { streamId, frameSeq } = identity;
    const counter = `${streamId}:${frameSeq >> 62n}`;
    const highest = this.#highest.get(counter);
    if (highest !== undefined && frameSeq <= highest)
      throw new FrameError("sequence-reused", {
        found: `frame_seq ${frameSeq} of stream ${streamId}`,
        expected: `one above ${highest}`,
        hint: "A retransmitted frame must reuse the same bytes, not be re-encrypted.",
      });
    if (highest === undefined && this.#highest.size >= STREAMS_MAX)
      throw new FrameError("out-of-range", {
        found: `stream ${streamId}`,
        expected: `at most ${STREAMS_MAX} streams in a session`,
        hint: "Begin a session with a new salt.",
      });
    this.#highest.set(counter, frameSeq);
    return xchacha20poly1305(this.#key, buildNonce(this.#salt, identity), header).encrypt(body);
  }
}

/** Decrypts the bodies of one direction. */
export class Opener {
  readonly #key: Uint8Array;
  readonly #salt: Uint8Array;

  constructor(session: SealedSession) {
    this.#key = directionKey(session);
    this.#salt = session.salt.slice();
  }

  /** @throws FrameError `bad-seal` */
  open(identity: FrameIdentity, header: Uint8Array, sealed: Uint8Array): Uint8Array {
    const offset = header.length;
    if (sealed.length < TAG_BYTES)
      throw new FrameError("bad-seal", { offset, found: `${sealed.length} bytes`, expected: "a tag of 16 bytes" });
    try {
      return xchacha20poly1305(this.#key, buildNonce(this.#salt, identity), header).decrypt(sealed);
    } catch {
      throw new FrameError("bad-seal", {
        offset,
        found: "a body that fails authentication",
        expected: "one encrypted with this key, salt and direction",
      });
    }
  }
}
