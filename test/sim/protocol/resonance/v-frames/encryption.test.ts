/**
 * V-Frame encryption (sealing) with XChaCha20-Poly1305. The test frame has stream ID 7 and sequence number 3;
 * its header takes 33 bytes, and its CRC the last 4.
 */
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { directionKey, Opener, Sealer } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { f16Slice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { frameOf, hexOf, unhex } from "./support.ts";

const errorWithCode = (fault: string) => expect.objectContaining({ fault });

const countingBytes = (length: number, from = 0) => Uint8Array.from({ length }, (_, i) => from + i);
const session = { key: countingBytes(32), salt: countingBytes(12), direction: "initiator" } as const;
const frame = frameOf({ slices: [f16Slice([1, 2, 3])] });

describe("the cipher", () => {
  it("matches the test vector of draft-irtf-cfrg-xchacha-03, A.3.1", () => {
    const text =
      "Ladies and Gentlemen of the class of '99: If I could offer you only one tip for the future, sunscreen would be it.";
    const cipher = xchacha20poly1305(
      countingBytes(32, 0x80),
      countingBytes(24, 0x40),
      unhex("50515253c0c1c2c3c4c5c6c7"),
    );
    const sealed = cipher.encrypt(new TextEncoder().encode(text));
    expect(hexOf(sealed)).toBe(
      "bd6d179d3e83d43b9576579493c0e939572a1700252bfaccbed2902c21396cbb731c7f1b0b4aa6440bf3a82f4eda7e39" +
        "ae64c6708c54c216cb96b72e1213b4522f8c9ba40db5d945b11b69b982c1bb9e3f3fac2bc369488f76b2383565d3fff9" +
        "21f9664c97637da9768812f615c68b13b52ec0875924c1c7987947deafd8780acf49",
    );
  });

  it("derives a key per direction by HKDF-SHA256 (values from an independent HMAC)", () => {
    expect(hexOf(directionKey(session))).toBe("fe7c82dcfd76ea0fe4d2b908859968f744eb289dfa083845a0c0cb6e800b2d24");
    expect(hexOf(directionKey({ ...session, direction: "responder" }))).toBe(
      "252bb11915e1a4a2c1be9c1718231e5cf6726ff7f56638320c85fe30974cc577",
    );
  });
});

describe("a sealed frame", () => {
  it("costs 16 bytes, and its nonce is salt, stream and sequence number", () => {
    const plain = encodeFrame(frame);
    const bytes = encodeFrame(frame, { sealer: new Sealer(session) });
    expect(bytes).toHaveLength(plain.length + 16);
    const nonce = Uint8Array.from([...session.salt, 7, 0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0]);
    const body = xchacha20poly1305(directionKey(session), nonce, bytes.subarray(0, 33)).decrypt(bytes.subarray(33, -4));
    expect(body).toEqual(plain.subarray(33, -4));
  });

  it("opens only with its key, salt and direction, and only unchanged", () => {
    const bytes = encodeFrame(frame, { sealer: new Sealer(session) });
    const opening = (other: object) => () => decodeFrame(bytes, { opener: new Opener({ ...session, ...other }) });
    expect(opening({})().slices).toEqual(frame.slices);
    expect(opening({ key: countingBytes(32, 1) })).toThrow(
      expect.objectContaining({ fault: "bad-seal", details: expect.objectContaining({ offset: 33 }) }),
    );
    expect(opening({ salt: countingBytes(12, 1) })).toThrow(errorWithCode("bad-seal"));
    expect(opening({ direction: "responder" })).toThrow(errorWithCode("bad-seal"));
  });

  it("authenticates its header: a changed byte fails even with a valid CRC", async () => {
    const { crc32 } = await import("node:zlib");
    // Type, stream ID, sequence number, slice length, space hash, modality, ciphertext, tag.
    for (const at of [1, 4, 8, 24, 28, 32, 33, 50]) {
      const bytes = encodeFrame(frame, { sealer: new Sealer(session) });
      bytes[at] ^= 1;
      new DataView(bytes.buffer).setUint32(bytes.length - 4, crc32(bytes.subarray(0, -4)), true);
      expect(() => decodeFrame(bytes, { opener: new Opener(session) }), `offset ${at}`).toThrow(
        errorWithCode("bad-seal"),
      );
    }
  });

  it("may be compressed first", () => {
    const zeros = frameOf({ slices: [f16Slice(new Float32Array(2048), [1, 2048])] });
    const bytes = encodeFrame(zeros, { zstd: "always", sealer: new Sealer(session) });
    expect(bytes.length).toBeLessThan(100);
    expect(decodeFrame(bytes, { opener: new Opener(session) }).slices).toEqual(zeros.slices);
  });
});

describe("a sealer", () => {
  const seal = (sealer: Sealer, frameSeq: bigint, { streamId = 7 } = {}) =>
    encodeFrame({ ...frame, frameSeq, streamId }, { sealer });

  it("rejects a repeated or lower sequence number", () => {
    const sealer = new Sealer(session);
    seal(sealer, 5n);
    for (const number of [5n, 4n, 0n]) expect(() => seal(sealer, number)).toThrow(errorWithCode("sequence-reused"));
    // None of these throws: each stream, and each value of the top two bits, has its own counter.
    seal(sealer, 6n);
    seal(sealer, 5n, { streamId: 8 });
    seal(sealer, 1n << 62n);
    seal(sealer, 7n);
    // Without that state, two sealers reuse the nonce, which would expose both plaintexts.
    expect(seal(new Sealer(session), 5n)).toEqual(seal(new Sealer(session), 5n));
  });

  it("resumes from its saved state", () => {
    const sealer = new Sealer(session);
    seal(sealer, 5n);
    const after = new Sealer(session, structuredClone(sealer.state));
    expect(() => seal(after, 5n)).toThrow(errorWithCode("sequence-reused"));
    seal(after, 6n);
  });

  it("requires keys and salts of the right length", () => {
    expect(() => new Sealer({ ...session, key: countingBytes(31) })).toThrow(errorWithCode("out-of-range"));
    expect(() => new Opener({ ...session, salt: countingBytes(24) })).toThrow(errorWithCode("out-of-range"));
  });

  it("uses no sequence number for a frame that is too long", () => {
    const sealer = new Sealer(session);
    // With header, slice header and CRC this fills 64 KiB, and leaves no room for the 16-byte tag.
    const bytes = new Uint8Array(65_536 - 33 - 6 - 4);
    const long = frameOf({ slices: [{ dtype: 2, shape: [bytes.length], payload: bytes }] });
    expect(() => encodeFrame(long, { sealer })).toThrow(errorWithCode("too-long"));
    expect(sealer.state).toEqual([]);
  });
});
