/**
 * An envelope is the V-Frame that wraps a protocol's frame in a UDP datagram, with the sender's address, a sequence number and a hash of
 * the network (`space`).
 */
import { crc32 } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { heart, sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { decodeEnvelope, encodeEnvelope } from "../../../../../src/addons/sockets/transport/udp/udp-links.ts";
import { damaged } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const envelopes = fc.record({
  frame: fc.uint8Array({ maxLength: 300 }),
  sender: fc.nat(0xffff_ffff),
  number: fc.bigInt({ min: 0n, max: 0xffff_ffff_ffff_ffffn }),
  space: fc.nat(0xffff_ffff),
});

function faultOf(act: () => unknown): string | undefined {
  try {
    act();
    return undefined;
  } catch (error) {
    if (error instanceof FrameError) return error.fault;
    throw error;
  }
}

describe("a frame in a datagram", () => {
  it("survives a round trip", async () => {
    await fc.assert(
      fc.property(envelopes, (envelope) => {
        expect(decodeEnvelope(encodeEnvelope(envelope))).toEqual(envelope);
      }),
    );
  });

  it("is rejected with a FrameError after a bit flip, as are arbitrary bytes", async () => {
    await fc.assert(
      fc.property(envelopes, fc.nat(), (envelope, where) => {
        const datagram = encodeEnvelope(envelope);
        datagram[where % datagram.length] ^= 1 << (where % 8);
        expect(faultOf(() => decodeEnvelope(datagram))).toBeDefined();
      }),
    );
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
        expect(faultOf(() => decodeEnvelope(bytes))).toBeDefined();
      }),
    );
  });

  it("is decoded or rejected with a FrameError after damage under a correct checksum", async () => {
    const datagrams = envelopes.map(encodeEnvelope);
    const resealed = damaged(datagrams.map((datagram) => datagram.subarray(0, -4))).map((body) => {
      const datagram = Buffer.concat([body, Buffer.alloc(4)]);
      datagram.writeUInt32LE(crc32(body), body.length);
      return datagram;
    });
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(resealed, (sealed) => {
        const fault = faultOf(() => decodeEnvelope(sealed));
        reach(fault === undefined ? "the bytes decode" : "the bytes are refused");
      }),
    );
  });

  it("is not decoded from other kinds of V-Frame", () => {
    const common = { streamId: 1, frameSeq: 0n, spaceHash32: 0, modality: 0 } as const;
    expect(faultOf(() => decodeEnvelope(encodeFrame({ ...heart(), ...common })))).toBe("bad-message");
    expect(faultOf(() => decodeEnvelope(encodeFrame({ ...sync({ method: "ping" }), ...common })))).toBe("bad-message");
  });

  it("fits the maximum UDP payload, or is rejected on encoding", () => {
    const envelope = { sender: 1, number: 0n, space: 0 };
    const overhead = encodeEnvelope({ ...envelope, frame: new Uint8Array(0) }).length;
    // 65,535 bytes less the IPv4 and UDP headers.
    const longest = 65_507 - overhead;
    expect(encodeEnvelope({ ...envelope, frame: new Uint8Array(longest) })).toHaveLength(65_507);
    expect(faultOf(() => encodeEnvelope({ ...envelope, frame: new Uint8Array(longest + 1) }))).toBe("too-long");
    expect(faultOf(() => encodeEnvelope({ ...envelope, frame: new Uint8Array(70_000) }))).toBe("too-long");
  });
});
